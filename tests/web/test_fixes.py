"""Searches for a fix over REST: their result, what can be made of a fix, and what they inherit from experiments."""

import json
import subprocess
from dataclasses import replace
from pathlib import Path

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.test import Client

import distviz
from simulator.runs import access
from simulator.runs.models import Comparison, Experiment, ExperimentCell, Scenario
from simulator.runs.scheduling import task_queue
from simulator.runs.studies import stages
from simulator.runs.studies.worker import open_for_work
from simulator.studies.fix.search import conclusion
from simulator.studies.stress.balancer.pool import describe_pool
from tests.studies.fix_searches import FILES
from tests.web import stress
from tests.web.every_route import addresses, read
from tests.web.fixes import FIXES, NGINX, SMALL, compute, fetch, lock_all_but, start
from tests.web.my_work import expanded, rows
from tests.web.stress import POOL, STRESS_TESTS, post, take_step

pytestmark = [pytest.mark.slow, pytest.mark.django_db]
RETRIES = lock_all_but("retries")


@pytest.fixture(autouse=True)
def no_steps(monkeypatch):
    monkeypatch.setattr(task_queue, "queue_experiment", lambda *arguments: None)


def upload(client: Client, address: str, content: bytes, **fields: str):
    return client.post(address, {"file": SimpleUploadedFile("nginx.conf", content), **fields})


def import_nginx(client: Client) -> dict[str, object]:
    """The source of a search. At a guessed rate, retries of errors would be withheld."""
    key = upload(client, "/api/recordings/proxy-config/", NGINX, upstream="shop").json()["key"]
    return {"scenario": key, "traffic": {"rate_per_s": 40, "service_ms": 100, "workers": 4}}


