"""The route that NGINX chooses, where a request or the file leaves something open. tests/validation/routing has the real proxy."""

import pytest

from simulator.importers.proxies.nginx.patterns import Pattern
from simulator.importers.proxies.nginx.selection import Configuration
from simulator.importers.proxies.routing import Kind, Request

pytestmark = pytest.mark.slow

POOLS = "".join(f"upstream {name} {{ server 10.0.0.{number}:80; }}\n" for number, name in enumerate("abc", 1))
TO_A, TO_B = "location / { proxy_pass http://a; }", "location / { proxy_pass http://b; }"


def parse(text):
    return Configuration(POOLS + text, None, {})


def choose(text, host="shop.test", target="/x", method="GET"):
    """The pools, whether NGINX may respond itself, and the directives that leave it open."""
    choice = parse(text).choose_route(Request(host, target, method))
    return "".join(sorted(route.pool for route in choice.routes)), choice.may_answer, {rule.directive for rule in choice.unevaluated}


@pytest.mark.parametrize("name", ["shop.test", "_"])
def test_a_redirect_on_port_80_does_not_hide_the_site(name):
    text = (
        f"server {{ listen 80; server_name shop.test; return 301 https://$host; }} server {{ listen 443 ssl; server_name {name}; {TO_A} }}"
    )
    assert choose(text) == ("a", True, set())
    assert choose(text, "shop.test:443") == ("a", False, set())
    assert choose(text, "shop.test:80") == ("", True, set())


def test_a_named_server_wins_over_the_default_of_another_port():
    text = f"server {{ listen 8081; {TO_B} }} server {{ listen 80; server_name shop.test; {TO_A} }}"
    assert choose(text) == ("a", False, set())
    assert choose(text, "other.test") == ("ab", False, {"listen"})
    assert choose(text, "")[0] == "ab"


@pytest.mark.parametrize(
    ("body", "expected"),
    [
        ("if ($cookie_beta) { proxy_pass http://b; }", ("ab", False, {"if"})),
        ("if ($http_origin) { add_header Vary Origin; }", ("a", False, set())),
        ("proxy_cache pages;", ("a", True, {"proxy_cache"})),
        ("auth_request /auth;", ("a", True, {"auth_request"})),
        ("allow 10.0.0.0/8; deny all;", ("a", True, {"allow"})),
        ("include more.conf;", ("a", True, {"include"})),
        ("access_by_lua_block { check() }", ("a", True, {"access_by_lua_block"})),
        ("rewrite_by_lua_file x.lua;", ("ac", True, {"rewrite_by_lua_file"})),
        ("rewrite ^ /$http_x_path last;", ("ac", True, {"rewrite"})),
        ("rewrite ^/((?!a).)*$ /c last;", ("ac", False, {"rewrite"})),
        ("try_files /maintenance.html /c;", ("ac", False, {"try_files"})),
    ],
)
def test_what_is_not_evaluated_is_reported(body, expected):
    text = f"server {{ location / {{ {body} proxy_pass http://a; }} location /c {{ proxy_pass http://c; }} }}"
    assert choose(text) == expected
    assert {rule.directive for rule in parse(text).list_unevaluated()} == expected[2]


def test_a_cache_does_not_answer_a_post():
    assert choose(f"proxy_cache pages; server {{ {TO_A} }}", method="POST") == ("a", False, set())


def test_split_clients_gives_each_pool_its_share():
    text = "split_clients $request_id $pool { 5% b; 15% b; * a; } server { location / { proxy_pass http://$pool; } }"
    assert {route.pool: route.share for route in parse(text).list_routes()} == pytest.approx({"a": 0.8, "b": 0.2})
    assert choose(text) == ("ab", False, {"split_clients", "proxy_pass"})


def test_a_map_may_have_hundreds_of_pools():
    entries = "".join(f"site{number}.test 10.1.0.{number}:80;" for number in range(200))
    text = f"map $host $pool {{ {entries} }} server {{ location / {{ proxy_pass http://$pool; }} }}"
    assert choose(text, "site199.test") == ("10.1.0.199:80", False, set())
    assert choose(text) == ("", True, set())


def test_the_method_chooses_among_the_upstreams_that_are_named_after_it():
    upstreams = "".join(f"upstream to_{name} {{ server 192.0.2.1; }}" for name in ("GET", "POST", "db"))
    configuration = parse(upstreams + "server { location / { proxy_pass http://to_$request_method; } }")
    assert [route.pool for route in configuration.list_routes()] == ["to_GET", "to_POST"]
    assert [route.pool for route in configuration.choose_route(Request("shop.test", "/", "POST")).routes] == ["to_POST"]


def test_a_stream_is_chosen_by_its_port():
    text = "stream { server { listen 5432; proxy_pass a; } server { listen 6379; proxy_pass b; } }"
    assert [route.name for route in parse(text).list_routes()] == [":5432", ":6379"]
    assert (choose(text, "db:6379", "", "")[:2], choose(text, "", "", "")[:2]) == (("b", False), ("ab", False))


@pytest.mark.parametrize(("status", "kind"), [("418", Kind.SPECIFIC), ("543", Kind.SPECIFIC), ("502 =200", Kind.SIDE)])
def test_an_inherited_error_page_for_a_status_of_ones_own_gets_ordinary_requests(status, kind):
    text = f"""
    error_page {status} @api;
    server {{
      location / {{ proxy_pass http://a; }}
      location /api {{ return {status[:3]}; }}
      location @api {{ proxy_pass http://a; }} }}"""
    assert [route.kind for route in parse(text).list_routes()] == [Kind.CATCH_ALL, kind]


def test_routes_have_the_users_names_and_a_kind():
    text = """
    map $cookie_beta $pool { default a; 1 b; }
    server { server_name shop.test; error_page 502 = @down;
      location / { try_files $uri @app; }
      location @app { proxy_pass http://$pool; }
      location /api/ { proxy_pass http://a; }
      location = /healthz { proxy_pass http://a; }
      location @down { proxy_pass http://c; } }
    server { server_name blog.test; location ~ \\.php$ { proxy_pass http://c; } }"""
    assert [(route.pool, route.position, route.name, route.kind) for route in parse(text).list_routes()] == [
        ("a", 0, "shop.test @app", Kind.CATCH_ALL),
        ("b", 0, "shop.test @app", Kind.SPECIFIC),
        ("a", 1, "shop.test/api/", Kind.PREFIX),
        ("a", 2, "shop.test = /healthz", Kind.SIDE),
        ("c", 0, "shop.test @down", Kind.SIDE),
        ("c", 1, "blog.test ~ \\.php$", Kind.SPECIFIC),
    ]


@pytest.mark.parametrize("source", ["^(a+)+b|c", "^(?=a)" + "a*" * 20 + "b", "^(?=a)" + "a?" * 60 + "a" * 60 + "b", "(?x)(?=a)(a+) +b"])
def test_a_pattern_that_could_backtrack_for_long_is_not_run_that_way(source):
    pattern, text = Pattern(source), "a" * 100 + "c"
    assert pattern.matches(text) is (True if source.endswith("|c") else None)
    assert pattern.capture(text)["1"] is None


def test_conditions_that_multiply_give_up_with_every_route():
    forks = "".join(f"if ($http_x{number}) {{ rewrite ^(.*) $1/{number}; }}" for number in range(60))
    assert choose(f"server {{ {forks} {TO_A} location /c {{ proxy_pass http://c; }} }}")[:2] == ("ac", True)
