"""Small stress tests over REST, computed without a worker."""

from collections.abc import Mapping
from typing import TYPE_CHECKING

from django.test import Client

from simulator.runs.models import Experiment
from tests.runs.study_steps import step_experiment

if TYPE_CHECKING:
    from django.test.client import _MonkeyPatchedWSGIResponse as Response

STRESS_TESTS = "/api/stress-tests/"
POOL = {"servers": 4, "rate_per_s": 50, "service_ms": 50}
SMALL = {"tests": ["none", "errors"], "seeds": 2, "fault_s": 4}


def post(client: Client, address: str, body: object = None, key: str = "") -> "Response":
    """key: the Idempotency-Key."""
    return client.post(address, {} if body is None else body, "application/json", headers={"Idempotency-Key": key})


def start(client: Client, body: Mapping[str, object]) -> dict:
    """A queued stress test; SMALL unless `body` says otherwise."""
    response = post(client, STRESS_TESTS, {**SMALL, **body})
    assert response.status_code == 201, response.content
    return response.json()


def take_step(test: Mapping[str, object]) -> bool:
    """Compute one chunk, as a worker does. Whether there is more to do."""
    row = Experiment.objects.get(pk=test["id"])
    step_experiment(row.pk, row.generation)
    return Experiment.objects.get(pk=row.pk).unfinished


def fetch(client: Client, test: Mapping[str, object]) -> dict:
    response = client.get(f"{STRESS_TESTS}{test['id']}/")
    assert response.status_code == 200, response.content
    return response.json()


def compute(client: Client, body: Mapping[str, object]) -> dict:
    """A finished stress test."""
    test = start(client, body)
    assert not all(take_step(test) for _step in range(500)), "the stress test does not end"
    test = fetch(client, test)
    assert test["state"] == "done", test["error"]
    return test
