"""Loads Envoy's YAML or JSON as a tree that keeps line numbers, within the limits of the Compose loader."""

import re
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field

import yaml

from simulator.engine.words import N_
from simulator.importers.compose.loader import Loader
from simulator.importers.proxies.selection import DataPath
from simulator.importers.proxies.source import syntax_error
from simulator.importers.proxies.templates import PLACEHOLDER, TEMPLATE
from simulator.scenarios.mistake import Mistake, Phrase

MAX_CHARACTERS = 512 << 10


@dataclass(slots=True)
class Value:
    """A scalar, mapping or list. Keys are in snake case, although protobuf's JSON also allows camel case."""

    line: int = 1
    text: str = ""
    fields: "dict[str, Value]" = field(default_factory=dict)
    items: "list[Value]" = field(default_factory=list)
    path: DataPath = ()

    def at(self, *path: str) -> "Value":
        """The value at a path of keys; an empty one if there is none."""
        value = self
        for key in path:
            value = value.fields.get(key) or Value(value.line)
        return value

    def listed(self) -> "list[Value]":
        """The items of a repeated field. Envoy accepts a single mapping in place of a list."""
        return self.items or ([self] if self.fields else [])

    def walk(self) -> "Iterator[Value]":
        """This mapping and all mappings below it, in the order of the file."""
        pending = [self]
        while pending:
            value = pending.pop()
            if value.fields:
                yield value
            pending += reversed([*value.fields.values(), *value.items])


def is_json(text: str) -> bool:
    """Whether the file is written as JSON."""
    return text.lstrip().startswith(("{", "["))


def load(text: str) -> Value:
    """All documents of the file, as a list. Raises Mistake for invalid or oversized YAML."""
    if len(text) > MAX_CHARACTERS:
        raise Mistake("file", Phrase(N_("An Envoy configuration must be at most {size} kB."), size=MAX_CHARACTERS >> 10), status=413)
    documents: list[Value] = []
    with yaml_errors(text):
        loader = Loader(text.replace("\t", " ") if is_json(text) else text)
        while loader.check_node():
            if node := loader.get_node():
                documents.append(_value(loader, node, node.start_mark.line + 1, (len(documents),)))
    return Value(items=documents)


@contextmanager
def yaml_errors(text: str) -> Iterator[None]:
    """Turn the errors of parsing `text` into Mistake."""
    try:
        yield
    except yaml.MarkedYAMLError as error:
        line = error.problem_mark.line + 1 if error.problem_mark else 1
        if "'\\t'" in str(error.problem):
            sentence = N_("Line {line:,} is indented with a tab. YAML allows only spaces for indentation.")
            raise Mistake("file", Phrase(sentence, line=line)) from None
        start = error.context_mark.line + 1 if error.context_mark else line
        lines = text.split("\n")
        for number in (number for number in (start, line - 1, line) if 1 <= number <= len(lines)):
            if PLACEHOLDER.match(lines[number - 1].strip()) or (number >= line - 1 and re.search(r"\{[{%]", lines[number - 1])):
                raise syntax_error("", number, TEMPLATE) from None
        raise Mistake("file", Phrase(N_("Invalid YAML at line {line:,}."), line=line)) from None
    except Mistake:
        raise
    except (yaml.YAMLError, ValueError, OverflowError):
        raise Mistake("file", N_("The file contains a character or value that is not valid in YAML.")) from None


def _value(loader: Loader, node: yaml.Node, line: int, path: DataPath) -> Value:
    if isinstance(node, yaml.MappingNode):
        loader.flatten_mapping(node)
        return Value(
            line,
            fields={
                snake_case(key.value): _value(loader, inner, key.start_mark.line + 1, (*path, key.value))
                for key, inner in node.value
                if not inner.tag.endswith(":null")
            },
            path=path,
        )
    if isinstance(node, yaml.SequenceNode):
        items = [_value(loader, inner, inner.start_mark.line + 1, (*path, index)) for index, inner in enumerate(node.value)]
        return Value(line, items=items)
    if node.start_mark.line >= line and not getattr(node, "style", None) and PLACEHOLDER.match(node.value):  # on a line below its key
        raise syntax_error("", node.start_mark.line + 1, TEMPLATE)
    return Value(line, node.value)


def snake_case(key: str) -> str:
    """A field's name as the API defines it."""
    return re.sub(r"(?<=[a-z0-9])(?=[A-Z])|(?<=[a-z])(?=5xx)", "_", key).lower()