def test_rest_gives_the_result_of_the_python_api_also_after_a_restart(visitor):
    expected = json.loads(json.dumps(distviz.fix(describe_pool(POOL), **SMALL, **RETRIES).result.document()))
    search = start(visitor, {"pool": POOL} | RETRIES)
    assert take_step(search) and take_step(search)
    row = Experiment.objects.get()
    stages.restart(open_for_work(row))
    row.save()
    progress = []
    while all(take_step(search) for _step in range(8)):  # each poll replays the search
        progress.append(fetch(visitor, search)["fix"]["progress"])
    assert progress == sorted(progress) and 0 < progress[len(progress) // 2] < 1

    found = fetch(visitor, search)["fix"]
    assert expected["fixes"] and found | {"request": {}} == expected | {"request": {}}
    assert visitor.get(f"{FIXES}{search['id']}/results.json").json() == found
    assert found["fixes"][0]["changes"][0]["title"] in read(visitor, f"{FIXES}{search['id']}/report.html")[1]


def test_a_fix_can_be_opened_watched_downloaded_and_saved_without_a_replay(visitor, monkeypatch):
    search = compute(visitor, {"pool": POOL} | RETRIES)
    monkeypatch.delattr(conclusion, "search")
    assert fetch(visitor, search)["fix"] == search["fix"]

    own, fix = f"{FIXES}{search['id']}/", search["fix"]["fixes"][0]
    url = post(visitor, f"{own}watch/", {"row": fix["key"], "test": fix["focus"]}).json()["url"]
    before, after = Comparison.objects.get(pk=url.split("/")[2]).runs.order_by("lane")
    assert before.document["config"] != after.document["config"]

    downloaded = visitor.get(f"{own}scenario/", {"key": fix["key"]}).json()
    assert downloaded["config"] == fix["config"] and not Scenario.objects.filter(builtin=False).exists()
    saved = post(visitor, f"{own}scenario/", {"key": fix["key"]}).json()
    assert saved["document"]["config"] == fix["config"] and visitor.get(saved["url"]).status_code == 200
    assert saved["document"]["title"] == "4 servers, 50 requests/s, 50 ms (with a fix)"
    assert post(visitor, f"{own}scenario/", {"key": "other"}).status_code == 404
    assert upload(visitor, f"{own}patch/", NGINX, key=fix["key"]).status_code == 409


def test_the_patch_applies_to_the_uploaded_file_and_gives_the_simulated_setup(visitor, tmp_path: Path):
    search = compute(visitor, import_nginx(visitor))
    address, fix = f"{FIXES}{search['id']}/patch/", search["fix"]["fixes"][0]
    response = upload(visitor, address, NGINX, key=fix["key"])
    assert response.status_code == 200, response.content
    file = tmp_path / "nginx.conf"
    file.write_bytes(NGINX)
    subprocess.run(["git", "apply"], input=response.content, cwd=tmp_path, check=True)
    assert file.read_bytes() != NGINX and b"# the oldest" in file.read_bytes()
    patched = upload(visitor, "/api/recordings/proxy-config/", file.read_bytes(), upstream="shop").json()["document"]["config"]
    assert (patched["strategy"], patched["retries"]) == (fix["config"]["strategy"], fix["config"]["retries"])

    assert upload(visitor, address, NGINX, key=fix["key"], upstream="other").status_code == 400
    assert upload(visitor, address, b"\x00", key=fix["key"]).json()["field"] == "file"
    assert "another proxy" in upload(visitor, address, FILES["haproxy"].encode(), key=fix["key"]).json()["error"]
    assert upload(visitor, address, NGINX, key="other").status_code == 404


def test_a_stopped_search_keeps_its_best_fix_but_has_no_verdict_and_no_patch(visitor):
    search = start(visitor, import_nginx(visitor))
    while not (fixes := fetch(visitor, search)["fix"]["fixes"]):
        assert take_step(search)
    assert post(visitor, f"/api/experiments/{search['id']}/cancel/").status_code == 200
    assert not take_step(search)
    stopped = fetch(visitor, search)
    assert (stopped["state"], stopped["report"], stopped["fix"]["fixes"]) == ("cancelled", None, fixes)
    assert upload(visitor, f"{FIXES}{search['id']}/patch/", NGINX, key=fixes[0]["key"]).status_code == 409
    for name in ("results.json", "report.html", f"scenario/?key={fixes[0]['key']}"):
        assert visitor.get(f"{FIXES}{search['id']}/{name}").status_code == 200


def test_a_stress_test_passes_on_its_conditions_and_each_finds_the_other(visitor, client_of, person, monkeypatch):
    monkeypatch.setitem(access.BUDGETS, "visitor", replace(access.BUDGETS["visitor"], concurrent_experiments=10))
    test = stress.start(visitor, {"pool": POOL, "load": 0.5, "strategies": ["random"]})
    assert test["counterpart"] is None
    first = post(visitor, FIXES, {"stress_test": test["id"]}).json()
    assert first["fix"]["request"] == {name: value for name, value in test["stress"]["request"].items() if name != "strategies"}
    assert (first["counterpart"], stress.fetch(visitor, test)["counterpart"]) == (test["url"], first["url"])

    locked = post(visitor, FIXES, {"fix": first["id"], "locks": ["timeouts"]}).json()
    heavier = post(visitor, FIXES, {"fix": first["id"], "load": 1}).json()
    assert (stress.fetch(visitor, test)["counterpart"], heavier["counterpart"]) == (locked["url"], None)
    assert post(visitor, STRESS_TESTS, SMALL | {"fix": heavier["id"]}).json()["counterpart"] == heavier["url"]

    for shared in (test, locked):
        visitor.patch(f"/api/experiments/{shared['id']}/", {"visibility": "unlisted"}, "application/json")
    assert stress.fetch(client_of(person()), test)["counterpart"] is None


def test_budgets_and_idempotency_keys_apply(visitor, monkeypatch):
    body = SMALL | {"pool": POOL}
    first, again = (post(visitor, FIXES, body, "monday").json() for _ in range(2))
    assert first["id"] == again["id"] and post(visitor, STRESS_TESTS, body, "monday").status_code == 422
    assert post(visitor, FIXES, body | {"locks": ["nothing"]}).json()["field"].startswith("locks")
    assert [post(visitor, FIXES, body).status_code for _ in range(2)] == [201, 429]
    monkeypatch.setitem(access.BUDGETS, "visitor", replace(access.BUDGETS["visitor"], experiment_requests=100))
    assert post(visitor, FIXES, body).status_code == 413


def test_only_its_owner_sees_it_until_it_is_shared_and_my_work_shows_its_verdict(visitor, client_of, person):
    run = post(visitor, "/api/runs/", {"document": describe_pool(POOL)}).json()
    search, stranger = compute(visitor, {"run": run["id"]} | RETRIES), client_of(person())
    page = " ".join(expanded(visitor).split())
    assert len(rows(visitor)) == 1 and "1 search for a fix" in page and " ".join(search["report"]["headline"].split()) in page
    own, experiment, key = f"{FIXES}{search['id']}/", f"/api/experiments/{search['id']}/", search["fix"]["best"]

    def collect_statuses() -> set[int]:
        reads = [search["url"], own, f"{own}results.json", f"{own}report.html", f"{own}scenario/?key={key}"]
        writes = {f"{own}watch/": {"row": key, "test": "errors"}, f"{own}scenario/": {"key": key}, FIXES: {"fix": search["id"]}}
        return {stranger.get(url).status_code for url in reads} | {post(stranger, *write).status_code for write in writes.items()}

    assert collect_statuses() == {404} and upload(stranger, f"{own}patch/", NGINX, key=key).status_code == 404
    assert visitor.patch(experiment, {"visibility": "unlisted"}, "application/json").status_code == 200
    assert collect_statuses() == {200, 201}
    assert {stranger.delete(experiment).status_code, post(stranger, f"{experiment}cancel/").status_code} == {403}
    assert visitor.delete(experiment).status_code == 204
    assert visitor.get(own).status_code == 404 and not ExperimentCell.objects.filter(experiment=search["id"]).exists()


def test_the_routes_of_other_experiments_and_the_admin_cope_with_its_id(visitor, boss):
    search = start(visitor, {"pool": POOL})
    assert take_step(search) and take_step(search)
    key, others = search["id"], ("runs", "scenarios", "comparisons", "hunts", "recordings", "challenges", "assignments", "classes")
    objects = {name: [] for name in others} | {name: [key] for name in ("experiments", "questions", "repeats", "stress-tests", "fixes")}
    statuses = {url: read(visitor, url)[0] for url in addresses(objects) if key in url and "proposal" not in url}
    assert set(statuses.values()) == {200, 404}
    found = {
        url for url, status in statuses.items() if status == 200 and "/new/" not in url and not url.startswith((FIXES, "/api/studies/"))
    }
    assert found == {f"/experiments/{key}/", f"/api/experiments/{key}/"}
    for url in ("/experiments/", "/api/experiments/", "/runs/"):
        assert key in read(visitor, url)[1], url
    for url in ("/admin/runs/experiment/", f"/admin/runs/experiment/{key}/change/", f"/admin/runs/experiment/{key}/delete/"):
        assert boss.get(url).status_code == 200, url
