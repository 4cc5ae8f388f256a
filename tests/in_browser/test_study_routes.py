"""The worker's Python computes every study through /api/studies/."""

import sys

import pytest

from simulator.browser_engine.studies import computation
from simulator.studies.registry import STUDIES
from simulator.studies.stress.balancer.pool import describe_pool
from tests.in_browser.native import Worker
from tests.in_browser.studies import compute_in_browser, compute_locally, finish_study, start_study
from tests.studies.cases import BROKEN_PAXOS, CASES, POOL

pytestmark = pytest.mark.slow

HUNT = {"study": "hunt", "document": BROKEN_PAXOS.document()}
EXPERIMENT = {"study": "experiment", "document": POOL.document()}
REPLAY = {"law": "recorded", "recording": "0" * 16}
BEHIND_PROXY = {"servers": 2, "rate_per_s": 1, "service_ms": 1, "proxy": "nginx"}


@pytest.mark.parametrize("case", CASES)
def test_a_study_has_the_verdict_of_the_local_runner(case):
    assert compute_in_browser(Worker(), case) == compute_locally(case)


@pytest.mark.parametrize("case", ["hunt", "grid"])
def test_a_cancelled_study_continues_and_only_complete_results_can_be_restored(case, monkeypatch):
    monkeypatch.setattr(computation, "SLICE_S", 0)
    worker = Worker()
    path = f"studies/{start_study(worker, case)['id']}/"
    assert worker.ask("POST", f"{path}advance/")["done"] == 1
    worker.ask("POST", f"{path}cancel/")
    assert [worker.ask("POST", f"{path}advance/")[name] for name in ("state", "done")] == ["cancelled", 1]
    for incomplete in (worker.ask("GET", f"{path}results/"), {}, {"results": [1]}):
        assert Worker().ask("PUT", f"{path}results/", incomplete, 400)["field"] == "results"

    continued = start_study(worker, case)
    assert (continued["state"], continued["done"]) == ("running", 1)
    finished = finish_study(worker, continued)
    assert Worker().ask("PUT", f"{path}results/", worker.ask("GET", f"{path}results/")) == finished


def test_a_hunt_stops_at_its_first_violation():
    worker = Worker()
    study = worker.ask("POST", "studies/", HUNT | {"request": {"seeds": 100, "stop_at_first": True}})
    while study["state"] == "running":
        study = worker.ask("POST", f"studies/{study['id']}/advance/")
    tally = worker.ask("GET", f"studies/{study['id']}/results/")["results"]["tally"]
    assert (study["state"], tally["violations"], tally["done"]) == ("done", 1, tally["earliest"][0]["seed"])


@pytest.mark.parametrize(
    ("body", "status", "field"),
    [
        (HUNT | {"study": "poll"}, 400, "study"),
        (HUNT | {"study": "repeats"}, 400, "study"),
        (HUNT | {"request": {"seeds": 0}}, 400, "seeds"),
        (HUNT | {"request": {"seeds": 10**8}}, 413, "seeds"),
        (HUNT | {"study": "fix"}, 400, "system"),
        ({"study": "fix", "document": describe_pool(BEHIND_PROXY)}, 400, "proxy"),
        (EXPERIMENT | {"document": POOL.document() | {"config": {"arrivals": REPLAY}}}, 400, "config.arrivals.recording"),
        (EXPERIMENT | {"request": {"axes": [{"path": "arrivals", "values": [REPLAY]}]}}, 400, "request"),
    ],
)
def test_a_study_that_is_invalid_too_large_or_needs_an_import_is_refused(body, status, field):
    assert Worker().ask("POST", "studies/", body, status)["field"] == field


def test_a_study_that_needs_a_module_which_the_browser_lacks_is_refused(monkeypatch):
    monkeypatch.setitem(sys.modules, STUDIES["hunt"].partition(":")[0], None)
    Worker().ask("POST", "studies/", HUNT, 501)


def test_an_id_with_an_unknown_study_is_refused():
    study_id = start_study(Worker(), "hunt")["id"]
    assert Worker().ask("GET", f"studies/{study_id}x/", status=400)["field"] == "study"
