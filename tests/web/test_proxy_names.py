"""Only the owner sees the names of a proxy's pools, servers and routes, and nothing but the document stores them."""

import json
import re

import pytest
from django.apps import apps
from django.urls import URLResolver, get_resolver

from simulator.browser_engine.links import decoded, link_to
from simulator.runs.access import Who
from simulator.runs.models import Comparison, Experiment, Run, Scenario
from simulator.runs.privacy.redaction import redacted_document
from simulator.runs.runs.worker import execute
from simulator.scenarios.document import parse
from tests.importers.proxies.named_files import FILES, MARKER, load
from tests.web import fixes, stress
from tests.web.conftest import who_of
from tests.web.html_files import unpacked
from tests.web.stress import post

pytestmark = pytest.mark.django_db

LANES = [{"title": "a", "config": {}}, {"title": "b", "config": {"strategy": {"name": "random"}}}]
QUICK = {"tests": ["none", "crash"], "seeds": 2, "fault_s": 3}
CRASH = {"at_ns": 0, "action": {"kind": "crash", "target": "server-0"}}
CRAWLED = "nginx"
"""The proofs request every route for this product, and the soak for all."""
_PARAMETER = re.compile(r"<(?:uuid:\w+|slug:key)>")


@pytest.fixture
def owner(person, client_of):
    return client_of(person())


@pytest.fixture
def stranger(person, client_of):
    user = person()
    client = client_of(user)
    client.who = who_of(client, user)
    return client


def create(client, address, body=None):
    response = post(client, address, body)
    assert response.status_code == 201, (address, response.content)
    return response.json()


def share_all():
    for model in (Scenario, Run, Comparison, Experiment):
        model.objects.update(visibility="public")


def list_routes(patterns, start="/"):
    for pattern in patterns:
        if isinstance(pattern, URLResolver):
            yield from list_routes(pattern.url_patterns, start + str(pattern.pattern))
        else:
            yield start + str(pattern.pattern).replace("<int:number>", "0")


def list_addresses(keys):
    """Every route with each of the objects, and every list and form."""
    for route in list_routes(get_resolver().url_patterns):
        if _PARAMETER.search(route) and "<" not in _PARAMETER.sub("", route):
            yield from (_PARAMETER.sub(key, route) for kind, key in keys if (kind == "scenario") == ("<slug:key>" in route))
    yield from ("/", "/runs/", "/scenarios/", "/api/scenarios/", "/api/runs/", "/api/experiments/")
    for form in ("/compare/new/", "/experiments/new/", "/stress/", "/new/load_balancer/"):
        yield from (f"{form}?{kind}={key}" for kind, key in keys)


def read_body(response):
    """Segments and Parquet files are binary."""
    is_text = response["Content-Type"].startswith(("text/", "application/json"))
    return unpacked(response) if is_text else response.getvalue().decode("latin-1")


def save(owner, product, tmp_path):
    return create(owner, "/api/scenarios/", {"document": load(product, tmp_path).document() | {"duration_s": 12}})["key"]


def assert_only_documents_store_names():
    for model in apps.get_app_config("runs").get_models():
        for row in model.objects.values():
            assert [field for field, value in row.items() if field != "document" and MARKER in str(value)] == [], model


@pytest.mark.proof
@pytest.mark.parametrize("product", [product for product in FILES if product != CRAWLED])
def test_a_stranger_sees_no_names_in_a_scenario_or_its_results(product, owner, stranger, tmp_path):
    key = save(owner, product, tmp_path)
    run = create(owner, "/api/runs/", {"scenario": key})["id"]
    execute(run, "test")
    study = stress.compute(owner, {"scenario": key, **QUICK})
    share_all()
    tested = f"{stress.STRESS_TESTS}{study['id']}/"
    for address in (f"/api/scenarios/{key}/", f"/api/runs/{run}/", f"/api/runs/{run}/document.json", tested, f"{tested}results.csv"):
        response = stranger.get(address)
        assert response.status_code == 200 and MARKER not in read_body(response), address
    assert MARKER in json.dumps(study["stress"])
    assert_only_documents_store_names()


