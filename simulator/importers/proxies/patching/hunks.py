"""The unified diff of two versions of a file, with only those lines as context that may be shown.

Two rules decide whether a hunk with little context applies. Git takes one without trailing context to be at the end of the file, and GNU
patch takes one with less trailing than leading context to be there. So the line below a change is shown, and those above need not be.
Where that line must stay hidden, a hunk has no context at all. `patch` finds it by its removed lines, and Git with --unidiff-zero.
"""

import re
from collections.abc import Callable, Collection, Iterator, Sequence
from itertools import chain, takewhile
from typing import NamedTuple

from simulator.importers.proxies.patching.common_lines import match_lines

CONTEXT = 3
_EMPTY_BLOB = b"e69de29"
"""Git's name of an empty file, which has no hunk."""


class Change(NamedTuple):
    """Replaces the old lines from `start` to `end`, which count from 0."""

    start: int
    end: int
    lines: list[bytes]


def split_lines(content: bytes) -> list[bytes]:
    """With their line ends."""
    return re.findall(rb"[^\n]*\n|[^\n]+", content)


def find_changes(old: Sequence[bytes], new: Sequence[bytes]) -> list[Change]:
    """In order, with at least one unchanged line between any two."""
    blocks: list[tuple[range, range]] = []
    old_start = new_start = 0
    for old_end, new_end in chain(match_lines(old, new), [(len(old), len(new))]):
        removed, added = range(old_start, old_end), range(new_start, new_end)
        if removed or added:
            blocks.append((removed, added))
            _join_last(blocks, old, new)
        old_start, new_start = old_end + 1, new_end + 1
    return [Change(removed.start, removed.stop, list(new[added.start : added.stop])) for removed, added in blocks]


def apply_changes(old: Sequence[bytes], changes: Sequence[Change]) -> bytes:
    """The new file."""
    lines = list(old)
    for change in reversed(changes):
        lines[change.start : change.end] = change.lines
    return b"".join(lines)


def write_diff(name: str, before: bytes, after: bytes) -> bytes:
    """The diff of a file that has no secrets, for `patch -p1` and `git apply`. Empty if nothing changes."""
    old = split_lines(before)
    return write_hunks(name, old, find_changes(old, split_lines(after)), lambda _line: True)


def write_file_diff(name: str, before: bytes | None, after: bytes) -> bytes:
    """Like `write_diff`, with the header that Git needs to create a file. None stands for no file."""
    if before == after:
        return b""
    old, new = (_quote(f"{side}/{name}") for side in "ab")
    header = b"diff --git %s %s\n" % tuple(b'"%s"' % path[:-1] if path.endswith(b"\t") else path for path in (old, new))
    diff = write_diff(name, before or b"", after)
    if before is None:
        return header + b"new file mode 100644\n" + (diff.replace(old, b"/dev/null", 1) or b"index 0000000..%s\n" % _EMPTY_BLOB)
    return header + diff


def write_hunks(
    name: str, old: Sequence[bytes], changes: Sequence[Change], may_show: Callable[[bytes], bool], bare: Collection[int] = ()
) -> bytes:
    """The diff. It has the changed lines and the one below each change, whatever `may_show` says.

    bare: the ends of the changes that get no line below them.
    """
    lines = [b"--- %s\n" % _quote(f"a/{name}"), b"+++ %s\n" % _quote(f"b/{name}")] if changes else []
    growth = shown = 0
    for group in _group(old, changes, may_show, bare):
        first, last = group[0].start, group[-1].end
        below = 0 if last in bare else len(old[last : last + 1]) + _count_shown(old[last + 1 : last + CONTEXT], may_show)
        above = _count_shown(old[max(first - CONTEXT, shown) : first][::-1], may_show)
        start, shown = first - (above if last + below == len(old) else min(above, below)), last + below
        added = sum(len(change.lines) - (change.end - change.start) for change in group)
        lines.append(b"@@ -%s +%s @@\n" % (_format_range(start, shown - start), _format_range(start + growth, shown - start + added)))
        lines += _list_lines(old, group, start, shown)
        growth += added
    return b"".join(line if line.endswith(b"\n") else line + b"\n\\ No newline at end of file\n" for line in lines)


def _join_last(blocks: list[tuple[range, range]], old: Sequence[bytes], new: Sequence[bytes]) -> None:
    """Move the last insertion or removal up to the change above it, if the result is the same.

    Otherwise a new block would be split wherever it has a line of the old text, such as a closing brace.
    """
    while len(blocks) > 1 and not all(blocks[-1]):
        (removed_above, added_above), (removed, added) = blocks[-2:]
        gap = removed.start - removed_above.stop
        lines, block = (old, removed) if removed else (new, added)
        if any(lines[block.start - offset] != lines[block.stop - offset] for offset in range(1, gap + 1)):
            return
        blocks[-2:] = [(range(removed_above.start, removed.stop - gap), range(added_above.start, added.stop - gap))]


def _count_shown(lines: Sequence[bytes], may_show: Callable[[bytes], bool]) -> int:
    return len(list(takewhile(may_show, lines)))


def _group(old: Sequence[bytes], changes: Sequence[Change], may_show: Callable[[bytes], bool], bare: Collection[int]) -> list[list[Change]]:
    """The changes of each hunk."""
    groups: list[list[Change]] = []
    for change in changes:
        gap = old[groups[-1][-1].end : change.start] if groups else ()
        if groups and groups[-1][-1].end not in bare and len(gap) <= 2 * CONTEXT and all(map(may_show, gap[1:])):
            groups[-1].append(change)
        else:
            groups.append([change])
    return groups


def _list_lines(old: Sequence[bytes], changes: Sequence[Change], position: int, end: int) -> Iterator[bytes]:
    for change in changes:
        yield from (b" " + line for line in old[position : change.start])
        yield from (b"-" + line for line in old[change.start : change.end])
        yield from (b"+" + line for line in change.lines)
        position = change.end
    yield from (b" " + line for line in old[position:end])


def _format_range(start: int, count: int) -> bytes:
    """An empty range names the line before it."""
    return b"%d" % (start + 1) if count == 1 else b"%d,%d" % (start + bool(count), count)


def _quote(path: str) -> bytes:
    """As Git does: a tab ends a name with spaces, and special characters are escaped as in C."""
    name = path.encode("utf-8", "surrogateescape")
    escaped = re.sub(rb'[\x00-\x1f"\\]', lambda found: b"\\%03o" % found[0][0], name)
    if escaped != name:
        return b'"' + escaped + b'"'
    return name + b"\t" if b" " in name else name
