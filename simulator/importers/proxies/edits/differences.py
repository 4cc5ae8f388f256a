"""The lines in which two versions differ, apart from comments and formatting, and the edited version with some of them reverted."""

import re
from collections.abc import Iterable, Iterator, Sequence
from difflib import SequenceMatcher
from itertools import takewhile, zip_longest
from typing import NamedTuple

from simulator.importers.proxies.edits.versions import Version

_TOKEN = re.compile(r"""(?<![^\s;{}])\#.*|("(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])*'|[{};]|[^\s{};]+)""")
"""A comment, or in the group a string, a sign or a word. All products agree on these."""


class Line(NamedTuple):
    """number: from 1. words: without its comment, one space apart."""

    number: int
    text: str
    words: str


class Hunk(NamedTuple):
    """Lines of the base, and those that replace them in the edited file at `path`. after: the edited line that they follow, or 0."""

    path: str
    after: int
    old: tuple[Line, ...]
    new: tuple[Line, ...]


def list_hunks(base: Version, edited: Version, counts_indentation: bool = False) -> list[Hunk]:
    """In the order of the edited files. counts_indentation: as it can in YAML."""
    texts = _rename_main(base, edited)
    hunks: list[Hunk] = []
    for path in {**edited.texts, **texts}:
        old, new = texts.get(path, ""), edited.texts.get(path, "")
        if old != new:
            hunks += _compare(path, _list_lines(old, counts_indentation), _list_lines(new, counts_indentation))
    return hunks


def split_hunk(hunk: Hunk) -> list[Hunk]:
    """One for each changed line, so that each can be reverted alone. Lines that were only joined or broken up are left out."""
    old_words, new_words = _join(hunk.old), _join(hunk.new)
    old = [line for line in hunk.old if f" {line.words} " not in new_words]
    new = [line for line in hunk.new if f" {line.words} " not in old_words]
    parts = []
    for keyword in dict.fromkeys(find_keyword(line) for line in (*new, *old)):
        removed, added = ([line for line in lines if find_keyword(line) == keyword] for lines in (old, new))
        for before, after in zip_longest(removed, added):
            place = after.number - 1 if after else hunk.after
            parts.append(Hunk(hunk.path, place, (before,) if before else (), (after,) if after else ()))
    return sorted(parts, key=lambda part: part.after)


def revert(edited: Version, hunks: Iterable[Hunk]) -> Version:
    """`edited` with the base's lines in place of these hunks."""
    files: dict[str, list[list[str]]] = {}
    for hunk in hunks:
        if hunk.path not in files:
            files[hunk.path] = [[], *([line] for line in edited.texts.get(hunk.path, "").split("\n"))]
        slots = files[hunk.path]
        for line in hunk.new:
            del slots[line.number][0]
        slots[hunk.after] += [line.text for line in hunk.old]
    reverted = {path: "\n".join(line for slot in slots for line in slot) for path, slots in files.items()}
    return edited._replace(texts={**edited.texts, **reverted})


def drop_comment(line: str) -> str:
    """The line up to its comment."""
    return _TOKEN.sub(lambda found: found[1] or "", line)


def _rename_main(base: Version, edited: Version) -> dict[str, str]:
    """The base's texts by the paths that the edited files have. A copy from git often has a name of its own."""
    old, new = _find_main(base), _find_main(edited)
    return {new if path == old and new else path: text for path, text in base.texts.items()}


def _find_main(version: Version) -> str:
    return version.main or (next(iter(version.texts)) if len(version.texts) == 1 else "")


def _list_lines(text: str, counts_indentation: bool) -> list[Line]:
    lines = []
    for number, line in enumerate(text.split("\n"), 1):
        if words := " ".join(filter(None, _TOKEN.findall(line))):
            indent = line.removesuffix(line.lstrip()) if counts_indentation else ""
            lines.append(Line(number, line, indent + words))
    return lines


def _compare(path: str, old: Sequence[Line], new: Sequence[Line]) -> Iterator[Hunk]:
    if _join(old) == _join(new):
        return
    # Most edits are in one place, and the matcher is quadratic in the lines that repeat.
    head = _count_equal(old, new)
    tail = _count_equal(old[head:][::-1], new[head:][::-1])
    first = new[head - 1].number if head else 0
    old, new = old[head : len(old) - tail], new[head : len(new) - tail]
    matcher = SequenceMatcher(None, [line.words for line in old], [line.words for line in new])
    for kind, old_start, old_end, new_start, new_end in matcher.get_opcodes():
        removed, added = tuple(old[old_start:old_end]), tuple(new[new_start:new_end])
        if kind != "equal" and _join(removed) != _join(added):
            previous = new[new_start - 1].number if new_start else first
            yield Hunk(path, added[0].number - 1 if added else previous, removed, added)


def _count_equal(old: Sequence[Line], new: Sequence[Line]) -> int:
    """From the start."""
    return sum(1 for _pair in takewhile(lambda pair: pair[0].words == pair[1].words, zip(old, new, strict=False)))


def _join(lines: Iterable[Line]) -> str:
    return f" {' '.join(line.words for line in lines)} "


def find_keyword(line: Line) -> str:
    """Its directive or key."""
    return line.words.split()[0]
