"""Envoy's bootstrap and the files for LDS, CDS, RDS and EDS are one configuration."""

import json

import pytest
import yaml

from simulator.importers import proxies
from simulator.importers.proxies.patching.patch import make_patch
from simulator.importers.proxies.routing import Request
from simulator.inputs.simulation_inputs import read_proxy_setup
from simulator.scenarios.mistake import Mistake
from tests.importers.proxies.patching import fix_config, run_patch, write_files
from tests.importers.proxies.reading import read
from tests.importers.proxies.uploading import import_setup, upload_flat, upload_zip

pytestmark = pytest.mark.slow

BOOTSTRAP = """\
node: {id: edge, cluster: edge}
dynamic_resources:
  lds_config:
    path: /etc/envoy/lds.yaml
  cds_config:
    path_config_source:
      path: ./cds.yaml
"""
LDS = """\
resources:
- "@type": type.googleapis.com/envoy.config.listener.v3.Listener
  filter_chains:
  - filters:
    - name: envoy.filters.network.http_connection_manager
      typed_config:
        rds:
          route_config_name: web
          config_source: {path: /etc/envoy/xds/rds.json}
"""
ROUTES = [{"match": {"prefix": "/"}, "route": {"cluster": "shop", "timeout": "7s"}}]
RDS = {"@type": "type.googleapis.com/envoy.config.route.v3.RouteConfiguration", "name": "web"}
CDS = """\
resources:
- "@type": type.googleapis.com/envoy.config.cluster.v3.Cluster
  name: shop
  type: EDS
  lb_policy: ROUND_ROBIN
  eds_cluster_config:
    eds_config:
      path_config_source: {path: /etc/envoy/xds/eds.yaml}
"""
EDS = """\
resources:
- cluster_name: shop
  endpoints:
  - lb_endpoints:
    - endpoint: {address: {socket_address: {address: 10.0.0.1, port_value: 80}}}
    - endpoint: {address: {socket_address: {address: 10.0.0.2, port_value: 80}}}
"""
RESOURCES = {
    "lds.yaml": LDS,
    "cds.yaml": CDS,
    "xds/rds.json": json.dumps({"resources": [RDS | {"virtual_hosts": [{"domains": ["*"], "routes": ROUTES}]}]}, indent="\t"),
    "xds/eds.yaml": EDS,
}
FILES = {"envoy.yaml": BOOTSTRAP, "cds-draft.yaml": CDS.replace("ROUND_ROBIN", "RANDOM"), **RESOURCES}
WAYS = {
    "bootstrap": (FILES, lambda files, folder: read_proxy_setup(str(folder / "envoy.yaml"), None)),
    "folder": (FILES, lambda files, folder: read_proxy_setup(str(folder), None)),
    "archive": (FILES, lambda files, folder: upload_zip(files)),
    "no bootstrap": (RESOURCES, lambda files, folder: read_proxy_setup(str(folder), None)),
    "uploads": (FILES, lambda files, folder: upload_flat(files)),
    "uploads, no bootstrap": (RESOURCES, lambda files, folder: upload_flat(files)),
}


def open_files(way, folder):
    files, open_setup = WAYS[way]
    write_files(folder, files)
    return open_setup(files, folder)


@pytest.mark.parametrize("way", WAYS)
def test_the_files_are_one_configuration(way, tmp_path):
    setup = open_files(way, tmp_path)
    document = import_setup(setup)
    assert setup.selection.addresses == ["10.0.0.1:80", "10.0.0.2:80"]
    assert (document.options.timeout_ms, document.proxy.strategy.split()[-1]) == (7000, "ROUND_ROBIN")
    places = {directive.words[0]: (directive.file.rpartition("/")[2], directive.line) for directive in document.proxy.directives}
    assert (places["lb_policy"], places["endpoint"], places["timeout"]) == (("cds.yaml", 5), ("eds.yaml", 6), ("rds.json", 18))
    (route,) = proxies.parse_files(setup.files, setup.include_root)[1].choose_route(Request("shop.example", "/")).routes
    assert (route.pool, route.file.rpartition("/")[2], route.line) == ("shop", "rds.json", 12)
    (edit,) = proxies.lines_to_change(document, fix_config(document, "two choices"), setup).edits
    assert edit.file.endswith("cds.yaml")


@pytest.mark.parametrize("way", ["bootstrap", "folder", "archive", "no bootstrap"])
def test_a_patch_changes_the_right_files(way, tmp_path):
    setup = open_files(way, tmp_path)
    document = import_setup(setup)
    config = fix_config(document, "two choices", "retries")
    run_patch(make_patch(document, config, setup, "envoy.yaml").diff, tmp_path)
    assert [path for path, text in WAYS[way][0].items() if (tmp_path / path).read_text() != text] == ["cds.yaml", "xds/rds.json"]
    after = import_setup(read_proxy_setup(str(tmp_path), None)).config
    assert (after["strategy"], after["retries"]) == (config["strategy"], config["retries"])


def test_a_patch_keeps_json_valid_among_yaml_files(tmp_path):
    files = {"lds.yaml": LDS, "rds.json": RESOURCES["xds/rds.json"], "cds.json": json.dumps(yaml.safe_load(CDS), indent=2), "eds.yaml": EDS}
    write_files(tmp_path, files)
    setup = read_proxy_setup(str(tmp_path), None)
    document = import_setup(setup)
    run_patch(make_patch(document, fix_config(document, "two choices", "more servers"), setup, "main").diff, tmp_path)
    assert json.loads((tmp_path / "cds.json").read_text())["resources"][0]["lb_policy"] == "LEAST_REQUEST"
    assert "192.0.2." in (tmp_path / "eds.yaml").read_text()


def test_a_file_that_is_missing_is_named():
    with pytest.raises(Mistake, match=r"lds\.yaml, cds\.yaml"):
        read(BOOTSTRAP)
    assert [found.lines for found in read(CDS).selection.findings if found.reason == "no_xds_file"] == [[8]]


def test_only_files_below_the_folder_are_read(tmp_path):
    write_files(tmp_path, {"eds.yaml": EDS, "envoy/cds.yaml": CDS})
    for path in ("../eds.yaml", tmp_path / "eds.yaml"):
        setup = read(CDS.replace("/etc/envoy/xds/eds.yaml", str(path)), include_root=tmp_path / "envoy")
        assert (setup.selection.addresses, setup.included_paths) == ([], [])


@pytest.mark.parametrize(
    ("files", "words"),
    [(FILES | {"xds/eds.yaml": "a: 1\nb: [\n"}, r"eds\.yaml: .* line 3"), (FILES | {"old.yaml": BOOTSTRAP}, r"envoy\.yaml, old\.yaml")],
)
def test_a_refusal_names_the_file(files, words):
    with pytest.raises(Mistake, match=words):
        upload_zip(files)
