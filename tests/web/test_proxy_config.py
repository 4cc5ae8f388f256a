"""Proxy configurations over REST: what is derived from one, what is never kept of it, and the advice that results end with."""

import json
import logging
import re
from dataclasses import replace

import pytest
from django.apps import apps

from simulator.importers.proxies.nginx.selection import server_hash
from simulator.runs import access
from simulator.runs.models import Recording, Run, Scenario
from simulator.runs.runs import worker
from simulator.runs.scheduling import task_queue
from tests.web.conftest import DOCUMENT, who_of
from tests.web.every_route import read
from tests.web.proxy_files import ENVOY, HAPROXY, NGINX, NGINX_DUMP, SECRET, TWO_UPSTREAMS, access_log
from tests.web.proxy_uploads import CONFIG, LOG, LOG_PREVIEW, PREVIEW, created, experiment, file, with_log
from tests.web.test_experiments import finish, post, steps  # noqa: F401  an autouse fixture

pytestmark = [pytest.mark.slow, pytest.mark.django_db]

FILES = {"nginx.conf": NGINX, "dump.txt": NGINX_DUMP, "haproxy.cfg": HAPROXY, "envoy.yaml": ENVOY}
LANES = [{"title": "Today", "config": {}}, {"title": "Fewest", "config": {"strategy": {"name": "weighted_least_connections"}}}]
WEIGHTED = {"servers": [{"count": 2, "weight": 3}, {"count": 2, "weight": 1}], "strategy": {"name": "round_robin"}}

RING = NGINX.replace("shop {", "shop { hash $request_uri consistent;")


def computed(client, url: str, body: dict) -> dict:
    """Create a run or a comparison, do the workers' job, and return the result."""
    made = created(post(client, url, body))
    for run in Run.objects.filter(state="queued"):
        worker.execute(run.pk, "test")
    return client.get(f"{url}{made['id']}/").json()


def added(choice: dict) -> str:
    return json.dumps([edit["add"] for edit in choice["edits"]])


def database() -> str:
    return repr([list(model.objects.values()) for model in apps.get_models()])


@pytest.fixture(autouse=True)
def unannounced(monkeypatch):
    monkeypatch.setattr(worker, "announce", lambda *_what: None)


@pytest.mark.parametrize("name", FILES)
def test_a_configuration_becomes_a_scenario_without_its_secrets(visitor, name):
    found = visitor.post(LOG_PREVIEW, {"file": file(FILES[name], name)}).json()
    assert (found["format"], found["send_to"]) == ("proxy_config", CONFIG)
    scenario = created(visitor.post(CONFIG, {"file": file(FILES[name], name)}))
    assert sum(group["count"] for group in scenario["document"]["config"]["servers"]) == 4
    assert {"used"} <= {row["status"] for row in scenario["proxy"]["directives"]} <= {"used", "approximated", "ignored"}
    assert visitor.get(f"/api/scenarios/{scenario['key']}/").json()["proxy"] == scenario["proxy"]
    assert SECRET not in database() + json.dumps(scenario)
    assert "10.0.0." not in re.sub(r"'names': \{.*?\}", "", database())


@pytest.mark.parametrize("url", [LOG, "/api/recordings/architecture/"])
@pytest.mark.parametrize("name", FILES)
def test_the_other_endpoints_name_the_right_one(visitor, url, name):
    response = visitor.post(url, {"file": file(FILES[name], name)})
    assert response.status_code == 415 and CONFIG in response.json()["error"]


