"""Requests enter at the application, not at the containers beside it, and a guessed share is called a guess."""

import json

import pytest
import yaml

from tests.importers.compose.diagrams import Imported, calls
from tests.importers.importing import outcome
from tests.importers.kubernetes.written import cluster, service, workload

pytestmark = pytest.mark.slow

APP = """
services:
  app: {image: "tracker:3", depends_on: [db]}
  db: {image: postgres}
"""


@pytest.mark.parametrize(
    "companion",
    [
        'tidy: {image: "tracker:3", command: /app/tidy.sh, depends_on: {app: {condition: service_healthy}}}',
        "app-housekeeping: {image: other, depends_on: [app]}",
        "vote-bot: {image: other, environment: {WEB_HOST: app}}",
    ],
)
def test_clients_do_not_call_a_companion_of_the_application(companion):
    found = Imported(f"{APP}  {companion}")
    assert found.calls == calls("clients>app app>db") and f"only by their names or images: {companion.partition(':')[0]}." in found.text


def test_a_front_end_in_the_same_image_is_not_a_companion():
    text = "services: {front: {image: all, command: front, depends_on: [back]}, back: {image: all, command: back}}"
    assert Imported(text).calls == calls("clients>front front>back")


def test_a_traffic_bot_in_a_cluster_is_not_the_entry_point():
    found = cluster(workload("web"), service("web"), workload("vote-bot", {"WEB_HOST": "web:80"}))
    assert found.calls == calls("clients>web")


def test_a_worker_whose_address_is_known_still_consumes_its_queue():
    text = """
services:
  app: {image: n, ports: ["80:80"], environment: {DB_HOST: db, REDIS_HOST: redis}}
  worker: {image: n, command: worker, environment: {DB_HOST: db, REDIS_HOST: redis}, depends_on: [app]}
  runner: {image: r, environment: {TASKS_URL: "http://worker:7000"}}
  db: {image: postgres}
  redis: {image: redis}
"""
    found = Imported(text)
    assert found.calls == calls("clients>app app>db app>redis redis>worker worker>db runner>worker")


@pytest.mark.parametrize(("variable", "is_cache"), [("QUEUE_REDIS_HOST", False), ("CELERY_BROKER_URL", False), ("REDIS_HOST", True)])
def test_redis_that_is_addressed_as_a_queue_spares_the_database_nothing(variable, is_cache):
    found = Imported(
        f"services: {{app: {{image: a, environment: {{DB_HOST: db, {variable}: redis}}}}, db: {{image: mysql}}, redis: {{image: redis}}}}"
    )
    assert (found.parts["redis"]["kind"] == "cache") == is_cache == ("hit rate" in found.text)


def test_the_split_of_a_proxy_without_rules_is_a_guess():
    found = Imported("services: {edge: {image: envoy, ports: ['80:80'], depends_on: [shop, docs]}, shop: {image: s}, docs: {image: d}}")
    assert "split requests equally, because their rules are not in the file: edge → shop / docs." in found.text
    assert found.warned["edge"].startswith("Guessed: an equal split")


@pytest.mark.parametrize(
    ("labels", "routes", "warned"),
    [
        ({"routers.r.rule": "Host(`a`)"}, [("", "old", 9), ("", "new", 1)], []),
        ({"routers.n.rule": "Host(`a`) && Header(`x`, `1`)"}, [], ["labels.traefik.http.routers.n.rule", "edge, new"]),
        ({"routers.n.rule": "Host(`a`)"}, [("", "old", 9), ("", "new", 1)], [f"labels.traefik.http.routers.{name}.rule" for name in "nr"]),
        ({"routers.n.rule": "Path(`/n`)", "routers.n.service": "old"}, [("/", "old", 1), ("/n", "old", 1)], ["edge, new"]),
    ],
    ids=["replicas", "header", "same rule", "another service"],
)
def test_traefik_labels_decide_the_shares(labels, routes, warned):
    old = {"traefik.http.routers.r.rule": "Host(`a`)", "traefik.http.services.old.loadbalancer.server.port": 80}
    new = {f"traefik.http.{label}": value for label, value in labels.items()}
    services = {"edge": {"image": "traefik"}, "old": {"image": "a", "scale": 9, "labels": old}, "new": {"image": "b", "labels": new}}
    found = Imported(json.dumps({"services": services}))
    assert (found.routes("edge"), list(found.warned)) == (routes, warned)


def test_a_malformed_label_is_not_stored():
    assert "hunter2" not in json.dumps(Imported("services: {app: {image: a, labels: ['token: hunter2==']}}").document)


@pytest.mark.parametrize(
    ("other", "expected"),
    [
        ("cl-postgresql: {build: ./sql, ports: ['5432:5432']}", "clients>app app>db app>cl-postgresql"),
        ("main: {image: mine, ports: ['3307:3306']}", "clients>app app>db app>main"),
        ("front: {image: 'tracker:3', command: tracker-nginx, ports: ['80:80'], depends_on: [app, db]}", "clients>front front>app app>db"),
    ],
)
def test_a_known_server_is_recognised_in_an_image_of_another_name(other, expected):
    found = Imported(f"{APP}  {other}")
    assert found.calls == calls(expected) and "commands or ports" in found.text


