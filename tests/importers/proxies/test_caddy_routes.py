"""Caddy's pools and its choice of a route. tests/validation/routing compares many more cases with the real proxy."""

import pytest

from simulator.importers.proxies.caddy.selection import Configuration
from simulator.importers.proxies.routing import Kind, Request

pytestmark = pytest.mark.slow

OWN = "own response"


def parse(text):
    return Configuration(text.replace("; ", "\n").replace("proxy ", "reverse_proxy "), None, {})


def list_outcomes(configuration, target="/", host="shop.test", method="GET"):
    choice = configuration.choose_route(Request(host, target, method))
    return sorted(route.pool for route in choice.routes) + [OWN] * choice.may_answer


def test_handlers_with_other_servers_are_other_pools():
    configuration = parse("shop.test; proxy /a a b; proxy /b a c; proxy /c a; proxy a b")
    assert [(route.pool, route.position) for route in configuration.list_routes()] == [("a+b", 0), ("a+c", 0), ("a", 0), ("a+b", 1)]


def test_a_name_that_is_looked_up_is_a_pool_for_each_port():
    configuration = parse("shop.test; proxy /a {; dynamic a app 80; }; proxy {; dynamic a app 81; }")
    assert configuration.names() == ["app", "app+81"]


def test_routes_have_the_users_words_and_a_kind():
    site = "shop.test {; handle_path /api/* {; proxy a; }; @post method POST; proxy @post a; proxy /healthz a; proxy a; }"
    expected = [("/api/*", Kind.PREFIX), ("@post", Kind.SPECIFIC), ("/healthz", Kind.SIDE), ("/*", Kind.CATCH_ALL)]
    assert [(route.name, route.kind) for route in parse(site).list_routes()] == expected
    assert parse(site + "; blog.test {; proxy b; }").list_routes()[0].name == "shop.test/api/*"


def test_a_position_selects_the_settings_of_its_handler():
    configuration = parse("shop.test; proxy /api/* a {; lb_retries 1; }; proxy a {; lb_retries 2; }")
    selections = [configuration.select("a", position) for position in (0, 1, None)]
    assert [each.words[1] for own in selections for each in own.directives if each.words[0] == "lb_retries"] == ["1", "2", "2"]


def test_a_named_route_is_in_use_only_if_it_is_invoked():
    configuration = parse("&(x) {; proxy a; }; &(y) {; proxy b; }; shop.test {; invoke /api/* x; }")
    assert [route.pool for route in configuration.list_routes()] == ["a"]
    assert [list_outcomes(configuration, target) for target in ("/api/1", "/")] == [["a"], [OWN]]


def test_the_most_specific_site_on_the_port_is_chosen():
    configuration = parse(":443 {; proxy a; }; *.test {; proxy b; }; shop.test {; proxy c; }; shop.test:8443 {; proxy d; }")
    hosts = {"SHOP.test": "c", "blog.test": "b", "a.b.test": "a", "shop.test:8443": "d", "shop.test:9": "cd", "": "abcd"}
    assert {host: "".join(list_outcomes(configuration, host=host)) for host in hosts} == hosts


def test_an_address_from_the_environment_may_be_any_host():
    configuration = parse("{$DOMAIN:localhost} {; proxy a; }; blog.test {; proxy b; }")
    assert (list_outcomes(configuration), list_outcomes(configuration, host="blog.test")) == (["a"], ["b"])


@pytest.mark.parametrize(
    ("body", "expected"),
    [
        ("proxy a; proxy /api/* b; proxy /api/v1/* c", {"/": "a", "/API//x": "b", "/x/../api/v1/": "c", "/%61pi/": "b"}),
        ("route {; proxy a; proxy /api/* b; }", {"/api/x": "a"}),
        ("proxy /api/* a; handle {; proxy b; }", {"/api/x": "b"}),
        ("handle /a* {; header X 1; }; handle {; proxy a; }; proxy b", {"/a": "b", "/x": "a"}),
        ("handle_path /api/* {; proxy /v1 a; proxy b; }", {"/api/v1": "a", "/api/x": "b", "/v1": OWN}),
        ("proxy /new/* a; rewrite /old* /new{path}; rewrite /new/* /gone", {"/old": "a", "/new/x": OWN}),
        ("uri /api/* strip_prefix /api; proxy /api/* a", {"/api/x": "a"}),
        ("@m {; path *.js; not query v=*; }; proxy @m a; proxy b", {"/x/a.js": "a", "/a.js?v=1": "b"}),
        ("@m path_regexp ^/(a+)+$; proxy @m a; proxy b", {"/aa": "a", "/" + "a" * 200 + "!": "b"}),
        ("proxy a; redir /old /new; respond /ok 200; file_server", {"/old": OWN, "/ok": OWN, "/x": "a"}),
    ],
)
def test_directives_run_in_caddys_order(body, expected):
    configuration = parse(f"shop.test {{; {body}; }}")
    assert {target: "".join(list_outcomes(configuration, target)) for target in expected} == expected
    assert configuration.list_unevaluated() == []


def test_the_global_option_changes_the_order():
    assert list_outcomes(parse("{; order respond last; }; shop.test {; respond 404; proxy a; }")) == ["a"]


@pytest.mark.parametrize(
    ("body", "target", "outcomes", "directive"),
    [
        ("@m header X-Beta 1; proxy @m a; proxy b", "/", ["a", "b"], "header"),
        ("php_fastcgi a; file_server", "/logo.png", ["a", OWN], "php_fastcgi"),
        ("try_files {path} /index.html; proxy /api/* a; file_server", "/api/x", ["a", OWN], "try_files"),
        ("rewrite * /{header.X}; proxy /a a; proxy b", "/", ["a", "b"], "rewrite"),
        ("file_server; handle_errors {; proxy a; }", "/", ["a", OWN], "handle_errors"),
        ("import elsewhere; proxy a", "/", ["a", OWN], "import"),
    ],
)
def test_what_is_not_evaluated_is_reported(body, target, outcomes, directive):
    configuration = parse(f"shop.test {{; {body}; }}")
    assert list_outcomes(configuration, target) == outcomes
    (rule,) = configuration.choose_route(Request("shop.test", target)).unevaluated
    assert (rule.directive, [rule]) == (directive, configuration.list_unevaluated())


def test_a_script_goes_to_php():
    assert list_outcomes(parse("shop.test; php_fastcgi a; file_server"), "/admin/index.php?a=1") == ["a"]


@pytest.mark.parametrize(
    "text",
    [
        "&(x) {; uri replace a aa; invoke x; invoke x; }; shop.test {; @m file; invoke @m x; proxy a; }",
        "; ".join(["shop.test", *(f"@m{n} header X {n}; uri @m{n} replace a a{n}a" for n in range(30)), "proxy a"]),
    ],
)
def test_the_search_ends_whatever_the_rules_do(text):
    assert "a" in list_outcomes(parse(text), "/a")
