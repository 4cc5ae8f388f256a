"""Calls that an import guesses or drops, and what its report puts first and marks as important."""

import pytest

from simulator.advice.simulation_advice import advice_for
from simulator.importers.report.rows import rows_of, warnings_of
from simulator.inputs.simulation_inputs import Inputs
from simulator.scenarios.document import parse
from tests.importers.compose.diagrams import calls, compose
from tests.importers.kubernetes.written import cluster, ingress, manifest, service, workload

pytestmark = pytest.mark.slow

WEB = "web: {image: example/web, ports: ['80:80']}"


def engines(proxy, ports="ports: ['7000:7000'],"):
    engine = f"{{image: example/engine, {ports} environment: {{CLUSTER_ADDRESS: 'edge:7000'}}}}"
    return compose(f"a: {engine}", f"b: {engine}", f"edge: {{ports: ['80:7000'], {proxy}}}")


def tiers(*names, **images):
    images |= {"db": "postgres:17"}
    loads = [workload(name, image=images.get(name, f"example/{name}")) for name in (*names, "db")]
    return cluster(*loads, service(names[0], type="LoadBalancer"), *map(service, (*names[1:], "db")))


@pytest.mark.parametrize("image", ["nginx:1.27", "haproxy:3", "envoyproxy/envoy:v1.30", "caddy:2"])
@pytest.mark.parametrize("ports", ["ports: ['7000:7000'],", ""])
def test_a_proxy_keeps_its_backends_and_their_calls_back_are_dropped(image, ports):
    found = engines(f"image: '{image}', depends_on: [a, b]", ports)
    assert found.calls == calls("clients>edge edge>a edge>b")
    assert (found.rows[0]["place"], found.rows[0]["important"]) == ("a → edge, b → edge", True)


def test_a_proxy_keeps_guessed_backends_that_know_its_address():
    found = engines("image: nginx", ports="")
    assert found.calls == calls("clients>edge edge>a edge>b")
    assert [row["place"] for row in found.rows[:2]] == ["edge → a, edge → b", "a → edge, b → edge"]


def test_a_longer_cycle_is_cut_at_the_public_proxy():
    found = compose(
        "history: {image: example/history, ports: ['2:2'], environment: {FRONTEND_ADDRESS: 'edge:80'}}",
        "front: {image: example/front, ports: ['1:1'], depends_on: [history]}",
        "edge: {image: nginx, ports: ['80:80'], depends_on: [front]}",
    )
    assert found.calls == calls("clients>edge edge>front front>history")


def test_a_proxy_in_a_cluster_keeps_its_backends():
    backends = [workload(name, {"CLUSTER_ADDRESS": "edge:7000"}) for name in "ab"]
    edge = workload("edge", {"UPSTREAMS": "a:7000,b:7000"}, image="haproxy:3")
    found = cluster(*backends, edge, *(service(name, type="NodePort") for name in ("a", "b", "edge")))
    assert found.calls == calls("clients>edge edge>a edge>b")


def test_of_two_services_that_know_each_other_the_dependent_one_calls():
    found = compose(
        "stock: {image: example/stock, environment: {ORDERS_URL: 'http://orders'}}",
        "orders: {image: example/orders, depends_on: [stock], environment: {STOCK_URL: 'http://stock'}}",
    )
    assert found.calls == calls("clients>orders orders>stock")


@pytest.mark.parametrize(
    ("front", "middle"), [("polls-ui", "polls-appserver"), ("frontend", "ledger"), ("web", "api"), ("shop", "backend")]
)
def test_the_middle_tier_gets_the_database(front, middle):
    found = tiers(front, middle)
    assert found.calls == calls(f"clients>{front} {front}>{middle} {middle}>db")
    assert found.rows[0]["important"] and found.rows[0]["place"] == f"{middle} → db, {front} → {middle}"


