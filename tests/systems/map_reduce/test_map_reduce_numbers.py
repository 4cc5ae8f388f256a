"""Scenarios must reproduce MapReduce results that can be calculated analytically."""

import pytest

from tests.systems.map_reduce.running import equal_tasks, summary

pytestmark = pytest.mark.slow

UNIT_S = 100
NEVER = {"on": False}
AT_ONCE = {"report_s": 0, "every_s": 0, "pause_s": 0}


@pytest.mark.parametrize(
    ("tasks", "workers", "slow", "slowness", "alone", "helped", "copies"),
    [(100, 10, 1, 5, 15, 11, 1), (100, 10, 2, 5, 15, 12, 2), (60, 12, 1, 4, 8, 6, 1), (40, 10, 0, 1, 4, 4, 0)],
)
def test_equal_tasks_with_slow_workers(tasks, workers, slow, slowness, alone, helped, copies):
    """A slow worker's last task delays the whole job until a speculative attempt starts elsewhere."""
    some = equal_tasks(tasks, workers, UNIT_S, slow_workers=slow, slowness=slowness)
    without, ideal, hadoop = (summary(some | {"backups": backups}, 2000) for backups in (NEVER, AT_ONCE, {}))
    assert [without["map_s"], ideal["map_s"]] == [alone * UNIT_S, helped * UNIT_S]
    assert hadoop["map_s"] == pytest.approx(helped * UNIT_S, rel=0.02), "it looks every second, and pauses after a copy"
    assert [without["copies"], ideal["copies"], hadoop["copies"]] == [0, copies, copies]


@pytest.mark.parametrize(("dies_at", "reexecuted", "ends"), [(2.5, 2, 5), (1.5, 1, 5), (0.5, 0, 5)])
def test_finished_maps_of_a_worker_that_died_run_again(dies_at, reexecuted, ends):
    some = equal_tasks(40, 10, UNIT_S, failures={"lost_worker_s": 10})
    found = summary(some, 1000, ((dies_at * UNIT_S, "crash", "worker-9"),))
    assert (found["again"], found["map_s"]) == (reexecuted, ends * UNIT_S)
    assert summary(some, 1000)["map_s"] == 4 * UNIT_S


@pytest.mark.parametrize(("key", "hashed", "reducer"), [("the", 144592, 0), ("map", 137659, 3), ("hadoop", -337361050, 2)])
def test_key_partitioning_matches_hadoop(key, hashed, reducer):
    found = summary({"key": key, "reducers": 4}, 1)
    assert (found["hash"], found["reducer"]) == (hashed, reducer)


def test_more_reducers_do_not_fix_hot_key_skew():
    ten, many = (summary({"input": {"name": "drawn"}, "reducers": reducers, "workers": 3, "splits": 3}, 1) for reducers in (10, 1000))
    assert ten["expected"] == pytest.approx(0.19818, abs=5e-6)
    assert ten["top_key"] == pytest.approx(0.13359, abs=5e-6)
    assert ten["top_key"] <= many["expected"] < ten["expected"]


@pytest.mark.proof
def test_a_combiner_sends_a_third_of_the_records():
    drawn = {"input": {"name": "drawn"}, "splits": 20, "workers": 10, "reducers": 10}
    found = [summary(drawn, 40, seed=seed) for seed in range(1, 4)]
    assert {metrics["pairs"] for metrics in found} == {20_000}
    assert sum(metrics["records"] for metrics in found) / 3 == pytest.approx(6675, rel=0.01)
    uncombined = summary(drawn | {"combiner": False}, 40)
    assert uncombined["records"] == 20_000
    assert uncombined["largest"] == pytest.approx(0.19818, rel=0.02)


@pytest.mark.parametrize(("faulty", "combiner", "value"), [("none", True, 4), ("none", False, 4), ("averages_averages", True, 6)])
def test_mean_of_means_is_incorrect(faulty, combiner, value):
    numbers = {"job": "mean", "input": {"name": "own", "text": "1 2 3\n10"}, "splits": 2, "reducers": 1, "workers": 3, "key": "mean"}
    found = summary(numbers | {"faulty": faulty, "combiner": combiner}, 40)
    assert found["value"] == value
    assert bool(found["breaches"]) == (faulty != "none")


def test_bad_record_fails_the_job_or_is_skipped():
    crashing = {"crashing_record": 13, "job": "inverted_index", "key": "we"}
    given_up, skipped = summary(crashing), summary(crashing | {"failures": {"skip_records": True}})
    assert (given_up["failed"], given_up["operations"]["fail"], given_up["value"]) == (4, 1, None)
    assert (skipped["failed"], skipped["skipped"], skipped["operations"]["ok"]) == (2, 1, 1)
    whole = summary({"job": "inverted_index", "key": "we"})["value"].split()
    assert skipped["value"].split() == [line for line in whole if line != "13"] and "13" in whole


@pytest.mark.parametrize("where", ["worker-0", "the source of a split"])
def test_slow_disk_delays_local_and_remote_reads(where):
    """30 MB/s drops to 1 MB/s: an fsync of 967 ms per MB."""
    usual = equal_tasks(1, 2, 1, split_mb=30, replication=1, backups=NEVER)
    source = next(int(seed) for seed in range(1, 50) if summary(usual, 20, seed=seed)["local"] == (1 if where == "worker-0" else 0))
    slow = tuple((0, "slow_disk", f"worker-{nth}", {"fsync_ms": 1000 - 1000 / 30}) for nth in range(2))
    before, after = summary(usual, 60, seed=source), summary(usual, 60, slow, seed=source)
    assert after["map_s"] - before["map_s"] == pytest.approx(29 + 29 / 30, abs=0.01), "30 MB are read, and a forced write ends it"


def test_maps_that_are_assigned_to_dead_workers_do_not_count_as_run():
    before = summary({}, 16)
    found = summary({}, 900, tuple((16, "crash", f"worker-{number}") for number in range(6)))
    assert found["attempts"] > before["attempts"] and (found["again"], found["local"]) == (0, before["local"])
