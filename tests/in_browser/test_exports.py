"""The worker's export files. test_shared_routes.py compares each with a server's, and test_pyodide_routes.py with Pyodide's."""

import json

import pytest

from simulator.browser_engine import export_routes
from simulator.exports import tables
from tests.in_browser.exports import file_of, run_on
from tests.in_browser.native import Worker
from tests.in_browser.server import server_fixture  # noqa: F401

pytestmark = pytest.mark.slow


def test_json_is_the_same_without_orjson(monkeypatch):
    values = [1e15, 1.5e-5, 1e-7, -0.0, 0.1 + 0.2, float("nan"), float("inf"), 2**63, "é\x7f\x01\u2028", {"a": (None, True)}]
    expected = tables.compact_json(values)
    monkeypatch.setattr(tables, "HAS_ORJSON", False)
    assert tables.compact_json(values) == expected


def test_a_server_imports_the_document_with_the_same_digest(server):
    document = json.loads(file_of(Worker(), run_on(Worker(), "raft"), "document.json"))
    imported = server.ask("GET", f"runs/{server.ask('POST', 'runs/import/', document)['id']}/")
    assert (imported["state"], imported["digest"], len(imported["journal"])) == ("done", document["digest"], 1)


def test_a_file_that_is_too_large_or_does_not_apply_is_refused(monkeypatch):
    worker = Worker()
    run = run_on(worker, "raft")
    monkeypatch.setattr(export_routes, "MAX_BYTES", 1000)
    monkeypatch.setattr(export_routes, "MAX_EVENTS_IN_BROWSER", 10)
    assert "installed distviz" in worker.ask("GET", f"runs/{run}/messages.csv", status=413)["error"]
    assert "limited to 10" in worker.ask("GET", f"runs/{run}/shiviz.log", status=413)["error"]
    assert "Export its messages" in worker.ask("GET", f"runs/{run}/requests.csv", status=409)["error"]
