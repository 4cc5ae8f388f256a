"""Dependencies outside a Compose file or the manifests are reported by name, and become no components."""

import json

import pytest

from tests.importers.compose.diagrams import Imported
from tests.importers.kubernetes.written import SHOP, cluster, manifest, service, workload

pytestmark = pytest.mark.slow


def with_compose(environment):
    return Imported(f"services:\n  web: {json.dumps({'image': 'a', 'environment': environment})}\n  db: {{image: postgres}}")


def with_kubernetes(environment):
    return cluster(workload("web", environment), workload("db", image="postgres"), service("db"))


def with_secret(environment):
    return cluster(
        workload("web", envFrom=[{"secretRef": {"name": "s"}}]),
        workload("db", image="postgres"),
        service("db"),
        manifest("Secret", "s", stringData=environment),
    )


OUTSIDE = {
    "DATABASE_URL": "postgres://u:hunter2@hunter2.rds.amazonaws.com/x",
    "RDS": "hunter2.abc.rds.amazonaws.com",
    "PG": "hunter2-rw:5432",
    "INVENTORY": "http://hunter2.other.svc.cluster.local",
    "CACHE_HOST": "hunter2",
    "DSN": "Server=hunter2;Password=hunter2",
    "LEGACY": "10.0.0.7:9000",
    "JDBC": "jdbc:mysql://hunter2/x",
    "MQ_URL": "${MQ_URL}",
}
INSIDE = {
    "DB_URL": "postgres://u:1234@db:5432/x",
    "DB_HOST": "db",
    "API": "http://localhost:8080",
    "HOST": "0.0.0.0",
    "SELF": "http://web",
    "CORS_ORIGIN": "https://shop.example.com",
    "DATA": "sqlite:///x.db",
    "MAIL": "me@mail.example.com",
    "AT": "12:30",
    "MODE": "fast",
    "PASSWORD": "a:1234",
    "VERSION": "1.2.3",
}


@pytest.mark.parametrize("imported", [with_compose, with_kubernetes, with_secret])
def test_variables_that_point_outside_are_listed_without_their_values(imported):
    found = imported(dict(sorted((OUTSIDE | INSIDE).items())))
    assert f"are missing: web ({', '.join(sorted(OUTSIDE))})." in found.text
    assert set(found.parts) == {"clients", "web", "db"} and "hunter2" not in json.dumps(found.document) + found.text
    assert "outside the file" not in imported(INSIDE).text


def test_a_malformed_variable_is_not_quoted():
    found = with_compose(["https://u:hunter2@x.example/?next=https://y.example"])
    assert "web (?)." in found.text and "hunter2" not in found.text


def test_commands_and_mounted_files_are_searched_too():
    web = workload(
        "web", args=["--upstream=http://gone"], volumeMounts=[{"name": "v"}], pod={"volumes": [{"name": "v", "configMap": {"name": "c"}}]}
    )
    assert "web (command, app.yaml)." in cluster(web, manifest("ConfigMap", "c", data={"app.yaml": "db:\n  host: gone\n"})).text


def test_custom_resources_that_may_be_workloads_are_listed():
    kinds = {
        "Cluster": "postgresql.cnpg.io/v1",
        "Kafka": "kafka.strimzi.io/v1beta2",
        "KafkaTopic": "kafka.strimzi.io/v1beta2",
        "Service": "serving.knative.dev/v1",
        "ServiceMonitor": "monitoring.coreos.com/v1",
        "ServiceAccount": "v1",
        "ClusterRole": "rbac.authorization.k8s.io/v1",
        "PodDisruptionBudget": "policy/v1",
    }
    found = cluster(*SHOP, *(manifest(kind, "x") | {"apiVersion": version} for kind, version in kinds.items()))
    assert "managed services: Cluster x, Kafka x, KnativeService x." in found.text and found.parts == cluster(*SHOP).parts
