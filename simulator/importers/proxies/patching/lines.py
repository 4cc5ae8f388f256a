"""Finds the places of edits in a file, and indents their lines like the neighbours."""

import re
from collections.abc import Iterator, Sequence
from difflib import SequenceMatcher
from typing import NamedTuple

from simulator.engine.words import N_
from simulator.importers.proxies.patching.text import Splice
from simulator.importers.proxies.plan import Edit
from simulator.importers.proxies.source import syntax_error

_SILENT = r"[ \t]*(?:#.*)?\n"
"""A line, or the rest of one, that has at most a comment."""
_IS_SILENT = re.compile(_SILENT)
_WORD = re.compile(r"((?>\s|#.*\n)*+)(\S+)")
_INDENT = re.compile(r"[ \t]*")


class Style(NamedTuple):
    """header: matches the text that opens a block. first: matches a line that stays ahead of the block's new lines.

    is_indented: the lines of an edit already have their indentation.
    """

    header: str
    first: str
    is_indented: bool = False


NGINX = Style(r"(?s).*\{", r"""(?!server\s|keepalive\s|least_conn|ip_hash|hash\s|random)\w(?:[^{};#"'\n]|"[^"\n]*"|'[^'\n]*')*;""")
HAPROXY = Style(
    r"(?:frontend|backend|listen)\s.*",
    r"(?:bind|description|mode|log|maxconn|balance|hash-\S+|cookie|stick\S*|(?:no )?option|http-check|tcp-\S+|acl|timeout|retr\S+)\s.*",
)
CADDY = Style(r"(?s).*\{", r"""(?:to|lb_\w+|health_\w+|\w+_timeout)[ \t][^{}\\"`<\n]*""")
TOML = Style(r"\[[^\n]*\]", r"""[\w.-]+[ \t]*=[ \t]*(?:"[^"\n]*"|\w+|\[[^][#\n]*\])""")
YAML = Style("", "", is_indented=True)


def find_splices(text: str, edits: Sequence[Edit], style: Style) -> list[Splice]:
    """The changes of `text`, whose lines all end with LF. Raises Mistake if an edit's line has something else."""
    page, taken = _Page(text, style), set[int]()
    splices: list[tuple[bool, Splice]] = []
    for edit in edits:
        start = page.locate(edit, taken if edit.remove else set())
        if edit.remove:
            taken.add(start)
        splices += [(bool(edit.before), splice) for splice in page.change(edit, start)]
    return [splice for _, splice in sorted(splices, key=lambda each: _rank(*each))]


def _rank(is_before: bool, splice: Splice) -> tuple[bool, bool, int]:
    """Of the additions at one place, those to an inner block come first, then new TOML tables, then those that lead the next line."""
    return is_before, splice.text.lstrip().startswith("["), -len(_find_indent(splice.text, 0))


def _find_indent(text: str, position: int) -> str:
    """That of the line with this position."""
    found = _INDENT.match(text, text.rfind("\n", 0, position) + 1)
    return found[0] if found else ""


def _keep_spacing(old: str, new: str) -> str:
    """`new` with what `old` has between its words, so that columns stay aligned and NGINX's directives keep their inner comments."""
    if "\n" in old and not old.endswith(";"):
        return new
    before, after = (_WORD.findall(text) for text in (old, new))
    spaces = [space for space, _ in after]
    matcher = SequenceMatcher(None, [word for _, word in before], [word for _, word in after], autojunk=False)
    for _, old_start, old_end, new_start, new_end in matcher.get_opcodes():
        for old_index, new_index in zip(range(old_start, old_end), range(new_start, new_end), strict=False):
            spaces[new_index] = before[old_index][0] if old_index and new_index else spaces[new_index]
    return "".join(space + word for space, (_, word) in zip(spaces, after, strict=True)) + new.removeprefix(new.rstrip())


