"""Parses a Caddyfile into a tree that keeps each line's source text. Environment variables take their defaults."""

import re
from collections.abc import Iterator
from dataclasses import dataclass, replace
from typing import NamedTuple

from simulator.engine.words import N_
from simulator.importers.proxies.source import TEMPLATE, TEMPLATE_TAG, locate_unpaired, syntax_error

MAX_DEPTH = 40
MAX_LINES = 50_000

_TOKEN = re.compile(
    r"""(?P<end>\n)|(?P<blank>[^\S\n]+|\\\n|\#[^\n]*)|<<(?P<marker>[\w-]{1,100})\n
    |(?P<quoted>"(?>[^"\\]|\\.)*+"|`[^`]*+`)|(?P<unclosed>["`])|(?>\{\$[^{}\n]{0,500}\}|(?!\\\n)\S)++""",
    re.X | re.S,
)
_VARIABLE = re.compile(r"\{\$[^:{}\n]{1,200}:([^{}\n]{0,500})\}")


class Token(NamedTuple):
    """`raw` is how the file writes `value`. `is_default`: the value is the default of an environment variable."""

    value: str
    raw: str
    is_default: bool = False


@dataclass(frozen=True, slots=True)
class Node:
    """A line and the block that it opens. `label` is the stored name of the file `path`. `is_imported`: it comes from a snippet.

    `whole_text` reaches to the closing brace, and is empty without a block.
    """

    tokens: tuple[Token, ...]
    text: str
    line: int
    label: str
    path: str
    block: "list[Node] | None" = None
    is_imported: bool = False
    whole_text: str = ""

    @property
    def name(self) -> str:
        """The directive; empty for the block of global options."""
        return self.tokens[0].value if self.tokens else ""

    @property
    def arguments(self) -> list[str]:
        """The values after the name."""
        return [token.value for token in self.tokens[1:]]

    @property
    def place(self) -> tuple[str, int]:
        """The file's label and the line."""
        return self.label, self.line


def parse(text: str, label: str = "", path: str = "") -> list[Node]:
    """The top-level lines. Raises Mistake."""
    top: list[Node] = []
    open_blocks: list[Node] = []
    starts: dict[int, int] = {}
    for count, (line, start, end, written) in enumerate(_lines(text, label)):
        starts[line] = start
        if count == MAX_LINES:
            raise syntax_error(label, line, N_("the file has too many directives."))
        if TEMPLATE_TAG.match(written[0]):
            raise syntax_error(label, line, TEMPLATE)
        closes = next((index for index, word in enumerate(reversed(written)) if word != "}"), len(written))
        words = written[: len(written) - closes]
        opens = words[-1:] == ["{"]
        if "{" in words[:-1] or "}" in words:
            raise syntax_error(label, line, N_("a brace must be the last word of its line."))
        tokens = tuple(token for word in words[: len(words) - opens] for token in _tokens(word))
        siblings = open_blocks[-1].block if open_blocks else top
        assert siblings is not None
        if words == ["{"] and siblings and siblings[-1].block is None:  # the brace has a line of its own
            siblings[-1] = replace(siblings[-1], block=[])
        elif tokens or opens:
            siblings.append(Node(tokens, text[start:end], line, label, path, [] if opens else None))
        if opens:
            open_blocks.append(siblings[-1])
        if len(open_blocks) > MAX_DEPTH:
            raise syntax_error(label, line, N_("blocks are nested too deeply."))
        if closes > len(open_blocks):
            raise syntax_error(label, locate_unpaired(text, line), N_("this closing brace has no block."))
        for outer in reversed(range(closes)):
            closed = open_blocks.pop()
            source = text[starts[closed.line] : end].rsplit("}", outer)[0].rstrip()
            ((open_blocks[-1].block if open_blocks else None) or top)[-1] = replace(closed, whole_text=source)
    if open_blocks:
        raise syntax_error(label, locate_unpaired(text, open_blocks[-1].line), N_("this block has no closing brace."))
    return top


def _lines(text: str, label: str) -> Iterator[tuple[int, int, int, list[str]]]:
    """The number, the span without a comment, and the words of each line. Quotes, heredocs and a backslash continue a line."""
    words: list[str] = []
    position = start = end = 0
    line = first = 1
    while found := _TOKEN.match(text, position):
        after = found.end()
        if found["marker"]:
            after = text.find(found["marker"], after) + len(found["marker"])
        if found["unclosed"] or after < found.end():
            raise syntax_error(label, line, N_("a quotation mark is not closed."))
        if found["end"] and words:
            yield first, start, end, words
            words = []
        elif not found["end"] and not found["blank"]:
            start, first = (start, first) if words else (position, line)
            words.append(text[position:after])
            end = after
        line += text.count("\n", position, after)
        position = after
    if words:
        yield first, start, end, words


def _tokens(word: str) -> list[Token]:
    """Caddy replaces variables before it splits a line, so a default may be several tokens or none."""
    value, defaults = _VARIABLE.subn(r"\1", word)
    if word[0] in '"`':
        return [Token(value[1:-1], word, bool(defaults))]
    values = value.split() if defaults else [value]
    return [Token(each, word if len(values) == 1 else each, bool(defaults)) for each in values]
