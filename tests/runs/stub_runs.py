"""Fixtures and checks for runs of a stub system, which are executed as a worker would."""

import pytest
from django.db import transaction

from simulator.engine import simulation
from simulator.runs.models import Run
from simulator.runs.runs import worker
from simulator.runs.runs.presentation import segment_payload
from simulator.runs.scheduling import task_queue
from simulator.scenarios.document import parse
from simulator.stage import codec
from tests.runs.conftest import DOCUMENT as LONG
from tests.runs.playing import Playing

DOCUMENT = LONG | {"duration_s": 0.02}
WHOLE = 20
"""Segments per run."""


@pytest.fixture(autouse=True)
def quick(monkeypatch):
    """A stub system that computes nothing, one database write per segment, and an available broker."""
    monkeypatch.setattr(worker.play, "prepare", lambda document, seed, journal, inputs: Playing(document, seed, journal))
    monkeypatch.setattr(worker, "BATCH_S", -1.0)
    monkeypatch.setattr(simulation, "WINDOWS_AT_MOST", WHOLE)
    monkeypatch.setattr(task_queue, "waiting", lambda _priority: 0)


@pytest.fixture(autouse=True)
def at_once(monkeypatch):
    """Run on_commit callbacks immediately, because each test is a single transaction."""
    monkeypatch.setattr(transaction, "on_commit", lambda callback: callback())


def work(queued: list) -> None:
    """Execute the queued runs as workers would."""
    while queued:
        key = queued.pop(0)
        worker.execute(key, f"task of {key}", alone=False)


def payloads(run: Run) -> list[bytes]:
    run.refresh_from_db()
    return [segment_payload(run, number) for number in range(run.segment_count)]


def computed(run: Run) -> list[bytes]:
    """The expected payloads of `run`, computed without a database."""
    document = parse(run.document)
    return [codec.pack(segment) for segment in Playing(document, run.seed, [worker.Action(**action) for action in run.journal]).segments()]


def assert_whole(*runs: Run) -> None:
    for run in runs:
        assert payloads(run) == computed(run) and run.state == "done" and run.summary["digest"] == run.digest
