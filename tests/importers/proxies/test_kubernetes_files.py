"""Manifests as people have them: formats, folders, pipes, logs, and what to supply instead of those that cannot be read."""

import json
import sys
from io import BytesIO, TextIOWrapper

import pytest

from simulator.importers import proxies
from simulator.importers.detection import is_proxy_config, kind_of_file
from simulator.importers.proxies.kubernetes.documents import split_documents
from simulator.importers.proxies.routing import Request
from simulator.inputs.errors import InputError
from simulator.inputs.simulation_inputs import Options, read_inputs, read_proxy_setup
from simulator.scenarios.document import parse
from simulator.scenarios.mistake import Mistake
from simulator.scenarios.pool_documents import list_pools
from simulator.terminal.configuration_argument import adopt_configuration
from tests.importers.proxies.manifests import deployment, http_route, ingress, make, read, read_text, service, write, write_log

pytestmark = pytest.mark.slow

OBJECTS = [deployment(), service(), ingress()]
PLAIN = write(*OBJECTS)
AS_LIST = {"apiVersion": "v1", "items": OBJECTS, "kind": "List"}
EMBEDDED = "upstream a { server b; }\n{% for x in y %}{{ .Values.z }}\n"
FORMS = {
    "list": write(AS_LIST),
    "json": json.dumps(AS_LIST, indent=4),
    "json_in_one_line": json.dumps(AS_LIST),
    "json_with_tabs": json.dumps(AS_LIST, indent="\t"),
    "json_objects": "\n".join(json.dumps(each, indent=2) for each in OBJECTS),
    "windows": b"\xef\xbb\xbf" + PLAIN.replace("\n", "\r\n").encode(),
    "powershell": PLAIN.encode("utf-16"),
    "empty_documents": f"---\n---\n# nothing\n---\n{PLAIN}...\n---\n",
    "helm": f"WARNING: a: b\nNAME: shop\nMANIFEST:\n---\n# Source: shop/templates/all.yaml\n{PLAIN}\nNOTES:\n1. Run:\n\tkind: x: y\n",
    "warning": f"Warning: v1: deprecated\n{PLAIN}W0109 12:00:00 a: b: c\n",
    "anchors": PLAIN.replace("  replicas: 4\n", "  x: &base {replicas: 4}\n  <<: *base\n"),
    "embedded": write(make("ConfigMap", "nginx", None) | {"data": {"nginx.conf": EMBEDDED}}) + f"---\n{PLAIN}",
    "unparsed": f"apiVersion: v1\nkind: CustomResourceDefinition\nspec: [\n---\n{PLAIN}",
}


@pytest.mark.parametrize("form", FORMS)
def test_every_form_gives_the_same_options(form):
    assert read_text(FORMS[form]).derive().options == read_text(PLAIN).derive().options
    assert len(read_text(FORMS[form]).derive().servers) == 4


@pytest.mark.parametrize("form", ["helm", "json_objects", "empty_documents"])
def test_the_documents_are_the_whole_text(form):
    documents, lines = split_documents(FORMS[form]), FORMS[form].split("\n")
    assert "".join(document.text for document in documents) == FORMS[form]
    assert all(document.text.startswith(lines[document.line - 1]) for document in documents)


def test_manifests_are_still_imported_as_a_diagram():
    assert not is_proxy_config(BytesIO(PLAIN.encode()))
    assert kind_of_file(BytesIO(PLAIN.encode()), "") == "kubernetes"


def test_namesakes_in_two_namespaces_are_two_pools():
    objects = [deployment(replicas=2), service(), deployment(replicas=3), service()]
    for each, namespace in zip(objects, ("a", "a", "b", "b"), strict=True):
        each["metadata"]["namespace"] = namespace
    assert {pool.upstream: len(pool.derive().servers) for pool in read(*objects).list_pools()} == {"shop.a": 2, "shop.b": 3}


SECOND = write(service()) + "---\n"
LINE = SECOND.count("\n") + write(deployment()).split("\n").index("  replicas: 4") + 1


@pytest.mark.parametrize(
    ("text", "message"),
    [
        (SECOND + write(deployment()).replace("  replicas", "\treplicas"), f"Line {LINE} is indented with a tab"),
        (SECOND + write(deployment()).replace("replicas: 4", "replicas: {{ .Values.n }}"), f"Line {LINE}: .*helm template"),
        ("{{- if .Values.on }}\n" + PLAIN, "Line 1: .*helm template"),
        (write(deployment(container={"image": "{{ .Values.image }}"}), service()), "helm template"),
        ("replicaCount: 2\nimage:\n  repository: shop\n", "helm template"),
        ("apiVersion: kustomize.config.k8s.io/v1beta1\nkind: Kustomization\nresources: [a.yaml]\n", "kubectl kustomize"),
        ("resources:\n- a.yaml\n", "kubectl kustomize"),
        (PLAIN.replace("---\n", ""), "needs a line with ---"),
        (write(ingress()), "Add the Service and its Deployment"),
        (write(http_route(), service()), "Add its Deployment"),
        (write(deployment()), "add its Service"),
        (write(make("Secret", "key", {})), "no Deployment"),
    ],
)
def test_a_refusal_says_what_to_supply(text, message):
    with pytest.raises(Mistake, match=message):
        read_text(text)