class _Page:
    def __init__(self, text: str, style: Style) -> None:
        self._text, self._style = text, style
        self._starts = [0, *(found.end() for found in re.finditer("\n", text))]
        self._first = re.compile(rf"(?>(?>{_SILENT})*+[ \t]*(?:{style.first}){_SILENT})*+")
        indented = re.search(r"^[ \t]+(?=[^\s#])", text, re.M)
        self._unit = indented[0] if indented else "\t" if style is CADDY else "    "

    def locate(self, edit: Edit, taken: set[int]) -> int:
        """Where the edit's old text starts. `taken` tells equal directives on one line apart."""
        assert edit.line is not None, "the plan was checked"
        old, (first, end) = edit.remove or edit.after or edit.before, [*self._starts[edit.line - 1 : edit.line + 1], 0, 0][:2]
        start = self._text.find(old, first)
        while start in taken:
            start = self._text.find(old, start + 1)
        if not first <= start < end:
            raise syntax_error("", edit.line, N_("this line is written in a way that distviz cannot edit. Change it by hand."))
        return start

    def change(self, edit: Edit, start: int) -> Iterator[Splice]:
        """The splices of an edit whose old text starts at `start`."""
        old, lines = edit.remove or edit.after or edit.before, edit.add.split("\n")
        end = start + len(old)
        if edit.before:
            yield self._add_before(start, lines)
        elif edit.after:
            yield self._add_after(start, end, lines)
        elif not edit.add:
            yield self._remove(start, end)
        elif self._style.is_indented or edit.add.startswith(f"{old},") or not self._ends_line(end):
            yield Splice(start, end, "\n".join([_keep_spacing(old, lines[0]), *lines[1:]]))
        else:
            yield Splice(start, end, _keep_spacing(old, lines[0]))  # a comment stays on this line
            yield self._add_after(start, end, [line.removeprefix("\t" * old.endswith("{")) for line in lines[1:]])

    def _line_start(self, position: int) -> int:
        return self._text.rfind("\n", 0, position) + 1

    def _next_line(self, position: int) -> int:
        return self._text.index("\n", position) + 1

    def _starts_line(self, position: int) -> bool:
        return not self._text[self._line_start(position) : position].strip()

    def _ends_line(self, position: int) -> bool:
        return bool(_IS_SILENT.match(self._text, position))

    def _indent(self, lines: Sequence[str], indent: str, of_keys: str | None = None) -> str:
        """A tab or four spaces at the start of a line stand for one level. of_keys: the indentation below a TOML header."""
        if self._style.is_indented:
            return "".join(f"{line}\n" for line in lines)
        nested = (re.sub(r"^(?:\t| {4})+", lambda found: self._unit * (len(found[0].expandtabs(4)) // 4), line) for line in lines)
        return "".join((indent if of_keys is None or line[:1] == "[" else of_keys) * bool(line) + f"{line}\n" for line in nested)

    def _remove(self, start: int, end: int) -> Splice:
        rest = self._text[end : self._next_line(end)]
        if self._starts_line(start) and not rest.strip():
            return Splice(self._line_start(start), self._next_line(end))
        return Splice(start, end + len(_find_indent(rest, 0)))

    def _add_before(self, start: int, lines: list[str]) -> Splice:
        """The comments above a line stay with it."""
        if not self._starts_line(start):
            return Splice(start, start, " ".join(map(str.strip, lines)) + " ")
        position, indent = self._line_start(start), _find_indent(self._text, start)
        while position and self._text[self._line_start(position - 1) : position].lstrip().startswith("#"):
            position = self._line_start(position - 1)
        if self._style is TOML:
            return Splice(position, position, self._indent(lines, indent, self._find_inner_indent(start, start)))
        return Splice(position, position, self._indent(lines, indent) + "\n" * (lines[-1] == "}"))

    def _add_after(self, start: int, end: int, lines: list[str]) -> Splice:
        if not self._ends_line(end):
            return Splice(end, end, " " + " ".join(map(str.strip, lines)))
        position, indent = self._next_line(end), _find_indent(self._text, start)
        if self._style.is_indented or not re.fullmatch(self._style.header, self._text[start:end]):
            of_keys = _find_indent(self._text, end) if self._style is TOML else None
            of_keys = indent + self._unit if of_keys and lines[:1] == [""] and of_keys != indent else of_keys
            return Splice(position, position, self._indent(lines, indent, of_keys))
        first = self._first.match(self._text, position)
        position = first.end() if first else position
        return Splice(position, position, self._indent(lines, self._find_inner_indent(start, end)))

    def _find_inner_indent(self, start: int, end: int) -> str:
        """The indentation of the first line in the block that the text from `start` to `end` opens."""
        inner = re.compile(rf"(?>{_SILENT})*+([ \t]*)(.?)").match(self._text, self._next_line(end))
        return inner[1] if inner and inner[2] not in ("", "}") else _find_indent(self._text, start) + self._unit
