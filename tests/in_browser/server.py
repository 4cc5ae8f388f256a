"""A server in this process, with the interface of native.Worker, to compare the two."""

import json

import pytest
from django.core.cache import cache
from django.test import Client

from simulator.runs.access import Who
from simulator.runs.runs import worker


class Server:
    def __init__(self):
        self.client = Client()
        self.who = Who(None, self.client.session.session_key, True)

    def fetch(self, method, path, body=None, status=200):
        cache.clear()  # the throttles
        response = self.client.generic(method, f"/api/{path}", "" if body is None else json.dumps(body), "application/json")
        content = response.getvalue()
        assert {201: 200}.get(response.status_code, response.status_code) == status, content
        return content

    def ask(self, method, path, body=None, status=200):
        """A run in the response is computed afterwards."""
        answer = json.loads(self.fetch(method, path, body, status))
        if answer.get("state") == "queued":
            worker.execute(answer["id"], "task")
        return answer


@pytest.fixture(name="server")
def server_fixture(db, monkeypatch):
    monkeypatch.setattr("simulator.runs.scheduling.task_queue.queue", lambda _id: None)
    for name in ("call", "stream"):
        monkeypatch.setattr(f"simulator.runs.jobs.web_jobs.{name}", lambda function, *arguments, **_: function(*arguments))
    for module in ("scheduling.leased_work", "runs.worker", "runs.creation"):
        monkeypatch.setattr(f"simulator.runs.{module}.announce", lambda *_: None)
    return Server()


def after_actions(side, run, journal):
    """The id of the last branch. `side` is a Server or a Worker."""
    for action in journal:
        body = {"at_ns": action["at_ns"], "action": {name: value for name, value in action.items() if name != "at_ns"}}
        run = side.ask("POST", f"runs/{run['id']}/branch/", body)
    return run["id"]
