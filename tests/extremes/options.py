"""Walks a system's option schema and lists every value at a bound."""

import re
from collections.abc import Iterator
from copy import deepcopy
from dataclasses import dataclass
from functools import cache

from simulator.engine.system import registered
from simulator.scenarios.document import FORMAT, parse
from simulator.scenarios.wants import followed, schema_of
from tests.extremes import diagrams

Json = dict[str, object]
Path = tuple[str | int, ...]
SWITCHES = ("on", "enabled")
LONG_TEXT = 1000
"""A string option with at least this maximum length is input data; shorter ones are names."""


@dataclass(frozen=True)
class Setting:
    """One option at one value. `choices` are the objects that must be in place first, such as the distribution that has the option.

    `option` is (the schema's title of the group, the option's name).
    """

    label: str
    path: Path
    value: object
    choices: tuple[tuple[Path, Json], ...]
    option: tuple[str, str]


def schema(system: str) -> Json:
    return schema_of(registered()[system].config)


@cache
def base_config(system: str) -> Json:
    """The config with all defaults filled in; for architectures, a diagram with every kind of component and step. Do not mutate the
    result.
    """
    config = diagrams.every_kind() if system == "architecture" else {}
    return _filled(schema(system), schema(system), parse({"format": FORMAT, "system": system, "config": config}).config)


@cache
def settings(system: str) -> list[Setting]:
    return list(_Walk(schema(system)).below(schema(system), base_config(system), (), "", (), ("", "")))


def read(tree: object, path: Path) -> object:
    for step in path:
        tree = tree[step]
    return tree


def written(tree: object, path: Path, value: object) -> object:
    """`tree` with `value` at `path`; it shares everything else with the original."""
    if not path:
        return value
    copy = tree.copy()
    copy[path[0]] = written(tree[path[0]], path[1:], value) if path[1:] else value
    return copy


def tag(value: object) -> object:
    """The discriminator value of a tagged union member. Pydantic writes that field first."""
    return next((value[name] for name in ("law", "kind", "do", "name") if name in value), None) if isinstance(value, dict) else None


def bounds(node: Json) -> list[float]:
    step = 1 if node["type"] == "integer" else 1e-9
    low = [node["minimum"]] if "minimum" in node else [node["exclusiveMinimum"] + step] if "exclusiveMinimum" in node else []
    high = [node["maximum"]] if "maximum" in node else [node["exclusiveMaximum"] - step] if "exclusiveMaximum" in node else []
    advertised = [node["advertised"]] if "advertised" in node else []
    return [int(bound) if node["type"] == "integer" else bound for bound in low + advertised + high]


def _members(node: Json, root: Json) -> Iterator[tuple[str, Json]]:
    """(tag, schema) of a tagged union's members that need no recording."""
    for name, reference in node["discriminator"]["mapping"].items():
        if name != "recorded":
            yield name, followed({"$ref": reference}, root)


def _filled(node: Json, root: Json, value: object) -> object:
    """`value` with the defaults of all options that it leaves out."""
    node = followed(node, root)
    if "discriminator" in node and isinstance(value, dict):
        return _filled(dict(_members(node, root))[value[node["discriminator"]["propertyName"]]], root, value)
    if "properties" in node and isinstance(value, dict):
        return {
            name: _filled(child, root, value[name] if name in value else deepcopy(child.get("default", child.get("const"))))
            for name, child in node["properties"].items()
        }
    if "items" in node and isinstance(value, list):
        return [_filled(node["items"], root, item) for item in value]
    return value


class _Walk:
    def __init__(self, root: Json) -> None:
        self._root = root
        self._seen: set[str] = set()

    def below(self, node: Json, value: object, path: Path, label: str, choices: tuple, option: tuple[str, str]) -> Iterator[Setting]:
        node = followed(node, self._root)
        if "discriminator" in node:
            for name, member in _members(node, self._root):
                same = isinstance(value, dict) and value[node["discriminator"]["propertyName"]] == name
                chosen = value if same else _filled(member, self._root, {})
                yield Setting(f"{label}={name}", path, chosen, choices, option)
                yield from self.below(member, chosen, path, f"{label}({name})", (*choices, (path, chosen)), option)
        elif "anyOf" in node:
            for member in node["anyOf"]:
                if value is None and "properties" in followed(member, self._root):  # an optional group, which has to be switched on
                    group = _filled(member, self._root, {})
                    yield from self.below(member, group, path, label, (*choices, (path, group)), option)
                else:
                    yield from self.below(member, value, path, label, choices, option)
        elif "properties" in node:
            for name, child in node["properties"].items():
                yield from self.below(child, value[name], (*path, name), f"{label}.{name}".lstrip("."), choices, (node["title"], name))
        elif node.get("type") == "array":
            for items in self._lists(node, value):
                yield Setting(f"{label}={len(items)} items", path, items, choices, option)
            yield from self._items(followed(node["items"], self._root), value, path, label, choices, option)
        else:
            for candidate in _values(node):
                yield Setting(f"{label}={str(candidate)[:24]}", path, candidate, choices, option)

    def _items(self, node: Json, value: list, path: Path, label: str, choices: tuple, option: tuple[str, str]) -> Iterator[Setting]:
        """The options of the first item of each kind. Items of a kind that an earlier list had are skipped, which ends recursion."""
        if "properties" in node and not value:
            value = [_filled(node, self._root, {})]
            choices = (*choices, (path, value))
        for place, item in enumerate(value):
            member = dict(_members(node, self._root))[item[node["discriminator"]["propertyName"]]] if "discriminator" in node else node
            if "properties" in member and member["title"] not in self._seen:
                self._seen.add(member["title"])
                yield from self.below(member, item, (*path, place), f"{label}.{place}", choices, option)

    def _lists(self, node: Json, value: list) -> Iterator[list]:
        """The longest list, and the empty one where that is allowed."""
        if not node.get("minItems"):
            yield []
        item, most = followed(node["items"], self._root), node.get("maxItems", 0)
        if node.get("input") == "curve":
            yield from ([[place * gap_s, rate] for place in range(most)] for gap_s, rate in ((1e-6, 0), (0.1, 1e7), (19_000, 1)))
        elif "enum" in item:
            yield item["enum"][:most]
        elif most:
            pattern = value[-1] if value else _filled(item, self._root, {})
            yield [*value, *(_numbered(pattern, place) for place in range(len(value), most))]


def _numbered(item: object, place: int) -> object:
    """A copy of a list item with a unique name."""
    if isinstance(item, str):
        return f"{item}{place}"
    return item | {"name": f"{item['name']}{place}"} if isinstance(item, dict) and "name" in item else item


def _values(node: Json) -> list[object]:
    if "enum" in node:
        return node["enum"]
    if node.get("type") in ("integer", "number"):
        return bounds(node)
    if node.get("maxLength", 0) >= LONG_TEXT:
        most = node["maxLength"]
        texts = ["0;" * most, "0123abcd " * most] if "pattern" in node else [" ".join(map(str, range(most)))]
        return [text[: most - 1] for text in texts if re.search(node.get("pattern", ""), text[: most - 1])][:1]
    return {"null": [None], "boolean": [False, True]}.get(node.get("type"), [])
