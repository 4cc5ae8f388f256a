"""An experiment's duration is estimated from a worker's measurement and the durations of recent experiments."""

from datetime import timedelta

import pytest
import redis
from django.utils import timezone

from simulator.engine import ENGINE_VERSION
from simulator.runs import tasks
from simulator.runs.experiments import speed
from simulator.runs.models import Experiment, State

pytestmark = [pytest.mark.slow, pytest.mark.django_db]


class Kept(dict):
    """An in-memory fake of Redis."""

    def set(self, key, value, nx=False, ex=None):
        if nx and key in self:
            return None
        self[key] = value
        return True


@pytest.fixture(autouse=True)
def sent(monkeypatch):
    """The names of the queued tasks."""
    names = []
    monkeypatch.setattr(speed.task_queue, "_send", lambda name, _arguments, **_options: names.append(name))
    return names


@pytest.fixture
def kept(monkeypatch):
    """The fake Redis that stores the Pace."""
    store = Kept()
    monkeypatch.setattr(speed, "connection", lambda: store)
    return store


def took(seconds: float, replications: int, requests: int) -> None:
    """Create a finished experiment."""
    now = timezone.now()
    Experiment.objects.create(
        document={},
        plan={},
        state=State.DONE,
        started=now - timedelta(seconds=seconds),
        finished=now,
        done=replications,
        requests=requests,
        engine_version=ENGINE_VERSION,
        budget_events=0,
    )


def test_worker_measures_replication_and_request_cost(kept):
    pace = speed.measure()
    assert 0 < pace.request_s < 1e-3 and pace.replication_s >= 0 and speed.expected() == pace


def test_pace_is_measured_once_when_it_is_first_wanted(kept, sent):
    assert (speed.expected(), speed.expected()) == (None, None)
    tasks.pace()
    del kept[speed.REQUESTED_KEY]  # it expires
    assert speed.expected() is not None
    assert sent == [tasks.pace.name]


def test_recent_experiments_scale_the_estimate(kept):
    kept.set(speed.KEY, '{"start_s": 3, "replication_s": 0.01, "request_s": 1e-6}')
    took(speed.START_S + 40, replications=1000, requests=10_000_000)  # the measured pace predicts 20 s
    found = speed.expected()
    assert (found.replication_s, found.request_s) == (pytest.approx(0.02, rel=1e-3), pytest.approx(2e-6, rel=1e-3))


def test_no_estimate_without_measurement_or_redis(kept, monkeypatch):
    assert speed.expected() is None

    def away():
        raise redis.ConnectionError

    monkeypatch.setattr(speed, "connection", away)
    assert speed.expected() is None
