"""Source code for the course's pages: numbered lines of coloured tokens, and the difference between two versions."""

import re
from collections.abc import Mapping
from dataclasses import dataclass
from difflib import unified_diff
from itertools import islice

_KEYWORDS = (
    "and|as|async|await|break|class|const|continue|def|elif|else|except|fn|for|from|func|if|import|in|lambda|let|mod|mut|not|"
    "or|package|raise|return|struct|try|use|var|while"
)


@dataclass(frozen=True, slots=True)
class Line:
    """A line as (kind, text) pairs; the kind is "comment", "string", "keyword" or "". `marks` are the keys of the excerpts on it."""

    tokens: tuple[tuple[str, str], ...]
    marks: tuple[str, ...]


def listing(source: str, language: str, excerpts: Mapping[str, str] | None = None) -> list[Line]:
    """The lines of a program in a kit's language. Each of `excerpts` must occur in it."""
    comment = r'"""[\s\S]*?"""|#.*' if language == "python" else r"//.*|/\*[\s\S]*?\*/"
    pattern = rf'(?P<comment>{comment})|(?P<string>"(?:\\.|[^"\\\n])*")|(?P<keyword>\b(?:{_KEYWORDS})\b)|\w+|\s+|.'
    lines: list[list[tuple[str, str]]] = [[]]
    for token in re.finditer(pattern, source.rstrip("\n")):
        first, *rest = ((token.lastgroup or "", text) for text in token[0].split("\n"))
        if lines[-1] and lines[-1][-1][0] == first[0]:
            first = first[0], lines[-1].pop()[1] + first[1]
        lines[-1].append(first)
        lines += ([part] for part in rest)
    spans = {key: _line_span(source, excerpt) for key, excerpt in (excerpts or {}).items()}
    return [
        Line(tuple(token for token in tokens if token[1]), tuple(key for key, span in spans.items() if index in span))
        for index, tokens in enumerate(lines)
    ]


def difference(old: str, new: str) -> list[tuple[str, str]]:
    """The changed lines and their neighbours as (sign, text). The sign is "-", "+", " ", or "@" for lines that are left out."""
    rows = islice(unified_diff(old.splitlines(), new.splitlines(), n=2, lineterm=""), 3, None)  # without the headers
    return [(row[0], "" if row[0] == "@" else row[1:]) for row in rows]


def _line_span(source: str, excerpt: str) -> range:
    first = source.count("\n", 0, source.index(excerpt))
    return range(first, first + excerpt.count("\n") + 1)
