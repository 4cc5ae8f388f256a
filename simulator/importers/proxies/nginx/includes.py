"""Expands `include`: from the files embedded in the output of `nginx -T`, or from a folder that the caller allows."""

import glob
import io
import os
import posixpath
import re
from dataclasses import replace
from fnmatch import fnmatchcase
from itertools import islice
from pathlib import Path

from simulator.engine.words import N_
from simulator.importers.proxies import redaction
from simulator.importers.proxies.nginx.syntax import MAX_DEPTH, Node, parse
from simulator.importers.proxies.reasons import finding
from simulator.importers.proxies.source import MAX_BYTES, syntax_error, text_of
from simulator.scenarios.mistake import Mistake, Phrase
from simulator.scenarios.proxy_origin import Finding

MAX_FILES = 2000
MAX_EXPANDED = 2 * MAX_BYTES
MAX_COMPARISONS = 500_000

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
    """The files of one configuration. Without `root`, nothing is read from the disk."""

    def __init__(self, text: str, root: Path | None, files: dict[str, bytes] | None = None) -> None:
        self._contents = files
        before, *parts = _HEADER.split(_MESSAGE.sub("", text))
        is_dump = bool(parts) and not re.search(r"^[^#\n]*[;{]", before, re.M)
        self._embedded = dict(zip(parts[0::2], parts[1::2], strict=True)) if is_dump else {}
        self._main_path, self._main = (parts[0], parts[1]) if is_dump else ("", text)
        self._root = None if is_dump else root
        self._parsed: dict[str, tuple[list[Node], int]] = {}
        self._matches: dict[str, list[str]] = {}
        self._size = self._comparisons = 0
        self.findings: dict[tuple[str, int], Finding] = {}

    def tree(self) -> list[Node]:
        """The main file with each `include` replaced by the directives of its files. One whose files were not read stays."""
        path = self._main_path
        return self._expanded(parse(self._main, redaction.file_label(path, 1) if path else "", path), (path,), 0)

    def _expanded(self, nodes: list[Node], chain: tuple[str, ...], depth: int) -> list[Node]:
        result: list[Node] = []
        for node in nodes:
            if depth > MAX_DEPTH:
                raise syntax_error(node.label, node.line, N_("blocks are nested too deeply."))
            if node.name == "include" and len(node.raw) == 2:
                paths = self._paths(node)
                result += [node] if paths is None else []
                for path in paths or ():
                    if path in chain:
                        raise syntax_error(node.label, node.line, N_("this file includes itself."))
                    result += self._expanded(self._nodes(path), (*chain, path), depth + 1)
            else:
                result.append(replace(node, block=self._expanded(node.block, chain, depth + 1)) if node.block else node)
        return result

    def _paths(self, node: Node) -> list[str] | None:
        """None if the files are not available."""
        pattern = node.arguments[0]
        if _STOCK.search(pattern):
            return []
        if pattern not in self._matches:
            self._matches[pattern] = self._in_dump(pattern) if self._embedded else self._on_disk(pattern)
        paths = self._matches[pattern]
        is_complete = bool(paths) or (glob.has_magic(pattern) and (len(self._embedded) > 1 or self._has_folder(pattern)))
        self.findings[node.label, node.line] = (
            finding("include …", "included", node.label, node.line, count=len(paths))
            if is_complete
            else finding("include …", "not_included", node.label, node.line)
        )
        return paths if is_complete else None

    def _has_folder(self, pattern: str) -> bool:
        """An empty conf.d is usual, and hides nothing."""
        whole = self._locate(pattern)
        return whole is not None and os.path.isdir(posixpath.dirname(whole))

    def _in_dump(self, pattern: str) -> list[str]:
        whole = posixpath.normpath(posixpath.join(posixpath.dirname(self._main_path), pattern))
        if whole in self._embedded:
            return [whole]
        self._comparisons += len(self._embedded)
        if self._comparisons > MAX_COMPARISONS or len(whole) > 1000:
            raise too_large()
        paths = {posixpath.normpath(path): path for path in self._embedded}
        return [paths[path] for path in sorted(paths) if path.count("/") == whole.count("/") and fnmatchcase(path, whole)]

    def _locate(self, pattern: str) -> str | None:
        """Only below the root. A copy of /etc/nginx works too, since that prefix stands for the root."""
        if self._root is None:
            return None
        root = posixpath.abspath(self._root)
        whole = posixpath.normpath(posixpath.join(root, pattern if pattern.startswith(f"{root}/") else _INSTALLED.sub("", pattern)))
        return whole if Path(whole).is_relative_to(root) else None

    def _on_disk(self, pattern: str) -> list[str]:
        whole = self._locate(pattern)
        if whole is None or self._root is None:
            return []
        root = posixpath.abspath(self._root)
        found = islice(glob.iglob(posixpath.relpath(whole, root), root_dir=root), MAX_FILES + 1)
        return [str(path) for path in sorted(Path(root, name) for name in found) if path.is_file()]

    def _nodes(self, path: str) -> list[Node]:
        if path not in self._parsed:
            if len(self._parsed) == MAX_FILES:
                raise too_large()
            label = redaction.file_label(path, len(self._parsed) + 2)
            text = self._embedded[path] if self._embedded else read_included(path, label, self._contents)
            self._parsed[path] = parse(text, label, path), len(text)
        nodes, size = self._parsed[path]
        self._size += size + _INCLUDE_COST
        if self._size > MAX_EXPANDED:
            raise too_large()
        return nodes


def read_included(path: str, label: str, files: dict[str, bytes] | None = None) -> str:
    """The text of an included file. It is taken from `files`, or else read and added to them. Raises Mistake."""
    files = {} if files is None else files
    try:
        if path not in files:
            with open(path, "rb") as file:
                files[path] = file.read(MAX_BYTES + 1)
    except OSError:
        raise Mistake("file", Phrase(N_("The included file {file} cannot be read."), file=label)) from None
    return text_of(io.BytesIO(files[path])) if files[path] else ""


def too_large() -> Mistake:
    """The error for includes beyond the limits."""
    sentence = N_("The configuration is too large with its includes: the limit is {files:,} files and {size} MB.")
    return Mistake("file", Phrase(sentence, files=MAX_FILES, size=MAX_EXPANDED >> 20), status=413)
