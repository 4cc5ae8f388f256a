"""What a stress test can be started from, and the requests that are refused."""

import pytest

from simulator.runs.models import Experiment, Recording
from simulator.runs.scheduling import task_queue
from simulator.studies.stress.balancer.pool import PROXY_NAMES, describe_pool
from tests.importers.proxies.reading import import_pool
from tests.web.conftest import DOCUMENT, who_of
from tests.web.proxy_uploads import with_log
from tests.web.stress import POOL, STRESS_TESTS, compute, post, start

pytestmark = [pytest.mark.slow, pytest.mark.django_db]
S = 10**9
CRASH = {"kind": "crash", "target": "server-1", "params": {}}


@pytest.fixture(autouse=True)
def no_steps(monkeypatch):
    monkeypatch.setattr(task_queue, "queue_experiment", lambda *arguments: None)


def list_strategies(test: dict) -> list[str]:
    return [row["strategy"] for row in test["stress"]["rows"] if not row["is_folded"]]


@pytest.mark.parametrize("proxy", [None, *PROXY_NAMES])
def test_a_pool_has_its_servers_its_load_and_the_defaults_of_its_proxy(visitor, proxy):
    test = start(visitor, {"pool": POOL | {"workers": 2, "rate_per_s": 100, "proxy": proxy}, "tests": ["crash"]})
    config = test["document"]["config"]
    assert [group["slots"] for group in config["servers"] for _server in range(group["count"])] == [2] * 4
    assert (config["arrivals"]["rate_per_s"], config["service"]["mean_ms"]) == (100, 50)
    assert (test["document"].get("proxy") or {}).get("product") == proxy
    own = test["stress"]["rows"][0]
    assert own["is_own"] and (own["strategy"] == "random" if proxy == "caddy" else "round_robin" in own["strategy"])


def test_the_actions_of_a_branch_become_a_test(visitor):
    run = post(visitor, "/api/runs/", {"document": DOCUMENT}).json()
    branch = post(visitor, f"/api/runs/{run['id']}/branch/", {"at_ns": 0, "action": CRASH}).json()
    assert post(visitor, STRESS_TESTS, {"run": run["id"], "tests": ["own"]}).status_code == 400
    test = compute(visitor, {"run": branch["id"], "tests": ["own"]})
    assert [(action["at_ns"], action["kind"], action["target"]) for action in test["document"]["actions"]] == [(0, "crash", "server-1")]


def test_the_lanes_of_a_comparison_become_rows(visitor):
    assert "maglev" not in list_strategies(start(visitor, {"pool": POOL}))
    lanes = [{"title": name, "config": {"strategy": {"name": name}}} for name in ("random", "maglev")]
    comparison = post(visitor, "/api/comparisons/", {"document": describe_pool(POOL), "lanes": lanes}).json()
    strategies = list_strategies(start(visitor, {"comparison": comparison["id"]}))
    assert strategies[0] == "random" and "maglev" in strategies


def test_a_log_is_replayed_with_and_without_its_proxy(visitor):
    with_log(visitor)
    key = Recording.objects.get().key
    name, _, value = visitor.get(f"/recordings/{key}/").context["subject"].partition("=")
    configured, bare = (compute(visitor, source | {"tests": ["crash"]})["document"] for source in ({name: value}, {"recording": key}))
    assert configured["proxy"]["product"] == "nginx" and not bare.get("proxy")
    assert configured["config"]["arrivals"]["recording"] == bare["config"]["arrivals"]["recording"] == key


def test_the_private_work_of_another_user_is_no_source(visitor, client_of, person, scenario_of, run_of, recording_of):
    who, stranger = who_of(visitor), client_of(person())
    recording = recording_of(who).key
    for source in ({"scenario": scenario_of(who).key}, {"run": str(run_of(who).pk)}, {"recording": recording}):
        assert post(stranger, STRESS_TESTS, source).status_code == 404
    replay = DOCUMENT | {"config": {"arrivals": {"law": "recorded", "recording": recording}}}
    assert post(stranger, STRESS_TESTS, {"document": replay}).status_code == 400
    assert not Experiment.objects.exists()


