"""Each route of a pool is simulated with its own settings, keeps its own choices in a patch, and is read back as patched."""

import json

import pytest

from simulator.importers import proxies
from simulator.importers.proxies.patching.patch import make_patch
from simulator.importers.proxies.patching.record import record_patch
from simulator.importers.proxies.pool_routes import MAX_ASSUMED
from simulator.importers.proxies.read_back import read_back
from simulator.scenarios.document import merged, parse
from simulator.scenarios.mistake import Mistake
from tests.importers.proxies.patching import fix_config, import_file, patch_file
from tests.importers.proxies.reading import drop_names, read, scenario
from tests.importers.proxies.sites import envoy, haproxy, traefik

pytestmark = pytest.mark.slow

POOL = "upstream app {\n  server a:80;\n  server b:80;\n}\n"
CONNECTS = {"retry_policy": {"retry_on": "connect-failure", "num_retries": 1}}


def nginx(routes):
    blocks = (f"  location {path} {{\n    proxy_pass http://app;\n    {own}\n  }}\n" for path, own in routes.items())
    return f"{POOL}server {{\n{''.join(blocks)}}}\n"


def caddy(routes):
    handlers = (f"\treverse_proxy {path}* a:80 b:80 {{\n\t\t{own}\n\t}}\n" for path, own in routes.items())
    return f":80 {{\n{''.join(handlers)}}}\n"


def caddy_timeout(seconds):
    return f"transport http {{\n\t\t\tresponse_header_timeout {seconds}s\n\t\t}}"


# The main route, one with a long timeout, one with its own retries, and one like the main route.
SITES = {
    "nginx": nginx({"/export/": "proxy_read_timeout 300s;", "/pay/": "proxy_next_upstream off;", "/api/": "", "/": ""}),
    "caddy": caddy({"/export/": caddy_timeout(300), "/pay/": "lb_retries 1", "/api/": "", "/": ""}),
    "envoy": envoy({"/export/": {"retry_policy": {"per_try_timeout": "300s"}}, "/pay/": CONNECTS, "/api/": {}, "/": {}}),
}
ROUTERS = [{"rule": "PathPrefix(`/pay/`)", "middlewares": ["retry"]}, {"rule": "PathPrefix(`/api/`)"}, {"rule": "PathPrefix(`/`)"}]
TRAEFIK = traefik(ROUTERS, {"retry": {"retry": {"attempts": 2}}})


def list_options(config, name):
    return [route["retries"].get(name) for route in (config, *config.get("routes", ()))]


def read_route(text, name, option):
    """As the file has it, for the route whose name has this path."""
    setup = read(text)
    [route] = [route for route in setup.configuration.list_routes() if name in route.name]
    return setup.follow_route(route.position).derive().options.get(option)


@pytest.mark.parametrize("product", SITES)
def test_without_a_log_every_route_gets_requests(product):
    document, _setup = import_file(SITES[product])
    assert [(request_class.route, request_class.share) for request_class in document.options.classes] == [(0, 4), (1, 1), (2, 1)]
    assert list_options(document.config, "try_timeout_ms")[1] == 300_000
    assert [route.positions for route in document.proxy.routes] == [[3, 2], [0], [1]]
    main, export, pay = document.proxy.names.routes
    assert (main.endswith("(+1)"), "/export/" in export, "/pay/" in pay) == (True, True, True)
    assert document.proxy.reports("assumed_routes") and not document.proxy.reports("other_route")
    assert "export" not in json.dumps(drop_names(document))


@pytest.mark.parametrize(
    "text",
    [
        nginx({"/api/": "proxy_read_timeout 1m;", "/": ""}),
        nginx({"= /healthz": "proxy_read_timeout 1s;", "/": ""}),
        haproxy(frontend="use_backend app if { path_beg /api/ }\n  default_backend app"),
    ],
    ids=["equal settings", "side route", "settings of the backend"],
)
def test_routes_that_are_alike_need_no_classes(text):
    document, _setup = import_file(text)
    assert (document.options.classes, document.options.routes, document.proxy.routes) == ([], [], [])


def test_another_file_replaces_the_assumed_classes_but_not_those_of_the_user():
    assumed = import_file(SITES["nginx"])[0].document()
    assert import_file(nginx({"/": ""}), base=assumed)[0].options.classes == []
    own = import_file(SITES["nginx"], base=scenario(classes=[{"demand": 2}, {"demand": 3}]))[0].options
    assert ([request_class.demand for request_class in own.classes], own.routes) == ([2, 3], [])


