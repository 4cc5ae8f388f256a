"""Builds Kubernetes objects for tests."""

import yaml

from tests.importers.compose.diagrams import Imported


def manifest(kind, name, namespace=None, **body):
    """An object of any kind."""
    return {"apiVersion": "v1", "kind": kind, "metadata": {"name": name, **({"namespace": namespace} if namespace else {})}, **body}


def workload(name, env=None, kind="Deployment", namespace=None, labels=None, spec=None, pod=None, **container):
    """A workload with one container, whose pods have the label app=NAME."""
    container = {
        "name": name,
        "image": f"example/{name}",
        "env": [{"name": key, "value": value} for key, value in (env or {}).items()],
        **container,
    }
    template = {"metadata": {"labels": labels or {"app": name}}, "spec": {"containers": [container], **(pod or {})}}
    return manifest(kind, name, namespace, spec={"template": template, **(spec or {})})


def service(name, app=None, namespace=None, **spec):
    """A Service for the pods with the label app=APP."""
    return manifest("Service", name, namespace, spec={"selector": {"app": app or name}, **spec})


def cluster(*objects):
    """The import of the objects as one YAML file."""
    return Imported(yaml.safe_dump_all(objects), "shop.yaml")


SHOP = [
    workload("web", {"ORDERS_ADDR": "orders:80"}, spec={"replicas": 3}),
    service("web", type="LoadBalancer"),
    workload("orders", {"DATABASE_URL": "postgres://shop:hunter2@pg/shop"}),
    service("orders"),
    workload("db", kind="StatefulSet", image="postgres:16"),
    service("pg", "db"),
]


def ingress(name, target, paths=("/",), host="shop.example", **annotations):
    rules = [{"host": host, "http": {"paths": [{"path": path, "backend": {"service": {"name": target}}} for path in paths]}}]
    made = manifest("Ingress", name, spec={"rules": rules})
    made["metadata"]["annotations"] = {f"nginx.ingress.kubernetes.io/{key.replace('_', '-')}": value for key, value in annotations.items()}
    return made


def canary(**options):
    return ingress("trial", "next", canary="true", **options)
