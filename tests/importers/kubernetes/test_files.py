"""Manifests give the same scenario in every form in which people have them, or an error that names the cause."""

import gzip
import json
import tarfile
import zipfile
from io import BytesIO

import pytest
import yaml

from simulator.importers.detection import is_proxy_config, kind_of_file
from tests.importers.importing import imported, outcome
from tests.importers.kubernetes.written import SHOP, manifest, workload
from tests.importers.traces.mutated import mutated

pytestmark = pytest.mark.slow

TEXT = yaml.safe_dump_all(SHOP)
FILES = {f"k8s/{at}.yaml": yaml.safe_dump(made) for at, made in enumerate(SHOP)} | {
    "README.md": "#",
    "values.yaml": "a: [",
    ".git/x.yaml": TEXT,
}
ALIASES = "x0: &x0 [a]\n" + "".join(f"x{n}: &x{n} [{', '.join([f'*x{n - 1}'] * 9)}]\n" for n in range(1, 6))


def zipped(files):
    content = BytesIO()
    with zipfile.ZipFile(content, "w", zipfile.ZIP_DEFLATED) as archive:
        for name, text in files.items():
            archive.writestr(name, text)
    return content.getvalue()


def tarred(files):
    content = BytesIO()
    with tarfile.open(fileobj=content, mode="w:gz", compresslevel=1) as archive:
        for name, text in files.items():
            member = tarfile.TarInfo(f"./{name}")
            member.size = len(text.encode())
            archive.addfile(member, BytesIO(text.encode()))
    return content.getvalue()


FORMS = {
    "UTF-16": TEXT.encode("utf-16"),
    "BOM and CRLF": TEXT.replace("\n", "\r\n").encode("utf-8-sig"),
    "gzip": gzip.compress(TEXT.encode()),
    "concatenated with BOMs": b"---\n".join(yaml.safe_dump(made).encode("utf-8-sig") for made in SHOP),
    "helm template": "".join(f"---\n# Source: shop/templates/a.yaml\n{yaml.safe_dump(made)}---\n" for made in SHOP),
    "YAML list": yaml.safe_dump({"apiVersion": "v1", "kind": "List", "items": SHOP}),
    "JSON list": json.dumps({"apiVersion": "v1", "items": SHOP, "kind": "List"}, indent="\t"),
    "JSON stream": "\n".join(json.dumps(made, indent=4) for made in SHOP),
    "JSON lines": "\n".join(map(json.dumps, SHOP)),
    "zip": zipped(FILES),
    "tar.gz": tarred(FILES),
}


@pytest.mark.parametrize("form", FORMS)
def test_the_form_does_not_matter(form):
    assert imported(FORMS[form], "shop") == imported(TEXT, "shop.yaml")


HELM = "apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  name: {{ .Release.Name }}\n{{- if .Values.on }}\n"
REFUSALS = {
    "template": (HELM, "unrendered Helm template. Import the output"),
    "chart": (tarred({"shop/templates/a.yaml": HELM}), "a.yaml: This is an unrendered Helm"),
    "quoted template": (yaml.safe_dump(workload("web", image="{{ .Values.image }}")), "unrendered Helm template"),
    "kustomization": ("apiVersion: kustomize.config.k8s.io/v1beta1\nkind: Kustomization\n", "Import the output of kustomize build"),
    "no workload": (yaml.safe_dump(SHOP[1]), "no workload"),
    "invalid member": (zipped({"a.yaml": TEXT + "]"}), "a.yaml: Invalid YAML at line"),
    "long": (TEXT + "#" * (1 << 20), "1,048,576 bytes"),
    "long in total": (zipped({f"{at}.yaml": TEXT + "#" * 100_000 for at in range(11)}), "1,048,576 bytes"),
    "aliases in total": (zipped({f"{at}.yaml": TEXT + ALIASES for at in range(9)}), "500,000 values"),
    "variables": (
        yaml.safe_dump(workload("web", {"V0": "a", **{f"V{at}": f"$(V{at - 1})" * 9 for at in range(1, 12)}})),
        "4,000,000 characters",
    ),
    "truncated": (tarred(FILES | {"z.txt": str(list(range(20_000)))})[:-5000], "corrupt"),
}


@pytest.mark.parametrize("case", REFUSALS)
def test_a_refusal_names_the_cause(case):
    content, message = REFUSALS[case]
    assert message in outcome(content, "shop")


def test_templates_inside_a_config_map_are_not_helm():
    rules = manifest("ConfigMap", "alerts", data={"rules": '{{ template "slack" . }} {{ .Values.x }}'})
    assert imported(yaml.safe_dump_all([*SHOP, rules]), "shop")[0]["config"] == imported(TEXT, "shop")[0]["config"]


def test_manifests_that_deploy_nginx_are_not_its_configuration():
    configuration = manifest("ConfigMap", "nginx", data={"nginx.conf": "events {} http { upstream shop { server web:80; } }"})
    assert is_proxy_config(BytesIO(b"upstream shop { server web:80; }"))
    assert not is_proxy_config(BytesIO(yaml.safe_dump_all([configuration, *SHOP]).encode()))


def test_an_audit_log_is_not_a_manifest():
    line = json.dumps({"kind": "Event", "apiVersion": "audit.k8s.io/v1", "requestObject": SHOP[0]})
    assert kind_of_file(BytesIO(f"{line}\n{line}\n".encode()), "audit.log") is None


def test_an_archive_of_a_project_is_read_as_docker_compose_reads_its_folder():
    files = {
        "p/compose.yaml": "services:\n  web: {image: a}",
        "p/compose.override.yaml": "services:\n  web: {scale: 4}",
        "p/compose.test.yaml": "services:\n  web: {scale: 9}",
        "p/docs/compose.yaml": "services:\n  docs: {image: b}",
    }
    document, _remarks = imported(zipped(files), "p.zip")
    assert [(part["name"], part.get("instances")) for part in document["config"]["parts"]] == [("clients", None), ("web", 4)]


@pytest.mark.proof
def test_an_unexpected_value_is_ignored_or_rejected():
    target = {"scaleTargetRef": {"name": "web"}, "maxReplicas": 4, "behavior": {"scaleUp": {"policies": [{"type": "Pods", "value": 2}]}}}
    route = {
        "parentRefs": [{"name": "g"}],
        "rules": [{"matches": [{"path": {"value": "/a"}}], "backendRefs": [{"name": "web", "weight": 1}]}],
    }
    objects = [
        workload("web", {"URL": "a"}, spec={"replicas": 2}, resources={"limits": {"cpu": 1, "memory": "1Gi"}}),
        SHOP[1],
        manifest("HorizontalPodAutoscaler", "h", spec=target),
        manifest("HTTPRoute", "r", spec=route),
    ]
    results = [
        outcome(json.dumps({"apiVersion": "v1", "kind": "List", "metadata": {}, "items": items}), "shop.json")
        for items in mutated(objects, odd=("\0,", [[1]], "9e99"))
    ]
    assert sum(not isinstance(result, str) for result in results) > 100
