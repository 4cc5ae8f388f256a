"""The changes between two versions of a file are right, as few as possible, and found with work that grows linearly."""

from itertools import pairwise
from random import Random

import pytest

from simulator.importers.proxies.patching import common_lines
from simulator.importers.proxies.patching.hunks import Change, apply_changes, find_changes
from tests.proof import seeds


class CountedLine(bytes):
    """Counts how often any line is compared or looked up."""

    uses = 0

    def __eq__(self, other):
        CountedLine.uses += 1
        return bytes.__eq__(self, other)

    def __hash__(self):
        CountedLine.uses += 1
        return bytes.__hash__(self)


def draw_lines(rng, count, kinds):
    return [b"%d\n" % rng.randrange(kinds) for _ in range(count)]


def count_common(old, new):
    """The textbook's table for the longest common subsequence."""
    above = [0] * (len(new) + 1)
    for line in old:
        row = [0]
        for index, other in enumerate(new):
            row.append(above[index] + 1 if line == other else max(row[-1], above[index + 1]))
        above = row
    return above[-1]


def write_locations(count, timeout):
    return [line for index in range(count) for line in (b"location /%d {\n" % index, b"proxy_pass a;\n", timeout, b"}\n")]


@pytest.mark.parametrize("lookahead", [3, common_lines.LOOKAHEAD])
@pytest.mark.parametrize("tried", seeds(200, 2000, soak=20_000))
def test_changes_give_the_new_file_and_are_fewest_within_the_lookahead(tried, lookahead, monkeypatch):
    monkeypatch.setattr(common_lines, "LOOKAHEAD", lookahead)
    for seed in tried:
        rng = Random(seed)
        old, new = (draw_lines(rng, rng.randrange(30), rng.choice([1, 2, 5, 30])) for _ in range(2))
        changes = find_changes(old, new)
        assert apply_changes(old, changes) == b"".join(new)
        assert all(above.end < below.start for above, below in pairwise(changes))
        if lookahead >= 30:
            assert len(old) - sum(change.end - change.start for change in changes) == count_common(old, new)


def test_a_new_block_is_one_change():
    old = [b"a {\n", b"x;\n", b"}\n", b"end;\n"]
    block = [b"b {\n", b"}\n", b"y;\n"]
    assert find_changes(old, [*old[:2], *block, *old[2:]]) == [Change(2, 2, block)]


def test_similar_blocks_change_only_in_their_own_lines_beyond_the_lookahead(monkeypatch):
    monkeypatch.setattr(common_lines, "LOOKAHEAD", 16)
    old = write_locations(200, b"30s;\n")
    new = [*(b"# %d\n" % index for index in range(100)), *write_locations(200, b"10s;\n")[:-4], *old[-4:]]
    assert find_changes(old, new)[1:] == [Change(index, index + 1, [b"10s;\n"]) for index in range(2, 796, 4)]


@pytest.mark.parametrize("count", [400, 3000, 12_000])
@pytest.mark.parametrize("kind", ["locations", "two lines", "reversed"])
def test_each_line_is_looked_at_a_few_times(kind, count):
    rng = Random(1)
    old, new = {
        "locations": (write_locations(count // 4, b"30s;\n"), write_locations(count // 4, b"10s;\n")),
        "two lines": (draw_lines(rng, count, 2), draw_lines(rng, count, 2)),
        "reversed": (write_locations(count // 4, b"30s;\n"), write_locations(count // 4, b"30s;\n")[::-1]),
    }[kind]
    CountedLine.uses = 0
    find_changes(list(map(CountedLine, old)), list(map(CountedLine, new)))
    assert CountedLine.uses < 30 * count
