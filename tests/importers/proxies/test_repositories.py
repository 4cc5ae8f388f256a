"""Configurations as repositories have them: without what deployment adds, and with pools that have no servers."""

import io

import pytest
import yaml

from simulator.advice.pools import _NO_SERVERS, warn_of_skipped
from simulator.importers import proxies
from simulator.importers.proxies.patching.patch import make_patch
from simulator.importers.proxy_signs import product_in
from simulator.inputs.simulation_inputs import Options, combined, read_proxy_setup
from simulator.scenarios.mistake import Mistake
from simulator.studies.stress.verdict.pools.overview import Overview
from tests.importers.proxies.nginx_folder import MAIN, UPSTREAM
from tests.importers.proxies.patching import fix_config, write_files
from tests.importers.proxies.reading import read
from tests.importers.proxies.uploading import import_setup, upload_zip

pytestmark = pytest.mark.slow

SITE = UPSTREAM + "\nserver {\n  location / {\n    proxy_pass http://shop;\n  }\n}\n"


def list_reasons(setup):
    return {found.reason for found in import_setup(setup).proxy.report}


@pytest.mark.parametrize("is_upload", [False, True])
@pytest.mark.parametrize("top", [{"nginx.conf": MAIN}, {"conf.d/charset.conf": "charset utf-8;\n"}], ids=["main", "no main"])
def test_available_sites_stand_in_for_enabled_ones(top, is_upload, tmp_path):
    files = top | {"sites-available/shop": SITE, "sites-available/shop.bak": SITE}
    write_files(tmp_path, files)
    setup = upload_zip(files) if is_upload else read_proxy_setup(str(tmp_path), None)
    assert "sites_available" in list_reasons(setup)
    document = import_setup(setup)
    assert make_patch(document, fix_config(document, "two choices"), setup, "main").diff.startswith(b"--- a/sites-available/shop\n")


def test_available_sites_are_not_read_beside_enabled_ones():
    setup = upload_zip({"nginx.conf": MAIN, "sites-enabled/shop": SITE, "sites-available/blog": SITE.replace("shop", "blog")})
    assert setup.configuration.names() == ["shop"]


def test_available_sites_that_exclude_each_other_are_named():
    with pytest.raises(Mistake, match="sites-available/live, sites-available/staging"):
        upload_zip({"nginx.conf": MAIN, "sites-available/live": SITE, "sites-available/staging": SITE})


@pytest.mark.parametrize("is_upload", [False, True])
@pytest.mark.parametrize("pattern", ["/srv/app/sites/shop.conf", "app/deploy/sites/*.conf"])
def test_an_include_is_found_by_the_longest_end_of_its_path(pattern, is_upload, tmp_path):
    main = f"events {{}}\nhttp {{\n  include {pattern};\n}}\n"
    files = {"nginx.conf": main, "sites/shop.conf": SITE, "shop.conf": SITE.replace("shop", "blog")}
    write_files(tmp_path, files)
    setup = upload_zip(files) if is_upload else read_proxy_setup(str(tmp_path), None)
    assert setup.configuration.names() == ["shop"]
    assert "moved_include" in list_reasons(setup)
    document = import_setup(setup)
    assert make_patch(document, fix_config(document, "two choices"), setup, "main").diff.startswith(b"--- a/sites/shop.conf\n")


@pytest.mark.parametrize("pattern", ["/srv/snippets/shop.conf", "/srv/snippets/*.conf"])
def test_an_include_finds_neither_its_own_file_nor_any_neighbour(pattern, tmp_path):
    write_files(tmp_path, {"shop.conf": f"include {pattern};\n{SITE}", "blog.conf": SITE.replace("shop", "blog")})
    setup = read_proxy_setup(str(tmp_path / "shop.conf"), None)
    assert setup.configuration.names() == ["shop"]
    assert "not_included" in list_reasons(setup)


def test_traefik_routers_in_json_without_their_services_are_named_as_the_cause():
    with pytest.raises(Mistake, match="no HTTP or TCP services"):
        upload_zip({"dynamic.yml": '{\n  "http": {"routers": {"web": {"rule": "Path(`/`)", "service": "web@docker"}}}\n}\n'})


@pytest.mark.parametrize("text", ["http { include apps/*.conf; }", "import apps/*.conf\n"])
def test_a_refusal_names_the_include(text):
    with pytest.raises(Mistake, match=r"apps/\*\.conf"):
        read(text)


