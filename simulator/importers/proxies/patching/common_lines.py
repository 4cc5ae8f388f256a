"""Finds the lines that two versions of a file have in common, in linear time however much they repeat.

It is the bit-parallel longest common subsequence of Crochemore, Iliopoulos, Pinzon and Reid (2001), in a sliding window.
"""

from collections.abc import Hashable, Iterator, Sequence

LOOKAHEAD = 4096
"""Each line is matched with at least this many lines of both versions in view. A block that moves further may count as rewritten."""


def match_lines(old: Sequence[Hashable], new: Sequence[Hashable]) -> Iterator[tuple[int, int]]:
    """The indexes in `old` and in `new` of each line that stays, in order. A line is matched as early as possible."""
    # A line that only one version has cannot match, and would use up the lookahead.
    shared = set(old) & set(new)
    old_indexes = [index for index, line in enumerate(old) if line in shared]
    new_indexes = [index for index, line in enumerate(new) if line in shared]
    for old_index, new_index in _walk([old[index] for index in old_indexes], [new[index] for index in new_indexes]):
        yield old_indexes[old_index], new_indexes[new_index]


def _walk(old: Sequence[Hashable], new: Sequence[Hashable]) -> Iterator[tuple[int, int]]:
    old_index = new_index = old_start = new_start = 0
    rows: list[int] = []
    while old_index < len(old) and new_index < len(new):
        if old[old_index] == new[new_index]:
            yield old_index, new_index
            old_index += 1
            new_index += 1
            continue
        if not rows or max(old_index - old_start, new_index - new_start) >= LOOKAHEAD:
            old_start, new_start = old_index, new_index
            window = new[new_start : new_start + 2 * LOOKAHEAD]
            rows = _compute_rows(old[old_start : old_start + 2 * LOOKAHEAD], window)
        bit = len(window) - 1 - (new_index - new_start)
        if rows[old_index - old_start] >> bit & 1:
            new_index += 1
        else:
            old_index += 1


def _compute_rows(old: Sequence[Hashable], new: Sequence[Hashable]) -> list[int]:
    """A row for each old line, with a bit for each new line, counted from the last.

    The bit is set if the rest of both versions, from these two lines on, has as much in common without the new line.
    """
    places: dict[Hashable, int] = {}
    for bit, line in enumerate(reversed(new)):
        places[line] = places.get(line, 0) | 1 << bit
    row = all_bits = (1 << len(new)) - 1
    rows = []
    for line in reversed(old):
        matches = row & places.get(line, 0)
        row = ((row + matches) | (row - matches)) & all_bits
        rows.append(row)
    return rows[::-1]
