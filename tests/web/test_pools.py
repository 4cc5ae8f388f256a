"""A configuration with several pools over REST: one scenario, a recording and a row for each pool, and one patch."""

import csv
import io
from dataclasses import replace

import pytest

import distviz
from simulator.runs import access
from simulator.runs.models import Comparison, Experiment, Recording, Run
from simulator.studies.stress.pools import composite, plan
from tests.studies.pool_files import NGINX, write_log
from tests.web import fixes, stress
from tests.web.proxy_uploads import CONFIG, LOG, LOG_PREVIEW, PREVIEW, created, file
from tests.web.stress import post
from tests.web.test_experiments import steps  # noqa: F401  an autouse fixture

pytestmark = [pytest.mark.slow, pytest.mark.django_db]

QUICK = {"tests": ["none", "crash"], "seeds": 2, "fault_s": 3}


def write_sites(count: int) -> str:
    """No two pools behave the same."""
    return "\n".join(
        f"upstream site{n} {{ server 10.0.{n}.1:80; server 10.0.{n}.2:80; server 10.0.{n}.3:80; }}"
        f"server {{ server_name s{n}.example; location / {{ proxy_pass http://site{n}; proxy_read_timeout {20 + n}s; }} }}"
        for n in range(count)
    )


def count_calls(monkeypatch, module, name: str) -> list:
    calls, function = [], getattr(module, name)
    monkeypatch.setattr(module, name, lambda *arguments: calls.append(arguments) or function(*arguments))
    return calls


def list_uploads(**fields) -> dict:
    return {"file": file(write_log(), "access.csv"), "proxy_config": file(NGINX), **fields}


@pytest.fixture
def scenario(visitor) -> dict:
    return created(visitor.post(CONFIG, {"file": file(NGINX)}))


def test_an_upload_gives_the_scenario_that_the_command_has(scenario, tmp_path):
    (tmp_path / "nginx.conf").write_text(NGINX)
    assert len(scenario["document"]["pools"]["others"]) == 1
    assert scenario["document"] == distviz.load_scenario(distviz.read_proxy_config(tmp_path / "nginx.conf")).to_dict()


def test_a_preview_lists_the_pools_in_the_order_of_their_rows(visitor):
    preview = visitor.post(PREVIEW, {"file": file(NGINX)}).json()
    assert preview["pools"] == [
        {"key": "pool-1", "name": "shop", "servers": 3, "routes": 1, "requests": None},
        {"key": "pool-2", "name": "admin", "servers": 2, "routes": 1, "requests": None},
    ]
    assert (preview["upstream"], preview["unused"], preview["unread"], preview["report"]["servers"]) == (None, ["old"], [], 3)
    logged = visitor.post(LOG_PREVIEW, list_uploads()).json()
    assert [(pool["name"], pool["requests"]) for pool in logged["pools"]] == [("admin", 400), ("shop", 200)]
    assert (logged["rows"], logged["proxy"]["servers"], Recording.objects.count()) == (400, 2, 0)


def test_the_strategies_of_a_pool_are_one_request_away(visitor, scenario):
    whole = stress.compute(visitor, {"scenario": scenario["key"], **QUICK})
    assert (whole["stress"]["subject"], [row["key"] for row in whole["stress"]["rows"]]) == ("pools", ["pool-1", "pool-2"])
    address = f"{stress.STRESS_TESTS}{whole['id']}/"
    assert created(post(visitor, f"{address}watch/", {"row": "pool-2", "test": "crash"}))["url"]
    assert len(list(csv.DictReader(io.StringIO(visitor.get(f"{address}results.csv").content.decode())))) == 4
    assert visitor.get(f"{address}results.json").json() == whole["stress"]
    assert visitor.get(f"{address}report.html?confirm=true").status_code == 200
    narrowed = stress.start(visitor, {"stress_test": whole["id"], "upstream": "pool-2", "traffic": {"workers": 7}, **QUICK})
    assert narrowed["stress"]["subject"] == "strategies" and "pools" not in narrowed["document"]
    assert [(group["count"], group["slots"]) for group in narrowed["document"]["config"]["servers"]] == [(2, 7)]
    assert post(visitor, stress.STRESS_TESTS, {"stress_test": whole["id"], "upstream": "old"}).json()["field"] == "upstream"


def test_each_pool_replays_its_own_recording(visitor):
    made = created(visitor.post(LOG, list_uploads()))
    assert (made["rows"], sorted(Recording.objects.values_list("rows", flat=True))) == (400, [200, 400])
    assert created(visitor.post(LOG, list_uploads()))["scenario"] == made["scenario"] and Recording.objects.count() == 2
    test = stress.compute(visitor, {"scenario": made["scenario"], **QUICK})
    assert (test["document"]["pools"]["requests"], len(test["stress"]["rows"])) == ([400, 200], 2)


