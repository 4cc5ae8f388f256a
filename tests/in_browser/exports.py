"""Short runs of three systems, and everything that can be requested about them."""

from urllib.parse import urlencode

from simulator.routes.table import SHARED
from tests.in_browser.server import after_actions

CRASH = {"at_ns": 1_000_000_000, "kind": "crash", "target": "server-0"}
JOURNALS = {"raft": [CRASH], "load_balancer": [CRASH], "architecture": []}
DURATIONS_S = {"raft": 2.1, "load_balancer": 2.1, "architecture": 0.51}
"""Just above round durations, which have twice as many segments."""


def list_paths(run_id):
    """Each shared GET below a run, with its example as the query. Some do not apply to every system, and are refused."""
    for route in SHARED:
        if route.method == "GET" and route.path.startswith("runs/{id}/"):
            declared = route.load_request()
            yield route.path.format(id=run_id) + (f"?{urlencode(declared.example)}" if declared else "")


def run_on(side, system):
    document = {"format": "distviz-scenario/1", "system": system, "title": "Größe", "duration_s": DURATIONS_S[system]}
    return after_actions(side, side.ask("POST", "runs/", {"document": document}), JOURNALS[system])


def file_of(worker, run_id, name):
    worker.send(id=1, method="GET", path=f"/api/runs/{run_id}/{name}")
    head, content = worker.replies.pop()
    assert head["status"] == 200, content
    return content
