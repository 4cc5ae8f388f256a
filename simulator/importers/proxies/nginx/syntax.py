"""Parses NGINX's configuration syntax by the rules of ngx_conf_read_token (src/core/ngx_conf_file.c)."""

import re
from dataclasses import dataclass, field

from simulator.engine.words import N_
from simulator.importers.proxies.source import PLACEHOLDER, TEMPLATE, TEMPLATE_TAG, locate_unpaired, syntax_error
from simulator.scenarios.mistake import Mistake

MAX_DEPTH = 50

_TOKEN = re.compile(
    r"""(?>\s++|\#[^\n]*+)*+
    (?:(?P<mark>[;{}]) | (?P<word>"(?>[^"\\]|\\.)*+" | '(?>[^'\\]|\\.)*+' | (?!["'])(?>[^\s;{\\$]++|\\.|\$\{?)++) | (?P<rest>.|\Z))""",
    re.S | re.X,
)
_LUA = re.compile(r"""--(?!\[=*\[)[^\n]*+ | \[(?P<level>=*+)\[ | "(?>[^"\\\n]|\\.)*+"? | '(?>[^'\\\n]|\\.)*+'? | [{}]""", re.S | re.X)
_LINE_END = re.compile(r"[ \t]*+(?:\n|\Z)")
_STARTS_DIRECTIVE = re.compile(
    r"server|least_conn|ip_hash|hash|random|zone|keepalive(?:_timeout)?|include|worker_(?:processes|connections)|limit_(?:req|conn)(?:_zone)?|"
    r"(?:proxy|fastcgi|uwsgi|scgi|grpc)_(?:pass|(?:read_|connect_)?timeout|next_upstream\w*|set_header|http_version)|location|upstream"
)


@dataclass(slots=True)
class Node:
    """A directive. `raw` has its words with their quotes, `text` is its source up to the semicolon or brace.

    label: the name of its file that may be stored. path: the real name. Both are empty in the main file.
    """

    raw: list[str]
    text: str
    line: int
    label: str
    path: str
    block: "list[Node] | None" = None
    name: str = field(init=False)

    def __post_init__(self) -> None:
        self.name = unquoted(self.raw[0]).lower()

    @property
    def arguments(self) -> list[str]:
        """The words after the name, without quotes."""
        return [unquoted(word) for word in self.raw[1:]]


def unquoted(word: str) -> str:
    """A word without its enclosing quotes."""
    return word[1:-1] if word[0] in "\"'" else word


def parse(text: str, label: str = "", path: str = "") -> list[Node]:
    """The directives of one file. Raises Mistake for what NGINX would reject as a syntax error."""
    return _Parser(text, label, path).run()


class _Parser:
    def __init__(self, text: str, label: str, path: str) -> None:
        self.text, self.label, self.path = text, label, path
        self.position = self.counted = self.start = 0
        self.line = 1
        self.words: list[str] = []
        self.top: list[Node] = []
        self.open: list[Node] = []

    def run(self) -> list[Node]:
        while (token := _TOKEN.match(self.text, self.position)) and token["rest"] != "":
            self.position = token.end()
            if token["word"]:
                self._word(token)
            elif token["mark"]:
                self._mark(token["mark"])
            else:
                raise self._error(token.start("rest"), N_("a quotation mark is not closed."))
        if self.words:
            raise self._error(self.start, N_("a semicolon is missing."))
        if self.open:
            raise syntax_error(self.label, locate_unpaired(self.text, self.open[-1].line), N_("this block has no closing brace."))
        return self.top

    def _word(self, token: re.Match[str]) -> None:
        word = token["word"]
        if not self.words:
            self.start = token.start("word")
            if PLACEHOLDER.match(word) and not self._is_entry():
                raise self._error(self.start, TEMPLATE)
        elif "\n" in self.text[token.start() : token.start("word")] and _STARTS_DIRECTIVE.fullmatch(word):
            raise self._error(self.start, N_("a semicolon is missing."))
        self.words.append(word)

    def _is_entry(self) -> bool:
        """Whether the word is a key of a table such as `map`. A placeholder for whole entries has its line to itself."""
        is_alone = _LINE_END.match(self.text, self.position) is not None
        return bool(self.open) and self.open[-1].name in ("map", "match", "geoip2") and not is_alone

    def _mark(self, mark: str) -> None:
        if mark == "}" and self.words:
            raise self._error(self.start, N_("a semicolon is missing."))
        if mark == "}" and self.open:
            self.open.pop()
            return
        if not self.words:
            raise self._error(self.position - 1, N_("unexpected brace or semicolon."), is_unpaired=mark == "}")
        node = Node(self.words, self.text[self.start : self.position], self._line_at(self.start), self.label, self.path)
        self.words = []
        siblings = self.open[-1].block if self.open else None
        (self.top if siblings is None else siblings).append(node)
        if mark == "{" and node.name.endswith("_by_lua_block"):
            self._skip_lua()
        elif mark == "{":
            node.block = []
            self.open.append(node)
            if len(self.open) > MAX_DEPTH:
                raise self._error(self.start, N_("blocks are nested too deeply."))

    def _skip_lua(self) -> None:
        """Move past a block of Lua code, whose strings and comments may contain braces."""
        depth = 1
        while depth and (token := _LUA.search(self.text, self.position)):
            self.position = token.end()
            depth += {"{": 1, "}": -1}.get(token[0], 0)
            if token["level"] is not None:
                end = self.text.find(f"]{token['level']}]", self.position)
                self.position = len(self.text) if end < 0 else end
        if depth:
            raise self._error(self.start, N_("this block has no closing brace."))

    def _line_at(self, position: int) -> int:
        self.line += self.text.count("\n", self.counted, position)
        self.counted = max(position, self.counted)
        return self.line

    def _error(self, position: int, cause: str, is_unpaired: bool = False) -> Mistake:
        if template := TEMPLATE_TAG.search(self.text, max(0, min(position, self.start) - 1), self.position + 1):
            position, cause = template.start(), TEMPLATE
        line = self.text.count("\n", 0, position) + 1
        return syntax_error(self.label, locate_unpaired(self.text, line) if is_unpaired and not template else line, cause)
