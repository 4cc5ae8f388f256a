"""Each protective feature against the fault that it targets, at its defaults and disabled; boundary values of the options."""

import pytest

from simulator.systems.map_reduce import rules
from simulator.systems.map_reduce.config import Config
from simulator.systems.map_reduce.plan import Plan
from simulator.systems.map_reduce.state import Host, Job
from tests.systems.map_reduce.running import S, document, equal_tasks, summary
from tests.systems.trace_replay import Replay

pytestmark = pytest.mark.slow

NO_BACKUPS = {"backups": {"on": False}}
NEVER_S = 86_400


def job_s(config: dict, duration_s: float, *actions, **failures) -> float | None:
    return summary(config | {"failures": failures}, duration_s, actions)["job_s"]


def test_a_crashed_worker_is_lost_after_600_s():
    crash = (2, "crash", "worker-5")
    assert 600 < job_s(NO_BACKUPS, 700, crash) < 630
    assert job_s(NO_BACKUPS, 700, crash, lost_worker_s=NEVER_S) is None


def test_speculative_execution_recovers_before_worker_timeout():
    assert job_s({}, 700, (2, "crash", "worker-5")) < 60


@pytest.mark.parametrize("recovers", [False, True])
def test_a_task_that_hangs_is_killed_after_600_s(recovers):
    """Also when its worker recovers and runs new tasks."""
    actions = [(1, "ail", "worker-5", {"how": "hang"}), *([(2, "ail", "worker-5", {"how": "work"})] if recovers else [])]
    assert 601 < job_s(NO_BACKUPS, 700, *actions) < 630
    assert job_s(NO_BACKUPS, 700, *actions, silent_task_s=NEVER_S) is None


def test_a_second_master_takes_over_after_600_s():
    crash = (12, "crash", "master-0")
    assert 600 < job_s({}, 700, crash) < 630
    assert summary({"failures": {"masters": 1}}, 1300, (crash,))["operations"]["fail"] == 1


def test_failing_worker_is_blacklisted_before_job_fails():
    failing = (0.5, "ail", "worker-1", {"how": "fail"})
    assert job_s({}, 60, failing) is not None
    assert job_s({}, 60, failing, on_a_worker=1000) is None
    assert job_s({}, 60, failing, attempts=1) is None


def test_unfetchable_map_is_reexecuted_after_three_read_timeouts():
    config, cut = NO_BACKUPS | {"reducers": 1, "splits": 6}, (6, "cut", "worker-2->worker-0")
    assert 3 * 180 < job_s(config, 700, cut) < 3 * 180 + 40
    assert job_s(config, 700, cut, fetches=1000) is None


@pytest.mark.parametrize(("counts", "reports", "reexecuted"), [("reducers", 8, False), ("reports", 3, False), ("reports", 4, True)])
def test_repeated_fetch_failures_from_one_reducer(counts, reports, reexecuted):
    """Hadoop's JobImpl: at least 3 reports, and reports / copying reducers >= 0.5."""
    job = Job(Plan(Config(reducers=8, failures={"fetching_counts": counts}), 1), 1)
    for task in job.reduces:
        job.begin(task, Host("worker-0", 0, 0, 0), 0)
    assert rules.is_unfetchable(job, ["r0.0"] * reports) == reexecuted


def test_hadoop_rule_reexecutes_map_while_other_reducers_shuffle():
    config, cut = NO_BACKUPS | {"splits": 60}, ((6, "cut", "worker-2->worker-0"),)
    unset, hadoop = (summary(config | {"failures": {"answer_s": 4, **rule}}, 70, cut) for rule in ({}, {"fetching_counts": "reports"}))
    assert unset["unfetched"] > 3 and unset["again"] == 0 < hadoop["again"]


@pytest.mark.parametrize(
    ("backups", "failures", "first_s"),
    [({}, {}, 3), ({"report_s": None}, {}, 6), ({"report_s": None}, {"silent_task_s": 100}, 1), ({"report_s": 0}, {}, 0)],
)
def test_the_first_progress_report(backups, failures, first_s):
    run = Replay(document(equal_tasks(1, 1, 10, backups=backups, failures=failures), 8))
    assert min(m.sent_ns for m in run.sent("Heartbeat") if any(each["ends_ns"] for each in m.body["running"])) == first_s * S


@pytest.mark.parametrize("heartbeats", ["single", "aggregated"])
def test_workers_expire_only_if_timeout_is_below_heartbeat_interval(heartbeats):
    tie, shorter = (summary({"failures": {"heartbeat_s": 2, "lost_worker_s": limit, "heartbeats": heartbeats}}, 30) for limit in (2, 1.9))
    assert tie["lost"] == 0 and round(tie["job_s"]) == 24
    assert shorter["lost"] >= 6 and shorter["job_s"] is None


def test_transfer_longer_than_read_timeout_succeeds():
    found = summary({"splits": 3, "workers": 3, "replication": 1, "disk_mb_s": 1, "failures": {"answer_s": 2}, **NO_BACKUPS}, 400)
    assert found["unfetched"] == 0 and found["job_s"] is not None


@pytest.mark.parametrize("config", [{"network": {"delay": {"law": "constant", "delay_ms": 3000}}}, {"failures": {"heartbeat_s": 0.001}}])
def test_a_round_trip_of_several_heartbeat_intervals_loses_no_attempt(config):
    found = summary({"splits": 2, "reducers": 1, "workers": 2, "split_mb": 1, **config}, 90)
    assert found["lost"] == 0 and found["job_s"] is not None


@pytest.mark.parametrize(
    "config",
    [
        {"workers": 1, "racks": 1},
        {"splits": 1, "reducers": 1},
        {"splits": 60, "split_mb": 1, "map_slots": 10},
        {"replication": 10},
        {"shuffle": {"slow_start": 0}},
        {"shuffle": {"slow_start": 1, "parallel_copies": 1}},
        {"reducers": 20},
        {"racks": 50},
        {"backups": {"at_least": 0, "share_of_all": 0, "share_of_running": 0}},
        {"failures": {"attempts": 1, "fetching_share": 0}},
    ],
    ids=str,
)
def test_extremes_give_the_same_word_count(config):
    found = summary(config, 200)
    assert (found["value"], found["pairs"], found["breaches"], found["operations"]["ok"]) == (11, 272, [], 1)
