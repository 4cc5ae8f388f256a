"""Expands `include`: from the files embedded in the output of `nginx -T`, or from a folder that the caller allows."""

import glob
import posixpath
import re
from collections.abc import Iterable
from dataclasses import replace
from fnmatch import fnmatchcase
from pathlib import Path

from simulator.engine.words import N_
from simulator.importers.diagram.common import name_list
from simulator.importers.proxies import redaction
from simulator.importers.proxies.included_files import BACKUP, MAX_COMPARISONS, MAX_FILES, IncludedFiles, too_large
from simulator.importers.proxies.joined_files import split_files
from simulator.importers.proxies.nginx.syntax import MAX_DEPTH, Node, parse
from simulator.importers.proxies.reasons import finding
from simulator.importers.proxies.source import MAIN, MAX_BYTES, syntax_error
from simulator.scenarios.mistake import Mistake, Phrase
from simulator.scenarios.proxy_origin import Finding

_LISTED = 50
_UNCERTAIN = ("not_included", "sites_available", "moved_include")
_INCLUDE_COST = 200
"""What each inclusion adds to the expanded size, so that empty files cannot be included without end."""
_HEADER = re.compile(r"^# configuration file (.+):[ \t]*\n", re.M)
_MESSAGE = re.compile(r"^(?:nginx: |\d{4}/\d\d/\d\d \d\d:\d\d:\d\d \[).*$", re.M)
_STOCK = re.compile(
    r"(?:^|/)(?:mime\.types|(?:fastcgi|uwsgi|scgi)_params|fastcgi\.conf|modules(?:-enabled)?/\*\.conf|options-ssl-nginx\.conf)$"
)
"""Files of the distribution and of Certbot that contain nothing about balancing."""
_INSTALLED = re.compile(r"^(?:/usr/local)?/etc/nginx/|^/usr/local/(?:openresty/)?nginx/conf/")


