"""Real jobs over real text: the cluster's output equals that of a sequential run."""

import pytest

from simulator.systems.map_reduce.jobs import JOBS, Partitioner, Record, run_sequentially, split_points, words
from simulator.systems.map_reduce.texts import GETTYSBURG
from tests.systems.map_reduce.running import equal_tasks, output, played

LINES = [Record(number, line) for number, line in enumerate(GETTYSBURG.splitlines(), 1)]


def test_gettysburg_address_has_272_words():
    assert sum(len(words(line.text)) for line in LINES) == 272


@pytest.mark.parametrize("job", JOBS)
@pytest.mark.parametrize("combiner", [True, False])
def test_job_output_matches_sequential_run(job, combiner):
    cluster = played({"job": job, "combiner": combiner, "key": "dedicate"})
    assert output(cluster) == dict(run_sequentially(JOBS[job], LINES, "dedicate")) != {}
    assert cluster.of("client")[0].outcome == "done"


def test_word_count_is_correct():
    counted = output(played({}))
    assert {word: counted[word] for word in ("the", "that", "nation", "dedicated", "liberty")} == {
        word: sum(words(line.text).count(word) for line in LINES) for word in ("the", "that", "nation", "dedicated", "liberty")
    }
    assert counted["the"] == 11 and counted["nation"] == 5


def test_sort_output_is_ordered_across_partitions():
    parts = played({"job": "sort"}).of("file_system")[0].store.output
    lines = [line for part in sorted(parts) for line, _numbers in parts[part]]
    assert lines == sorted(line.text for line in LINES)
    assert max(map(len, parts.values())) - min(map(len, parts.values())) <= 1


def test_inverted_index_lists_line_numbers():
    assert output(played({"job": "inverted_index"}))["nation"] == tuple(line.number for line in LINES if "nation" in words(line.text))


def test_split_points_cover_all_keys():
    cuts = split_points("hgfedcba", 3)
    assert [Partitioner(3, cuts).of(key) for key in "abcdefgh"] == [0, 0, 1, 1, 1, 2, 2, 2]


def test_job_with_more_splits_than_lines():
    assert output(played({"splits": 40}, 90))["the"] == 11


def test_a_client_that_missed_the_end_of_its_job_gets_the_outcome_without_a_failover():
    actions = ((0.5, "isolate", "client-0"), (3, "crash", "master-0"), (3.5, "restart", "master-0"), (4, "heal", ""))
    cluster = played(equal_tasks(1, 1, 1, reduce_work={"law": "constant", "delay_ms": 100}, failures={"lost_master_s": 5}), 12, actions)
    assert cluster.of("client")[0].outcome == "done"
    assert {master.epoch for master in cluster.of("master")} == {1}
