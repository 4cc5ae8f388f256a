"""Each kind of action gives the same branch on a server and in the worker's Python. test_shared_routes.py compares the routes."""

import pytest

from simulator.runs.runs.worker import execute
from simulator.runs.scheduling import task_queue
from simulator.scenarios import play
from simulator.scenarios.library import builtin_scenario
from tests.in_browser.both_sides import OF_STORAGE
from tests.in_browser.native import Worker

pytestmark = pytest.mark.slow

ONE_OF_EACH_SYSTEM = (
    "one-slow-server",
    "edge-qos-2-forgot",
    "federated-thin-uplink",
    "mapreduce-mean-combiner",
    "multi-paxos-duel",
    "paxos-back-off",
    "raft-split-vote",
    "log-bug-to-find",
    "store-eventual",
    "hdfs-pipeline",
    "commit-one-transaction",
    "architecture-false-payments",
)
AMONG_THE_PROOFS = ("store-eventual",)


@pytest.fixture
def server(client, db, monkeypatch):
    monkeypatch.setattr(task_queue, "queue", lambda _run_id: None)
    monkeypatch.setattr("simulator.web.api.base.Api.check_throttles", lambda *_arguments: None)
    for module in ("scheduling.leased_work", "runs.worker", "runs.creation"):
        monkeypatch.setattr(f"simulator.runs.{module}.announce", lambda *_arguments: None)
    client.get("/judge/")
    return client


def assert_same_branch(server, document, action):
    worker = Worker()
    started, body = {"document": document.document()}, {"at_ns": document.duration_ns // 2, "action": action}
    parent = server.post("/api/runs/", started, "application/json").json()["id"]
    made = server.post(f"/api/runs/{parent}/branch/", body, "application/json")
    server.post(f"/api/runs/{parent}/cancel/")
    status = 200 if made.status_code == 201 else made.status_code
    local = worker.ask("POST", f"runs/{worker.ask('POST', 'runs/', started)['id']}/branch/", body, status)
    if status != 200:
        assert local["error"] == made.json()["error"]
        return "rejected"
    url = f"/api/runs/{made.json()['id']}/"
    execute(made.json()["id"], "test")
    ended, stored = worker.watch(local["id"])[0], server.get(url).json()
    names = set(stored) - OF_STORAGE if stored["state"] == "done" else {"state", "error"}
    assert {name: ended[name] for name in names} == {name: stored[name] for name in names}
    if stored["state"] == "done":
        assert worker.ask("GET", f"runs/{local['id']}/report/") == server.get(f"{url}report/").json()
    return stored["state"]


def list_kinds(key):
    return [spec.kind for spec in builtin_scenario(key).facts.actions]


def choose_kinds(key):
    """A crash, the kinds that only this system has, and its turns at the kinds that several systems have."""
    kinds = {other: list_kinds(other) for other in ONE_OF_EACH_SYSTEM}
    chosen = []
    for turn, kind in enumerate(sorted(set().union(*kinds.values()))):
        candidates = [other for other in kinds if kind in kinds[other]]
        if kind == "crash" or candidates[turn % len(candidates)] == key:
            chosen.append(kind)
    return chosen


@pytest.mark.parametrize(
    ("key", "select", "min_done"),
    [
        *(pytest.param(key, choose_kinds, 1, id=f"{key}-in turn", marks=pytest.mark.proof) for key in AMONG_THE_PROOFS),
        *(pytest.param(key, list_kinds, 6, id=f"{key}-all", marks=pytest.mark.soak) for key in ONE_OF_EACH_SYSTEM),
    ],
)
def test_every_kind_of_action_has_the_same_outcome(server, key, select, min_done):
    document, outcomes = builtin_scenario(key), {}
    nodes = next(play.prepare(document).segments()).keyframe.get("nodes") or [{"id": "server-0", "role": "server"}]
    specs = {spec.kind: spec for spec in document.facts.actions}
    for kind in select(key):
        spec = specs[kind]
        special = {"": "", "link": f"{nodes[0]['id']}->{nodes[-1]['id']}", "message": "1"}
        target = special.get(spec.role, next((node["id"] for node in nodes if spec.suits(node["role"])), nodes[0]["id"]))
        params = {"groups": f"{nodes[0]['id']}|{nodes[-1]['id']}"} if spec.kind == "partition" else {}
        outcomes[spec.kind] = assert_same_branch(server, document, {"kind": spec.kind, "target": target, "params": params})
    assert list(outcomes.values()).count("done") >= min_done, outcomes  # a restart of a running node, for example, fails in both
