"""The owner sees the names of a proxy's pools, servers and routes in all results, and nobody else does."""

import asyncio
import csv
import json
import re

import pytest
from django.apps import apps
from django.urls import URLResolver, get_resolver

from simulator.browser_engine.links import decoded, link_to
from simulator.runs.access import Who
from simulator.runs.models import Comparison, Experiment, Recording, Run, Scenario
from simulator.runs.my_work.models import WorkItem
from simulator.runs.privacy.redaction import redacted_document
from simulator.runs.runs import interactive
from simulator.runs.runs.worker import execute
from simulator.scenarios.document import parse
from tests.importers.proxies.named_files import MARKER, PRODUCTS, load
from tests.web import fixes, stress
from tests.web.conftest import who_of
from tests.web.html_files import unpacked
from tests.web.proxy_files import NGINX, access_log
from tests.web.proxy_uploads import LOG, created, file
from tests.web.socket_viewer import watch_run
from tests.web.stress import post

pytestmark = pytest.mark.django_db

LANES = [{"title": "a", "config": {}}, {"title": "b", "config": {"strategy": {"name": "random"}}}]
QUICK = {"tests": ["none", "crash"], "seeds": 2, "fault_s": 3}
CRASH = {"at_ns": 0, "action": {"kind": "crash", "target": "server-0"}}
CRAWLED = "nginx"
"""The proofs request every route for this product, and the soak for all."""
FOR_PROGRAMS = ("id", "key", "evidence", "actions", "document", "config", "replications")
_ID = re.compile(r".{0,40}server-[0-9].{0,20}")
_FOUND = re.compile(rf".{{0,60}}{MARKER}.{{0,20}}")
_HOST = re.compile(rf"{MARKER}[0-9.]|/{MARKER}-(?:api|export)/")
_CODE = re.compile(r"<pre.*?</pre>", re.S)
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
    """With a crash that outlasts the run, and a slow server."""
    slow = {"at_ns": 2 * 10**9, "kind": "slow", "target": "server-2", "params": {"factor": 50}}
    actions = [{"at_ns": 10**9, "kind": "crash", "target": "server-1"}, slow]
    document = load(product, tmp_path).document() | {"duration_s": 12, "warm_up_s": 0, "actions": actions}
    return create(owner, "/api/scenarios/", {"document": document})["key"]


def assert_only_documents_store_names():
    """Results may quote the words of the stored directives, such as `upstream zebra_shop`, but no host name or path."""
    for model in apps.get_app_config("runs").get_models():
        rows = () if model is WorkItem else model.objects.values()  # only the owner has its rows of My work
        assert [field for row in rows for field, value in row.items() if field != "document" and _HOST.search(str(value))] == [], model


def list_texts(value):
    """The strings in JSON that are for people."""
    if isinstance(value, dict):
        return [text for name, inner in value.items() if name not in FOR_PROGRAMS for text in list_texts(inner)]
    if isinstance(value, list):
        return [text for item in value for text in list_texts(item)]
    return [value] if isinstance(value, str) else []


def assert_named(product, shown):
    """shown: by address, the texts that mention a server."""
    name = "pod" if product == "kubernetes" else MARKER  # pods have no names of the user's
    assert {address: _ID.findall(text) for address, text in shown.items() if _ID.search(text)} == {}
    assert [address for address, text in shown.items() if name not in text] == []


def make_work(owner, product, tmp_path):
    """The key of a scenario, and the ids of a run, a comparison and a stress test of it."""
    key = save(owner, product, tmp_path)
    run = create(owner, "/api/runs/", {"scenario": key})["id"]
    first, *others = Run.objects.get().document["config"]["servers"]
    larger = {"title": "larger", "config": {"servers": [first | {"count": first["count"] + 1}, *others]}}
    comparison = create(owner, "/api/comparisons/", {"scenario": key, "lanes": [LANES[1], larger]})["id"]
    for row in Run.objects.all():
        execute(row.pk, "test")
    return key, run, comparison, stress.compute(owner, {"scenario": key, **QUICK})["id"]


@pytest.mark.proof
@pytest.mark.parametrize("product", PRODUCTS)
def test_only_the_owner_sees_names_in_a_scenario_and_its_results(product, owner, stranger, tmp_path):
    key, run, comparison, study = make_work(owner, product, tmp_path)
    share_all()
    ran, compared, tested = f"/api/runs/{run}/", f"/api/comparisons/{comparison}/", f"{stress.STRESS_TESTS}{study}/"
    files = [f"{ran}document.json", f"{ran}requests.csv", f"{tested}results.csv", f"{tested}report.html"]
    for address in (f"/api/scenarios/{key}/", ran, f"{ran}report/", compared, f"{compared}report/", tested, *files):
        own, shared = owner.get(address), stranger.get(address)
        assert shared.status_code == 200 and MARKER not in read_body(shared), address
        assert re.search(f"{MARKER}|pod-1" if product == "kubernetes" else MARKER, read_body(own)), address
    assert_named(product, {ran: " ".join(list_texts(owner.get(f"{ran}report/").json()))})
    assert MARKER not in read_body(owner.get(f"/embed/runs/{run}/")) + read_body(owner.get(f"{ran}file.html"))
    assert_only_documents_store_names()