def test_a_likely_host_beside_an_unread_include_gets_no_upstream_block():
    text = "http {\n%s\nserver {\nlocation / {\nproxy_pass https://shop.example;\n}\n}\n}\n"
    setups = [read(text % "include a.conf;"), read(text % "")]
    assert ["taken_for_host" in list_reasons(setup) for setup in setups] == [True, False]
    assert [any(directive.scope == "move" for directive in setup.selection.directives) for setup in setups] == [False, True]


def test_a_backend_without_servers_is_listed_and_leaves_the_verdict_whole():
    front = "frontend web\n bind :80\n use_backend page if { path /a }\n default_backend shop\nlisten stats\n bind :81\n stats enable\n"
    setup = read(front + "backend page\n errorfile 503 /a\nbackend old\nbackend shop\n server a 10.0.0.1:80\n")
    document = combined(Options(), None, None, setup).document
    assert [(pool.name, pool.reason) for pool in document.pools.skipped] == [("page", "no_servers")]
    assert [(warning.template, warning.values["name"]) for warning in warn_of_skipped(document)] == [(_NO_SERVERS, "page")]
    assert Overview(document, ["shop"], {0: document}, {}).is_whole


def test_clusters_that_lead_back_into_envoy_are_no_pools():
    def at(host, port):
        return {"socket_address": {"address": host, "port_value": port}}

    addresses = {
        "admin": at("127.0.0.1", 9901),
        "inner": {"envoy_internal_address": {"server_listener_name": "inner"}},
        "local": at("127.0.0.1", 80),
        "remote": at("10.0.0.1", 9901),
    }
    clusters = [
        {"name": name, "load_assignment": {"endpoints": [{"lb_endpoints": [{"endpoint": {"address": address}}]}]}}
        for name, address in addresses.items()
    ]
    routes = [{"match": {"prefix": f"/{name}"}, "route": {"cluster": name}} for name in addresses]
    manager = {"route_config": {"virtual_hosts": [{"domains": ["*"], "routes": routes}]}}
    resources = {"clusters": clusters, "listeners": [{"filter_chains": [{"filters": [{"typed_config": manager}]}]}]}
    survey = read(yaml.safe_dump({"admin": {"address": at("0.0.0.0", 9901)}, "static_resources": resources})).survey
    assert ([pool.name for pool in survey.used], list(survey.serverless), survey.unused) == (["local", "remote"], ["admin", "inner"], [])


@pytest.mark.parametrize(
    ("text", "warns"),
    [
        ("{\n{$LINE}\n}\n:80 {\nreverse_proxy a:1\n}\n", False),
        ("{$SITE}\nreverse_proxy a:1\n", False),
        (":80 {\n{$LINE}\nreverse_proxy a:1\n}\n", True),
        (":80 {\nreverse_proxy a:1 {\n{$LINE}\n}\n}\n", True),
    ],
)
def test_a_caddy_line_from_the_environment_warns_where_it_can_matter(text, warns):
    assert list_reasons(read(text)) & {"unknown", "variable_line"} == ({"variable_line"} if warns else set())


def test_the_report_without_a_log_has_the_routes_that_are_simulated():
    setup = read(
        UPSTREAM + "server { location / { proxy_pass http://shop; } location /a { proxy_pass http://shop; proxy_read_timeout 5s; } }"
    )
    imported = proxies.report_of(combined(Options(), None, None, setup).document, str)
    assert set(setup.report(str)["warnings"]) <= set(imported["warnings"])
    assert "route" in {row["directive"] for row in setup.report(str)["directives"] if row["status"] == "used"}


def test_a_large_traefik_file_with_its_services_last_is_recognised():
    routers = "".join(f"    r{number}:\n      rule: Host(`h{number}.example`)\n      service: shop\n" for number in range(7000))
    text = f"http:\n  routers:\n{routers}  services:\n    shop:\n      loadBalancer:\n        servers: [{{url: 'http://a'}}]\n"
    assert len(text) > 400_000 and proxies.product_of(io.BytesIO(text.encode())) == product_in(text) == "traefik"


@pytest.mark.parametrize(
    ("template", "lines"),
    [
        (SITE.replace("server {\n", "server {\n%s;\n"), ["msie_padding off", "max_ranges 1", "if_modified_since off", "read_ahead 0"]),
        ("global\n %s\nbackend b\n server s 10.0.0.1:80\n", ["maxcompcpuusage 50", "noepoll", "profiling.tasks on", "cluster-secret a"]),
    ],
    ids=["nginx", "haproxy"],
)
def test_harmless_directives_of_the_manuals_are_known(template, lines):
    assert not [line for line in lines if "unknown" in list_reasons(read(template % line))]
    assert "unknown" in list_reasons(read(template % "invented on"))
