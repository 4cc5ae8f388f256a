"""How long an experiment may take is told from what a worker measured, and from how long the last ones took."""

from datetime import timedelta

import pytest
import redis
from django.utils import timezone

from simulator.engine import ENGINE_VERSION
from simulator.runs.experiments import speed
from simulator.runs.models import Experiment, State

pytestmark = pytest.mark.django_db


class Kept(dict):
    """A Redis that keeps what it is told."""

    set = dict.__setitem__


@pytest.fixture
def kept(monkeypatch):
    """Where the Pace is kept."""
    store = Kept()
    monkeypatch.setattr(speed, "connection", lambda: store)
    return store


def took(seconds: float, replications: int, requests: int) -> None:
    """An experiment that is done."""
    now = timezone.now()
    Experiment.objects.create(document={}, plan={}, state=State.DONE, started=now - timedelta(seconds=seconds), finished=now,
                              done=replications, requests=requests, engine_version=ENGINE_VERSION, budget_events=0)


def test_a_worker_measures_what_a_replication_and_a_request_cost(kept):
    pace = speed.measure()
    assert 0 < pace.request_s < 1e-3 and pace.replication_s >= 0 and speed.expected() == pace


def test_the_last_experiments_say_how_much_slower_it_is(kept):
    kept.set(speed.KEY, '{"start_s": 3, "replication_s": 0.01, "request_s": 1e-6}')
    took(speed.START_S + 40, replications=1000, requests=10_000_000)  # alone that would be 20 s
    found = speed.expected()
    assert (found.replication_s, found.request_s) == (pytest.approx(0.02, rel=1e-3), pytest.approx(2e-6, rel=1e-3))


def test_where_nothing_was_measured_or_nobody_can_be_asked_nothing_is_said(kept, monkeypatch):
    assert speed.expected() is None

    def away():
        raise redis.ConnectionError

    monkeypatch.setattr(speed, "connection", away)
    assert speed.expected() is None