@pytest.mark.proof
@pytest.mark.soak_except(CRAWLED)
@pytest.mark.parametrize("product", FILES)
def test_no_route_shows_names_to_a_stranger(product, owner, stranger, tmp_path):
    key = save(owner, product, tmp_path)
    run = create(owner, "/api/runs/", {"scenario": key})["id"]
    comparison = create(owner, "/api/comparisons/", {"scenario": key, "lanes": LANES})["id"]
    for row in Run.objects.all():
        execute(row.pk, "test")
    studies = [
        stress.compute(owner, {"scenario": key, **QUICK}),
        stress.compute(owner, {"run": create(owner, "/api/runs/", {"document": load(product, tmp_path, 0).document()})["id"], **QUICK}),
        create(owner, "/api/experiments/", {"scenario": key, "axes": [{"path": "timeout_ms", "values": [500]}], "seeds": 2}),
        *([fixes.compute(owner, {"scenario": key, **QUICK})] if product == "nginx" else []),
    ]
    while stress.take_step(studies[2]):
        pass
    share_all()
    keys = [("scenario", key), ("run", run), ("comparison", comparison), *(("like", study["id"]) for study in studies)]
    shown = {address: read_body(response) for address in list_addresses(keys) if (response := stranger.get(address)).status_code != 404}
    assert len(shown) > 50 and [address for address, text in shown.items() if MARKER in text] == []
    assert MARKER in json.dumps(stress.fetch(owner, studies[0])["stress"]) and MARKER in unpacked(owner.get(f"/api/scenarios/{key}/"))
    assert_only_documents_store_names()


@pytest.mark.slow
def test_a_strangers_copies_have_no_names(owner, stranger, tmp_path):
    key = save(owner, "nginx", tmp_path)
    run = create(owner, "/api/runs/", {"scenario": key})["id"]
    comparison = create(owner, "/api/comparisons/", {"scenario": key, "lanes": LANES})["id"]
    grid = {"scenario": key, "axes": [{"path": "timeout_ms", "values": [500]}], "seeds": 2}
    experiment = create(owner, "/api/experiments/", grid)["id"]
    share_all()
    for address, body in (
        ("/api/runs/", {"scenario": key}),
        (f"/api/runs/{run}/anew/", {}),
        (f"/api/runs/{run}/branch/", CRASH),
        ("/api/comparisons/", {"scenario": key, "lanes": LANES}),
        (f"/api/comparisons/{comparison}/branch/", CRASH),
        (f"/api/comparisons/{comparison}/lanes/", {"lanes": [{"lane": 0, "config": {}}] * 2}),
        ("/api/experiments/", grid),
        (f"/api/experiments/{experiment}/cells/0/run/", {}),
        ("/api/stress-tests/", {"scenario": key, **QUICK}),
        (None, None),
    ):
        Run.objects.update(state="done")  # for the limit on concurrent runs
        assert create(stranger, address, body) if address else stranger.post(f"/scenarios/{key}/").status_code == 302
    for model in (Run, Comparison, Experiment):
        rows = model.objects.all()
        assert {(stranger.who.made(row), MARKER in json.dumps(row.document)) for row in rows} >= {(False, True), (True, False)}
        assert not any(MARKER in json.dumps(row.document) for row in rows if stranger.who.made(row))


@pytest.mark.slow
@pytest.mark.parametrize("product", FILES)
def test_a_link_has_no_names(product, tmp_path):
    document = load(product, tmp_path)
    linked = decoded(link_to(document).encoded()).document()
    assert MARKER not in json.dumps(linked.document()) and linked.config == document.config and len(linked.pools.others) == 1


@pytest.mark.slow
def test_each_pool_hides_its_own_private_or_deleted_log(person, recording_of, tmp_path):
    maker, document = Who(person()), load("nginx", tmp_path).document()
    replay = {"arrivals": {"law": "recorded", "recording": recording_of(maker, "public").key}}
    other = {"arrivals": {"law": "recorded", "recording": "ab" * 32}, "classes": [{"endpoint": "GET /private"}]}
    document["config"] |= replay
    document["pools"]["others"][0] |= {"title": "Private log: traffic replay", "config": other | {"strategy": {"server_hashes": "c0ffee"}}}
    seen = json.dumps(redacted_document(Scenario(document=document, owner=maker.user), Who()))
    assert [word for word in ("ab" * 32, "/private", "Private log", "c0ffee", MARKER) if word in seen] == []
    assert parse(json.loads(seen)).recordings() == [replay["arrivals"]["recording"]]
