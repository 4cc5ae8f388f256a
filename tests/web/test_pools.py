"""A configuration with several pools over REST: one scenario, a recording and a row for each pool, and one patch."""

import csv
import io

import pytest

import distviz
from simulator.runs.models import Recording
from tests.studies.pool_files import NGINX
from tests.web import stress
from tests.web.proxy_uploads import CONFIG, LOG, LOG_PREVIEW, PREVIEW, created, file
from tests.web.stress import post
from tests.web.test_experiments import steps  # noqa: F401  an autouse fixture

pytestmark = [pytest.mark.slow, pytest.mark.django_db]

QUICK = {"tests": ["none", "crash"], "seeds": 2, "fault_s": 3}


def write_log(requests: int = 600) -> bytes:
    """Two of three requests are for the pool that the configuration alone would rank second."""
    rows = (f"{1_700_000_000 + n / 10},GET,{'/admin/users' if n % 3 else '/cart'},{0.02 + n % 7 / 100:.2f},200" for n in range(requests))
    return "\n".join(["timestamp,method,path,duration_s,status", *rows]).encode()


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
