"""Reads a lesson's YAML blocks as JSON values, with the line of every field.

Scalars follow JSON rather than YAML 1.1, in which the labels `No` and `off` are booleans and `1:30` is 90.
"""

import re
from typing import TypeVar

import yaml
from pydantic import BaseModel

from simulator.course.errors import FieldPath, LessonError, Place, joined
from simulator.engine.words import N_
from simulator.scenarios.checked import MAX_DEPTH, checked, loaded
from simulator.scenarios.mistake import Phrase

Model = TypeVar("Model", bound=BaseModel)
CONSTANTS = {"true": True, "false": False, "null": None, "~": None, "": None}
NUMBER = re.compile(r"-?(0|[1-9][0-9]{0,17})(?P<fraction>(\.[0-9]+)?([eE][-+]?[0-9]{1,2})?)")
QUOTING = N_("Indent with spaces, and quote a text that starts with a bracket or contains a colon, or a comma inside brackets.")
TEXT_FIELDS = ("text", "title", "label", "labels", "note", "feedback")
"""Their values stay as written, also `True` and `1.10`."""

TEXTS = "texts"
"""The field or block in which a translation maps the texts of its original to its own. These stay as written too."""

TYPOGRAPHY = re.compile(r"^[ -]*[a-z_]+(：)|: ([“‘](?==)|＝)", re.MULTILINE)
LOADER = getattr(yaml, "CBaseLoader", yaml.BaseLoader)


def validated(model: type[Model], value: object, place: Place, context: str = "") -> Model:
    """`value` as a `model`, or a LessonError at the first invalid field."""
    if not isinstance(value, dict):
        raise place.error(N_("Expected fields in the form `name: value`."), context)
    with place.reporting(context):
        return checked(model, loaded(value))


def read_block(text: str, file: str, first_line: int, path: FieldPath = ()) -> tuple[object, Place]:
    """The value of a block whose text starts at `first_line`. Its fields are below `path`."""
    lines: dict[tuple[str, ...], int] = {(): first_line}
    place = Place(file, lines, path)
    text = re.sub(r"(?m)^[ \xa0]+", lambda indent: " " * len(indent[0]), text)  # pasted from a web page
    if found := TYPOGRAPHY.search(text):
        sentence = Phrase(N_("Replace {character} with its plain ASCII form."), character=found[1] or found[2])
        raise LessonError(file, first_line + text.count("\n", 0, found.start()), sentence)
    try:
        _check_events(text, file, first_line)
        root = yaml.compose(text, LOADER)
    except yaml.MarkedYAMLError as error:
        line = first_line + (error.problem_mark.line if error.problem_mark else 0)
        raise LessonError(file, line, joined(Phrase(N_("Invalid YAML: {reason}."), reason=error.problem), QUOTING)) from None
    except yaml.YAMLError:
        raise place.error(N_("Invalid YAML: the block contains a control character.")) from None
    return (None if root is None else _value(root, place, lines, text.split("\n"))), place


def _check_events(text: str, file: str, first_line: int) -> None:
    """Aliases can expand exponentially, and deep nesting overflows the stack of the composer."""
    depth = 0
    for event in yaml.parse(text, LOADER):
        depth += isinstance(event, yaml.CollectionStartEvent) - isinstance(event, yaml.CollectionEndEvent)
        line = first_line + event.start_mark.line
        if isinstance(event, yaml.AliasEvent):
            raise LessonError(file, line, N_("YAML aliases are not supported: use `from`, or quote a text that starts with *."))
        if depth > MAX_DEPTH:
            raise LessonError(file, line, Phrase(N_("A block must be nested at most {limit} levels deep."), limit=MAX_DEPTH))


def _value(node: yaml.Node, place: Place, lines: dict[tuple[str, ...], int], source: list[str]) -> object:
    lines.setdefault(place.path, lines[()] + node.start_mark.line)
    if isinstance(node, yaml.ScalarNode):
        rest = "".join(source[node.end_mark.line : node.end_mark.line + 1])[node.end_mark.column :]
        if not node.style and re.match(r" +#\S", rest):
            raise place.error(N_("YAML ignores everything after #. Quote the text, or put a space after the # of a comment."))
        name = next((name for name in reversed(place.path) if not name.isdigit()), "")
        is_text = bool(node.style) or name in TEXT_FIELDS or place.path[:1] == (TEXTS,)
        return node.value if is_text else _scalar(node.value)
    if isinstance(node, yaml.SequenceNode):
        return [_value(item, place / index, lines, source) for index, item in enumerate(node.value)]
    fields: dict[str, object] = {}
    for key, value in node.value:
        if not isinstance(key, yaml.ScalarNode):
            raise place.error(N_("A field's name must be text."), QUOTING)
        field = place / key.value
        lines[field.path] = lines[()] + key.start_mark.line
        if key.value in fields:
            raise field.error(N_("{field} appears twice."), field=key.value)
        if value.value == "" and not value.style:
            raise field.error(N_("{field} has no value."), QUOTING, field=key.value)
        fields[key.value] = _value(value, field, lines, source)
    return fields


def _scalar(text: str) -> object:
    if number := NUMBER.fullmatch(text):
        return float(text) if number["fraction"] else int(text)
    return CONSTANTS.get(text.lower(), text)
