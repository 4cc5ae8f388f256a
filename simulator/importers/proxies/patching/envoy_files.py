"""Applies plans to Envoy's files one by one, since some may be JSON and others YAML."""

from collections.abc import Iterable

from pydantic import JsonValue

from simulator.importers.proxies.envoy.patching import change_data
from simulator.importers.proxies.joined_files import rejoin_files, split_files
from simulator.importers.proxies.patching.text import Files, Source
from simulator.importers.proxies.patching.tree import Tree
from simulator.importers.proxies.plan import Plan
from simulator.importers.proxies.source import MAIN


def edit_files(plans: Iterable[Plan], files: Files) -> Files:
    """The files that the plans concern, with their changes."""
    joined = split_files(files[MAIN])
    documents = _Documents(files | joined)
    for plan in plans:
        change_data(documents, plan)
    edited = {path: documents.write(path) for path in documents}
    return {MAIN: rejoin_files(files[MAIN], joined | edited)} | {path: content for path, content in edited.items() if path not in joined}


class _Documents(dict[str, JsonValue]):
    """The data of each file, which is loaded when it is first needed."""

    def __init__(self, files: Files) -> None:
        self._files = files
        self._loaded: dict[str, tuple[Source, Tree, list[JsonValue]]] = {}

    def __missing__(self, path: str) -> JsonValue:
        source = Source(self._files[path])
        tree = Tree(source.text)
        self[path] = documents = tree.load()
        self._loaded[path] = source, tree, documents
        return documents

    def write(self, path: str) -> bytes:
        source, tree, documents = self._loaded[path]
        return source.apply(tree.rewrite(documents))
