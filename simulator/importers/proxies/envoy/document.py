"""Loads Envoy's YAML or JSON within the limits of the Compose loader. Keys become snake case, although camel case is allowed too."""

import re
from functools import partial

import yaml

from simulator.engine.words import N_
from simulator.importers.proxies.selection import DataPath
from simulator.importers.proxies.source import PLACEHOLDER, TEMPLATE, syntax_error
from simulator.importers.proxies.tree import MAX_CHARACTERS, Value, explain_error, is_json
from simulator.importers.yaml_files.loader import Loader
from simulator.importers.yaml_files.syntax import refusing_invalid
from simulator.scenarios.mistake import Mistake, Phrase


def load(text: str, file: str, offset: int) -> Value:
    """All documents of a file, as a list. offset: added to each line. Raises Mistake for invalid or oversized YAML."""
    if len(text) > MAX_CHARACTERS:
        raise Mistake("file", Phrase(N_("An Envoy configuration must be at most {size} kB."), size=MAX_CHARACTERS >> 10), status=413)
    documents: list[Value] = []
    with refusing_invalid(partial(explain_error, text)):
        loader = Loader(text.replace("\t", " ") if is_json(text) else text)
        while loader.check_node():
            if node := loader.get_node():
                documents.append(_value(loader, node, node.start_mark.line + 1, (file, len(documents)), offset))
    return Value(items=documents)


def _value(loader: Loader, node: yaml.Node, line: int, path: DataPath, offset: int) -> Value:
    if isinstance(node, yaml.MappingNode):
        loader.flatten_mapping(node)
        return Value(
            line + offset,
            fields={
                snake_case(key.value): _value(loader, inner, key.start_mark.line + 1, (*path, key.value), offset)
                for key, inner in node.value
                if not inner.tag.endswith(":null")
            },
            path=path,
        )
    if isinstance(node, yaml.SequenceNode):
        items = [_value(loader, inner, inner.start_mark.line + 1, (*path, index), offset) for index, inner in enumerate(node.value)]
        return Value(line + offset, items=items)
    if node.start_mark.line >= line and not getattr(node, "style", None) and PLACEHOLDER.match(node.value):  # on a line below its key
        raise syntax_error("", node.start_mark.line + 1, TEMPLATE)
    return Value(line + offset, node.value)


def snake_case(key: str) -> str:
    """A field's name as the API defines it."""
    return re.sub(r"(?<=[a-z0-9])(?=[A-Z])|(?<=[a-z])(?=5xx)", "_", key).lower()
