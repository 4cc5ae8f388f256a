"""The changed lines of an edit, and reverting them."""

import pytest
from hypothesis import given, seed
from hypothesis import strategies as st

from simulator.importers.proxies.edits.differences import drop_comment, list_hunks, revert, split_hunk
from simulator.importers.proxies.edits.pairing import pair_names
from simulator.importers.proxies.edits.versions import Version

pytestmark = pytest.mark.slow

LINES = st.lists(st.sampled_from(["a 1;", "a 2;", "b {", "}", "  c;  # note", "", "# d", "e '#';"]), max_size=12)


def list_words(version):
    return [word for line in version.texts["f"].split("\n") for word in drop_comment(line).split()]


@seed(1)
@given(LINES, LINES)
def test_reverting_every_hunk_gives_the_base(old, new):
    base, edited = (Version({"f": "\n".join(lines)}) for lines in (old, new))
    hunks = list_hunks(base, edited)
    assert list_words(revert(edited, hunks)) == list_words(base)
    assert bool(hunks) == (list_words(base) != list_words(edited))


def test_neighbouring_lines_are_paired_by_their_directive():
    (hunk,) = list_hunks(Version({"f": "a 1;\nb 1;"}), Version({"f": "new;\nb 2;\na 2;"}))
    pairs = [([line.text for line in part.old], [line.number for line in part.new]) for part in split_hunk(hunk)]
    assert pairs == [([], [1]), (["b 1;"], [2]), (["a 1;"], [3])]


def test_a_lone_file_is_compared_whatever_its_name():
    (hunk,) = list_hunks(Version({"old": "a 1;\nb;"}), Version({"new": "a 2;\nb;"}))
    assert (hunk.path, len(hunk.old), len(hunk.new)) == ("new", 1, 1)


def test_a_hash_sign_within_a_word_or_a_string_is_no_comment():
    assert drop_comment('a b#c "d #e"; # f') == 'a b#c "d #e"; '


def test_equal_names_are_paired_before_renamed_ones():
    assert pair_names(["a", "b", "c", "c"], ["c", "x", "a"]) == {0: 2, 1: 1, 2: 0}