def test_the_recordings_of_all_pools_count_for_sharing_and_deletion(visitor, client_of):
    made = created(visitor.post(LOG, list_uploads()))
    other, address = Recording.objects.get(rows=200).key, f"/api/scenarios/{made['scenario']}/"
    assert visitor.get(address).json()["recordings"] == sorted([made["key"], other])
    assert visitor.patch(f"{LOG}{made['key']}/", {"visibility": "public"}, "application/json").status_code == 200
    assert visitor.patch(address, {"visibility": "public"}, "application/json").json()["field"] == "confirm"
    assert visitor.patch(f"{address}?confirm=true", {"visibility": "public"}, "application/json").status_code == 200
    refusal = post(client_of(), stress.STRESS_TESTS, {"scenario": made["scenario"], **QUICK}).json()
    assert refusal["field"] == "config.arrivals.recording"
    stress.start(visitor, {"scenario": made["scenario"], **QUICK})
    assert visitor.delete(f"{LOG}{other}/").json()["field"] == "confirm"


@pytest.mark.proof
def test_one_patch_and_one_scenario_have_the_fixes_of_all_pools(visitor):
    key = created(visitor.post(CONFIG, {"file": file(write_sites(2))}))["key"]
    search = fixes.compute(visitor, {"scenario": key, "traffic": {"rate_per_s": 20, "service_ms": 50, "workers": 4}})
    address = f"{fixes.FIXES}{search['id']}/"
    patch = visitor.post(f"{address}patch/", {"file": file(write_sites(2)), "key": "settings"})
    assert patch.status_code == 200, patch.content
    removed = "".join(line for line in patch.content.decode().splitlines() if line.startswith("-"))
    assert "site0" in removed and "site1" in removed and patch["Distviz-Omitted-Pools"] == "0"
    with_secret = write_sites(2) + " # password=hunter2"
    partial = visitor.post(f"{address}patch/", {"file": file(with_secret), "key": "settings"})
    assert partial["Distviz-Omitted-Pools"] == "1" and b"hunter2" not in partial.content
    narrowed = visitor.post(f"{address}patch/", {"file": file(write_sites(2)), "key": "settings", "upstream": "site1"})
    assert narrowed.json()["field"] == "upstream"
    before, after = search["document"], created(post(visitor, f"{address}scenario/", {"key": "settings"}))["document"]
    assert after["config"] != before["config"] and after["pools"]["others"][0]["config"] != before["pools"]["others"][0]["config"]
    assert created(post(visitor, f"{address}watch/", {"row": "pool-2.settings", "test": "errors"}))["url"].startswith("/compare/")
    assert visitor.get(f"{address}results.json").json()["subject"] == "pools"
    assert visitor.get(f"{address}report.html").status_code == visitor.get(search["url"]).status_code == 200


def test_runs_comparisons_and_experiments_store_only_the_first_pool(visitor, scenario):
    source, grid = {"scenario": scenario["key"]}, {"seeds": 2, "axes": [{"path": "retries.retries", "values": [0, 1]}]}
    lanes = [{"title": "a", "config": {}}, {"title": "b", "config": {"strategy": {"name": "random"}}}]
    run = created(post(visitor, "/api/runs/", source))
    created(post(visitor, "/api/comparisons/", source | {"lanes": lanes}))
    created(post(visitor, "/api/experiments/", source | grid))
    created(post(visitor, "/api/studies/", {"study": "experiment", "document": scenario["document"], "request": grid}))
    stored = [row.document for model in (Run, Comparison, Experiment) for row in model.objects.all()]
    assert len(stored) == 6 and not any("pools" in document for document in stored)
    assert f"?run={run['id']}" not in visitor.get(run["url"]).content.decode(), "the run is no edit of its scenario"


def test_a_poll_parses_no_pool_again_and_can_omit_the_scenario(visitor, scenario, monkeypatch):
    test = stress.start(visitor, {"scenario": scenario["key"], **QUICK})
    stress.fetch(visitor, test)
    stress.take_step(test)
    parsed = count_calls(monkeypatch, composite, "read_pool")
    polled = visitor.get(f"{stress.STRESS_TESTS}{test['id']}/?document=0").json()
    assert (parsed, test.keys() - polled.keys(), polled["state"]) == ([], {"document"}, "running")


def test_a_visitor_can_test_30_pools(visitor):
    key = created(visitor.post(CONFIG, {"file": file(write_sites(30))}))["key"]
    assert len(created(post(visitor, stress.STRESS_TESTS, {"scenario": key}))["stress"]["rows"]) == 30


def test_many_pools_get_fewer_seeds_and_too_many_are_refused_before_all_are_planned(visitor, monkeypatch):
    source = {"scenario": created(visitor.post(CONFIG, {"file": file(write_sites(4))}))["key"], "tests": ["crash"]}
    budget = access.BUDGETS["visitor"]
    monkeypatch.setitem(access.BUDGETS, "visitor", replace(budget, experiment_replications=60))
    row = Experiment.objects.get(pk=created(post(visitor, stress.STRESS_TESTS, source))["id"])
    assert row.plan["stress"]["runs"] == 4 * (2 + 6 * 2), "two seeds, also at both ends of three guesses"
    planned = count_calls(monkeypatch, plan, "list_suite")
    monkeypatch.setitem(access.BUDGETS, "visitor", replace(budget, experiment_replications=10))
    for route in (stress.STRESS_TESTS, fixes.FIXES):
        refusal = post(visitor, route, source)
        assert (refusal.status_code, refusal.json()["field"]) == (413, "upstream")
    assert len(planned) == 4, "only the first pool, with many seeds and with few"
    monkeypatch.setitem(access.BUDGETS, "visitor", replace(budget, experiment_requests=100))
    assert post(visitor, stress.STRESS_TESTS, source).json()["field"] == "upstream"
