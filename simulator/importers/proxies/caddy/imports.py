"""Expands `import`: of snippets, and of files below a folder that the caller allows."""

import posixpath
import re
from dataclasses import replace
from pathlib import Path

from simulator.engine.words import N_
from simulator.importers.proxies import redaction
from simulator.importers.proxies.caddy.syntax import MAX_DEPTH, Node, Token, parse
from simulator.importers.proxies.included_files import MAX_FILES, IncludedFiles, too_large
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

    def __init__(self, root: Path | None, files: dict[str, bytes]) -> None:
        self._files = IncludedFiles(root, files)
        self._snippets: dict[str, list[Node]] = {}
        self._parsed: dict[str, list[Node]] = {}
        self._matches: dict[str, list[str]] = {}
        self.findings: dict[tuple[str, int], Finding] = {}

    def expanded(self, nodes: list[Node], chain: tuple[str, ...] = (), depth: int = 0) -> list[Node]:
        """`nodes` without the definitions of snippets, and with each import replaced by what it imports."""
        result: list[Node] = []
        for node in nodes:
            self._files.take(_NODE_COST)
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
                result.append(replace(node, block=node.block and self.expanded(node.block, chain, depth + 1)))
        return result

    def _sources(self, node: Node) -> dict[str, list[Node]]:
        name = node.arguments[0]
        if name in self._snippets:
            return {name: self._snippets[name]}
        sources = {path: self._parse(path) for path in self._paths(name, node.path)}
        if sources:
            self.findings[node.place] = finding("import …", "included", *node.place, count=len(sources))
        return sources

    def _paths(self, pattern: str, importer: str) -> list[str]:
        """Relative to the importing file. A copy of /etc/caddy works too, since that prefix stands for the root."""
        if len(pattern) > 1000 or "\0" in pattern:
            return []
        whole = self._files.locate(pattern.removeprefix(_INSTALLED), "" if pattern.startswith(_INSTALLED) else posixpath.dirname(importer))
        if whole and whole not in self._matches:
            if len(self._matches) == MAX_FILES:
                raise too_large()
            self._matches[whole] = self._files.find(whole)
        return self._matches.get(whole, [])

    def _parse(self, path: str) -> list[Node]:
        self._files.take(_NODE_COST)
        if path not in self._parsed:
            if len(self._parsed) == MAX_FILES:
                raise too_large()
            label = redaction.file_label(path, len(self._parsed) + 2, r"\.caddy(?:file)?")
            text = self._files.read(path, label)
            self._files.take(len(text))
            self._parsed[path] = parse(text, label, path)
        return self._parsed[path]

    def _filled(self, nodes: list[Node], call: Node, is_snippet: bool, depth: int = 0) -> list[Node]:
        """`nodes` with the arguments and the block of the import in place of their placeholders."""
        result: list[Node] = []
        for node in nodes:
            self._files.take(_NODE_COST)
            if depth > MAX_DEPTH:
                raise syntax_error(*node.place, N_("blocks are nested too deeply."))
            if len(node.tokens) == 1 and (placeholder := _BLOCK.fullmatch(node.name)):
                self._files.take(_NODE_COST * len(call.block or ()))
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
            self._files.take(len(used[-1].value))
            return used[-1].value

        self._files.take(len(token.value) + 1)
        if several := _ARGUMENTS.fullmatch(token.value):
            given = call.tokens[2:]
            self._files.take(sum(len(each.value) + 1 for each in given))
            return list(given[int(several[1] or 0) : int(several[2] or len(given))])
        value, count = _ARGUMENT.subn(argument, token.value)
        return [Token(value, token.raw, any(each.is_default for each in used))] if value or not count else []


def _passed(call: Node, key: str | None) -> list[Node]:
    """The block that an import passes, or the part of it with this key."""
    if key is None:
        return call.block or []
    return [inner for node in call.block or () if node.name == key for inner in node.block or [replace(node, tokens=node.tokens[1:])]]
