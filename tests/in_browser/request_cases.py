"""Derives requests from a declaration: its example with one field changed at a time, to each kind of value and past each limit."""

from collections.abc import Iterator
from copy import deepcopy
from typing import NamedTuple

from simulator.routes.request import Request
from simulator.scenarios.wants import followed

LEFT_OUT = object()
UNKNOWN_ID = "00000000-0000-4000-8000-000000000000"

WRONG_TYPE = {
    "string": [True, [], {}],
    "integer": [True, "ten", 1.5, [], ""],
    "number": ["ten", []],
    "boolean": [[]],
    "object": ["text", [], 1],
    "array": ["text", {}, 1],
}
"""Values that no conversion rescues."""


class Case(NamedTuple):
    """`field` is that of the 400 which the declaration demands; None if it demands none."""

    name: str
    request: object
    field: str | None = None


def derive_cases(declared: type[Request], is_query: bool = False) -> Iterator[Case]:
    """The example comes first."""
    example = dict(declared.example)
    yield Case("the example", example)
    other = declared.load_other_fields()
    yield Case("an unknown key", example | {"no_such_key": 1}, other and "no_such_key")
    if not is_query:
        yield from (Case(f"the body {body!r}", body, "") for body in ([], [example], "text", 1, None))
        yield Case("a NUL character", example | {"no_such_key": "\0"}, "")
    for model in filter(None, (declared, other)):
        root = model.model_json_schema()
        for path, schema, is_required in _list_fields(root, root, example, ()):
            changes = _vary_parameter(schema, is_required) if is_query else _vary(schema, root, is_required, _read(example, path))
            field = ".".join(map(str, path))
            for value, is_invalid in changes:
                name = f"{field} left out" if value is LEFT_OUT else f"{field} = {value!r:.40}"
                yield Case(name, _replace(example, path, value), field if is_invalid else None)


def _list_fields(schema: dict, root: dict, example: object, path: tuple) -> Iterator[tuple[tuple, dict, bool]]:
    """(path, schema, is required) of each field. Nested fields count as far as the example has their parent; of a list, its first item."""
    schema = followed(schema, root)
    if isinstance(example, list) and example and "items" in schema:
        yield (*path, 0), followed(schema["items"], root), False
        yield from _list_fields(schema["items"], root, example[0], (*path, 0))
    elif isinstance(example, dict):
        fields = schema.get("properties", {})
        if isinstance(values := schema.get("additionalProperties"), dict):
            fields = dict.fromkeys(example, values)
        for name, field in fields.items():
            yield (*path, name), followed(field, root), name in schema.get("required", ())
            yield from _list_fields(field, root, example.get(name), (*path, name))


def _vary(schema: dict, root: dict, is_required: bool, valid: object) -> Iterator[tuple[object, bool]]:
    """(value, whether the declaration refuses it) for one field, whose value in the example is `valid`."""
    alternatives = [followed(alternative, root) for alternative in schema.get("anyOf", [schema])]
    kinds = [alternative["type"] for alternative in alternatives if alternative["type"] != "null"]
    yield None, len(kinds) == len(alternatives)
    if valid is not LEFT_OUT:
        yield LEFT_OUT, is_required
    for value in WRONG_TYPE[kinds[0]]:
        is_id = value is True and schema.get("format") == "uuid"  # an id may be its number, and Python counts True as 1
        if all(value in WRONG_TYPE[kind] for kind in kinds):
            yield value, not is_id
    for alternative in alternatives:
        yield from ((value, True) for value in _exceed_limits(alternative))
    if "maximum" in schema:
        yield schema["maximum"], False
    if kinds == ["string"]:
        yield 12, False
        yield "  ", False
    if isinstance(valid, str) and not valid.startswith("{"):
        yield f" {valid} ", False
    if isinstance(valid, int):
        yield from ((value, False) for value in (float(valid), str(valid), f" {valid}.0 "))


def _exceed_limits(schema: dict) -> Iterator[object]:
    if "minimum" in schema:
        yield schema["minimum"] - 1
    if "maximum" in schema:
        yield schema["maximum"] + 1
    if schema.get("minLength"):
        yield "x" * (schema["minLength"] - 1)
    if "maxLength" in schema:
        yield "x" * (schema["maxLength"] + 1)
    if schema.get("minItems"):
        yield [{}] * (schema["minItems"] - 1)
    if "maxItems" in schema:
        yield [{}] * (schema["maxItems"] + 1)
    if {"pattern", "format", "enum"} & schema.keys():
        yield "not valid!"


def _vary_parameter(schema: dict, is_required: bool) -> Iterator[tuple[object, bool]]:
    yield LEFT_OUT, is_required
    yield from ((value, True) for value in _exceed_limits(schema))
    if schema["type"] == "integer":
        yield from ((value, True) for value in ("", "ten", "-1", "1.5", " 1", "٣", "9" * 16))
        yield "99999999", False


def _read(example: object, path: tuple) -> object:
    for step in path:
        example = example[step] if isinstance(example, list) else example.get(step, LEFT_OUT)
    return example


def _replace(example: dict, path: tuple, value: object) -> dict:
    changed = deepcopy(example)
    parent = _read(changed, path[:-1])
    if value is not LEFT_OUT:
        parent[path[-1]] = value
    elif _read(example, path) is not LEFT_OUT:
        del parent[path[-1]]
    return changed
