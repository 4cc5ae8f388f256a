"""No stress test or fix rests on a component, a call or a count that an import made up."""

import json
from io import BytesIO

import pytest

import distviz
from simulator.importers.traces import call_graph
from simulator.importers.uploads import scenario_of_file
from simulator.scenarios.document import parse
from simulator.systems.architecture.options.wiring import Wiring
from simulator.systems.architecture.remedies.calls import list_links, name_link
from simulator.systems.architecture.remedies.draft import apply_remedy
from tests.importers.traces.traced_application import Application, Run
from tests.importers.traces.uncalibrated import scenario_of_traces
from tests.importers.traces.workloads import steady
from tests.importers.traces.written import numbered, read, zipkin
from tests.studies.questions import report
from tests.systems.architecture.observations import find

pytestmark = pytest.mark.slow

INGRESS = """
apiVersion: apps/v1
kind: Deployment
metadata: {name: shop}
spec:
  replicas: 4
  template:
    metadata: {labels: {app: shop}}
    spec: {containers: [{name: web, image: shop, env: [{name: DB_HOST, value: db}]}]}
---
{apiVersion: v1, kind: Service, metadata: {name: shop}, spec: {selector: {app: shop}}}
---
{apiVersion: v1, kind: Service, metadata: {name: db}, spec: {type: ExternalName, externalName: db.example.com}}
---
{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: entrance}, spec: {defaultBackend: {service: {name: shop}}}}
"""
WEB = {"build": ".", "ports": ["80:80"]}
PROXY = {"image": "nginx", "ports": ["80:80"], "scale": 2}
PRIVATE = {"networks": ["back"]}
BACKENDS = {"orders": {"image": "orders", "scale": 2}, "reports": {"image": "reports"}}


def imported(text):
    return dict(scenario_of_file(BytesIO(text.encode()), "file.yaml")[0])


def composed(**services):
    return imported(json.dumps({"services": services}))


def list_assumed(document):
    return {part["name"]: part["assumed"] for part in document["config"]["parts"] if "assumed" in part and part["kind"] != "clients"}


@pytest.mark.parametrize("first", [WEB, {"image": "nginx", "ports": ["81:80"]}])
def test_front_ends_that_share_a_network_do_not_call_each_other(first):
    document = composed(vote=first | {"networks": ["front"]}, result=WEB | {"networks": ["front"]})
    assert {link.source for link in list_links(parse(document).options)} == {"clients"}


@pytest.mark.parametrize(
    ("services", "wanted"),
    [
        ({"web": WEB | {"depends_on": ["db"]}, "db": {"image": "postgres"}}, {}),
        ({"web": WEB, "db": {"image": "postgres"}}, {"db": "component"}),
        ({"proxy": PROXY, **BACKENDS}, {"orders": "calls", "reports": "calls"}),
        ({"proxy": PROXY | {"depends_on": [*BACKENDS]}, **BACKENDS}, {"orders": "calls", "reports": "calls"}),
        ({"proxy": PROXY | {"depends_on": ["app"]}, "app": {"build": "."}}, {}),
        (
            {
                "web": WEB | {"depends_on": ["api", "db"]},
                "api": {"build": ".", "networks": ["n"]},
                "db": {"image": "postgres", "networks": ["n"]},
            },
            {"db": "calls"},
        ),
        ({"web": {"build": ".", "labels": ["traefik.http.routers.web.rule=Host(`a`)"]}}, {"traefik (external)": "component"}),
    ],
)
def test_a_compose_import_marks_what_the_file_does_not_state(services, wanted):
    assert list_assumed(composed(**services)) == wanted


def test_traces_show_the_instances_only_of_services_that_name_their_processes():
    named = call_graph(Run(Application(query_ms=5), 10, 50).spans)
    unnamed = call_graph(read(zipkin(numbered(*steady(count=20)))).spans)
    assert list_assumed(scenario_of_traces(named, "")) == {"postgresql": "instances"}
    assert list_assumed(scenario_of_traces(unnamed, "")) == {"shop": "instances", "orders": "instances"}


def test_no_remedy_changes_the_ingress_the_clients_or_an_unknown_count():
    config = parse(imported(INGRESS)).options
    before = {name_link(link): link for link in list_links(config)} | {part.name: part for part in config.parts}
    changed = set()
    for remedy in find(config).values():
        fixed = apply_remedy(config, remedy)
        after = {name_link(link): link for link in list_links(fixed)} | {part.name: part for part in fixed.parts}
        changed |= {name for name in before if after[name] != before[name]}
        assert after["db"].instances == 1
    assert changed == {"shop", "db", "entrance → shop", "shop → db"}


def test_only_confirmed_components_are_single_points_of_failure():
    document = imported(INGRESS)
    confirmed = [part | {"assumed": ""} for part in document["config"]["parts"]]
    results = [
        distviz.stress(each, ["one_down"], seeds=2, jobs=1).report
        for each in (document, document | {"config": document["config"] | {"parts": confirmed}})
    ]
    assert "single point" not in results[0].headline
    assert results[1].outcome == "single_point"


def confirm(document):
    return document | {"config": document["config"] | {"parts": [part | {"assumed": ""} for part in document["config"]["parts"]]}}


@pytest.mark.parametrize(
    ("services", "wanted"),
    [
        (BACKENDS, [["orders"], ["reports"]]),
        ({"web1": {"image": "web"}, "web2": {"image": "web"}, "web3": {"image": "other"}}, [["web1", "web2"], ["web3"]]),
    ],
)
def test_only_replicas_share_the_requests_of_a_proxy_without_rules(services, wanted):
    config = parse(composed(proxy=PROXY, **services)).options
    wiring = Wiring(config.parts)
    assert [[forward.target for forward in wiring.forwards("proxy", ask.endpoint)] for ask in config.clients[0].asks] == wanted


def test_an_inner_proxy_without_rules_needs_all_its_services():
    document = composed(web=WEB | {"depends_on": ["proxy"]}, proxy={"image": "nginx", "depends_on": [*BACKENDS]}, **BACKENDS)
    assert Wiring(parse(document).options.parts).waits_for()["proxy", "get"] == [("orders", "get"), ("reports", "get")]


def test_a_stress_test_of_guessed_routes_is_conditional():
    document = composed(proxy=PROXY, **BACKENDS)
    guessed, confirmed = (distviz.stress(each, ["one_down"], seeds=2, jobs=1).report for each in (document, confirm(document)))
    assert guessed.outcome == confirmed.outcome == "single_point"
    assert "guessed calls" in guessed.headline and "guessed calls" not in confirmed.headline
    assert [[found.severity for found in each.findings if found.kind == "single_point"] for each in (guessed, confirmed)] == [
        ["undecided"],
        ["failure"],
    ]


@pytest.mark.parametrize("question", [("down", "db"), ("down", "web"), ("recovery",)], ids=" ".join)
def test_no_answer_is_certain_while_a_call_is_guessed(question):
    document = composed(web=WEB, db={"image": "postgres"})
    guessed, confirmed = (report(each, *question, lengths_s=[2]) for each in (document, confirm(document)))
    assert (guessed.outcome, guessed.severity) == ("unknown", "undecided") and "assumptions about db" in guessed.headline
    assert confirmed.outcome != "unknown"
