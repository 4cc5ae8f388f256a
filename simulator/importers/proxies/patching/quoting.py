"""Writes a file's diff so that it quotes no secret: new lines move away from one, and a change that cannot avoid one is refused."""

import re
from collections.abc import Iterable, Iterator
from functools import cache
from itertools import islice, takewhile

from simulator.engine.words import N_
from simulator.importers.proxies.patching import harmless
from simulator.importers.proxies.patching.hunks import CONTEXT, Change, apply_changes, find_changes, split_lines, write_hunks
from simulator.importers.proxies.patching.new_servers import activate_servers, show_servers
from simulator.importers.proxies.patching.outline import read_outline
from simulator.importers.proxies.source import syntax_error
from simulator.scenarios.mistake import Mistake
from simulator.scenarios.proxy_origin import ProductKey

_BELOW = N_("a patch would have to quote this line, which may hold a secret. Put an empty line above it, and try again.")
_CHANGED = N_(
    "a patch would have to quote this line, whose comment or values may hold a secret. "
    "Remove its comment if it has one, or make the listed changes by hand."
)
_COPIED = N_("A patch would have to copy a setting that may hold a secret. Make the listed changes by hand.")
_REACH = 60
"""The lines by which an insertion may move."""
_PLACES_TRIED = 40


def list_private_words(files: Iterable[bytes]) -> set[bytes]:
    """The words that occur only in lines that may be secret."""
    lines = {line for content in files for line in split_lines(content)}
    quotable = set(filter(harmless.is_quotable, lines))
    return list_words(lines - quotable) - list_words(quotable)


def list_words(lines: Iterable[bytes]) -> set[bytes]:
    """Those of all lines."""
    return {word for line in lines for word in re.findall(rb"[\w\x80-\xff-]+", line)}


def _is_reference(line: bytes, private: set[bytes]) -> bool:
    """Whether it is an item of a YAML list that only repeats a name from harmless lines, as a router's middleware does."""
    item = re.fullmatch(rb"""\s*- +["']?([\w-]+)(?:@file)?["']?\s*""", line)
    return item is not None and item[1] not in private


class FileDiff:
    """The changes of one file, with each insertion at a harmless place of its block if there is one.

    `after` is the file that they give. Its new servers are marked, as they are in the given one.
    """

    def __init__(self, product: ProductKey, before: bytes, after: bytes) -> None:
        self._product = product
        self._is_harmless, self._is_quotable = cache(harmless.is_harmless), cache(harmless.is_quotable)
        self._missing_end = b"" if before.endswith(b"\n") else b"\r\n" if 2 * before.count(b"\r\n") > before.count(b"\n") else b"\n"
        self._old = split_lines(before + self._missing_end)
        self._changes = find_changes(self._old, split_lines(after + self._missing_end))
        for insertion in [change for change in self._changes if change.start == change.end and any(self._rate(change.start))]:
            self._move(insertion)
        self._restore_end()
        self.after = apply_changes(self._old, self._changes)

    def write(self, name: str, private: set[bytes]) -> bytes:
        """The diff. private: the words that no new line may copy. Raises Mistake if it would quote a line that may be secret."""
        bare = self.list_bare(private)
        for change in self._changes:
            for index, line in enumerate(self._old[change.start : change.end + (change.end not in bare)], change.start):
                if not self._may_quote(line, private):
                    raise syntax_error(name, index + 1, _CHANGED if index < change.end else _BELOW)
            if private & list_words(line for line in map(activate_servers, change.lines) if not self._is_quotable(line)):
                raise Mistake("file", _COPIED)
        shown = [change._replace(lines=list(map(show_servers, change.lines))) for change in self._changes]
        return write_hunks(name, self._old, shown, self._is_harmless, bare)

    def list_bare(self, private: set[bytes]) -> set[int]:
        """The ends of the changes above a line that may be secret. Their removed lines show where they belong."""
        removing = (change for change in self._changes if change.start < change.end < len(self._old))
        return {change.end for change in removing if not self._may_quote(self._old[change.end], private)}

    def _may_quote(self, line: bytes, private: set[bytes]) -> bool:
        return self._is_quotable(line) or _is_reference(line, private)

    def _rate(self, position: int) -> tuple[bool, bool, bool]:
        """What is wrong with an insertion above this line, the worst first. Without a word in its context, a hunk fits anywhere."""
        below = self._old[position : position + CONTEXT]
        if not below and self._missing_end:
            below = self._old[-1:]  # it gets a line end
        shown = list(takewhile(self._is_harmless, below))
        above = list(takewhile(self._is_harmless, self._old[max(position - CONTEXT, 0) : position][::-1]))
        has_words = bool(list_words([*shown, *above[: len(shown) or CONTEXT]]))
        return not all(map(self._is_quotable, below[:1])), bool(below) and not shown, not has_words

    def _move(self, insertion: Change) -> None:
        outline = self._read_outline(self._changes)
        others = [change for change in self._changes if change is not insertion]
        for moved in islice(self._list_places(insertion, others), _PLACES_TRIED if outline is not None else 0):
            changes = sorted([*others, moved], key=lambda change: change[:2])
            if self._read_outline(changes) == outline:
                self._changes = changes
                return

    def _list_places(self, insertion: Change, others: list[Change]) -> Iterator[Change]:
        """The insertion at better places, the best first. A comment stays above its line where that is possible."""
        start, lines = insertion.start, insertion.lines
        if start and self._old[start - 1] == lines[-1] and self._rate(start - 1) < self._rate(start):
            yield Change(start - 1, start - 1, [lines[-1], *lines[:-1]])  # the same result, such as for a block after a block
        nearby = range(max(start - _REACH, 0), min(start + _REACH, len(self._old)) + 1)
        free = [position for position in nearby if not any(other.start < position < other.end for other in others)]
        better = [position for position in free if self._rate(position) < self._rate(start)]
        for position in sorted(better, key=lambda each: (self._rate(each), self._follows_comment(each), abs(each - start), each)):
            yield Change(position, position, lines)

    def _follows_comment(self, position: int) -> bool:
        return position > 0 and self._old[position - 1].lstrip().startswith(b"#")

    def _read_outline(self, changes: list[Change]) -> object:
        return read_outline(self._product, activate_servers(apply_changes(self._old, changes)))

    def _restore_end(self) -> None:
        """Take back the line end that the last line was given. A change at the end then also touches the line above it."""
        if not self._missing_end:
            return
        if self._changes and self._changes[-1].end == len(self._old):
            start, end, lines = self._changes.pop()
            while start == end or not lines:
                above = self._changes.pop() if self._changes and self._changes[-1].end == start else None
                start, _, restated = above or Change(start - 1, start, [self._old[start - 1]])
                lines = [*restated, *lines]
            self._changes.append(Change(start, end, [*lines[:-1], lines[-1].removesuffix(self._missing_end)]))
        self._old[-1] = self._old[-1].removesuffix(self._missing_end)
