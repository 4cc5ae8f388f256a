"""In a backlog, workers compute every run's first segments, then the other segments, then the effects; the results stay the same."""

import heapq
from dataclasses import replace
from itertools import count

import pytest

from simulator.engine.system import system_keys
from simulator.runs import Mistake, access
from simulator.runs.access import Who
from simulator.runs.challenges import guarded
from simulator.runs.models import Run
from simulator.runs.runs import creation, preemption, requeue, worker
from simulator.runs.runs.presentation import segment_payload
from simulator.runs.scheduling import task_queue
from simulator.runs.scheduling.task_queue import FIRST_SEGMENTS, OTHER_SEGMENTS, RESULTS
from simulator.scenarios.library import builtin
from tests.runs.conftest import CRASH, DOCUMENT

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]

SHORT = DOCUMENT | {"duration_s": 0.11}
AT_NS = 90_000_000


class Broker:
    """A priority queue with one worker, which stores every segment at once."""

    def __init__(self):
        self.tasks, self.order, self.elsewhere = [], count(), 0

    def queue(self, run_id, priority=FIRST_SEGMENTS):
        heapq.heappush(self.tasks, (priority, next(self.order), run_id))

    def waiting(self, priority):
        return self.elsewhere + sum(task[0] == priority for task in self.tasks)

    def step(self):
        priority, order, run_id = heapq.heappop(self.tasks)
        worker.execute(run_id, f"task-{order}", alone=False)
        return priority, run_id

    def drain(self):
        return [self.step() for _ in iter(lambda: bool(self.tasks), False)]


@pytest.fixture
def broker(monkeypatch):
    broker = Broker()
    monkeypatch.setattr(task_queue, "queue", broker.queue)
    monkeypatch.setattr(task_queue, "waiting", broker.waiting)
    monkeypatch.setattr(preemption, "child", type("Job", (), {"inside": lambda: True}))
    monkeypatch.setattr(preemption, "SHORT_S", 10**6)
    monkeypatch.setattr(worker, "BATCH_S", -1)
    monkeypatch.setattr(requeue, "announce", lambda *_what: None)
    return broker


@pytest.fixture
def parent(broker, who):
    run = creation.create_run(SHORT, who, visibility="public")
    assert broker.drain() == [(FIRST_SEGMENTS, run.pk)], "without a backlog nothing gives way"
    return now(run)


def now(run):
    return Run.objects.get(pk=run.pk)


def branch(parent, student, at_ns=AT_NS):
    return guarded.branch(parent, at_ns, CRASH, Who(None, f"student-{student}", True))


def test_first_segments_come_first_and_effects_last(broker, parent):
    a, b, c = (branch(parent, student, AT_NS + student).pk for student in range(3))
    assert broker.step() == (FIRST_SEGMENTS, a)
    waiting = Run.objects.get(pk=a)
    assert (waiting.state, waiting.segment_count) == ("queued", waiting.first_segment + 2)
    first, other = [(FIRST_SEGMENTS, run) for run in (b, c)], [(OTHER_SEGMENTS, run) for run in (a, b, c)]
    assert broker.drain() == [*first, *other, (RESULTS, a), (RESULTS, b)]
    assert all(run.state == "done" and run.summary["change"] for run in parent.branches.all())


def test_a_branch_of_an_unfinished_run_does_not_give_way_before_its_action(broker, who):
    unfinished = creation.create_run(SHORT, who, visibility="public")
    broker.tasks.clear()
    run = branch(unfinished, 0, at_ns := 3 * unfinished.window_ns)
    broker.elsewhere = 1
    broker.step()
    assert (run.first_segment, now(run).state, now(run).progress_ns) == (0, "queued", at_ns + 2 * run.window_ns)


def test_followers_are_queued_with_their_leader_and_finish_with_it(broker, parent):
    leader = branch(parent, 0)
    broker.elsewhere = 1
    broker.step()
    follower = branch(parent, 0)
    assert (follower.state, follower.follows_id, follower.segment_count) == ("queued", leader.pk, now(leader).segment_count)
    assert broker.step() == (OTHER_SEGMENTS, leader.pk)
    assert (now(follower).state, now(follower).progress_ns) == ("queued", parent.duration_ns)
    assert broker.drain() == [(RESULTS, leader.pk)]
    assert (now(follower).state, now(follower).digest) == ("done", now(leader).digest)


def test_a_follower_takes_over_from_a_queued_leader_that_is_cancelled(broker, parent):
    leader = branch(parent, 0)
    broker.elsewhere = 1
    broker.step()
    followers = [branch(parent, 0) for _ in range(2)]
    creation.cancel(now(leader), Who(None, "student-0", True))
    broker.drain()
    assert [now(run).state for run in (leader, *followers)] == ["cancelled", "done", "done"]
    assert None not in [segment_payload(now(run), number) for run in followers for number in range(parent.segment_count)]


def test_followers_of_a_run_that_becomes_a_follower_do_not_wait_for_their_lease(broker, parent, monkeypatch):
    monkeypatch.setattr(task_queue, "queue_again", lambda *_task: None)
    deferred = worker.take(branch(parent, 0).pk, "task", alone=False)
    follower = branch(parent, 0)
    requeue.requeue(deferred, "long")
    assert now(follower).state == "queued"
    overtaking = branch(parent, 0)
    broker.tasks.clear()
    worker.execute(overtaking.pk, "another task", alone=False)
    broker.queue(deferred.pk)
    broker.drain()
    assert [now(run).state for run in (deferred, follower)] == ["done", "done"]


def test_a_branch_that_only_awaits_its_results_does_not_count_against_its_owner(broker, parent, monkeypatch):
    monkeypatch.setitem(access.BUDGETS, "visitor", replace(access.BUDGETS["visitor"], concurrent_runs=1))
    branch(parent, 0)
    broker.elsewhere = 1
    broker.step()
    with pytest.raises(Mistake, match="limit on concurrent runs"):
        branch(parent, 0, AT_NS + 1)
    broker.step()
    assert branch(parent, 0, AT_NS + 1).state == "queued"


def test_a_run_whose_past_is_expensive_does_not_give_way(broker, parent, monkeypatch):
    monkeypatch.setattr(preemption, "SHORT_S", 0)
    run = branch(parent, 0)
    broker.elsewhere = 1
    assert broker.drain() == [(FIRST_SEGMENTS, run.pk)]


@pytest.mark.proof
@pytest.mark.soak_except("load_balancer", "paxos")
@pytest.mark.parametrize("system", system_keys())
def test_a_preempted_branch_equals_an_uninterrupted_one(broker, who, system):
    document = min((one for one in builtin().values() if one.system == system and one.actions), key=lambda one: one.order).document()
    *document["actions"], action = sorted(document["actions"], key=lambda action: action["at_ns"])
    parent = creation.create_run({name: value for name, value in document.items() if name not in ("beats", "compare")}, who)
    broker.drain()
    at_ns, results = action.pop("at_ns"), []
    for broker.elsewhere, turns in ((0, 1), (1, 3)):
        run = guarded.branch(now(parent), at_ns, action, who)
        assert len(broker.drain()) == turns
        run = now(run)
        results.append((run.state, run.digest, run.summary, [segment_payload(run, number) for number in range(run.segment_count)]))
        run.delete()
    assert results[0][0] == "done" and results[0] == results[1]
