"""What is unfinished and nobody's is queued again; nothing else is."""

from collections import Counter
from datetime import timedelta

import pytest
import redis
from django.core.management import call_command
from django.utils import timezone

from simulator.runs import reconcile
from simulator.runs.hunts.creation import create_hunt
from simulator.runs.runs.creation import create_run
from simulator.runs.scheduling import task_queue
from simulator.runs.models import Hunt, Run
from tests.runs.conftest import BUG, DOCUMENT, PROTOCOL

pytestmark = pytest.mark.slow


@pytest.fixture(autouse=True)
def waiting(monkeypatch):
    """How many tasks wait in the queue, by their priority."""
    count = Counter()
    monkeypatch.setattr(task_queue, "waiting", count.__getitem__)
    return count


def left(run: Run, state: str, seconds: float, runner: str = "task") -> None:
    """`run` in `state`, its lease over since `seconds`."""
    Run.objects.filter(pk=run.pk).update(state=state, runner=runner, lease_until=timezone.now() - timedelta(seconds=seconds))


@pytest.mark.parametrize("state", ["queued", "running"])
def test_what_nobody_is_at_work_on_is_queued_again_once(run, queued, state):
    left(run, state, 1)
    assert reconcile.reconcile() == 1 and queued == [run.pk]
    run.refresh_from_db()
    assert (run.state, run.runner) == ("queued", "")
    assert reconcile.reconcile() == 0


@pytest.mark.parametrize(("state", "seconds"), [
    ("running", -5), ("queued", -5), ("done", 99), ("failed", 99), ("cancelled", 99), ("budget", 99)])
def test_what_is_held_or_finished_stays(run, queued, state, seconds):
    left(run, state, seconds)
    assert reconcile.reconcile() == 0 and queued == []


@pytest.mark.parametrize("priority", task_queue.RUN_PRIORITIES)
def test_queued_runs_keep_their_lease_in_a_backlog(run, queued, waiting, priority):
    left(run, "queued", -5)
    reconcile.reconcile()
    assert Run.objects.get().lease_until < timezone.now() + timedelta(seconds=6), "an empty queue has lost the task"
    waiting[priority] = 1
    reconcile.reconcile()
    assert Run.objects.get().lease_until > timezone.now() + timedelta(seconds=6) and queued == []


@pytest.mark.parametrize("priority", task_queue.RUN_PRIORITIES)
def test_a_long_queue_is_no_reason_to_make_it_longer(run, who, queued, waiting, priority):
    waiting[priority] = 7
    lost = create_run(DOCUMENT, who)
    left(run, "queued", 99)
    left(lost, "running", 99)
    reconcile.reconcile()
    assert queued == [lost.pk]


def test_steps_of_hunts_that_wait_are_not_queued_once_more(db, who, steps, waiting):
    hunt = create_hunt(PROTOCOL, who, 100, config=BUG)
    steps.clear()
    Hunt.objects.filter(pk=hunt.pk).update(lease_until=timezone.now() - timedelta(seconds=1))
    waiting[task_queue.LOW_PRIORITY] = 4
    assert reconcile.reconcile() == 0 and steps == []
    waiting.clear()
    waiting[0] = 7  # Runs of others come first, but these steps are lost
    assert reconcile.reconcile() == 1 and steps == [(hunt.pk, hunt.generation + 1)] * 4


def test_tasks_of_each_priority_are_seen_where_celery_puts_them(publishing, run):
    assert (task_queue.waiting(0), task_queue.waiting(task_queue.LOW_PRIORITY)) == (0, 0)
    task_queue.queue(run.pk)
    task_queue.queue_pace()
    task_queue.queue_pace()
    assert (task_queue.waiting(0), task_queue.waiting(task_queue.LOW_PRIORITY)) == (1, 2)


def test_without_a_broker_nothing_is_changed(run, monkeypatch):
    monkeypatch.undo()
    left(run, "running", 99)
    with pytest.raises(redis.RedisError):
        reconcile.reconcile()
    run.refresh_from_db()
    assert run.state == "running"


def test_the_command_says_how_many(run, capsys):
    left(run, "running", 99)
    call_command("reconcile")
    assert capsys.readouterr().out == "1 requeued\n"


def test_what_could_not_be_queued_is_queued_as_soon_as_the_broker_is_back(run, monkeypatch):
    monkeypatch.undo()
    task_queue.queue(run.pk)  # nobody listens
    monkeypatch.setattr(task_queue, "waiting", lambda _priority: 0)
    again = []
    monkeypatch.setattr(task_queue, "queue", again.append)
    reconcile.reconcile()
    assert again == [run.pk]


def test_a_running_hunt_is_not_queued_again_and_again_while_no_worker_answers(db, who, steps, waiting, monkeypatch):
    hunt = create_hunt(PROTOCOL, who, seeds=5, config=BUG)
    Hunt.objects.filter(pk=hunt.pk).update(state="running", lease_until=timezone.now() - timedelta(seconds=1))
    waiting[task_queue.LOW_PRIORITY] = 4
    monkeypatch.setattr(reconcile.workers, "live_count", lambda: 0)
    assert reconcile.reconcile() == 0
    monkeypatch.setattr(reconcile.workers, "live_count", lambda: 1)
    assert reconcile.reconcile() == 1
