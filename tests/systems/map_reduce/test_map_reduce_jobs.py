"""Real jobs over real text: what the cluster gives is what a single machine gives."""

import pytest

from simulator.systems.map_reduce.jobs import JOBS, Partitioner, Record, run_sequentially, split_points, words
from simulator.systems.map_reduce.texts import GETTYSBURG
from tests.systems.map_reduce.running import output, played

LINES = [Record(number, line) for number, line in enumerate(GETTYSBURG.splitlines(), 1)]


def test_the_address_has_as_many_words_as_lincoln_spoke():
    assert sum(len(words(line.text)) for line in LINES) == 272


@pytest.mark.parametrize("job", JOBS)
@pytest.mark.parametrize("combiner", [True, False])
def test_a_job_gives_what_it_gives_without_a_cluster(job, combiner):
    cluster = played({"job": job, "combiner": combiner, "key": "dedicate"})
    assert output(cluster) == dict(run_sequentially(JOBS[job], LINES, "dedicate")) != {}
    assert cluster.of("client")[0].outcome == "done"


def test_words_are_counted_as_by_hand():
    counted = output(played({}))
    assert {word: counted[word] for word in ("the", "that", "nation", "dedicated", "liberty")} == {
        word: sum(words(line.text).count(word) for line in LINES) for word in ("the", "that", "nation", "dedicated", "liberty")}
    assert counted["the"] == 11 and counted["nation"] == 5


def test_sorted_lines_are_in_order_from_part_to_part():
    parts = played({"job": "sort"}).of("file_system")[0].store.output
    lines = [line for part in sorted(parts) for line, _numbers in parts[part]]
    assert lines == sorted(line.text for line in LINES)
    assert max(map(len, parts.values())) - min(map(len, parts.values())) <= 1


def test_an_index_names_the_lines_of_a_word():
    assert output(played({"job": "inverted_index"}))["nation"] == tuple(line.number for line in LINES if "nation" in words(line.text))


def test_cuts_leave_no_key_out():
    cuts = split_points("hgfedcba", 3)
    assert [Partitioner(3, cuts).of(key) for key in "abcdefgh"] == [0, 0, 1, 1, 1, 2, 2, 2]


def test_more_splits_than_lines_are_mapped_as_well():
    assert output(played({"splits": 40}, 90))["the"] == 11