def test_an_exposed_application_with_the_name_of_a_tool_is_a_service():
    assert Imported("services: {consul-shop: {image: me/consul-app, ports: ['80:80']}}").calls == calls("clients>consul-shop")
    assert Imported("services: {gateway: {image: sentinel/server}}").calls == calls("clients>gateway")


def test_clients_do_not_call_the_path_for_metrics():
    labels = "{traefik.http.routers.a.rule: 'Path(`/`)', traefik.http.routers.b.rule: 'Path(`/metrics`)'}"
    found = Imported(f"services: {{edge: {{image: traefik}}, app: {{image: a, labels: {labels}}}}}")
    assert found.requests == [("edge", "/")] and "/metrics" in [row["field"] for row in found.rows]


def test_a_limit_in_a_connection_string_is_reported():
    found = Imported("services: {app: {image: a, environment: {DB: 'Host=db;Maximum Pool Size=20'}}, db: {image: postgres}}")
    assert found.calls == calls("clients>app app>db") and list(found.warned) == ["environment[DB]"]


def test_the_members_of_a_cluster_are_called_once():
    text = "services: {app: {image: a, environment: {DB_HOSTS: 'db1:1,db2:1'}}, db1: {image: mongo}, db2: {image: mongo}}"
    assert Imported(text).calls == calls("clients>app app>db1") and list(Imported(text).warned) == ["db2"]


def test_clients_send_to_the_queue_if_there_are_only_workers():
    found = Imported("services: {worker: {image: a, depends_on: [mq]}, mq: {image: rabbitmq}}")
    assert found.calls == calls("clients>mq mq>worker") and found.run()["stable"]


def test_an_address_from_an_undefined_variable_is_called_a_guess():
    found = Imported("services: {app: {image: a, environment: ['CART_URL=${CART_URL}']}, cart: {image: c}}")
    assert "are the addresses of services: CART_URL." in found.text


def test_clients_call_the_server_and_not_the_worker_that_has_its_address():
    found = cluster(workload("api"), service("api"), workload("jobs", {"API_HOST": "api"}, args=["celery", "worker"]))
    assert found.calls == calls("clients>api jobs>api")


def test_caddy_does_not_query_the_database_that_it_waits_for():
    assert Imported(f"{APP}  edge: {{image: caddy, ports: ['80:80'], depends_on: [db]}}").calls == calls("clients>edge edge>app app>db")


def test_a_pooled_database_is_not_also_called_directly():
    text = "services: {app: {image: a, depends_on: [db, pool]}, pool: {image: pgbouncer, depends_on: [db]}, db: {image: postgres}}"
    assert Imported(text).calls == calls("clients>app app>pool pool>db")


@pytest.mark.parametrize("is_enabled", [True, False])
def test_traefik_labels_apply_without_a_traefik_in_the_file(is_enabled):
    def routed(rule):
        return {"build": ".", "labels": {"traefik.enable": is_enabled, "traefik.http.routers.r.rule": rule}}

    found = Imported(json.dumps({"services": {"api": routed("PathPrefix(`/api`)"), "web": routed("Host(`a`)")}}))
    through_proxy = {"clients>traefik (external)", "traefik (external)>api", "traefik (external)>web"}
    assert (found.calls == through_proxy) == is_enabled == any("outside the file applies" in row["note"] for row in found.rows)


def test_a_database_that_a_proxy_depends_on_is_reported():
    assert "own storage" in Imported(APP + "  edge: {image: nginx, depends_on: [app, db]}").warned["edge → db"]


@pytest.mark.parametrize(("setting", "cause"), [("scale: 0", "no replicas: app."), ("profiles: [full]", "--profile NAME config: app.")])
def test_a_file_without_a_running_service_is_refused_with_the_cause(setting, cause):
    message = outcome(f"services: {{db: {{image: postgres}}, app: {{image: shop, {setting}}}}}", "compose.yaml")
    assert message.endswith(cause) and message.count(".") == 2


def test_a_workload_without_an_image_is_named_as_the_cause():
    objects = [workload("db", image="postgres"), workload("api", image=None)]
    assert outcome(yaml.safe_dump_all(objects), "shop.yaml").endswith("were ignored: Deployment api.")


def test_a_cpu_request_with_a_placeholder_is_not_called_used():
    assert list(cluster(workload("web", resources={"requests": {"cpu": "$CPU"}})).warned) == ["containers.resources.requests.cpu"]


def test_an_entrypoint_tells_a_server_from_its_setup_job():
    found = Imported("""
services:
  app: {build: ., environment: {ADDRS: "node1:7000"}}
  node1: {build: redis, entrypoint: [redis-server, --port, "7000"]}
  creator: {image: redis, entrypoint: [sh, -c, "echo yes | redis-cli --cluster create node1:7000"], depends_on: [node1]}
""")
    assert found.parts["node1"]["kind"] == "cache" and "creator" not in found.parts


@pytest.mark.parametrize("name", ["billing", "worker"])
def test_a_consumer_that_is_no_worker_is_called_a_guess(name):
    services = {"mq": {"image": "rabbitmq"}, "app": {"build": ".", "ports": ["80:80"], "depends_on": ["mq"]}}
    found = Imported(json.dumps({"services": services | {name: {"build": ".", "depends_on": ["mq"]}}}))
    assert f"mq>{name}" in found.calls and (name in found.warned) == (name == "billing")