@pytest.mark.proof
@pytest.mark.soak_except("dump.txt", "haproxy.cfg", "envoy.yaml")
@pytest.mark.parametrize("name", FILES)
def test_a_secret_reaches_no_table_file_log_or_task(
    visitor, name, caplog, monkeypatch, settings, tmp_path, django_capture_on_commit_callbacks
):
    settings.FILE_UPLOAD_MAX_MEMORY_SIZE, settings.FILE_UPLOAD_TEMP_DIR, settings.MEDIA_ROOT = 0, str(tmp_path), str(tmp_path)
    caplog.set_level(logging.DEBUG, "django")
    caplog.set_level(logging.DEBUG, "simulator")
    tasks = []
    monkeypatch.setattr(task_queue, "queue", lambda *arguments: tasks.append(arguments))
    assert visitor.post(CONFIG, {"file": file(FILES[name] + '\n"{ [', name), "upstream": "none"}).status_code == 400
    key = created(visitor.post(LOG, {"file": file(access_log(), "access.log"), "proxy_config": file(FILES[name], name)}))["scenario"]
    with django_capture_on_commit_callbacks(execute=True):
        comparison = computed(visitor, "/api/comparisons/", {"scenario": key, "lanes": LANES})
    pages = [visitor.get(url).content.decode() for url in (f"/scenarios/{key}/", comparison["url"])]
    assert tasks and SECRET not in "".join([database(), caplog.text, repr(tasks), json.dumps(comparison), *pages])
    assert list(tmp_path.iterdir()) == []


@pytest.mark.parametrize("pattern", ["{folder}/servers.conf", "{folder}/*.conf", "servers.conf"])
def test_include_reads_nothing_from_disk(visitor, tmp_path, monkeypatch, pattern):
    (tmp_path / "servers.conf").write_text("server 10.9.9.9:80 weight=77;\n")
    monkeypatch.chdir(tmp_path)
    config = NGINX.replace("keepalive 16;", f"include {pattern.format(folder=tmp_path)};")
    scenario = created(visitor.post(CONFIG, {"file": file(config)}))
    assert sum(group["count"] for group in scenario["document"]["config"]["servers"]) == 4
    assert "nginx -T" in " ".join(scenario["warnings"])


def test_one_of_several_upstreams_is_chosen(visitor):
    preview = visitor.post(PREVIEW, {"file": file(TWO_UPSTREAMS), "upstream": "search"}).json()
    assert (preview["upstreams"], preview["upstream"], len(preview["pools"])) == (["shop", "search"], "search", 1)
    config = created(visitor.post(CONFIG, {"file": file(TWO_UPSTREAMS), "upstream": "search"}))["document"]["config"]
    assert (config["strategy"]["name"], sum(group["count"] for group in config["servers"])) == ("weighted_least_connections", 2)


def test_a_scenario_keeps_its_traffic_actions_and_capacities(visitor, scenario_of, client_of):
    crash = {"at_ns": 10**9, "kind": "crash", "target": "server-1", "params": {}}
    arrivals = {"law": "poisson", "rate_per_s": 33.0}
    base = scenario_of(who_of(visitor), actions=[crash], config={"arrivals": arrivals, "servers": [{"count": 4, "slots": 3}]})
    document = created(visitor.post(CONFIG, {"file": file(NGINX), "scenario": base.key}))["document"]
    assert (document["actions"], document["config"]["arrivals"]) == ([crash], base.document["config"]["arrivals"])
    assert {group["slots"] for group in document["config"]["servers"]} == {3}
    assert document["config"]["retries"]["try_timeout_ms"] == 7000
    assert client_of().post(CONFIG, {"file": file(NGINX), "scenario": base.key}).status_code == 404, "it is private"
    other = scenario_of(who_of(visitor), system="raft", config={})
    assert visitor.post(CONFIG, {"file": file(NGINX), "scenario": other.key}).json()["field"] == "scenario"


@pytest.mark.parametrize("url", [CONFIG, PREVIEW])
def test_access_rules_and_upload_limits_apply(visitor, url, monkeypatch, settings):
    assert visitor.post(url, {"file": file(b"\x00\xff" * 500)}).json()["field"] == "file"
    monkeypatch.setitem(access.BUDGETS, "visitor", replace(access.BUDGETS["visitor"], upload_bytes=100_000))
    assert visitor.post(url, {"file": file(NGINX + "#\n" * 100_000)}).status_code == 413
    settings.DISTVIZ_OPEN = False
    assert visitor.post(url, {"file": file(NGINX)}).status_code == 403


