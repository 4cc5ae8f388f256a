"""Expands `import`: of snippets, and of files below a folder that the caller allows."""

import glob
import posixpath
import re
from dataclasses import replace
from itertools import islice
from pathlib import Path

from simulator.engine.words import N_
from simulator.importers.proxies import redaction
from simulator.importers.proxies.caddy.syntax import MAX_DEPTH, Node, Token, parse
from simulator.importers.proxies.nginx.includes import MAX_EXPANDED, MAX_FILES, read_included, too_large
from simulator.importers.proxies.reasons import finding
from simulator.importers.proxies.source import syntax_error
from simulator.scenarios.proxy_origin import Finding

_NODE_COST = 40
"""What each line adds to the expanded size, so that short ones cannot be imported without end."""
_ARGUMENT = re.compile(r"\{args(?:\[([0-9]{1,3})\]|\.([0-9]{1,3}))\}")
_ARGUMENTS = re.compile(r"\{args\[([0-9]{0,3}):([0-9]{0,3})\]\}")
_BLOCK = re.compile(r"\{block(?:s\.([^{}]+))?\}")
_INSTALLED = "/etc/caddy/"


class Imports:
    """The files of one configuration. Without `root`, nothing is read from the disk. An import that cannot be resolved stays."""

    def __init__(self, root: Path | None, files: dict[str, bytes] | None = None) -> None:
        self._contents = files
        self._root = posixpath.abspath(root) if root else None
        self._snippets: dict[str, list[Node]] = {}
        self._files: dict[str, list[Node]] = {}
        self._matches: dict[str, list[str]] = {}
        self._size = 0
        self.findings: dict[tuple[str, int], Finding] = {}

    def expanded(self, nodes: list[Node], chain: tuple[str, ...] = (), depth: int = 0) -> list[Node]:
        """`nodes` without the definitions of snippets, and with each import replaced by what it imports."""
        result: list[Node] = []
        for node in nodes:
            self._take(_NODE_COST)
            if depth > MAX_DEPTH:
                raise syntax_error(*node.place, N_("blocks are nested too deeply."))
            if node.block is not None and len(node.tokens) == 1 and re.fullmatch(r"\(.+\)", node.name):
                self._snippets[node.name[1:-1]] = node.block
            elif node.name == "import" and node.arguments and (sources := self._sources(node)):
                for name, imported in sources.items():
                    if name in chain:
                        raise syntax_error(*node.place, N_("this file includes itself."))
                    filled = self._filled(imported, node, node.is_imported or name in self._snippets)
                    result += self.expanded(filled, (*chain, name), depth + 1)
            else:
                result.append(replace(node, block=self.expanded(node.block, chain, depth + 1)) if node.block else node)
        return result

    def _sources(self, node: Node) -> dict[str, list[Node]]:
        name = node.arguments[0]
        if name in self._snippets:
            return {name: self._snippets[name]}
        sources = {path: self._parsed(path) for path in self._paths(name, node.path)}
        if sources:
            self.findings[node.place] = finding("import …", "included", *node.place, count=len(sources))
        return sources

    def _paths(self, pattern: str, importer: str) -> list[str]:
        """Relative to the importing file. A copy of /etc/caddy works too, since that prefix stands for the root."""
        if self._root is None or len(pattern) > 1000 or "\0" in pattern:
            return []
        folder = self._root if pattern.startswith(_INSTALLED) or not importer else posixpath.dirname(importer)
        whole = posixpath.normpath(posixpath.join(folder, pattern.removeprefix(_INSTALLED)))
        if whole not in self._matches and Path(whole).is_relative_to(self._root):
            if len(self._matches) == MAX_FILES:
                raise too_large()
            found = islice(glob.iglob(posixpath.relpath(whole, self._root), root_dir=self._root), MAX_FILES + 1)
            self._matches[whole] = [str(path) for path in sorted(Path(self._root, name) for name in found) if path.is_file()]
        return self._matches.get(whole, [])

    def _parsed(self, path: str) -> list[Node]:
        self._take(_NODE_COST)
        if path not in self._files:
            if len(self._files) == MAX_FILES:
                raise too_large()
            label = redaction.file_label(re.sub(r"\.caddy(?:file)?$", "", path, flags=re.I), len(self._files) + 2)
            text = read_included(path, label, self._contents)
            self._take(len(text))
            self._files[path] = parse(text, label, path)
        return self._files[path]

    def _filled(self, nodes: list[Node], call: Node, is_snippet: bool, depth: int = 0) -> list[Node]:
        """`nodes` with the arguments and the block of the import in place of their placeholders."""
        result: list[Node] = []
        for node in nodes:
            self._take(_NODE_COST)
            if depth > MAX_DEPTH:
                raise syntax_error(*node.place, N_("blocks are nested too deeply."))
            if len(node.tokens) == 1 and (placeholder := _BLOCK.fullmatch(node.name)):
                self._take(_NODE_COST * len(call.block or ()))
                result += _passed(call, placeholder[1])
                continue
            tokens = tuple(filled for token in node.tokens for filled in self._arguments(token, call))
            block = None if node.block is None else self._filled(node.block, call, is_snippet, depth + 1)
            result.append(replace(node, tokens=tokens, block=block, is_imported=is_snippet))
        return result

    def _arguments(self, token: Token, call: Node) -> list[Token]:
        used = [token]

        def argument(found: re.Match[str]) -> str:
            index = 2 + int(found[1] or found[2])
            used.append(call.tokens[index] if index < len(call.tokens) else Token("", ""))
            self._take(len(used[-1].value))
            return used[-1].value

        self._take(len(token.value) + 1)
        if several := _ARGUMENTS.fullmatch(token.value):
            given = call.tokens[2:]
            self._take(sum(len(each.value) + 1 for each in given))
            return list(given[int(several[1] or 0) : int(several[2] or len(given))])
        value, count = _ARGUMENT.subn(argument, token.value)
        return [Token(value, token.raw, any(each.is_default for each in used))] if value or not count else []

    def _take(self, size: int) -> None:
        self._size += size
        if self._size > MAX_EXPANDED:
            raise too_large()


def _passed(call: Node, key: str | None) -> list[Node]:
    """The block that an import passes, or the part of it with this key."""
    if key is None:
        return call.block or []
    return [inner for node in call.block or () if node.name == key for inner in node.block or [replace(node, tokens=node.tokens[1:])]]
