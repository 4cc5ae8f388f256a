"""The worker writes the same export files as a server."""

import json

import pytest

from simulator.browser_engine import export_routes
from simulator.exports import tables
from tests.in_browser.exports import JOURNALS, file_of, list_paths, run_on
from tests.in_browser.native import Worker
from tests.in_browser.server import after_actions, server_fixture  # noqa: F401

pytestmark = pytest.mark.slow


@pytest.mark.quick_rows("raft")
@pytest.mark.soak_except("raft", "load_balancer")
@pytest.mark.parametrize("system", JOURNALS)
def test_every_file_has_the_bytes_that_a_server_sends(server, system, monkeypatch):
    worker = Worker()
    stored, linked = run_on(server, system), run_on(worker, system)
    for path in filter(lambda path: "." in path, list_paths("ID")):
        with monkeypatch.context() as browser:
            browser.setattr(tables, "HAS_ORJSON", False)
            head, content = worker.request("GET", path.replace("ID", linked))
        expected = server.fetch("GET", path.replace("ID", stored), status=head["status"])
        assert head["status"] == 409 or content.split(b"\n") == expected.split(b"\n"), path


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
