"""Parses haproxy.cfg into sections and lines, by the rules of the Configuration Manual, 2.1 to 2.4."""

import re
from dataclasses import dataclass, field
from typing import NamedTuple

from simulator.engine.words import N_
from simulator.importers.proxies.reasons import finding
from simulator.importers.proxies.source import PLACEHOLDER, TEMPLATE, TEMPLATE_TAG, syntax_error
from simulator.scenarios.proxy_origin import Finding

PROXIES = ("frontend", "backend", "listen")
MAX_VALUE_LENGTH = 200

_SECTIONS = {
    *PROXIES,
    "global",
    "defaults",
    "peers",
    "resolvers",
    "userlist",
    "mailers",
    "program",
    "cache",
    "ring",
    "http-errors",
    "fcgi-app",
    "log-forward",
    "log-profile",
    "crt-store",
    "traces",
    "acme",
    "healthcheck",
}
_TOKEN = re.compile(r"""(?P<word>(?>[^\s"'\\\#]++|\\.?|"(?>[^"\\]|\\.)*+"|'[^']*+')++)|\#.*|(?P<quote>["'])""")
_PIECE = re.compile(r"""\\(.)|"((?>[^"\\]|\\.)*+)"|'([^']*+)'""")
_VARIABLE = re.compile(r"\$(?:(\w+)|\{([\w.]++)(?:\[\*\])?(?::?-([^}$]*+))?\})")


class Line(NamedTuple):
    """`words` have quotes removed and known variables replaced; `raw` are as written. is_conditional: whether it is within `.if`."""

    words: list[str]
    raw: list[str]
    number: int
    text: str
    is_conditional: bool = False


@dataclass(eq=False)
class Section:
    """A section. `defaults` is the section that it inherits from. skipped: the lines of `.elif` and `.else` branches."""

    kind: str
    name: str
    header: Line
    defaults: "Section | None" = None
    lines: list[Line] = field(default_factory=list)
    skipped: list[Line] = field(default_factory=list)

    def with_defaults(self) -> "list[Section]":
        """The sections that it inherits from, the outermost first, and itself."""
        chain = [self]
        while chain[-1].defaults:
            chain.append(chain[-1].defaults)
        return chain[::-1]

    def list_all_lines(self) -> list[Line]:
        """Its own and its inherited lines, those of all branches included, in order."""
        return sorted((line for each in self.with_defaults() for line in (*each.lines, *each.skipped)), key=lambda line: line.number)


def parse(text: str) -> tuple[list[Section], list[tuple[Section | None, Finding]]]:
    """The sections, and the conditional blocks with the section that each begins in. The process's environment is never read."""
    sections: list[Section] = []
    conditions: list[tuple[Section | None, Finding]] = []
    variables: dict[str, str] = {}
    defaults: dict[str | None, Section] = {}
    skipped = depth = 0  # `skipped` is the depth of the branch that is left out
    is_foreign = False  # whether that branch has begun a section of its own
    for number, source in enumerate(text.split("\n"), 1):
        if not source or source.isspace():
            continue
        line = _line(source, number, variables)
        line = line._replace(is_conditional=True) if depth else line
        keyword = line.words[0].lower() if line.words else "."
        if PLACEHOLDER.match(keyword) and not skipped:
            raise syntax_error("", number, TEMPLATE)
        if keyword == ".if":
            depth += 1
            conditions.append((sections[-1] if sections else None, finding(".if …", "first_branch", "", number)))
        elif keyword in (".elif", ".else"):
            skipped, is_foreign = skipped or depth, bool(skipped) and is_foreign
        elif keyword == ".endif":
            skipped, depth = 0 if skipped == depth else skipped, max(0, depth - 1)
        elif keyword.startswith("."):
            continue
        elif skipped:
            is_foreign = is_foreign or keyword in _SECTIONS
            if sections and not is_foreign:
                sections[-1].skipped.append(line)
        elif keyword in _SECTIONS:
            sections.append(_section(line, defaults))
        elif keyword in ("setenv", "presetenv") and len(line.words) == 3:
            variables[line.words[1]] = line.words[2] if keyword == "setenv" else variables.get(line.words[1], line.words[2])
        elif sections:
            sections[-1].lines.append(line)
        else:
            raise syntax_error("", number, N_("this line is outside any section."))
    if depth:
        raise syntax_error("", conditions[-1][1].lines[0], N_("a conditional block has no .endif."))
    return sections, conditions


def _line(source: str, number: int, variables: dict[str, str]) -> Line:
    if not re.search(r"""["'\\#${<]""", source):
        words = source.split()
        return Line(words, words, number, source.strip())
    raw, end = [], 0
    for token in _TOKEN.finditer(source):
        if token["quote"]:
            raise syntax_error("", number, N_("a quotation mark is not closed."))
        if token["word"]:
            raw.append(token["word"])
            end = token.end()
    if raw and (TEMPLATE_TAG.match(raw[0]) or (raw[0].startswith("server") and TEMPLATE_TAG.search(source, 0, end))):
        raise syntax_error("", number, TEMPLATE)
    return Line([_value(word, variables) for word in raw], raw, number, source[:end].strip())


def _value(word: str, variables: dict[str, str]) -> str:
    def expanded(found: re.Match[str]) -> str:
        return variables.get(found[1] or found[2], found[0] if found[3] is None else found[3])[:MAX_VALUE_LENGTH]

    def piece(found: re.Match[str]) -> str:
        if found[1]:
            return found[1] if found[1] in " #\\'\"" else found[0]  # any other backslash stays, as regular expressions need
        return found[3] or _VARIABLE.sub(expanded, re.sub(r'\\([\\"])', r"\1", found[2] or ""))

    return _PIECE.sub(piece, word)


def _section(line: Line, defaults: dict[str | None, Section]) -> Section:
    """A proxy inherits from the named defaults after `from`, or else from the latest, which is kept under None."""
    kind, *rest = line.words
    section = Section(kind.lower(), rest[0] if rest and rest[0] != "from" else "", line)
    if len(rest) >= 2 and rest[-2] == "from":
        if rest[-1] not in defaults:
            raise syntax_error("", line.number, N_("the defaults section with this name is not in the file."))
        section.defaults = defaults[rest[-1]]
    elif section.kind in PROXIES:
        section.defaults = defaults.get(None)
    if section.kind == "defaults":
        defaults[None] = defaults[section.name] = section
    return section
