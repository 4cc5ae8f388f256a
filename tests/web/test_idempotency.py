"""A request for an experiment that is retried after a lost response creates only one experiment."""

import json

import pytest

from simulator.runs.deduplication.idempotency import Attempt
from simulator.runs.models import Experiment
from simulator.runs.scheduling import task_queue
from tests.web.conftest import DOCUMENT

pytestmark = [pytest.mark.slow, pytest.mark.django_db]
BODY = {"document": DOCUMENT, "seeds": 2, "axes": [{"path": "arrivals.rate_per_s", "values": [10, 20]}]}


@pytest.fixture(autouse=True)
def queued(monkeypatch):
    """The experiments whose first steps were queued."""
    ids = []
    monkeypatch.setattr(task_queue, "queue_experiment", lambda key, generation, chains=1: ids.append(key))
    return ids


def ask(client, key: str = "", **changes):
    """Request an experiment and return the response."""
    headers = {"Idempotency-Key": key} if key else {}
    return client.post("/api/experiments/", json.dumps(BODY | changes), content_type="application/json", headers=headers)


def test_the_same_key_and_body_give_the_same_experiment(visitor):
    first, second = ask(visitor, "a"), ask(visitor, "a")
    assert first.status_code == second.status_code == 201
    assert first.json()["id"] == second.json()["id"]
    assert Experiment.objects.count() == 1


def test_different_or_missing_key_creates_new_experiment(visitor, settings):
    assert len({ask(visitor, key).json()["id"] for key in ("a", "b")}) == 2
    Experiment.objects.update(state="done")
    assert len({ask(visitor).json()["id"] for _ in range(2)}) == 2


def test_the_same_key_with_another_body_is_refused(visitor):
    ask(visitor, "a")
    answer = ask(visitor, "a", seeds=3)
    assert answer.status_code == 422 and answer.json()["field"] == "Idempotency-Key"
    assert Experiment.objects.count() == 1


def test_keys_are_scoped_per_user(visitor, person, client_of):
    mine, theirs = ask(visitor, "a"), ask(client_of(person()), "a", seeds=3)
    assert theirs.status_code == 201 and mine.json()["id"] != theirs.json()["id"]


def test_key_is_reusable_after_validation_error(visitor):
    assert ask(visitor, "a", seeds=1).status_code == 400
    assert ask(visitor, "a").status_code == 201


def test_concurrent_duplicate_gets_the_first_result(visitor, monkeypatch):
    made = ask(visitor, "a").json()["id"]
    earlier, looks = Attempt.earlier, []

    def at_first_nothing(attempt, things):
        looks.append(attempt)
        return earlier(attempt, things) if len(looks) > 1 else None

    monkeypatch.setattr(Attempt, "earlier", at_first_nothing)
    assert ask(visitor, "a").json()["id"] == made and len(looks) == 2


def test_overlong_key_is_rejected(visitor):
    assert ask(visitor, "k" * 256).status_code == 400
