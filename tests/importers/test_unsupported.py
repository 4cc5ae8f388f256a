"""A file of a known but unsupported kind is named as such, whichever way it comes in."""

import io

import pytest

from simulator.importers import proxies
from simulator.importers.detection import is_proxy_config, kind_of_file, supported_kind
from simulator.importers.unsupported import KINDS, unsupported_kind
from simulator.inputs import simulation_inputs
from simulator.inputs.architectures import read_architecture
from simulator.inputs.errors import InputError
from simulator.inputs.import_inputs import imported
from simulator.runs.recordings.uploads import _other_kind
from simulator.scenarios.mistake import Mistake
from tests.importers.proxies.go_samples import FILES
from tests.importers.proxies.reading import SAMPLES

pytestmark = pytest.mark.slow

UNSUPPORTED = [
    ("Caddy's JSON", '{"apps": {"http": {"servers": {"a": {"listen": [":80"]}}}}}'),
    ("Traefik v1", "[entryPoints]\n[backends]\n  [backends.a.loadBalancer]\n"),
    ("static configuration", "api: {}\nentryPoints:\n  web:\n    address: ':80'\n"),
    ("static configuration", '[providers.docker]\nendpoint = "x"\n'),
    ("without servers", "http:\n  middlewares:\n    a:\n      compress: {}\n"),
    ("Kong", '_format_version: "3.0"\nservices:\n- name: a\n  url: http://a\n'),
    ("APISIX", "routes:\n  - uri: /a\n    upstream:\n      nodes:\n        'a:80': 1\n"),
    ("Spring", "server:\n  port: 80\nspring:\n  cloud:\n    gateway: {}\nservices:\n  orders:\n    url: http://a\n"),
    ("CloudFormation", "Resources:\n  A:\n    Type: AWS::ECS::Service\n"),
    ("ECS", '{\n  "family": "a",\n  "containerDefinitions": [{"image": "a"}]\n}'),
    ("kustomization", "namespace: shop\nresources:\n- deployment.yaml\n"),
    ("Nomad", 'job "a" {\n  template {\n    data = <<E\n:80 {\n  reverse_proxy a:1\n}\nE\n  }\n}\n'),
    ("Terraform", '# main\nresource "aws_lb" "a" {\n}\n'),
    ("Helm", "apiVersion: v2\nname: a\nversion: 1.0.0\n"),
    ("Helm", "services:\n  a:\n    image:\n      repository: a\n"),
    ("Helm", "replicaCount: 2\n"),
    ("Dockerfile", "# syntax=docker/dockerfile:1\nARG V=1\nFROM python:${V}\nRUN true\n"),
    ("GitHub Actions", "on: push\njobs:\n  a:\n    runs-on: x\n    services:\n      db:\n        image: postgres\n"),
    ("GitLab", "services:\n  - postgres:16\ntest:\n  image: python\n  script:\n    - make\n"),
    ("OpenAPI", "openapi: 3.0.0\ninfo: {}\n"),
    ("OpenAPI", '{"swagger": "2.0", "paths": {}}'),
    ("summary of a k6", '{"root_group": {"checks": []}, "metrics": {}}'),
    ("Prometheus", "global:\n  scrape_interval: 1s\nscrape_configs: []\n"),
    ("JMeter", '<?xml version="1.0"?>\n<jmeterTestPlan version="1.2">\n</jmeterTestPlan>'),
    ("k6", "import http from 'k6/http';\n"),
    ("Locust", "from locust import HttpUser\n"),
    ("Varnish", 'vcl 4.1;\nbackend default {\n  .host = "a";\n}\n'),
    ("Apache", "<VirtualHost *:80>\n  ProxyPass / balancer://a/\n</VirtualHost>\n"),
    ("Caddy 1", "a.example {\n  proxy / a:1 b:1 {\n    policy least_conn\n  }\n}\n"),
    ("without a reverse proxy", ":80 {\n  file_server\n}\n"),
]
SUPPORTED = [
    "services:\n  spring:\n    image: a\n    command: |\n      ProxyPass / http://a\n      reverse_proxy a:1\n",
    "x-job:\n  script: a\nstages: []\nservices:\n  jobs:\n    build: .\n",
    "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: a\ndata:\n  Caddyfile: |\n    :80 {\n      reverse_proxy a:1\n    }\n",
    "service,time\nfile_server,0.1\n",
    "2026-01-01 10:00:00 GET /a 200 5ms\nFROM users\nfrom locust import task\n",
    'reverse_proxy  | 192.0.2.1 - - [10/Oct/2000:13:55:36 -0700] "GET / HTTP/1.0" 200 1\n',
    '{"openapi": 1, "info": 2, "t": 1}\n{"openapi": 1, "info": 2, "t": 2}\n',
    '<?xml version="1.0"?>\n<testResults version="1.2">\n</testResults>',
]


def _ways(path):
    """The command's and Python's readers, then the upload routes."""
    yield lambda: simulation_inputs.read_proxy_setup(str(path), None)
    yield lambda: simulation_inputs.read_log(str(path), simulation_inputs.Options())
    yield lambda: imported([str(path)], None, None, None)
    yield lambda: proxies.read(io.BytesIO(path.read_bytes()), path.name)
    yield lambda: _other_kind(io.BytesIO(path.read_bytes()), path.name, None)
    yield lambda: read_architecture(io.BytesIO(path.read_bytes()), path.name, None, None, None)


@pytest.mark.parametrize(("noun", "text"), UNSUPPORTED, ids=[noun for noun, _ in UNSUPPORTED])
def test_every_reader_names_the_kind(noun, text, tmp_path):
    (path := tmp_path / "file.yml").write_bytes(text.replace("\n", "\r\n").encode())
    for way in _ways(path):
        with pytest.raises(Mistake, match=f"This is [^.]*{noun}[^.]*, which distviz does not read. \\w"):
            way()


def test_every_kind_has_an_example():
    assert all(any(noun in kind.noun for noun, _ in UNSUPPORTED) for kind in KINDS)


@pytest.mark.parametrize("text", SUPPORTED)
def test_supported_files_that_quote_other_kinds_are_not_refused(text):
    supported_kind(file := io.BytesIO(text.encode()), "")
    assert not is_proxy_config(file) and (kind_of_file(file, "") == "compose") == ("services:" in text)


def test_a_file_is_a_log_if_half_of_its_lines_have_times():
    lines = ["file_server", "12:00:00 started"]
    assert unsupported_kind("\n".join(lines)) is None
    assert unsupported_kind("\n".join([*lines, "encode gzip"])) is not None


def test_proxy_configurations_are_recognised():
    for name, text in (SAMPLES | FILES).items():
        assert proxies.product_of(io.BytesIO(text.encode())) == name.partition("-")[0]


@pytest.mark.parametrize(
    ("text", "advice"),
    [("services:\n  a:\n    image: a\n", "distviz import"), ("services:\n  a: [\n", "cannot be read as one"), ("a: 1\n", "no upstream")],
)
def test_another_command_is_advised_only_if_it_reads_the_file(text, advice, tmp_path):
    (path := tmp_path / "file.yml").write_text(text)
    with pytest.raises((InputError, Mistake), match=advice) as error:
        simulation_inputs.read_proxy_setup(str(path), None)
    assert ("distviz import" in str(error.value)) == (advice == "distviz import")
