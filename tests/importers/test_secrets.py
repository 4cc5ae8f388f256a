"""No host name from traces, and no secret from any imported file, reaches a scenario."""

import json

import pytest

import distviz
from simulator.importers.traces import call_graph
from simulator.importers.traces.redaction import hide_key
from tests.importers.traces.written import read

SECRET, HOST = "opensesame", "wombat.acmecorp.com"


def span(name, kind="SERVER", number=1, **tags):
    parent = {"parentId": "1"} if number > 1 else {}
    times = {"timestamp": 1_760_000_000_000_000 + 100 * number, "duration": 50 if parent else 5000}
    described = {"name": name, "kind": kind, "tags": {key.replace("_", "."): value for key, value in tags.items()}}
    return {"traceId": "a", "id": str(number), "localEndpoint": {"serviceName": "shop"}, **parent, **times, **described}


def call(name, number=2, **tags):
    return span(name, "CLIENT", number, **tags)


def import_text(folder, name, text):
    (folder / name).write_text(text)
    reader = distviz.read_traces if name.endswith(".json") else distviz.read_compose
    return json.dumps(reader(folder / name).to_dict()).lower()


def list_endpoints(*spans):
    return sorted(call_graph(read(json.dumps(spans)).spans).endpoints)


@pytest.mark.slow
@pytest.mark.parametrize(
    "spans",
    [
        [span("GET", url_path=f"/{SECRET}")],
        [span(f"POST /hooks/{SECRET}")],
        [span(f"POST /hooks/{SECRET}/run", http_target=f"/hooks/{SECRET}/run", http_route="/hooks/:name/run")],
        [span(f"GET {HOST}/share/my-{SECRET}.pdf")],
        [span(f"GET https://{HOST}/{SECRET}")],
        [span("GET /"), call(f"GET {HOST}", http_url=f"https://{HOST}/{SECRET}")],
        [span("GET /"), call("GET", peer_service="shop", http_url=f"https://shop/{SECRET}")],
        [span("GET /"), call("SELECT", db_system="mysql", server_address=HOST)],
        [span("GET /"), span("send", "PRODUCER", 2, messaging_system="kafka", net_peer_name=HOST)],
        [span("GET /"), call("GET wombat17", db_system="redis", net_peer_name="wombat17")],
        [span("GET /"), call("GET", http_url="http://wombat:8080/")],
        [span("GET /"), call("GET", server_address="wombat.acmecorp.svc.cluster.local")],
        [span("GET /", **{f"custom.{SECRET}": "x", f"{SECRET}.retry.count": "2"}) | {"wombat": "x"}],
        [call(f"connect {HOST}:443", 1, server_address=HOST)],
    ],
)
def test_traces_leave_no_host_and_no_word_of_unknown_origin(spans, tmp_path):
    document = import_text(tmp_path, "traces.json", json.dumps(spans))
    assert [word for word in (SECRET, "wombat", "acmecorp") if word in document] == []


@pytest.mark.parametrize(
    ("request_span", "wanted"),
    [
        (span("GET", url_path="/api/v2/orders/17/items"), "GET /api/v2/orders/{id}/items"),
        (span("GET", url_path="/wombats/17", http_route="/wombats/:id"), "GET /wombats/:id"),
        (span("GET /wombats/{name}/burrow", url_path="/wombats/bob/burrow"), "GET /wombats/{name}/burrow"),
        (span("GET /wombats"), "GET /wombats"),
        (span("/zoo.Wombats/Feed"), "/zoo.Wombats/Feed"),
        (span("GET", url_path=f"/hooks/{SECRET}"), "GET /hooks/{1}"),
    ],
)
def test_routes_stay_readable(request_span, wanted):
    assert list_endpoints(request_span) == [("shop", wanted)]


def test_different_hosts_stay_different_components():
    hosts = ["payments.acmecorp.com", "eu.acmecorp.com", "us.acmecorp.com", "shop.acmecorp.com", "billing.prod.svc.cluster.local"]
    calls = [call("GET", number, server_address=host) for number, host in enumerate(hosts, 2)]
    services = [service for service, _name in list_endpoints(span("GET /"), *calls)]
    assert services == ["billing", "external", "external_2", "payments", "shop", "shop_2"]


@pytest.mark.parametrize(
    ("tags", "wanted"),
    [
        ({"net_peer_name": "zebrabox17"}, "external"),
        ({"net_peer_name": "zebra-search-7"}, "search"),
        ({"net_peer_name": "search_api"}, "search_api"),
        ({"peer_service": "ledger"}, "ledger"),
    ],
)
def test_a_single_label_stays_only_if_it_names_a_service_or_is_common(tags, wanted):
    assert {service for service, _name in list_endpoints(span("GET /"), call("GET", **tags))} == {"shop", wanted}


@pytest.mark.parametrize(
    ("key", "wanted"),
    [("custom.SECRETKEY", "*.*"), ("app.a1b2c3.retries", "app.*.retries"), ("http.request.resend_count", "http.request.resend_count")],
)
def test_an_attribute_key_keeps_only_known_words(key, wanted):
    assert hide_key(key) == wanted


COMPOSE = f"""
include: ["https://bot:{SECRET}@{HOST}/base.yaml?token={SECRET}", {{path: ["https://{SECRET}@{HOST}"]}}]
services:
  web:
    extends: {{file: "https://bot:{SECRET}@{HOST}/web.yaml", service: base}}
    image: {HOST}/shop
    command: serve --password {SECRET}
    environment: {{DATABASE_URL: "postgres://shop:{SECRET}@db/shop", HOOK_URL: "https://{HOST}/{SECRET}", KEY: {SECRET}}}
  db: {{image: postgres, environment: [POSTGRES_PASSWORD={SECRET}]}}
"""
MANIFESTS = f"""
apiVersion: v1
kind: Pod
metadata: {{name: web}}
spec:
  containers:
    - name: web
      image: {HOST}/shop
      args: [--key={SECRET}]
      env: [{{name: DB_URL, value: "postgres://shop:{SECRET}@db/shop"}}]
      envFrom: [{{secretRef: {{name: keys}}}}]
---
{{apiVersion: v1, kind: Secret, metadata: {{name: keys}}, stringData: {{API_URL: "https://bot:{SECRET}@{HOST}"}}}}
---
{{apiVersion: v1, kind: Service, metadata: {{name: db}}, spec: {{type: ExternalName, externalName: {HOST}}}}}
"""


@pytest.mark.parametrize("text", [COMPOSE, MANIFESTS], ids=["Compose", "Kubernetes"])
def test_a_deployment_leaves_no_value_and_no_outside_host(text, tmp_path):
    document = import_text(tmp_path, "deployment.yaml", text)
    assert SECRET not in document and HOST not in document
