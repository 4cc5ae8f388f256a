"""People, Scenarios and Runs for the tests of this floor. No worker: what is queued stays in a list."""

import os

import pytest
from celery import current_app
from django.contrib.auth import get_user_model

from distviz.house import wait_for_port
from distviz.supervisor import valkey as valkey_in
from simulator.runs import announce
from simulator.runs.runs.creation import create_run
from simulator.runs.scheduling import task_queue
from simulator.runs.access import Who
from simulator.runs.studies import turns

DOCUMENT = {
    "format": "distviz-scenario/1", "system": "load_balancer", "title": "Four servers", "duration_s": 10, "seed": 7,
    "config": {"arrivals": {"law": "poisson", "rate_per_s": 200}, "service": {"law": "exponential", "mean_ms": 10},
               "servers": [{"count": 4}]},
}
CRASH = {"kind": "crash", "target": "server-1"}
PROTOCOL = {
    "format": "distviz-scenario/1", "system": "paxos", "title": "Two proposers", "duration_s": 1, "seed": 7,
    "config": {"nemesis": {"rate_per_s": 20, "mean_duration_ms": 50, "faults": ["crash", "cut", "partition"]}},
}
BUG = {"faulty": "accepts_below_promise"}


@pytest.fixture(autouse=True)
def queued(monkeypatch):
    """The ids of the Runs that were queued."""
    ids = []
    monkeypatch.setattr(task_queue, "queue", ids.append)
    return ids


@pytest.fixture(autouse=True)
def steps(monkeypatch):
    """The steps of Hunts that were queued: [(hunt id, generation), ...]."""
    queued = []
    monkeypatch.setattr(task_queue, "queue_hunt", lambda hunt_id, generation, chains=task_queue.CHAINS: queued.extend([(hunt_id, generation)] * chains))
    return queued


@pytest.fixture(autouse=True)
def experiment_steps(monkeypatch):
    """The steps of Experiments that were queued: [(experiment id, generation), ...]."""
    queued = []
    monkeypatch.setattr(task_queue, "queue_experiment", lambda key, generation, chains=task_queue.CHAINS: queued.extend([(key, generation)] * chains))
    return queued


@pytest.fixture(autouse=True)
def one_step_a_turn(monkeypatch):
    """How many steps fit into a turn would depend on the machine's speed."""
    monkeypatch.setattr(turns, "TURN_S", -1.0)


@pytest.fixture(autouse=True)
def announced(monkeypatch, request):
    """What was announced, (run id, segments, state), except to tests with a Valkey of their own."""
    said = []
    if "valkey" not in request.fixturenames:
        for module in ("scheduling.leased_work", "runs.worker", "runs.creation", "studies.worker"):
            monkeypatch.setattr(f"simulator.runs.{module}.announce", lambda *what: said.append(what))
    return said


@pytest.fixture
def who():
    """A visitor in open mode."""
    return Who(None, "visitor-1", True)


@pytest.fixture
def other():
    """Another visitor in open mode."""
    return Who(None, "visitor-2", True)


@pytest.fixture
def member(db):
    """Somebody who is signed in, in deployed mode."""
    return Who(get_user_model().objects.create_user("member"), "session-of-member", False)


@pytest.fixture
def staff(db):
    """Somebody of the staff, in deployed mode."""
    return Who(get_user_model().objects.create_user("staff", is_staff=True), "session-of-staff", False)


@pytest.fixture
def run(db, who):
    """A queued Run of ten simulated seconds: 50 windows of 0.2 s."""
    return create_run(DOCUMENT, who)


@pytest.fixture
def valkey(tmp_path, settings):
    """A Valkey of one's own, running, and the settings point at it; a distviz.children.Child."""
    environment = dict(os.environ)
    child = valkey_in(tmp_path, environment)
    settings.REDIS_URL = environment["REDIS_URL"]
    announce._redis.cache_clear()
    child.start()
    wait_for_port(child.about["port"])
    announce._silent_until = 0.0  # whatever was said of the one before
    yield child
    announce._redis().close()
    announce._redis.cache_clear()
    child.kill_group()


@pytest.fixture
def publishing(valkey, settings, monkeypatch):
    """Tasks are put into this Valkey, by the product's own functions; it gets a twentieth of its time to answer."""
    monkeypatch.undo()
    monkeypatch.setenv("CELERY_BROKER_URL", settings.REDIS_URL)
    monkeypatch.setattr(task_queue, "_silent_until", [0.0])
    monkeypatch.setattr(current_app, "_pool", None)
    monkeypatch.setattr(current_app.amqp, "_producer_pool", None)
    monkeypatch.setitem(current_app.conf.broker_transport_options, "socket_timeout", 0.1)
    return valkey
