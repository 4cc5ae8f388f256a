"""Reads Traefik's YAML, within the limits of the Compose loader."""

import re
from functools import partial

import yaml

from simulator.importers.proxies.selection import Layout
from simulator.importers.proxies.tree import COMMA, Value, explain_error
from simulator.importers.yaml_files.expansion import too_many_values
from simulator.importers.yaml_files.loader import Loader
from simulator.importers.yaml_files.syntax import refusing_invalid

_MAX_COPIED = 32_000_000
_ALIAS = re.compile(r"\s{0,200}:\s{0,200}\*[^\s,\]}]+")


def load(masked: str, text: str) -> Value:
    """The first document, as in Traefik. `masked` is `text` without its template expressions. Raises Mistake."""
    with refusing_invalid(partial(explain_error, masked)):
        loader = Loader(masked)
        node = loader.get_node() if loader.check_node() else None
        return _Builder(loader, text).value(node, None)[0] if node else Value()


class _Builder:
    def __init__(self, loader: Loader, text: str) -> None:
        self._loader, self._text = loader, text
        self._copied = 0

    def value(self, node: yaml.Node, key: yaml.Node | None) -> tuple[Value, int]:
        """The value, and where its text ends. PyYAML's own end of a block includes the comments that follow."""
        mark, text = (key or node).start_mark, self._text
        start, end, value = mark.index, node.end_mark.index, Value(mark.line + 1)
        is_flow = isinstance(node, yaml.CollectionNode) and bool(node.flow_style)
        if isinstance(node, yaml.ScalarNode):
            value.text, value.raw = "" if node.tag.endswith(":null") else node.value, text[node.start_mark.index : end]
            opening, indent = text[start : node.start_mark.index], mark.column + 2
        else:
            own_key = node.value[0][0] if isinstance(node, yaml.MappingNode) and node.value else None  # merged keys will come first
            ends = self._children(node, value)
            end = end if is_flow or not ends else max(ends)
            first = next(iter(value.fields.values()), None)
            indent = (own_key or node).start_mark.column
            if is_flow:
                opening = text[start : text.find("{" if isinstance(node, yaml.MappingNode) else "[", node.start_mark.index) + 1]
            else:
                opening = text[start : text.find(":", key.end_mark.index) + 1] if key else first.source if first else ""
        if key and (alias := _ALIAS.match(text, key.end_mark.index)):
            end = alias.end()
            opening = text[start : text.index("*", key.end_mark.index)]
        comma = COMMA.match(text, end)
        self._copied += max(end - start, 0) + len(opening)  # every alias repeats the text of its anchor, comments included
        if self._copied > _MAX_COPIED:
            raise too_many_values(_MAX_COPIED)
        value.source = text[start:end].rstrip()
        value.layout = Layout("flow" if is_flow else "block", opening, indent, comma=comma[0] if comma else "")
        return value, end

    def _children(self, node: yaml.Node, value: Value) -> list[int]:
        ends = []
        if isinstance(node, yaml.MappingNode):
            self._loader.flatten_mapping(node)
            for key, inner in node.value:
                value.fields[key.value], end = self.value(inner, key)
                ends.append(end)
            return ends
        for inner in node.value:
            item, end = self.value(inner, None)
            if isinstance(node, yaml.SequenceNode) and not node.flow_style:
                before = self._text[max(0, inner.start_mark.index - 40) : inner.start_mark.index]
                dash = found[0] if (found := re.search(r"- +\Z", before)) else ""
                item.source, item.layout = dash + item.source, item.layout._replace(prefix=dash, indent=inner.start_mark.column)
            value.items.append(item)
            ends.append(end)
        return ends
