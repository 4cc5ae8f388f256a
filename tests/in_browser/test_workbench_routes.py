"""The worker's side of the workbench: a new layout is a new link to the same computation."""

import pytest

from simulator.browser_engine.links import decoded
from simulator.scenarios import play
from tests.in_browser.native import Worker

pytestmark = pytest.mark.slow

DIAGRAM = {
    "format": "distviz-scenario/1",
    "system": "architecture",
    "title": "Shop",
    "duration_s": 2.1,
    "config": {"parts": [{"kind": "clients", "name": "users", "asks": [{"part": "api"}]}, {"kind": "service", "name": "api"}]},
}
LAYOUT = {"title": "商店 <b>", "positions": {"api": [320, 48]}}


@pytest.mark.parametrize("steps", [2, 10_000], ids=["running", "finished"])
def test_a_new_layout_continues_the_computation_under_a_new_link(monkeypatch, steps):
    worker = Worker()
    old = worker.ask("POST", "runs/", {"document": DIAGRAM})["id"]
    expected, segments = Worker().watch(old)
    worker.send(do="watch", run=old, have=-1)
    assert all(worker.connection.step() for _ in range(steps)) == (steps == 2)
    monkeypatch.setattr(play, "prepare", lambda *_: pytest.fail("simulated again"))
    new = worker.ask("PATCH", f"runs/{old}/layout/", LAYOUT)["id"]
    worker.ask("POST", f"runs/{old}/rename/", {"to": new})
    while worker.connection.step():
        pass
    run = worker.replies[-1][0]["run"]
    assert (run["id"], run["digest"], run["title"], run["positions"]) == (new, expected["digest"], *LAYOUT.values())
    assert [content for head, content in worker.replies if head["is"] == "segment"] == list(segments.values())
    assert worker.ask("GET", f"runs/{new}/report/")["headline"]
    assert worker.ask("GET", f"runs/{old}/")["title"] == "Shop"


def test_a_branch_keeps_its_seed_and_actions_and_its_parent_gets_the_layout():
    worker, crash = Worker(), {"at_ns": 5, "kind": "crash", "target": "api-0"}
    old = worker.ask("POST", "runs/", {"document": DIAGRAM, "seed": 7, "journal": [crash]})
    new = worker.ask("PATCH", f"runs/{old['id']}/layout/", LAYOUT)
    assert (new["seed"], new["journal"]) == (7, old["journal"])
    assert decoded(new["parent"]).document().document()["positions"] == LAYOUT["positions"]


@pytest.mark.parametrize("changes", [{"title": ""}, {"positions": {"api": "left"}}])
def test_an_invalid_layout_is_refused(changes):
    worker = Worker()
    run = worker.ask("POST", "runs/", {"document": DIAGRAM})["id"]
    assert worker.ask("PATCH", f"runs/{run}/layout/", changes, status=400)["field"].startswith(*changes)


def test_a_layout_changes_nothing_else():
    worker = Worker()
    run = worker.ask("POST", "runs/", {"document": DIAGRAM})["id"]
    assert worker.ask("PATCH", f"runs/{run}/layout/", {"duration_s": 5})["id"] == run


def test_the_stated_budget_is_the_one_that_refuses_a_run():
    worker = Worker()
    run = worker.ask("POST", "runs/", {"document": DIAGRAM})["id"]
    share = worker.ask("GET", f"runs/{run}/budget/")["events"] / worker.ask("GET", f"stages/{run}/")["system"]["max_events"]
    for factor, status in ((0.99, 200), (1.01, 413)):
        worker.ask("POST", "runs/", {"document": DIAGRAM | {"duration_s": round(DIAGRAM["duration_s"] * factor / share)}}, status)
