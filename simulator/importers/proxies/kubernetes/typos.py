"""Finds the misspelt kinds and fields of the Kubernetes objects that bear on a rollout."""

import re
from collections.abc import Iterator

from simulator.importers.kubernetes.manifests import string
from simulator.importers.proxies.kubernetes.api_fields import FIELDS, KINDS
from simulator.importers.proxies.kubernetes.documents import Document, find_line, load_manifests, split_documents
from simulator.importers.proxies.reasons import finding
from simulator.importers.proxies.redaction import UNREADABLE
from simulator.importers.proxies.source import MAIN
from simulator.importers.proxies.typos import Typo, is_near_miss

_KIND = re.compile(r"""^kind:[ \t]*["']?(\w+)""", re.M)
_API_VERSION = re.compile(r"""^apiVersion:[ \t]*["']?([\w./-]+)""", re.M)


def list_typos(text: str) -> Iterator[Typo]:
    """Only near misses count, since an unknown field may be that of a later release. Raises Mistake."""
    for document in split_documents(text):
        yield from _check_kind(document)
    for manifest in load_manifests(text):
        if manifest.kind in _get_kinds(string(manifest.body, "apiVersion")):
            yield from _check_fields(manifest.body, manifest.kind, manifest.kind)


def _get_kinds(api_version: str) -> tuple[str, ...]:
    return KINDS.get(api_version.rpartition("/")[0], ())


def _check_kind(document: Document) -> Iterator[Typo]:
    """It goes by the text, because an object of an unknown kind is never parsed."""
    kind, version = _KIND.search(document.text), _API_VERSION.search(document.text)
    if kind and version and is_near_miss(kind[1], _get_kinds(version[1])):
        line = document.line + document.text.count("\n", 0, kind.start())
        yield _build_typo(line, f"kind {UNREADABLE}", f"kind {kind[1]}")


def _check_fields(value: object, type_name: str, parent: str) -> Iterator[Typo]:
    """value: a mapping or a list of them, below the key `parent`."""
    fields = FIELDS[type_name]
    nodes = value if isinstance(value, list) else [value]
    for node in (node for node in nodes if isinstance(node, dict)):
        for key, inner in node.items():
            if fields.get(key):
                yield from _check_fields(inner, fields[key], key)
            elif is_near_miss(key, fields):
                yield _build_typo(find_line(node, key), f"{parent}.{UNREADABLE}", f"{parent}.{key}")


def _build_typo(line: int, stored: str, written: str) -> Typo:
    return Typo(finding(stored, "unknown", MAIN, line), MAIN, written)
