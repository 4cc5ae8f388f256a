"""Loads an Envoy configuration together with the files that it names for LDS, CDS, RDS and EDS."""

import glob
import posixpath
from collections.abc import Iterator
from pathlib import Path

from simulator.importers.proxies import redaction
from simulator.importers.proxies.envoy.document import load
from simulator.importers.proxies.included_files import MAX_FILES, IncludedFiles, too_large
from simulator.importers.proxies.joined_files import Part, Places, list_parts, relocate_errors
from simulator.importers.proxies.reasons import finding
from simulator.importers.proxies.source import MAIN
from simulator.importers.proxies.tree import Value, is_json
from simulator.scenarios.proxy_origin import Finding

_SOURCES = (("lds_config",), ("cds_config",), ("eds_config",), ("rds", "config_source"))
"""Not `sds_config`, whose files have secrets."""
_FOLDERS_TRIED = 10


class SplitFiles:
    """mappings: those of all files. Their lines count through the files, until `places` finds their own.

    missing: the names of the files that were not found. Without `root`, none is.
    """

    def __init__(self, text: str, root: Path | None, contents: dict[str, bytes]) -> None:
        self._files = IncludedFiles(root, contents)
        self.mappings: list[Value] = []
        self.findings: list[Finding] = []
        self.missing: list[str] = []
        self._parts = {part.path: part for part in list_parts(text) or [Part(MAIN, "", 0, text)]}
        self._found: dict[str, str] = {}
        pending = list(self._parts.values())
        for part in pending:
            with relocate_errors(part.locate):
                mappings = list(load(part.text, part.path, part.offset).walk())
            self.mappings += mappings
            pending += self._include(mappings)
        self.places = Places(parts=[part for part in pending if len(pending) > 1 or part.path != MAIN])

    def is_json(self, value: Value) -> bool:
        """Whether the file of a mapping is."""
        return is_json(self._parts[str(value.path[0])].text[:1000])

    def _include(self, mappings: list[Value]) -> Iterator[Part]:
        for key, written in _list_paths(mappings):
            path = self._find(written.text)
            self.findings.append(
                finding(key, "included", "", written.line, count=1) if path else finding(key, "no_xds_file", "", written.line)
            )
            if not path:
                self.missing.append(posixpath.basename(written.text))
            elif path not in self._parts:
                yield self._read(path)

    def _find(self, written: str) -> str:
        """The path is usually one in a container, and the root stands for any of its folders."""
        if written not in self._found:
            if len(self._found) == MAX_FILES:
                raise too_large()
            names = [] if glob.has_magic(written) else written.split("/")[-_FOLDERS_TRIED:]
            candidates = (self._files.locate("/".join(names[start:])) for start in range(len(names)))
            self._found[written] = next((path for candidate in candidates for path in self._files.find(candidate)), "")
        return self._found[written]

    def _read(self, path: str) -> Part:
        label, last = redaction.file_label(path, len(self._parts) + 1), next(reversed(self._parts.values()))
        text = self._files.read(path, label)
        self._files.take(len(text))
        self._parts[path] = Part(path, label, last.offset + last.text.count("\n") + 2, text)
        return self._parts[path]


def _list_paths(mappings: list[Value]) -> Iterator[tuple[str, Value]]:
    for keys, source in ((keys, value.at(*keys)) for value in mappings for keys in _SOURCES if keys[0] in value.fields):
        for written in (source.at("path"), source.at("path_config_source", "path")):
            if written.text and written.text.isprintable():
                yield keys[0], written