def test_a_deployment_needs_an_account_to_start_one(settings, client_of, person):
    settings.DISTVIZ_OPEN = False
    assert post(client_of(), STRESS_TESTS, {"pool": POOL}).status_code in (401, 403)
    assert post(client_of(person()), STRESS_TESTS, {"pool": POOL}).status_code == 201


def test_invalid_requests_name_their_field(visitor):
    pool, late = {"pool": POOL}, CRASH | {"at_ns": 10**6 * S}
    cases = [
        ({}, "scenario"),
        ([], ""),
        (pool | {"document": DOCUMENT}, "scenario"),
        ({"run": "one"}, "run"),
        ({"document": DOCUMENT | {"system": "paxos", "config": {}}}, "system"),
        ({"pool": 5}, "pool"),
        ({"pool": {}}, "pool.servers"),
        ({"pool": POOL | {"servers": 1}}, "pool.servers"),
        ({"pool": POOL | {"servers": 101, "workers": 1000}}, "pool.workers"),
        ({"pool": POOL | {"rate_per_s": "many"}}, "pool.rate_per_s"),
        ({"pool": POOL | {"proxy": "apache"}}, "pool.proxy"),
        (pool | {"seed": 1}, "seed"),
        (pool | {"seeds": 1}, "seeds"),
        (pool | {"load": 0}, "load"),
        (pool | {"tests": []}, "tests"),
        (pool | {"tests": ["flood"]}, "tests.0.key"),
        (pool | {"tests": ["crash", "crash"]}, "tests.1.key"),
        (pool | {"tests": [{"key": "crash", "params": {"servers": 0.5}}]}, "tests.0.params.servers"),
        (pool | {"tests": [{"key": "mine", "actions": [late]}]}, "tests.0.actions.0.at_ns"),
        (pool | {"strategies": ["fastest"]}, "strategies.0"),
    ]
    responses = [post(visitor, STRESS_TESTS, body) for body, _field in cases]
    assert [(response.status_code, response.json().get("field")) for response in responses] == [(400, field) for _body, field in cases]
    assert not Experiment.objects.exists()


@pytest.mark.soak_except("most-None", "least-None", "least-envoy")
@pytest.mark.parametrize("proxy", [None, "envoy"])
@pytest.mark.parametrize(
    "pool",
    [{"servers": 1000, "rate_per_s": 1e6, "service_ms": 6e5, "workers": 100}, {"servers": 2, "rate_per_s": 0.01, "service_ms": 0.01}],
    ids=["most", "least"],
)
def test_the_extremes_of_the_form_start_or_reach_a_limit(visitor, pool, proxy):
    response = post(visitor, STRESS_TESTS, {"pool": pool | {"proxy": proxy}})
    assert response.status_code in (201, 413), response.content


def test_example_traffic_can_be_stated_one_number_at_a_time(visitor):
    def list_inputs(test):
        return {item["key"]: (item["value"], item["is_guessed"]) for item in test["stress"]["inputs"]}

    first = start(visitor, {"document": import_pool("", "").document(), "traffic": {"workers": 12}})
    assert list_inputs(first) == {"rate_per_s": (40, True), "service_ms": (100, True), "workers": (12, False)}
    second = start(visitor, {"stress_test": first["id"], "traffic": {"service_ms": 200}})
    assert list_inputs(second) == {"rate_per_s": (20, True), "service_ms": (200, False), "workers": (12, False)}
    for body in ({"pool": POOL, "traffic": {"workers": 2}}, {"stress_test": first["id"], "traffic": {"workers": 0}}):
        assert post(visitor, STRESS_TESTS, body).status_code == 400