@pytest.mark.proof
def test_the_log_chooses_the_route_also_if_the_file_is_added_later(visitor):
    config = NGINX.replace("location / {", "location ~ ^/[a-z] { proxy_pass http://shop; proxy_read_timeout 3s; }\nlocation / {")
    together = visitor.get(f"/api/scenarios/{with_log(visitor, config)['scenario']}/").json()
    later = created(visitor.post(CONFIG, {"file": file(config), "scenario": with_log(visitor)["scenario"]}))
    assert [scenario["config"]["retries"]["try_timeout_ms"] for scenario in (together, later)] == [3000, 3000]


def test_a_scenario_on_a_private_recording_is_shared_only_after_confirmation(visitor):
    fields = {"scenario": with_log(visitor)["scenario"], "visibility": "public"}
    assert visitor.post(CONFIG, {"file": file(NGINX), **fields}).json()["field"] == "confirm"
    created(visitor.post(f"{CONFIG}?confirm=true", {"file": file(NGINX), **fields}))


@pytest.mark.proof
def test_workers_and_strategy_describe_the_setup_behind_a_log(visitor):
    log = access_log(workers=3)
    made = created(visitor.post(LOG, {"file": file(log, "access.log"), "workers": 3, "strategy": "round_robin"}))
    config = visitor.get(f"/api/scenarios/{made['scenario']}/").json()["config"]
    assert (sum(group["count"] for group in config["servers"]), config["servers"][0]["slots"]) == (4, 3)
    assert config["strategy"]["name"] == "round_robin" and made["mean_demand_ms"] == pytest.approx(100, rel=0.1)
    for field, value in (("strategy", "fastest"), ("workers", 0), ("proxy_config", file("\x00 nothing"))):
        assert visitor.post(LOG_PREVIEW, {"file": file(log, "access.log"), field: value}).json()["field"] == field


@pytest.mark.proof
def test_a_log_imported_again_gets_a_scenario_for_each_configuration(visitor):
    first, again, other = with_log(visitor), with_log(visitor), with_log(visitor, NGINX.replace("7s", "9s"))
    assert first["key"] == other["key"] and first["scenario"] == again["scenario"] != other["scenario"]
    assert f"?scenario={other['scenario']}&amp;kind=sizing" in visitor.get(first["url"]).content.decode()


@pytest.mark.proof
def test_a_comparison_ends_with_predictions_and_the_lines_to_change(visitor):
    comparison = computed(visitor, "/api/comparisons/", {"scenario": with_log(visitor, workers=1)["scenario"], "lanes": LANES})
    best, today = comparison["changes"]
    assert (best["title"], today["edits"]) == ("Fewest", []) and "least_conn;" in added(best)
    for run in comparison["runs"]:
        prediction = run["summary"]["prediction"]
        assert prediction["p99_ms"]["low"] < prediction["p99_ms"]["value"] < prediction["p99_ms"]["high"]
        assert isinstance(prediction["trusted"], bool) and prediction["sentence"]


@pytest.mark.proof
def test_experiments_and_their_reports_end_with_the_lines_to_change(visitor):
    key = with_log(visitor, HAPROXY)["scenario"]
    strategies = [{"name": "smooth_weighted_round_robin"}, {"name": "least_work_left"}, {"name": "haproxy_leastconn"}]
    grid, report = experiment(visitor, {"scenario": key, "seeds": 3, "axes": [{"path": "strategy", "values": strategies}]})
    assert "balance leastconn" in added(grid["changes"][0]) and grid["changes"][0]["text"] in report
    sizing, report = experiment(visitor, {"scenario": key, "kind": "sizing", "seeds": 5, "sizing": {"low": 4, "high": 16, "below_ms": 650}})
    needed = sizing["answer"]["sizes"][0]["servers"]
    assert needed > 4 and added(sizing["changes"][0]).count("server ") == needed - 4 and sizing["changes"][0]["text"] in report


