"""The scenarios and remarks imported from Compose files, Kubernetes manifests and traces are as recorded."""

from pathlib import Path
from random import Random

import pytest
import yaml

from tests.importers.compose.diagrams import SHOP
from tests.importers.importing import imported
from tests.importers.kubernetes.written import canary, ingress, manifest, service, workload
from tests.importers.traces.written import Piece, numbered, otlp
from tests.readable import sections
from tests.recorded_text import assert_as_recorded

pytestmark = pytest.mark.slow

FOLDER = Path(__file__).with_name("transcripts")
ROUTED = """
name: market
services:
  traefik: {image: "traefik:v3", ports: ["80:80"]}
  front:
    image: market/front
    labels: ["traefik.http.routers.front.rule=PathPrefix(`/`)"]
    environment: {API_URL: "http://api:8000", PAYMENTS_URL: "https://api.stripe.com/v1"}
  api:
    image: market/api
    cpus: 2
    command: gunicorn --workers 3 --threads 4 app:app
    labels: {traefik.http.routers.api.rule: "PathPrefix(`/api`)"}
    environment: [REDIS_URL=redis://redis:6379, "AMQP_URL=amqp://rabbit", "DB_HOST=${DB:-mysql}", SEARCH=http://search:9200]
    depends_on: {migrate: {condition: service_completed_successfully}}
    healthcheck: {test: [CMD, curl, localhost], interval: 5s, retries: 2}
    restart: on-failure
  mailer: {image: market/api, command: celery worker, environment: {AMQP_URL: "amqp://rabbit", DB_HOST: mysql}, deploy: {replicas: 2}}
  migrate: {image: market/api, command: migrate, depends_on: [mysql]}
  redis: {image: redis, command: redis-server --maxmemory 64mb}
  rabbit: {image: rabbitmq}
  mysql: {image: mysql, cpuset: "0-3"}
  search: {image: elasticsearch}
  grafana: {image: grafana/grafana, ports: ["3000:3000"]}
"""
CPU = {"type": "Resource", "resource": {"name": "cpu", "target": {"type": "Utilization", "averageUtilization": 60}}}
CLUSTER = [
    workload(
        "web",
        {"ORDERS_ADDR": "orders.default.svc.cluster.local:80", "CACHE": "redis://cache"},
        spec={"replicas": 3},
        resources={"requests": {"cpu": "250m", "memory": "128Mi"}, "limits": {"cpu": "500m"}},
        readinessProbe={"httpGet": {"path": "/"}, "periodSeconds": 5, "initialDelaySeconds": 8},
    ),
    workload("next", {"ORDERS_ADDR": "orders:80"}),
    workload("orders", envFrom=[{"configMapRef": {"name": "orders"}}], resources={"limits": {"cpu": 2}}),
    manifest("ConfigMap", "orders", data={"DATABASE_URL": "postgres://pg/shop", "BANK": "https://bank"}),
    manifest("Service", "bank", spec={"type": "ExternalName", "externalName": "api.bank.example.com"}),
    workload("db", kind="StatefulSet", image="postgres:16", spec={"replicas": 2}),
    workload("cache", image="redis:7"),
    workload("agent", kind="DaemonSet"),
    workload("backup", kind="Job"),
    *map(service, ("web", "next", "orders", "cache")),
    service("pg", "db"),
    ingress("edge", "web", ["/", "/api"]),
    canary(canary_weight="10"),
    manifest(
        "HorizontalPodAutoscaler",
        "web",
        spec={"scaleTargetRef": {"kind": "Deployment", "name": "web"}, "minReplicas": 2, "maxReplicas": 6, "metrics": [CPU]},
    ),
    manifest("NetworkPolicy", "closed", spec={}),
]
FILES = {"compose-shop": SHOP, "compose-routed": ROUTED, "kubernetes": yaml.safe_dump_all(CLUSTER)}


def call(callee, name, start, work):
    served = Piece(callee, name, start + 200, start + 200 + work, "server")
    return Piece("shop", name, start, served.end + 200, "client", children=[served])


def request(number, start, rng):
    """Sequential, repeated, optional, parallel, failing and asynchronous calls."""
    calls, now = [], start + rng.randrange(500, 4000)
    for _item in range(1 + number % 3):
        calls.append(call("stock", "GET /items/7", now, rng.randrange(2000, 9000)))
        now = calls[-1].end + 100
    if number % 4:
        calls += [call("payment", "charge", now, rng.randrange(5000, 30_000)), call("fraud", "score", now + 20, rng.randrange(4000, 9000))]
        calls[-2].failed = calls[-2].children[0].failed = number % 10 == 1
        now = max(span.end for span in calls) + 100
        sent = Piece("mail", "receipts process", now + 3000, now + rng.randrange(5000, 20_000), "consumer")
        calls.append(Piece("shop", "receipts publish", now, now + 200, "producer", children=[sent]))
    name = "POST /orders" if number % 4 else f"GET /orders/{number}"
    return Piece("shop", name, start, now + rng.randrange(500, 2000), "server", children=calls)


def spans(count):
    rng = Random(1)
    return numbered(*(request(number, number * 100_000 + rng.randrange(90_000), rng) for number in range(count)))


@pytest.mark.parametrize("name", FILES)
def test_deployment(pytestconfig, name):
    scenario, remarks = imported(FILES[name], "shop.yaml")
    assert_as_recorded(pytestconfig, FOLDER / f"{name}.txt", sections({"remarks": "\n".join(remarks), "scenario": scenario}, rows=12))


@pytest.mark.parametrize("count", [3, 40])
def test_traces(pytestconfig, count):
    scenario, remarks = imported(otlp(spans(count)), "shop.json")
    assert_as_recorded(
        pytestconfig, FOLDER / f"traces-{count}.txt", sections({"remarks": "\n".join(remarks), "scenario": scenario}, rows=12)
    )
