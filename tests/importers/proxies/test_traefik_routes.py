"""Traefik's routes. tests/validation/routing compares the choices on one entry point with those of the real proxy."""

import pytest
import yaml

from simulator.importers.proxies.routing import Kind, Request
from simulator.importers.proxies.traefik.selection import Configuration

pytestmark = pytest.mark.slow

SERVICES = {name: {"loadBalancer": {"servers": [{"url": "http://10.0.0.1"}]}} for name in ("web", "api")}
MIDDLEWARES = {
    "secure": {"redirectScheme": {"scheme": "https"}},
    "login": {"basicAuth": {"users": ["a:b"]}},
    "moved": {"redirectRegex": {"regex": "^http://old.example.com/.*", "replacement": "https://example.com/"}},
    "twice": {"retry": {"attempts": 2}},
    "loop": {"chain": {"middlewares": ["loop", "login"]}},
}


def router(rule, service="api", **options):
    return {"rule": rule, "service": service, **options}


def parse(*routers, tcp=()):
    def number(listed):
        return {f"r{index}": each for index, each in enumerate(listed)}

    document = {"http": {"routers": number(routers), "services": SERVICES, "middlewares": MIDDLEWARES}}
    if tcp:
        document["tcp"] = {"routers": number(tcp), "services": {"web": {"loadBalancer": {"servers": [{"address": "10.0.0.2:443"}]}}}}
    return Configuration(yaml.safe_dump(document, sort_keys=False), None)


def choose(configuration, target="/", host="example.com"):
    """The pools, with None for the proxy's own response, and the directives that are reported."""
    choice = configuration.choose_route(Request(host, target))
    assert set(choice.unevaluated) <= set(configuration.list_unevaluated())
    return [route.pool for route in choice.routes] + [None] * choice.may_answer, [rule.directive for rule in choice.unevaluated]


@pytest.mark.parametrize(
    ("host", "options", "kind"), [("old", {}, Kind.SIDE), ("old", {"tls": {}}, Kind.CATCH_ALL), ("new", {}, Kind.CATCH_ALL)]
)
def test_a_router_that_redirects_gets_no_ordinary_requests(host, options, kind):
    routes = parse(router(f"Host(`{host}.example.com`)", middlewares=["moved"], **options)).list_routes()
    assert [route.kind for route in routes] == [kind]


def test_routes_are_named_by_their_rules_and_have_their_own_middlewares():
    configuration = parse(
        router("Host(`a.example.com`) && PathPrefix(`/v1`)", middlewares=["twice"]),
        router("Host(`b.example.com`)"),
        router("PathPrefix(`/dashboard`)", "api@internal"),
    )
    assert [route[:4] for route in configuration.list_routes()] == [
        ("api", 0, "a.example.com/v1", Kind.PREFIX),
        ("api", 1, "b.example.com", Kind.CATCH_ALL),
    ]
    selections = [configuration.select("api", position) for position in (0, 1, None)]
    assert [any(each.words == ["retry"] for each in selection.directives) for selection in selections] == [True, False, False]


@pytest.mark.parametrize(
    ("options", "expected"),
    [
        (router("Path(`/a/{id:[0-9]+}`)"), (["api"], [])),
        (router("Path(`/a/{id:[0-9]+}`)", ruleSyntax="v3"), (["web"], [])),
        (router("HostRegexp(`{name:[a-z]+}.com`)"), (["api"], [])),
        (router("PathRegexp(`^/a/[0-9]{2}$`)"), (["api"], [])),
        (router("PathPrefix(`/a`)", priority=-1), (["web"], [])),
        (router("PathPrefix(`/a`)", priority=15), (["web", "api"], [])),
        (router("PathPrefix(`/b`) && ClientIP(`10.0.0.1`)"), (["web"], [])),
        (router("PathPrefix(`/a`) && ClientIP(`10.0.0.1`)"), (["web", "api"], ["rule"])),
        (router("PathPrefix(`/a`) &&"), (["web", "api"], ["rule"])),
        (router("(" * 500 + "PathPrefix(`/a`)" + ")" * 500), (["web", "api"], ["rule"])),
        (router("PathPrefix(`/a`)", middlewares=["loop"]), (["api", None], ["middlewares"])),
        (router("PathPrefix(`/a`)", "api@internal"), ([None], [])),
        (router("PathPrefix(`/a`)", tls={}), (["web", "api"], ["entryPoints"])),
    ],
)
def test_a_router_competes_with_the_catch_all(options, expected):
    assert choose(parse(router("PathPrefix(`/`)", "web"), options), "/a/42") == expected


def test_a_redirect_to_https_does_not_hide_the_secure_router():
    plain = router("Host(`example.com`)", entryPoints=["web"], middlewares=["secure"])
    configuration = parse(plain, router("Host(`example.com`)", entryPoints=["websecure"], tls={}))
    assert len(configuration.list_routes()) == 1
    assert choose(configuration) == (["api"], [])


def test_tcp_routers_get_requests_by_their_server_name():
    tcp = [router("HostSNI(`tls.example.com`)", "web", tls={"passthrough": True}), router("HostSNI(`*`)", "web", entryPoints=["mysql"])]
    configuration = parse(router("Host(`example.com`)"), tcp=tcp)
    assert [choose(configuration, host=host)[0] for host in ("example.com", "tls.example.com")] == [["api"], ["web@tcp"]]