@pytest.mark.proof
def test_an_ignored_setting_is_reported_in_every_output(visitor):
    document = DOCUMENT | {"config": WEIGHTED, "duration_s": 2}
    [warning] = post(visitor, "/api/scenarios/check/", {"document": document}).json()["warnings"]
    assert "weight" in warning.lower()
    assert created(post(visitor, "/api/scenarios/", {"document": document}))["warnings"] == [warning]
    run = computed(visitor, "/api/runs/", {"document": document})
    assert visitor.get(f"/api/runs/{run['id']}/summary/").json()["warnings"] == [warning]
    comparison = computed(visitor, "/api/comparisons/", {"document": document, "lanes": LANES})
    assert (comparison["warnings"], comparison["changes"]) == ([f"Today: {warning}"], [])
    strategies = [{"name": "weighted_least_connections"}, {"name": "round_robin"}]
    grid, report = experiment(visitor, {"document": document, "seeds": 2, "axes": [{"path": "strategy", "values": strategies}]})
    assert grid["warnings"] == [warning] and report.index(warning) < report.index("</section>")


@pytest.mark.proof
def test_the_warnings_of_a_log_accompany_its_runs(visitor):
    made = created(visitor.post(LOG, {"file": file(b"time\n" + b"".join(b"%d\n" % (n // 5) for n in range(100)), "coarse.csv")}))
    run = computed(visitor, "/api/runs/", {"scenario": made["scenario"]})
    assert made["warnings"] and run["summary"]["warnings"] == made["warnings"]


@pytest.mark.proof
def test_hashed_client_addresses_are_exported_only_to_the_importer(visitor, client_of):
    run = computed(visitor, "/api/runs/", {"scenario": with_log(visitor, NGINX.replace("shop {", "shop { ip_hash;"))["scenario"]})
    url = f"/api/runs/{run['id']}/"
    exported = json.loads(b"".join(visitor.get(f"{url}document.json")))
    assert computed_again(client_of(), exported) == run["digest"]
    visitor.patch(f"{url}?confirm=true", json.dumps({"visibility": "public"}), content_type="application/json")
    assert client_of().get(url).status_code == 200 and client_of().get(f"{url}document.json").status_code == 409


def test_a_ring_without_a_log_stores_no_hash_of_an_address(visitor):
    created(visitor.post("/api/recordings/proxy-config/", {"file": file(RING.encode(), "nginx.conf")}))
    assert server_hash("10.0.0.1:80") not in json.dumps(Scenario.objects.get(builtin=False).document)


@pytest.mark.parametrize("visibility", ["private", "public"])
def test_hashes_of_paths_and_servers_stay_with_the_importer(visitor, client_of, visibility):
    key, stranger = with_log(visitor, RING)["scenario"], client_of()
    run = computed(visitor, "/api/runs/", {"scenario": key})
    for model in (Run, Scenario):
        model.objects.update(visibility="public")
    Recording.objects.update(visibility=visibility)
    for url in (f"/api/scenarios/{key}/", f"/scenarios/{key}/", f"/api/runs/{run['id']}/", f"/runs/{run['id']}/"):
        assert [server_hash("10.0.0.1:80") in read(client, url)[1] for client in (visitor, stranger)] == [True, False], url
    assert stranger.get(f"/api/runs/{run['id']}/document.json").status_code == 409


def computed_again(client, exported: dict) -> str:
    key = created(post(client, "/api/runs/import/", exported))["id"]
    worker.execute(key, "test")
    return Run.objects.get(pk=key).digest


@pytest.mark.proof
def test_model_descriptions_and_presets_state_their_measured_error(visitor):
    for system, products in (("load_balancer", ["NGINX", "HAProxy"]), ("raft", ["etcd"]), ("edge", ["Mosquitto"])):
        page = visitor.get(f"/systems/{system}/").content.decode()
        assert all(f"Measured against {product}" in page for product in products)
    assert "has not been measured against real software" in visitor.get("/systems/paxos/").content.decode()
    presets = visitor.get("/api/systems/load_balancer/").json()["presets"]
    assert {preset["key"] for preset in presets if preset["validation"]["validated"]} == {"nginx", "haproxy"}
    assert all(preset["validation"]["sentence"].startswith(("Measured against", "Not validated")) for preset in presets)