class Includes:
    """The files of one configuration. Without `root`, nothing is read from the disk. unread: the patterns that were not found."""

    def __init__(self, text: str, root: Path | None, files: dict[str, bytes]) -> None:
        before, *parts = _HEADER.split(_MESSAGE.sub("", text))
        is_dump = bool(parts) and not re.search(r"^[^#\n]*[;{]", before, re.M)
        self._embedded = dict(zip(parts[0::2], parts[1::2], strict=True)) if is_dump else {}
        self._main_path, self._main = (parts[0], parts[1]) if is_dump else ("", text)
        self._files = IncludedFiles(None if is_dump else root, files)
        self._parsed: dict[str, tuple[list[Node], int]] = {}
        self._matches: dict[str, list[str]] = {}
        self._comparisons = 0
        self.findings: dict[tuple[str, int], Finding] = {}
        if count := sum("/sites-available/" in path for path in split_files(files.get(MAIN, b""))):
            self.findings["", 0] = finding("sites-available", "sites_available", count=count)
        self._by_label: dict[str, list[Finding]] = {}
        self._missing: list[Finding] = []
        self._available: dict[str, list[str]] = {}
        self._moved: dict[str, list[str]] = {}
        self.unread: list[str] = []

    def tree(self) -> list[Node]:
        """The main file with each `include` replaced by the directives of its files. One whose files were not read stays."""
        path = self._main_path
        return self._expanded(parse(self._main, redaction.file_label(path, 1) if path else "", path), (path,), 0)

    def list_findings(self, labels: Iterable[str]) -> list[Finding]:
        """Those on the main file and on the files with these labels, and the first on files that were not read."""
        if not self._by_label:
            for found in self.findings.values():
                self._by_label.setdefault(found.file, []).append(found)
            self._missing = [found for found in self.findings.values() if found.reason in _UNCERTAIN][:_LISTED]
        own = (found for label in dict.fromkeys(["", *labels]) for found in self._by_label.get(label, [])[:_LISTED])
        return list({id(found): found for found in (*own, *self._missing)}.values())

    def _expanded(self, nodes: list[Node], chain: tuple[str, ...], depth: int, parent: str = "http") -> list[Node]:
        result: list[Node] = []
        for node in nodes:
            if depth > MAX_DEPTH:
                raise syntax_error(node.label, node.line, N_("blocks are nested too deeply."))
            if node.name == "include" and len(node.raw) == 2:
                paths = self._paths(node, parent)
                result += [node] if paths is None else []
                for path in paths or ():
                    if path in chain:
                        raise syntax_error(node.label, node.line, N_("this file includes itself."))
                    result += self._expanded(self._nodes(path), (*chain, path), depth + 1, parent)
            else:
                result.append(replace(node, block=self._expanded(node.block, chain, depth + 1, node.name)) if node.block else node)
        return result

    def _paths(self, node: Node, parent: str) -> list[str] | None:
        """None if the files are not available."""
        pattern = node.arguments[0]
        if _STOCK.search(pattern):
            return []
        if pattern not in self._matches:
            self._matches[pattern] = self._in_dump(pattern) if self._embedded else self._files.find(self._locate(pattern), parent == "http")
        paths = self._matches[pattern]
        if not paths and (available := self._find_available(pattern)):
            self.findings[node.label, node.line] = finding("include …", "sites_available", node.label, node.line, count=len(available))
            return available
        if not paths and (moved := self._find_moved(pattern)):
            self.findings[node.label, node.line] = finding("include …", "moved_include", node.label, node.line)
            return moved
        is_complete = bool(paths) or (glob.has_magic(pattern) and (len(self._embedded) > 1 or self._has_folder(pattern)))
        self.findings[node.label, node.line] = (
            finding("include …", "included", node.label, node.line, count=len(paths))
            if is_complete
            else finding("include …", "not_included", node.label, node.line)
        )
        self.unread += [] if is_complete else [pattern]
        return paths if is_complete else None

    def _find_available(self, pattern: str) -> list[str]:
        """The links in sites-enabled are made at deployment, so a repository often has only sites-available."""
        folder, name = posixpath.split(self._locate(pattern))
        if pattern not in self._available and posixpath.basename(folder) == "sites-enabled":
            found = self._files.find(posixpath.join(posixpath.dirname(folder), "sites-available", name))
            self._available[pattern] = [path for path in found if not BACKUP.search(path)]
            self._refuse_alternatives(self._available[pattern])
        return self._available.get(pattern, [])

    def _find_moved(self, pattern: str) -> list[str]:
        """A repository is deployed below folders that it does not have itself, so the longest end of the path that exists counts."""
        if pattern not in self._moved:
            found = (self._files.find(self._files.locate(ending), takes_sites=False) for ending in _list_endings(pattern))
            paths = next(filter(None, found), [])
            is_includer = any(pattern.encode() in self._files.peek(path, MAX_BYTES) for path in paths[:MAX_FILES])
            self._moved[pattern] = [] if is_includer else paths
        return self._moved[pattern]

    def _refuse_alternatives(self, paths: list[str]) -> None:
        """Sites with the same upstream, as for staging and production, cannot all be enabled, and nothing shows which one is."""
        defining: dict[str, list[str]] = {}
        for path in paths:
            for name in {node.arguments[0] for node in self._nodes(path) if node.name == "upstream" and node.arguments}:
                defining.setdefault(name, []).append(redaction.write_name(posixpath.relpath(path, self._files.root)))
        if rivals := sorted({path for own in defining.values() if own[1:] for path in own}):
            sentence = N_(
                "sites-enabled has no files, and these sites define the same upstreams: {names}. "
                "Choose one file, or link the sites that you use in sites-enabled."
            )
            raise Mistake("file", Phrase(sentence, names=name_list(rivals, 5)))

    def _has_folder(self, pattern: str) -> bool:
        """An empty conf.d is usual, and hides nothing."""
        return self._files.has_folder(self._locate(pattern))

    def _in_dump(self, pattern: str) -> list[str]:
        whole = posixpath.normpath(posixpath.join(posixpath.dirname(self._main_path), pattern))
        if whole in self._embedded:
            return [whole]
        self._comparisons += len(self._embedded)
        if self._comparisons > MAX_COMPARISONS or len(whole) > 1000:
            raise too_large()
        paths = {posixpath.normpath(path): path for path in self._embedded}
        return [paths[path] for path in sorted(paths) if path.count("/") == whole.count("/") and fnmatchcase(path, whole)]

    def _locate(self, pattern: str) -> str:
        """A copy of /etc/nginx works too, since that prefix stands for the root."""
        return self._files.locate(pattern if pattern.startswith(f"{self._files.root}/") else _INSTALLED.sub("", pattern))

    def _nodes(self, path: str) -> list[Node]:
        if path not in self._parsed:
            if len(self._parsed) == MAX_FILES:
                raise too_large()
            label = redaction.file_label(path, len(self._parsed) + 2)
            text = self._embedded[path] if self._embedded else self._files.read(path, label)
            self._parsed[path] = parse(text, label, path), len(text)
        nodes, size = self._parsed[path]
        self._files.take(size + _INCLUDE_COST)
        return nodes


def _list_endings(pattern: str) -> list[str]:
    """The longest first. A wildcard keeps a folder, since it would otherwise match any file."""
    parts = pattern.split("/")[-MAX_DEPTH:]
    endings = [parts[start:] for start in range(1, len(parts))]
    return ["/".join(ending) for ending in endings if not glob.has_magic(ending[0])]