@pytest.mark.parametrize("size", [proxies.MAX_BYTES, 2 << 20])
def test_manifests_above_a_limit_are_refused(size):
    with pytest.raises(Mistake) as refusal:
        read_text(PLAIN + "#" * size)
    assert refusal.value.status == 413


@pytest.fixture
def folder(tmp_path):
    (tmp_path / "apps").mkdir()
    (tmp_path / "apps/shop.yaml").write_text("---\n" + write(deployment(), service()))
    (tmp_path / "front.json").write_text(json.dumps(ingress(), indent=1))
    (tmp_path / "kustomization.yaml").write_text("resources:\n- apps/shop.yaml\n")
    return tmp_path


def test_a_folder_is_read_with_the_file_and_line_of_each_directive(folder):
    origin = read_inputs(Options(proxy_config=str(folder))).document.proxy
    replicas = next(each for each in origin.directives if each.words[0] == "deployment.replicas")
    assert (folder / replicas.file).read_text().split("\n")[replicas.line - 1] == "  replicas: 4"
    assert origin.front_end == "ingress_nginx"


def test_several_uploads_are_read_together():
    files, root = proxies.unpack_uploads([(f"{index}.yaml", BytesIO(write(each).encode())) for index, each in enumerate(OBJECTS)])
    assert proxies.read_files(files, None, root).derive().front_end == "ingress_nginx"


@pytest.mark.parametrize(("name", "message"), [("Chart.yaml", "helm template"), ("kustomization.yaml", "kubectl kustomize")])
def test_a_folder_that_must_be_rendered_is_refused(folder, name, message):
    (folder / name).write_text("patches:\n- path: more.yaml\n")
    with pytest.raises(Mistake, match=message):
        read_proxy_setup(str(folder), None)


@pytest.mark.parametrize(("text", "is_configuration"), [(PLAIN, True), (FORMS["json"], True), ('{"system": "load_balancer"}', False)])
def test_the_argument_of_a_command_may_be_manifests(text, is_configuration, tmp_path, monkeypatch):
    (tmp_path / "file").write_text(text)
    monkeypatch.setattr(sys, "stdin", TextIOWrapper(BytesIO(text.encode())))
    for name in ("-", str(tmp_path / "file")):
        given, adopted = {"scenario": name, "proxy_config": None}, {"scenario": None, "proxy_config": name, "is_adopted": True}
        assert adopt_configuration({**given}) == (adopted if is_configuration else given)
    assert sys.stdin.read() == text


def test_an_empty_pipe_points_to_the_command_before_it(monkeypatch):
    monkeypatch.setattr(sys, "stdin", TextIOWrapper(BytesIO(b"\n")))
    with pytest.raises(InputError, match="helm template"):
        read_proxy_setup(adopt_configuration({"scenario": "-", "proxy_config": None})["proxy_config"], None)


SITES = [
    *(each for name in ("shop", "api", "admin") for each in (deployment(name), service(name))),
    ingress(paths=[("/", "Prefix", "shop"), ("/api", "Prefix", "api"), ("/api/me", "Exact", "shop"), ("/v[0-9]+/", None, "api")]),
    ingress(paths=[("/", "Prefix", "admin")], host="*.example.com", name="rest"),
]


@pytest.mark.parametrize(
    ("host", "target", "pools"),
    [
        ("shop.example.com", "/api/cart?a=1", ["api"]),
        ("shop.example.com:443", "/api", ["api"]),
        ("shop.example.com", "/apiary", ["shop"]),
        ("shop.example.com", "/api/me", ["shop"]),
        ("shop.example.com", "/v2/cart", ["api"]),
        ("back.example.com", "/api", ["admin"]),
        ("example.org", "/", []),
        ("", "/api", ["api", "admin"]),
    ],
)
def test_a_request_takes_the_most_specific_rule(host, target, pools):
    assert [route.pool for route in read(*SITES).configuration.choose_route(Request(host, target)).routes] == pools


def test_a_log_is_split_by_its_backends_and_replayed_on_the_replicas(tmp_path):
    (tmp_path / "all.yaml").write_text(write(*SITES))
    log = write_log(tmp_path / "access.log", ["admin", "admin", "shop"] * 100)
    document = read_inputs(Options(proxy_config=str(tmp_path / "all.yaml"), recording=log)).document
    pools = [parse(pool) for pool in list_pools(document)]
    assert dict(zip((pool.proxy.names.pool for pool in pools), document.pools.requests, strict=True)) == {
        "admin": 200,
        "shop": 100,
        "api": 0,
    }
    assert [(pool.options.arrivals.law, [group.count for group in pool.options.servers]) for pool in pools[:2]] == [("recorded", [4])] * 2


def test_the_clients_of_a_log_keep_connections_through_kube_proxy(tmp_path):
    (tmp_path / "all.yaml").write_text(write(deployment(), service()))
    options = Options(proxy_config=str(tmp_path / "all.yaml"), recording=write_log(tmp_path / "access.log", ["shop"] * 300))
    assert read_inputs(options).document.options.sources.population == pytest.approx(90, abs=1)
