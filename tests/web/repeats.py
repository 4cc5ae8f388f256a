"""Repeats a run or comparison over REST."""

from simulator.runs import shelf
from simulator.runs.models import Comparison, Run
from simulator.runs.runs import worker
from tests.web.conftest import who_of
from tests.web.test_experiments import finish, post


def finished(original: Run | Comparison) -> dict:
    for run in original.runs.all() if isinstance(original, Comparison) else [original]:
        worker.execute(run.pk, "test")
    return {type(original).__name__.lower(): str(original.pk)}


def repeated(client, original: Run | Comparison) -> dict:
    """Deletes the original before the first seed runs."""
    response = post(client, "/api/repeats/", finished(original))
    assert response.status_code == 201, response.content
    started = response.json()
    assert (started["done"], started["total"], started["report"]) == (0, 10, None)
    shelf.delete(original, who_of(client), confirmed=True)
    finish(started["id"])
    found = client.get(f"/api/repeats/{started['id']}/").json()
    assert found["state"] == "done", found["error"]
    return found
