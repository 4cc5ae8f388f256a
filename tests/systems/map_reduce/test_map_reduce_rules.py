"""The rules of the master, one by one."""

import pytest

from simulator.scenarios.play import prepare
from simulator.systems.map_reduce import rules
from simulator.systems.map_reduce.config import Config
from simulator.systems.map_reduce.messages import MapOutput
from simulator.systems.map_reduce.plan import Plan
from simulator.systems.map_reduce.state import MAP, REDUCE, Host, Job
from tests.systems.map_reduce.running import S, document, played, summary


@pytest.fixture
def job():
    """A job of 12 maps and 4 reducers on 6 workers in 2 racks, before anything runs."""
    made = Job(Plan(Config(replication=1), 1), 1)
    for nth in range(6):
        made.hosts[f"worker-{nth}"] = host = Host(f"worker-{nth}", nth, nth % 2, 0, born_ns=0)
        made.update_free_slots(host)
    for task in (*made.maps, *made.reduces):
        made.wait(task)
    return made


def finish(job, number, worker, since_ns=0, now_ns=S):
    """Completes a map task on a worker."""
    attempt = job.begin(job.maps[number], job.hosts[worker], since_ns)
    job.end(attempt)
    job.finish(job.maps[number], now_ns, since_ns or 1)
    job.maps[number].output = MapOutput(number, attempt.id, worker, 1.0, 1, 1)
    job.hosts[worker].maps[number] = job.maps[number]


def test_rule_1_maps_are_scheduled_data_local_then_rack_local_then_any(job):
    host, holders = job.hosts["worker-0"], job.plan.holders
    order = []
    while (task := rules.next_task(job, MAP, host)) is not None:
        order.append(0 if 0 in holders[task.number] else 1 if any(holder % 2 == 0 for holder in holders[task.number]) else 2)
        job.end(job.begin(task, host, 0))
    assert order == sorted(order) and len(order) == 12 and {0, 1, 2} == set(order)


def test_rule_2_lost_map_output_is_reexecuted_unless_fully_fetched(job):
    finish(job, 3, "worker-1")
    assert rules.lost_maps(job, job.hosts["worker-1"]) == [job.maps[3]]
    for task in job.reduces:
        job.begin(task, job.hosts["worker-2"], 0).copied = True
    assert rules.lost_maps(job, job.hosts["worker-1"]) == []


def test_rule_3_reducers_start_after_5_percent_of_maps(job):
    assert not rules.reducers_may_start(job)
    finish(job, 0, "worker-0")
    assert rules.reducers_may_start(job)


def test_rule_4_only_one_attempt_may_commit(job):
    first, second = (job.begin(job.reduces[0], job.hosts[f"worker-{nth}"], 0) for nth in (0, 1))
    assert rules.may_commit(first.task, first) and rules.may_commit(second.task, second)
    first.task.committing = first.id
    assert rules.may_commit(first.task, first) and not rules.may_commit(second.task, second)


def test_rule_5_speculates_worst_straggler_only_if_no_task_is_queued(job):
    for number in range(6):
        finish(job, number, f"worker-{number}", 1, S + 1)
    running = [job.begin(job.maps[number], job.hosts[f"worker-{number - 6}"], S) for number in range(6, 12)]
    for place, attempt in enumerate(running):
        attempt.ends_ns = (2 + place) * S

    def look():
        return rules.straggler(job, MAP, 2 * S).straggler

    assert look() is running[-1]
    assert rules.host_for_speculation(job, running[-1]) is None, "all workers are busy"
    job.wait(job.maps[6])
    job.waiting[MAP] = 1
    assert look() is None
    job.waiting[MAP] = 0
    job.begin(running[-1].task, job.hosts["worker-0"], 2 * S)
    assert look() is running[-2], "one copy of a task"
    for attempt in running:
        attempt.ends_ns = 3 * S
    assert look() is None, "a copy would not be faster"


def test_rule_5_speculation_is_capped():
    config = {
        "workers": 12,
        "splits": 24,
        "slow_workers": 6,
        "slowness": 20,
        "backups": {"at_least": 2, "share_of_all": 0, "share_of_running": 0, "pause_s": 0},
    }
    assert max(max(segment.tables["samples"]["twice"]) for segment in prepare(document(config, 40)).segments()) == 2


def test_rule_6_map_reruns_after_three_fetch_failures_from_half_the_reducers(job):
    for task in job.reduces:
        job.begin(task, job.hosts["worker-0"], 0)
    assert not rules.is_unfetchable(job, ["r0.0", "r1.0"])
    assert not rules.is_unfetchable(job, ["r0.0", "r0.0", "r0.0"])
    assert rules.is_unfetchable(job, ["r0.0", "r1.0", "r0.0"])
    for attempt in list(job.running[REDUCE].values())[1:]:
        attempt.copied = True
    assert rules.is_unfetchable(job, ["r0.0", "r0.0", "r0.0"]), "it is the only one that still copies"


@pytest.mark.parametrize(("masters", "outcome"), [(1, "fail"), (2, "ok")])
def test_rule_7_master_failover_keeps_finished_tasks(masters, outcome):
    found = summary({"failures": {"masters": masters, "lost_master_s": 5}}, 60, ((12, "crash", "master-0"),))
    assert found["operations"][outcome] == 1 and found["again"] == 0
    assert bool(found["reached"]["a_second_master"]) == (masters == 2)


def test_failing_worker_is_blacklisted_and_hung_task_is_killed():
    failing = played({}, 60, ((0.5, "ail", "worker-1", {"how": "fail"}),))
    master = failing.of("master")[0]
    assert master.job.hosts["worker-1"].blacklisted and master.job.hosts["worker-1"].failures == 3 and master.phase == "done"
    hanging = summary({"failures": {"silent_task_s": 5}, "backups": {"on": False}}, 90, ((1, "ail", "worker-1", {"how": "hang"}),))
    assert hanging["failed"] >= 1 and hanging["operations"]["ok"] == 1


def test_a_large_output_is_spilled_and_merged():
    small, large = (summary({"output_share": share, "combiner": False, "reducers": 1}, 200)["map_s"] for share in (1.2, 1.3))
    assert large - small > 2 * 2 * 64 * 1.2 / 30, "beyond 80 MB the output is written, read and written again"


def test_a_client_can_run_its_job_again():
    found = summary({"jobs": 2, "pause": {"law": "constant", "delay_ms": 1000}}, 60)
    assert found["operations"]["ok"] == 2
    assert summary({}, 60, ((30, "submit", "client-0"),))["operations"]["ok"] == 2
