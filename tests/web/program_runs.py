"""Imports the committed runs of programs through REST."""

import json

import pytest

from simulator.runs.models import Run
from simulator.runs.runs import worker
from tests.maelstrom.recorded_runs import exported


def post(client, url: str, body: object):
    return client.post(url, json.dumps(body), content_type="application/json")


@pytest.fixture
def imported(db, monkeypatch):
    """imported(client, a fixture's name or a document) -> the Run, after a worker has replayed it."""
    monkeypatch.setattr("simulator.runs.runs.worker.announce", lambda *what: None)
    monkeypatch.setattr("simulator.runs.scheduling.leased_work.announce", lambda *what: None)

    def replay(client, document: str | dict = "lost_element") -> Run:
        response = post(client, "/api/runs/import/", exported(document) if isinstance(document, str) else document)
        assert response.status_code == 201, response.content
        worker.execute(response.json()["id"], "here")
        return Run.objects.get(pk=response.json()["id"])

    return replay
