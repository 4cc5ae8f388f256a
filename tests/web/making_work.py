"""Creates work over REST as a page would, and reads the rows of My work."""

import pytest

from simulator.runs.models import Experiment, Run
from simulator.runs.my_work import changes
from simulator.runs.scheduling import task_queue
from simulator.web.my_work import entries
from tests.web.my_work import rows

JSON = "application/json"


@pytest.fixture(autouse=True)
def alone(monkeypatch):
    """No time limit ends a request early, and nothing needs a broker."""
    monkeypatch.setattr(entries, "REPORTS_S", 1e9)
    monkeypatch.setattr(changes, "DELETE_S", 1e9)
    monkeypatch.setattr(task_queue, "queue_experiment", lambda *_: None)
    for module in ("runs.worker", "runs.creation", "scheduling.leased_work"):
        monkeypatch.setattr(f"simulator.runs.{module}.announce", lambda *_: None)


def diagram(*names: str, title: str = "My system") -> dict:
    parts = [{"kind": "clients", "name": "users"}, *({"kind": "service", "name": name} for name in names)]
    return {"format": "distviz-scenario/1", "system": "architecture", "title": title, "duration_s": 2, "config": {"parts": parts}}


def post(client, path: str, body: dict, page: str = "") -> dict:
    """Create something, from the page at the path `page` if there is one. It is cancelled, so that no limit is reached."""
    response = client.post(f"/api/{path}/", body, content_type=JSON, headers={"referer": f"http://testserver{page}"} if page else {})
    assert response.status_code == 201, response.content
    for model in (Run, Experiment):
        model.objects.filter(state="queued").update(state="cancelled")
    return response.json()


def crash(client, made: dict, target: str = "server-1", at_s: float = 2, kind: str = "crash") -> dict:
    path = f"{'comparisons' if 'runs' in made else 'runs'}/{made['id']}/branch"
    return post(client, path, {"at_ns": round(at_s * 1e9), "action": {"kind": kind, "target": target}})


def listed(client, **query) -> list[tuple[str, str, str]]:
    return [(row.lead.title, row.category, ", ".join(row.contents)) for row in rows(client, **query)]
