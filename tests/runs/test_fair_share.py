"""Whose study a worker takes next. The broker is a list here, and a running step is a claimed chunk."""

from collections import Counter, deque

import pytest

from simulator.runs.access import Who
from simulator.runs.jobs import notes
from simulator.runs.jobs.slots import SHORT_S
from simulator.runs.models import Experiment
from simulator.runs.scheduling import task_queue
from simulator.runs.studies import chunks, turns, worker
from simulator.runs.studies.creation import create_study

pytestmark = [pytest.mark.slow, pytest.mark.django_db]

DOCUMENT = {"format": "distviz-scenario/1", "system": "load_balancer", "title": "Pool", "duration_s": 2, "config": {}}
PROCESSES = 3


class Workers:
    """Takes queued steps in order. A step's chunk stays claimed until `finish`, as if it were being computed."""

    def __init__(self, queue: list, monkeypatch: pytest.MonkeyPatch) -> None:
        self.queue, self.running = queue, deque()
        monkeypatch.setattr(turns, "take_step", self._begin)
        monkeypatch.setattr(chunks, "choose_size", lambda _row: 1)

    def fill(self) -> list[str]:
        """The owners of the running steps, once every process has one."""
        while self.queue and len(self.running) < PROCESSES:
            turns.take_turn(Experiment, *self.queue.pop(0))
        return [row.session_key for row, _chunk, _has_chain in self.running]

    def finish(self) -> str:
        """End the step that began first, and return its owner."""
        row, chunk, has_chain = self.running.popleft()
        store = worker.open_for_work(row)
        chains = worker.add(store, chunk, worker.perform(store, chunk, lambda: None), 0.1, has_chain)
        task_queue.queue_steps(row, row.generation, chains)
        return row.session_key

    def _begin(self, model, key, _generation, may_continue=None, has_chain=True) -> None:
        row = model.objects.get(pk=key)
        if chunk := chunks.claim(row):
            self.running.append((row, chunk, has_chain))


@pytest.fixture
def start(django_capture_on_commit_callbacks):
    def start(owner: str, seeds: int = 30) -> Experiment:
        request = {"axes": [{"path": "servers.0.count", "values": [4]}], "seeds": seeds, "warm_up_s": 1}
        with django_capture_on_commit_callbacks(execute=True):
            return create_study("experiment", DOCUMENT, request, Who(session_key=owner, open_mode=True))

    return start


@pytest.fixture
def workers(experiment_steps, monkeypatch):
    return Workers(experiment_steps, monkeypatch)


def test_a_newcomer_gets_the_next_free_process_although_its_steps_are_queued_last(start, workers):
    start("greedy"), start("greedy")
    assert workers.fill() == ["greedy"] * 3
    start("modest")
    workers.finish()
    assert workers.fill() == ["greedy", "greedy", "modest"]


def test_two_studies_get_no_more_than_one_and_no_chain_is_lost_or_added(start, workers):
    rows = [start("greedy"), start("greedy"), start("modest")]
    finished = []
    for _step in range(24):
        assert len(set(workers.fill())) == 2
        finished.append(workers.finish())
    assert finished.count("modest") >= finished.count("greedy") >= len(finished) / PROCESSES
    chains = Counter([key for key, _generation in workers.queue] + [row.pk for row, _chunk, has_chain in workers.running if has_chain])
    assert chains == {row.pk: task_queue.CHAINS for row in rows}


def test_short_steps_get_the_odd_process(start, workers):
    huge = start("greedy")
    start("modest")
    for _step in range(8):
        Experiment.objects.filter(pk=huge.pk).update(slot_s=2.0)
        assert Counter(workers.fill()) == {"modest": 2, "greedy": 1}
        workers.finish()


def test_more_owners_than_processes_all_finish(start, workers):
    for owner in "abcde":
        start(owner, seeds=4)
    finished = []
    while workers.fill():
        finished.append(workers.finish())
    assert set(finished[:10]) == set("abcde") and set(Experiment.objects.values_list("state", flat=True)) == {"done"}


def test_a_turn_is_not_given_to_a_long_step_without_a_slot(start, workers, monkeypatch):
    monkeypatch.setattr(notes, "reserve_slot", lambda: False)
    start("first")
    Experiment.objects.filter(pk=start("long").pk).update(slot_s=SHORT_S)
    assert workers.fill() == ["first"] * 3


@pytest.mark.parametrize(("waiting", "done"), [("nothing", 6), ("a run", 1), ("a study", 1)])
def test_a_turn_goes_on_without_the_broker_until_other_work_waits(start, monkeypatch, waiting, done):
    monkeypatch.setattr(chunks, "choose_size", lambda _row: 1)
    monkeypatch.setattr(turns.time, "monotonic", lambda: 0.0)
    monkeypatch.setattr(turns, "TURN_S", 3600)
    monkeypatch.setattr(task_queue, "waiting_runs", lambda: waiting == "a run")
    row = start("first", seeds=6)
    if waiting == "a study":
        start("second")
    turns.take_turn(Experiment, row.pk, row.generation)
    assert Experiment.objects.get(pk=row.pk).done == done
