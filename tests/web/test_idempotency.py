"""An experiment that is asked for again, because its answer was lost, is made once."""

import json

import pytest

from simulator.runs.deduplication.idempotency import Attempt
from simulator.runs.models import Experiment
from simulator.runs.scheduling import task_queue
from tests.web.conftest import DOCUMENT

pytestmark = pytest.mark.django_db
BODY = {"document": DOCUMENT, "seeds": 2, "axes": [{"path": "arrivals.rate_per_s", "values": [10, 20]}]}


@pytest.fixture(autouse=True)
def queued(monkeypatch):
    """The experiments whose first steps were queued."""
    ids = []
    monkeypatch.setattr(task_queue, "queue_experiment", lambda key, generation, chains=1: ids.append(key))
    return ids


def ask(client, key: str = "", **changes):
    """The answer to a request for an experiment."""
    headers = {"Idempotency-Key": key} if key else {}
    return client.post("/api/experiments/", json.dumps(BODY | changes), content_type="application/json", headers=headers)


def test_the_same_key_and_body_give_the_same_experiment(visitor):
    first, second = ask(visitor, "a"), ask(visitor, "a")
    assert first.status_code == second.status_code == 201
    assert first.json()["id"] == second.json()["id"]
    assert Experiment.objects.count() == 1


def test_another_key_or_none_makes_another_experiment(visitor, settings):
    assert len({ask(visitor, key).json()["id"] for key in ("a", "b")}) == 2
    Experiment.objects.update(state="done")
    assert len({ask(visitor).json()["id"] for _ in range(2)}) == 2


def test_the_same_key_with_another_body_is_refused(visitor):
    ask(visitor, "a")
    answer = ask(visitor, "a", seeds=3)
    assert answer.status_code == 422 and answer.json()["field"] == "Idempotency-Key"
    assert Experiment.objects.count() == 1


def test_a_key_is_one_person_s_own(visitor, person, client_of):
    mine, theirs = ask(visitor, "a"), ask(client_of(person()), "a", seeds=3)
    assert theirs.status_code == 201 and mine.json()["id"] != theirs.json()["id"]


def test_a_request_that_was_refused_may_be_corrected_under_its_key(visitor):
    assert ask(visitor, "a", seeds=1).status_code == 400
    assert ask(visitor, "a").status_code == 201


def test_of_two_at_the_same_time_the_second_gets_what_the_first_made(visitor, monkeypatch):
    made = ask(visitor, "a").json()["id"]
    earlier, looks = Attempt.earlier, []

    def at_first_nothing(attempt, things):
        looks.append(attempt)
        return earlier(attempt, things) if len(looks) > 1 else None

    monkeypatch.setattr(Attempt, "earlier", at_first_nothing)
    assert ask(visitor, "a").json()["id"] == made and len(looks) == 2


def test_a_key_may_not_be_endless(visitor):
    assert ask(visitor, "k" * 256).status_code == 400
