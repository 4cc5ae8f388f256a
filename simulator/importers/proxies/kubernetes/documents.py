"""Loads the Kubernetes objects that bear on a rollout, with the line of every key. The other documents are never parsed."""

import re
from collections.abc import Iterator
from contextlib import suppress
from itertools import pairwise
from typing import NamedTuple

import yaml

from simulator.engine.words import N_
from simulator.importers.kubernetes import gateway_api
from simulator.importers.kubernetes.manifests import Manifest, has_placeholder, list_manifests
from simulator.importers.kubernetes.numbers import find_invalid_number
from simulator.importers.proxies.selection import DataPath
from simulator.importers.proxies.source import MAIN, syntax_error
from simulator.importers.proxies.tree import MAX_CHARACTERS
from simulator.importers.workload_kinds import WORKLOADS
from simulator.importers.yaml_files.expansion import Budget
from simulator.importers.yaml_files.loader import FastLoader, Loader
from simulator.importers.yaml_files.syntax import explain_cause, refusing_invalid
from simulator.scenarios.mistake import Mistake, Phrase

UNRENDERED = N_("this is a template. Render it first, as in: helm template NAME CHART | distviz stress -")

_READ = {
    *WORKLOADS,
    *gateway_api.KINDS,
    *("Service", "Namespace", "HorizontalPodAutoscaler", "ScaledObject", "Kustomization", "Ingress", "IngressClass", "Route"),
    "PersistentVolumeClaim",
    *("Gateway", "GatewayClass", "BackendTrafficPolicy", "EnvoyProxy", "IngressRoute", "TraefikService", "Middleware", "VirtualService"),
}
_BOUNDARY = re.compile(
    r"""\n(?:(?=---(?!\S)|NOTES:\n)  # Helm prints its notes after the last object
    |(?<=\}\n)(?=\{(?!\{))  # kubectl prints several JSON objects one after another
    |(?:WARNING:|Warning:|[EIW]\d{4}[ ]\d|\w{1,40}\.go:\d).*(?=\n(?![ \t]|kind:|metadata:|spec:))(?P<warning>))""",
    re.X,
)
_TOP_KIND = re.compile(r"""\n["']?kind["']?[ \t]*:[ \t]*["']?(\w*)""")
_ANY_KIND = re.compile(r"""kind["']?[ \t]*:""")
_TEMPLATE_LINE = re.compile(r"""^[ \t-]*+(?:[\w./-]++:[ \t]*+)?\{[{%]""", re.M)


class Document(NamedTuple):
    """A part of a file that can be parsed alone. line: its first."""

    line: int
    text: str


class Placed(dict[str, object]):
    """A mapping that knows where it is written. lines: of each key."""

    __slots__ = ("line", "lines", "path")

    def __init__(self, line: int, path: DataPath) -> None:
        super().__init__()
        self.line, self.path = line, path
        self.lines: dict[str, int] = {}


def split_documents(text: str) -> list[Document]:
    """All of the text. What Helm and kubectl print around their output is in documents of its own."""
    documents, line = [], 1
    starts = {0, len(text)}
    for found in _BOUNDARY.finditer("\n" + text):  # a pattern that starts with a literal is much faster
        starts.update([found.start()] if found["warning"] is None else found.span())
    for start, end in pairwise(sorted(starts)):
        documents.append(Document(line, text[start:end]))
        line += text.count("\n", start, end)
    return documents


def load_manifests(text: str) -> list[Manifest]:
    """Their mappings are Placed, and their scalars are text. Raises Mistake."""
    budget = Budget()
    needed = [(index, document) for index, document in enumerate(split_documents(text)) if _is_needed(document)]
    if sum(len(document.text) for _index, document in needed) > MAX_CHARACTERS:
        sentence = N_("The workloads, Services and routes must be at most {size} kB. Use the manifests of one application or namespace.")
        raise Mistake("file", Phrase(sentence, size=MAX_CHARACTERS >> 10), status=413)
    return [manifest for index, document in needed for manifest in _load(document, index, budget)]


def find_line(node: object, key: str = "") -> int:
    """That of a key, or else of the mapping."""
    return node.lines.get(key, node.line) if isinstance(node, Placed) else 1


def _is_needed(document: Document) -> bool:
    if document.text.startswith("NOTES:"):
        return False
    kinds = _TOP_KIND.findall("\n" + document.text)
    if not kinds:
        return bool(_ANY_KIND.search(document.text))
    if kinds == ["ConfigMap"]:
        return "nginx" in document.text
    return any(kind in _READ or kind.endswith("List") or not kind for kind in kinds)


def _load(document: Document, index: int, budget: Budget) -> Iterator[Manifest]:
    loader, node = _compose(document, budget)
    if node is None:
        return
    with refusing_invalid(lambda error: _explain(document, error)):
        body = _build(loader, node, document.line, document.line + node.start_mark.line, (MAIN, index))
    for manifest in list_manifests(body):
        if has_placeholder(manifest):
            raise syntax_error("", find_line(manifest.body), UNRENDERED)
        if invalid := find_invalid_number(manifest.kind, manifest.body):
            raise syntax_error("", find_line(invalid.node, invalid.key), invalid.cause)
        yield manifest


def _compose(document: Document, budget: Budget) -> tuple[Loader, yaml.Node | None]:
    """Only the slower loader accepts all tabs that Kubernetes does, and has errors that can be explained."""
    with suppress(yaml.YAMLError):
        fast = FastLoader(document.text, budget)
        return fast, fast.get_single_node()
    with refusing_invalid(lambda error: _explain(document, error)):
        loader = Loader(document.text, budget)
        return loader, loader.get_single_node()


def _explain(document: Document, error: yaml.MarkedYAMLError) -> Mistake:
    marks = {id(mark): mark for mark in (error.context_mark, error.problem_mark) if mark}.values()
    lines = document.text.split("\n")
    for number in sorted(mark.line for mark in marks if mark.line < len(lines)):
        if _TEMPLATE_LINE.match(lines[number]) or "{{" in lines[number]:
            return syntax_error("", document.line + number, UNRENDERED)
    if found := _TEMPLATE_LINE.search(document.text):
        return syntax_error("", document.line + document.text.count("\n", 0, found.start()), UNRENDERED)
    context, problem = (
        mark and yaml.Mark("", 0, document.line - 1 + mark.line, 0, None, 0) for mark in (error.context_mark, error.problem_mark)
    )
    return explain_cause(yaml.MarkedYAMLError(error.context, context, error.problem, problem))


def _build(loader: Loader, node: yaml.Node, first_line: int, line: int, path: DataPath) -> object:
    if isinstance(node, yaml.ScalarNode):
        return None if node.tag.endswith(":null") else node.value
    if isinstance(node, yaml.SequenceNode):
        items = enumerate(node.value)
        return [_build(loader, item, first_line, first_line + item.start_mark.line, (*path, index)) for index, item in items]
    assert isinstance(node, yaml.MappingNode)
    kinds = [key for key, _value in node.value if key.value == "kind"]
    if kinds[1:] and not path[2:]:
        raise syntax_error("", first_line + kinds[1].start_mark.line, N_("a second object needs a line with --- before it."))
    loader.flatten_mapping(node)
    placed = Placed(line, path)
    for key, value in node.value:
        placed.lines[key.value] = first_line + key.start_mark.line
        placed[key.value] = _build(loader, value, first_line, placed.lines[key.value], (*path, key.value))
    return placed
