"""Lists the dotted paths of a model's options from its JSON Schema, and suggests paths and values for misspelt ones."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from functools import reduce
from typing import NamedTuple

from simulator.engine.words import N_
from simulator.scenarios.mistake import Phrase
from simulator.scenarios.spelling import MAX_SUGGESTIONS, similar
from simulator.scenarios.wants import chosen, followed, one_of

Schema = dict[str, object]
MAX_DEPTH = 12
MAX_ITEMS = 100
"""Of each list. Further items have the same options."""


class OptionPath(NamedTuple):
    """An option or a group of options, with its current value."""

    path: tuple[str, ...]
    schema: Schema
    value: object
    is_group: bool


def option_paths(root: Schema, config: object) -> Iterator[OptionPath]:
    """Every option of `config`, each group before its members. Where there are alternatives, `config` selects one."""
    return _below(root, root, config, ())


def choices_of(schema: Schema, root: Schema) -> list[str]:
    """The texts that `schema` allows; for a union of objects, the values of its tag."""
    schema = followed(schema, root)
    if "discriminator" in schema:
        return sorted(_part(_part(schema, "discriminator"), "mapping"))
    values = [*_items(schema, "enum"), schema.get("const")]
    nested = [choice for other in _items(schema, "anyOf") if isinstance(other, dict) for choice in choices_of(other, root)]
    return [value for value in values if isinstance(value, str)] + nested


def unknown_field(field: str, path: Sequence[object], valid: Sequence[str], others: Iterable[OptionPath]) -> Phrase:
    """The error for the unknown `path`, whose siblings are `valid`. It may also be the name of an option in another group."""
    *owner, name = map(str, path)
    paths = sorted((other.path for other in others), key=len)
    meant = [(*owner, other) for other in similar(name, valid)]
    meant += [other for other in paths if other[-1] == name and list(other[:-1]) != owner]
    if not meant:
        below = [other for other in paths if list(other[: len(owner)]) == owner]
        names = similar(name, {other[-1]: None for other in below})
        meant = [other for other in below if other[-1] in names]
    if not meant:
        return Phrase(N_("Unknown field {field}. Valid fields: {names}."), field=field, names=", ".join(valid) or "-")
    return Phrase(
        N_("Unknown field {field}. Did you mean {similar}? Valid fields: {names}."),
        field=field,
        similar=_either([".".join(other) for other in meant]),
        names=", ".join(valid) or "-",
    )


def wrong_value(field: str, wanted: str, meant: Sequence[str]) -> Phrase:
    """The error for a value that is not `wanted`, with the values that may have been `meant`."""
    if not meant:
        return Phrase(N_("{field} must be {wanted}."), field=field, wanted=wanted)
    return Phrase(N_("{field} must be {wanted}. Did you mean {similar}?"), field=field, wanted=wanted, similar=_either(meant))


def wrong_choice(field: str, given: object, choices: Iterable[str]) -> Phrase:
    """The error for a value that is none of `choices`."""
    names = list(choices)
    return wrong_value(field, one_of(names), similar(str(given), names))


def suggesting(sentence: str, meant: Sequence[str]) -> str:
    """`sentence`, followed by the question whether one of `meant` was meant."""
    return Phrase(N_("{said} Did you mean {similar}?"), said=sentence, similar=_either(meant)) if meant else sentence


def _either(names: Sequence[str]) -> str:
    return reduce(lambda this, that: Phrase(N_("{this} or {that}"), this=this, that=that), names[:MAX_SUGGESTIONS])


def _below(schema: Schema, root: Schema, value: object, path: tuple[str, ...]) -> Iterator[OptionPath]:
    union, schema = followed(schema, root), chosen(schema, root, value)
    members: list[tuple[str, Schema, object]] = []
    if isinstance(value, dict):
        properties = _part(schema, "properties")
        if tag := _part(union, "discriminator").get("propertyName"):  # it selects among all alternatives, not only the chosen one
            about = {name: union[name] for name in ("title", "description") if name in union}
            properties = properties | {str(tag): about | {"enum": choices_of(union, root)}}
        members = [(name, _part(properties, name), value.get(name, default_of(_part(properties, name), root))) for name in properties]
    elif isinstance(value, list) and any(isinstance(item, dict) for item in value):
        members = [(str(index), _part(schema, "items"), item) for index, item in enumerate(value[:MAX_ITEMS])]
    if path:
        yield OptionPath(path, schema, value, bool(members))
    for name, inner, below in members if len(path) < MAX_DEPTH else ():
        yield from _below(inner, root, below, (*path, name))


def default_of(schema: Schema, root: Schema) -> object:
    """The value of an option that a config leaves out; for a group, an empty object."""
    schema = followed(schema, root)
    return schema.get("default", {} if "properties" in schema else None)


def _part(schema: Mapping[str, object], name: str) -> Schema:
    value = schema.get(name)
    return value if isinstance(value, dict) else {}


def _items(schema: Schema, name: str) -> list[object]:
    value = schema.get(name)
    return value if isinstance(value, list) else []
