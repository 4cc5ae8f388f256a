"""Admission of long runs and steps, and the state after deferring them."""

import pytest

from simulator.runs.hunts.creation import create_hunt
from simulator.runs.jobs import notes
from simulator.runs.models import Run, State
from simulator.runs.runs import long_runs, requeue, worker
from simulator.runs.runs.creation import create_run
from simulator.runs.scheduling import long_steps, task_queue
from simulator.runs.studies import chunks
from tests.runs.conftest import BUG, DOCUMENT, PROTOCOL


@pytest.fixture(autouse=True)
def again(monkeypatch):
    """The tasks that were queued for later."""
    tasks = []
    monkeypatch.setattr(task_queue, "queue_again", lambda *task: tasks.append(task))
    monkeypatch.setattr(requeue, "announce", lambda *_what: None)
    return tasks


def running(who, seed):
    return worker.take(create_run(DOCUMENT, who, seed).pk, f"task {seed}")


def test_next_slot_goes_to_user_with_fewest_active_runs(db, who, other, again, monkeypatch):
    _busy, older, newer = running(who, 1), running(who, 2), running(other, 3)
    for run in (older, newer):
        long_runs.defer(run)
    assert (long_runs.must_wait(older.pk), long_runs.must_wait(newer.pk)) == (True, False)
    monkeypatch.setattr(notes, "reserve_slot", lambda: False)
    worker.execute(newer.pk, "another task")
    assert Run.objects.get(pk=newer.pk).state == State.QUEUED
    assert [key for _task, key in again] == [str(run.pk) for run in (older, newer, older, newer)]


def test_deferred_chunk_keeps_attempt_count_and_queues_behind_long_runs(db, who, again):
    hunt = create_hunt(PROTOCOL, who, seeds=5, config=BUG)
    chunk = chunks.claim(hunt)
    assert not long_steps.must_wait(hunt)
    long_steps.defer_chunk(hunt, chunk)
    retaken = chunks.claim(hunt)
    assert (retaken.pk, retaken.attempts, len(again)) == (chunk.pk, chunk.attempts, 1)
    assert not long_steps.must_wait(hunt)
    long_runs.defer(running(who, 1))
    assert long_steps.must_wait(hunt) and again[-1] == (task_queue.HUNT, str(hunt.pk), hunt.generation)