def test_a_route_has_the_shorter_of_its_own_timeout_and_the_clients():
    text = envoy({"/export/": {"timeout": "60s"}, "/": {}})
    document, _setup = import_file(text, base=scenario(timeout_ms=30_000))
    assert [route.timeout_ms for route in document.options.list_routes()] == [15_000, 30_000]
    assert fix_config(document) == document.config


@pytest.mark.parametrize("product", SITES)
def test_a_route_keeps_its_own_choices_and_otherwise_follows(product, tmp_path):
    document, setup = import_file(SITES[product])
    config = fix_config(document, "attempt timeout")
    pay = list_options(document.config, "try_timeout_ms")[2]
    assert list_options(config, "try_timeout_ms") == [1500, 300_000, pay]
    patched = patch_file(document, config, setup, tmp_path)
    assert [read_route(patched, path, "retries.try_timeout_ms") for path in ("/api/", "/export/", "/pay/")] == [1500, 300_000, pay]


@pytest.mark.parametrize(
    ("text", "retries"),
    [
        (SITES["nginx"], [2, 2, 0]),
        (SITES["caddy"], [2, 2, 1]),
        (envoy({"/export/": {"timeout": "60s"}, "/pay/": CONNECTS, "/api/": {}, "/": {}}), [2, 2, 1]),
        (TRAEFIK, [2, 1]),
    ],
    ids=["nginx", "caddy", "envoy", "traefik"],
)
def test_new_retries_are_simulated_as_the_patched_file_has_them(text, retries, tmp_path):
    document, setup = import_file(text)
    config = fix_config(document, "retries")
    assert list_options(config, "retries") == retries
    assert read_back(document, config) == config
    patched = patch_file(document, config, setup, tmp_path)
    assert [read_route(patched, path, "retries.retries") for path in ("/api/", "/pay/")] == [2, retries[-1]]


@pytest.mark.parametrize(("site", "timeout"), [(nginx, "proxy_read_timeout 5s;"), (caddy, caddy_timeout(5))], ids=["nginx", "caddy"])
def test_the_timeout_of_a_route_that_was_not_simulated_stays(site, timeout, tmp_path):
    text = site({"/healthz": timeout, "/export/": "", "/": timeout})
    document, setup = import_file(text)
    patched = patch_file(document, fix_config(document, "attempt timeout"), setup, tmp_path)
    assert (read_route(patched, "/healthz", "retries.try_timeout_ms"), patched.count(b"1500ms")) == (5000, 1)


def test_a_config_that_misstates_a_route_gets_no_patch():
    document, setup = import_file(SITES["caddy"])
    config = fix_config(document, "retries")
    with pytest.raises(Mistake):
        make_patch(document, merged(config, {"routes": document.config["routes"]}), setup, "Caddyfile")


def test_a_file_with_another_route_is_refused():
    document, _setup = import_file(SITES["caddy"])
    with pytest.raises(Mistake):
        make_patch(document, fix_config(document, "retries"), read(SITES["caddy"].replace("300s", "200s")), "Caddyfile")


@pytest.mark.parametrize("product", ["nginx", "caddy"])
def test_a_second_fix_starts_from_the_patched_routes(product, tmp_path):
    document, setup = import_file(SITES[product])
    config = fix_config(document, "retries")
    patched = read(patch_file(document, config, setup, tmp_path))
    second = parse(document.document() | {"config": config, "proxy": record_patch(document, config).model_dump()})
    again = patch_file(second, fix_config(second, "connect timeout"), patched, tmp_path)
    assert [read_route(again, "/export/", f"retries.{name}") for name in ("retries", "connect_timeout_ms")] == [2, 250]


@pytest.mark.soak_except("200")
@pytest.mark.parametrize("routes", [200, 5000])
def test_many_routes_stay_within_the_limits(routes):
    text = nginx({f"/r{number}/": f"proxy_read_timeout {number + 61}s;" for number in range(routes - 1)} | {"/": ""})
    document = parse(proxies.apply(read(text), None))
    [left_out] = [found for found in document.proxy.report if found.reason == "routes_left_out"]
    assert (len(document.options.classes), left_out.values["count"]) == (MAX_ASSUMED, routes - MAX_ASSUMED)
    assert fix_config(document, "least connections")["routes"] == document.config["routes"]
