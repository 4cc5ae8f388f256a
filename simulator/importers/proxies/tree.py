"""The tree that the YAML, JSON and TOML of Envoy and Traefik are read into. Each value knows where the file has it."""

import re
from collections.abc import Iterator
from dataclasses import dataclass, field

import yaml

from simulator.importers.proxies.selection import DataPath, Layout
from simulator.importers.proxies.source import PLACEHOLDER, TEMPLATE, syntax_error
from simulator.importers.yaml_files.syntax import explain_briefly, has_tab
from simulator.scenarios.mistake import Mistake

MAX_CHARACTERS = 2 << 20
COMMA = re.compile(r"\s{0,200}, ?")


@dataclass(slots=True)
class Value:
    """A scalar, mapping or list.

    Traefik's patches edit text, and need `source` (the text from the key on), `raw` (a scalar as written) and `layout`.
    Envoy's edit data, and need `path`.
    """

    line: int = 1
    text: str = ""
    raw: str = ""
    source: str = ""
    layout: Layout = field(default_factory=Layout)
    path: DataPath = ()
    fields: "dict[str, Value]" = field(default_factory=dict)
    items: "list[Value]" = field(default_factory=list)
    _folded: "dict[str, Value] | None" = None

    def get(self, key: str) -> "Value | None":
        """The value of an option. The case of its key does not matter."""
        if self._folded is None:
            self._folded = {name.lower(): value for name, value in self.fields.items()}
        return self._folded.get(key.lower())

    def at(self, *path: str) -> "Value":
        """The value at a path of options; an empty one if there is none."""
        value = self
        for key in path:
            value = value.get(key) or Value(value.line)
        return value

    def listed(self) -> "list[Value]":
        """The items of a list. A single mapping counts as a list of one."""
        return self.items or ([self] if self.fields else [])

    def names(self) -> list[str]:
        """A list of names, which may also be written as one string with commas."""
        return [item.text for item in self.items] or [name.strip() for name in self.text.split(",") if name.strip()]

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


def explain_error(text: str, error: yaml.MarkedYAMLError) -> Mistake:
    """The error for invalid YAML, which is often a template that has not been rendered."""
    line = error.problem_mark.line + 1 if error.problem_mark else 1
    start = error.context_mark.line + 1 if error.context_mark else line
    lines = text.split("\n")
    suspects = () if has_tab(error) else (start, line - 1, line)
    for number in (number for number in suspects if 1 <= number <= len(lines)):
        if PLACEHOLDER.match(lines[number - 1].strip()) or (number >= line - 1 and re.search(r"\{[{%]", lines[number - 1])):
            return syntax_error("", number, TEMPLATE)
    return explain_briefly(error, line)