@pytest.mark.proof
@pytest.mark.django_db(transaction=True)
@pytest.mark.soak_except(CRAWLED)
@pytest.mark.parametrize("product", PRODUCTS)
def test_no_route_shows_names_to_a_stranger(product, owner, stranger, tmp_path):
    key, run, comparison, tested = make_work(owner, product, tmp_path)
    axes = [{"path": "actions.0.at_s", "values": [1, 2]}]
    grid = create(owner, "/api/experiments/", {"scenario": key, "axes": axes, "seeds": 2, "warm_up_s": 0})
    repeats = create(owner, "/api/repeats/", {"run": run})
    for study in (grid, repeats):
        while stress.take_step(study):
            pass
    pool = create(owner, "/api/runs/", {"document": load(product, tmp_path, 0).document()})["id"]
    fix = fixes.compute(owner, {"run": pool, **QUICK})["id"]
    share_all()
    studies = [tested, fix, grid["id"], repeats["id"]]
    keys = [("scenario", key), ("run", run), ("comparison", comparison), *(("like", study) for study in studies)]
    reports = [f"/api/runs/{run}/report/", f"/api/runs/{run}/causes/", f"/api/repeats/{repeats['id']}/", f"/api/fixes/{fix}/"]
    reports += [f"/api/experiments/{grid['id']}/", f"/api/stress-tests/{tested}/"]
    own = {address: " ".join(list_texts(owner.get(address).json())) for address in reports}  # first, to fill the shared caches
    pages = [f"/api/experiments/{grid['id']}/", f"/api/stress-tests/{tested}/", f"/api/fixes/{fix}/"]
    own |= {f"{page}report.html": _CODE.sub("", read_body(owner.get(f"{page}report.html"))) for page in pages}
    assert_named(product, own)
    shown = {address: read_body(response) for address in list_addresses(keys) if (response := stranger.get(address)).status_code != 404}
    assert len(shown) > 50 and {address: _FOUND.findall(text)[:3] for address, text in shown.items() if MARKER in text} == {}
    assert MARKER not in json.dumps(asyncio.run(watch_run(stranger, Run.objects.get(pk=run))))
    assert MARKER not in json.dumps(interactive.run_data(Run.objects.get(pk=run)).__dict__, default=str)
    assert_only_documents_store_names()


@pytest.mark.slow
def test_a_stranger_sees_no_name_of_a_file_or_of_a_pool_with_a_log(owner, stranger):
    site = NGINX[NGINX.index("    upstream") : NGINX.rindex("}")].replace("shop", MARKER) + "proxy_cache pages;"
    files = [file("events {}\nhttp { include conf.d/*.conf; }"), file(site, f"{MARKER}.conf")]
    imported = created(owner.post(LOG, {"file": file(access_log(300), "access.log"), "proxy_config": files}))
    comparison = create(owner, "/api/comparisons/", {"scenario": imported["scenario"], "lanes": LANES})["id"]
    for row in Run.objects.all():
        execute(row.pk, "test")
    share_all()
    Recording.objects.update(visibility="public")
    compared = f"/api/comparisons/{comparison}/"
    assert {edit["file"] for choice in owner.get(compared).json()["changes"] for edit in choice["edits"]} == {f"{MARKER}.conf"}
    addresses = [compared, f"{compared}report/", f"/api/recordings/{imported['key']}/", f"/api/scenarios/{imported['scenario']}/"]
    for address in (*addresses, f"/api/runs/{Run.objects.first().pk}/document.json", "/api/scenarios/"):
        response = stranger.get(address)
        assert response.status_code == 200 and _FOUND.findall(read_body(response)) == [], address


@pytest.mark.slow
def test_only_the_owners_downloads_of_a_stress_test_name_its_pool(owner, stranger, tmp_path):
    document = load("nginx", tmp_path, 0).document()
    document.pop("pools", None)
    document["proxy"]["names"]["pool"] = "quokka"
    study = stress.compute(owner, {"document": document, **QUICK, "tests": ["none"], "strategies": ["random"]})["id"]
    share_all()
    for name in ("results.json", "results.csv", "report.html"):
        own, shared = (client.get(f"{stress.STRESS_TESTS}{study}/{name}") for client in (owner, stranger))
        assert "quokka" in read_body(own), name
        assert shared.status_code == 200 and "quokka" not in read_body(shared), name


@pytest.mark.slow
def test_the_requests_keep_their_ids_and_gain_names_as_text(owner, tmp_path):
    document = load("nginx", tmp_path, 0).document() | {"duration_s": 2, "warm_up_s": 0}
    document["proxy"]["names"]["servers"] = ["=1+1", "server-0", "server-0"]
    document["actions"] = [{"at_ns": 10**9, "kind": "add_server"}]
    run = create(owner, "/api/runs/", {"document": document})["id"]
    execute(run, "test")
    rows = csv.DictReader(read_body(owner.get(f"/api/runs/{run}/requests.csv")).splitlines())
    names = {"server-0": "'=1+1", "server-1": "server-0", "server-2": "server-0 (2)", "server-3": ""}
    assert {row["server"]: row["server_name"] for row in rows if row["server"]} == names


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
@pytest.mark.parametrize("product", PRODUCTS)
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
