"""What a Compose file or a manifest states counts for more than a word in a name. Where a name decides, the report says so."""

import pytest

from tests.importers.compose.diagrams import calls, compose
from tests.importers.kubernetes.written import cluster, manifest, service, workload

pytestmark = pytest.mark.slow

BY_NAME = ("Guessed from a word", "Guessed from their names", "classified only by a word")


def web(settings):
    return f"web: {{image: web, ports: ['80:80'], {settings}}}"


@pytest.mark.parametrize(
    ("name", "settings", "dependency"),
    [
        ("backup-api", "restart: always", "[backup-api]"),
        ("seed-shop", "restart: unless-stopped", "[seed-shop]"),
        ("jobs", "", "[jobs]"),
        ("test-bank", "deploy: {restart_policy: {condition: any}}", "[test-bank]"),
        ("setup", "", "{setup: {condition: service_healthy}}"),
    ],
)
def test_a_lasting_dependency_is_called_whatever_its_name(name, settings, dependency):
    found = compose(web(f"depends_on: {dependency}"), f"{name}: {{image: a, {settings}}}")
    assert found.calls == calls(f"clients>web web>{name}") and not any(words in found.text for words in BY_NAME)


def called_in_compose(name, image, url):
    return compose(web(f"environment: {{X: '{url}'}}"), f"{name}: {{image: {image}}}")


def called_in_kubernetes(name, image, url):
    return cluster(workload("web", {"X": url}), workload(name, image=image))


@pytest.mark.parametrize("called", [called_in_compose, called_in_kubernetes])
@pytest.mark.parametrize(
    ("name", "image", "scheme", "kind"),
    [
        ("query", "acme/redis-query-api", "http", "service"),
        ("query", "acme/postgres-reports", "grpc", "service"),
        ("price-cache", "acme/prices", "http", "service"),
        ("backup-api", "acme/a", "http", "service"),
        ("jobs", "acme/a", "http", "service"),
        ("pdf-exporter", "acme/pdf-exporter", "http", "service"),
        ("shop", "acme/flower-shop", "http", "service"),
        ("data", "acme/data", "postgres", "store"),
        ("user-db", "acme/a", "mysql", "store"),
        ("kv", "acme/kv", "redis", "cache"),
        ("search", "elasticsearch:8", "http", "store"),
        ("kv", "redis", "http", "cache"),
    ],
)
def test_a_call_and_its_protocol_beat_a_name(called, name, image, scheme, kind):
    found = called(name, image, f"{scheme}://{name}:80")
    assert f"web>{name}" in found.calls and found.parts[name]["kind"] == kind and not any(words in found.text for words in BY_NAME)


@pytest.mark.parametrize("image", ["otel/opentelemetry-collector", "grafana/loki", "acme/log-collector"])
def test_a_monitoring_tool_is_omitted_although_it_is_called(image):
    assert "sink" not in called_in_compose("sink", image, "http://sink:80").parts


def test_a_corrected_workload_has_its_own_calls_and_its_autoscaler():
    backend = {"defaultBackend": {"service": {"name": "page-cache"}}}
    found = cluster(
        manifest("Ingress", "edge", spec=backend),
        workload("page-cache", {"X": "http://backup-api"}, resources={"requests": {"cpu": 1}}),
        service("page-cache"),
        workload("backup-api", {"X": "http://pdf-exporter"}),
        workload("pdf-exporter"),
        manifest("HorizontalPodAutoscaler", "h", spec={"scaleTargetRef": {"name": "page-cache"}, "maxReplicas": 3}),
    )
    assert found.calls == calls("clients>edge edge>page-cache page-cache>backup-api backup-api>pdf-exporter")
    assert found.parts["page-cache"]["autoscaling"]["max_instances"] == 3


def test_a_deployment_does_not_run_just_once():
    assert "seed-catalog" in cluster(workload("web"), workload("seed-catalog")).parts


def test_every_decision_by_name_is_reported():
    found = compose(
        web("depends_on: [user-db, pg, mq, mail-worker, migrate]"),
        "user-db: {build: .}",
        "pg: {image: postgres}",
        "mq: {image: rabbitmq}",
        "mail-worker: {image: a, depends_on: [mq]}",
        "migrate: {image: a}",
        "backup: {image: a, restart: always}",
        "once: {image: a, command: migrate}",
        "csv-exporter: {image: acme/csv-exporter}",
        "graphs: {image: grafana/grafana}",
    )
    for words in (
        "queues or proxies: user-db.",
        "background workers: mail-worker.",
        "names or images: migrate, backup, csv-exporter.",
        "reverse proxy: web → mail-worker.",
    ):
        assert words in found.text