def test_the_middle_tier_is_found_among_several_services_and_in_a_compose_file():
    assert tiers("ui", "mailer", "api", "cache", cache="redis").calls == calls("clients>ui ui>mailer ui>api api>cache api>db")
    found = compose("ui: {image: example/ui, ports: ['80:80']}", "api: {image: example/api}", "db: {image: mysql}")
    assert found.calls == calls("clients>ui ui>api api>db")


def test_a_monolith_with_a_helper_keeps_its_database():
    assert tiers("web", "thumbnails").calls == calls("clients>web web>thumbnails web>db")


def test_a_run_warns_of_guessed_and_dropped_calls():
    warnings = advice_for(Inputs(parse(engines("image: nginx", ports="").document))).warnings
    assert "guessed these calls" in str(warnings[0]) and str(warnings[0]).endswith(": edge → a, edge → b.")
    assert "dropped these calls" in str(warnings[1]) and str(warnings[1]).endswith(": a → edge, b → edge.")


def test_calls_come_before_other_important_entries():
    found = compose("web: {image: example/web, env_file: [.env], environment: {POOL_SIZE: 4}}", "db: {image: postgres}")
    assert [row["field"] or row["place"] for row in found.rows if row["important"]] == ["web → db", "env_file", "environment[POOL_SIZE]"]
    assert found.text.index("web → db") < found.text.index("Guessed: 5 ms")


@pytest.mark.parametrize(
    "tool",
    [
        "loki: {image: 'grafana/loki:3'}",
        "traces: {image: grafana/tempo}",
        "admin: {image: rediscommander/redis-commander}",
        "metrics: {image: prom/node-exporter}",
        "tasks: {image: mher/flower}",
        "otel-collector: {image: '${COLLECTOR_IMAGE}'}",
        "load-generator: {build: .}",
    ],
)
def test_a_tool_is_listed_but_not_important(tool):
    found = compose(WEB, tool)
    assert not found.warned and tool.partition(":")[0] in [row["place"] for row in found.rows]


@pytest.mark.parametrize("name", ["pdf-exporter", "collector", "tempo", "eureka-shop-api"])
def test_an_application_that_is_named_like_a_tool_is_important(name):
    assert list(compose(WEB, f"{name}: {{image: example/{name}}}").warned) == [name]


def test_settings_of_monitoring_are_not_important():
    variables = "environment: {OTEL_BSP_SCHEDULE_DELAY: 500, GRAFANA_HOST: 'grafana.example.com', HOTEL_TIMEOUT: 5}"
    found = compose(f"web: {{image: example/web, volumes: ['./otel-config.yml:/otel-config.yml'], {variables}}}")
    assert list(found.warned) == ["environment[HOTEL_TIMEOUT]"]


def test_objects_and_annotations_without_an_effect_are_not_important():
    entry = ingress("shop", "web")
    names = ("scheme", "target-type", "listen-ports", "group.name", "target-group-attributes")
    entry["metadata"]["annotations"] = {f"alb.ingress.kubernetes.io/{name}": "x" for name in names}
    kinds = {"Instrumentation": "opentelemetry.io", "Probe": "monitoring.coreos.com", "Kafka": "kafka.strimzi.io"}
    custom = [manifest(kind, "main", apiVersion=f"{group}/v1", spec={"a": 1}) for kind, group in kinds.items()]
    charts = [workload("charts", image="grafana/grafana"), service("charts"), ingress("charts", "charts", host="charts.example")]
    found = cluster(workload("web"), service("web"), entry, *custom, *charts)
    assert set(found.warned) == {"annotations.alb.ingress.kubernetes.io/target-group-attributes", "Kafka main"}
    assert "Instrumentation" not in found.text


def test_a_report_of_an_earlier_release_opens_as_it_was_stored():
    stored = [{"field": "", "places": ["loki"], "count": 1, "status": "ignored", "reason": "omitted_by_name"}]
    entries = parse(compose(WEB).document | {"import_report": stored}).import_report
    assert [row["place"] for row in rows_of(entries, str)] == ["loki"] and "result: loki." in str(*warnings_of(entries))
