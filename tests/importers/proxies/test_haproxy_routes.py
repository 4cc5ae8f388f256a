"""HAProxy's routes. tests/validation/routing compares the choices for plain HTTP with those of the real proxy."""

import pytest

from simulator.importers.proxies.haproxy.selection import Configuration
from simulator.importers.proxies.routing import Kind, Request
from simulator.scenarios.mistake import Mistake

pytestmark = pytest.mark.slow

DEFAULTS = "defaults\n mode http\n"


def parse(*lines, pools=("web", "api", "other"), root=None):
    """The first of `lines` is line 3."""
    backends = "".join(f"backend {pool}\n server s 10.0.0.1:80\n" for pool in pools)
    return Configuration(DEFAULTS + "\n".join(lines) + "\n" + backends, root, {})


def choose(configuration, target="/", host="example.com", method="GET"):
    """The pools, with None for the proxy's own response, and the lines that are reported."""
    choice = configuration.choose_route(Request(host, target, method))
    assert set(choice.unevaluated) <= set(configuration.list_unevaluated())
    return [route.pool for route in choice.routes] + [None] * choice.may_answer, [rule.line for rule in choice.unevaluated]


def test_routes_are_named_and_classified_by_their_conditions():
    configuration = parse(
        "frontend f",
        "acl is_api hdr(host) -i api.example.com",
        "use_backend api if is_api { path_beg /v1 }",
        "use_backend api if is_api",
        "use_backend api if METH_POST { path /export }",
        "use_backend other if { path /healthz }",
        "use_backend other if { hdr(x-beta) -m found }",
        "default_backend web",
    )
    assert [route[:4] for route in configuration.list_routes()] == [
        ("api", 0, "api.example.com/v1", Kind.PREFIX),
        ("api", 1, "api.example.com", Kind.CATCH_ALL),
        ("api", 2, "POST /export", Kind.SPECIFIC),
        ("other", 0, "/healthz", Kind.SIDE),
        ("other", 1, "{ hdr(x-beta) … }", Kind.SPECIFIC),
        ("web", 0, "/", Kind.CATCH_ALL),
    ]


def test_a_route_takes_the_settings_of_its_frontend():
    configuration = parse("frontend a", "maxconn 10", "use_backend web if { path /a }", "frontend b", "maxconn 20", "default_backend web")
    selections = [configuration.select("web", position) for position in (0, 1, None)]
    assert [each.words[1] for selection in selections for each in selection.directives if each.words[0] == "maxconn"] == ["10", "20", "20"]


def test_what_only_responds_by_itself_has_no_route():
    configuration = parse(
        "listen stats\n bind :8404\n stats uri /",
        "frontend plain\n bind :80\n redirect scheme https if !{ ssl_fc }\n default_backend other",
        "frontend secure\n bind :443 ssl crt a.pem\n use_backend closed if { path /a }\n use_backend empty if { path /b }",
        "default_backend web\n backend empty\n backend closed\n http-request deny\n server s 10.0.0.1:80",
    )
    assert [route.pool for route in configuration.list_routes()] == ["web"]
    assert [choose(configuration, path)[0] for path in ("/", "/a", "/b")] == [["web"], [None], [None]]


def test_a_redirect_to_https_does_not_hide_the_secure_listener():
    configuration = parse(
        "frontend f", "bind :80", "bind :443 ssl", "http-request redirect scheme https unless { ssl_fc }", "default_backend web"
    )
    assert choose(configuration) == (["web"], [])


def test_frontends_that_disagree_give_both_routes_but_a_database_port_gets_no_http():
    configuration = parse(
        "frontend a\n bind :80\n default_backend web",
        "frontend b\n bind :8080\n use_backend api if { path_beg /api }",
        "listen database\n mode tcp\n bind :5432\n server s 10.0.0.2:5432",
    )
    assert choose(configuration, "/") == (["web"], [])
    assert choose(configuration, "/api") == (["web", "api"], [4, 7])
    assert configuration.list_routes()[-1][:3] == ("database", 0, "database")


def test_the_server_name_of_a_tcp_connection_is_the_host():
    configuration = parse(
        "frontend f\n mode tcp\n bind :8443\n tcp-request content accept if { req.ssl_hello_type 1 }",
        "use_backend api if { req.ssl_sni -i api.example.com }\n default_backend web",
    )
    assert [choose(configuration, host=host)[0] for host in ("API.example.com:8443", "example.com", "")] == [
        ["api"],
        ["web"],
        ["api", "web"],
    ]


@pytest.mark.parametrize(
    ("rule", "expected"),
    [
        ("use_backend api if { src 10.0.0.0/8 }", (["api", "web"], [4])),
        ("use_backend api if { src 10.0.0.0/8 } { path /b }", (["web"], [])),
        ("use_backend api if { src 10.0.0.0/8 } or { path /a }", (["api"], [])),
        ("use_backend api if { path_beg -f /etc/haproxy/absent.lst }", (["api", "web"], [4])),
        ('use_backend api if { hdr(host) "${DOMAIN}" }', (["api", "web"], [4])),
        ("use_backend api if { path_reg ^/(?!b) }", (["api", "web"], [4])),
        ("use_backend a%[path,map(/etc/haproxy/absent.map)]", (["api", "web"], [4])),
        ("http-request set-var(txn.a) src\n use_backend api if { var(txn.a) -m found }", (["api", "web"], [4])),
        ("http-request allow if { src 10.0.0.0/8 }\n http-request deny", (["web", None], [4])),
        ("http-request cache-use pages", (["web", None], [4])),
        (".if defined(A)\n use_backend api\n.else\n use_backend other\n.endif", (["api", "other", "web"], [5, 7])),
    ],
)
def test_what_is_not_evaluated_is_reported_and_not_guessed(rule, expected):
    assert choose(parse("frontend f", rule, "default_backend web"), "/a") == expected


def test_a_map_is_read_by_the_end_of_its_path_and_only_below_the_folder(tmp_path):
    (tmp_path / "inner").mkdir()
    (tmp_path / "hosts.map").write_text("api.example.com api\n")
    lines = ("frontend f", "use_backend %[req.hdr(host),lower,map(../hosts.map,web)]")
    found, outside = parse(*lines, root=tmp_path), parse(*lines, root=tmp_path / "inner")
    assert {route.pool: route.name for route in found.list_routes()} == {"api": "api.example.com", "web": "web"}
    assert choose(found, host="API.example.com") == (["api"], [])
    assert choose(outside) == (["api", "other", "web", None], [4])


@pytest.mark.parametrize(
    ("rules", "used", "assumed"),
    [
        (["use_backend %[ssl_fc_sni,map(absent.map,-),concat(-p2p)]"], {"a-p2p"}, {"a-p2p"}),
        (["use_backend %[src]-%[src]"], {"a-p2p", "be-a"}, {"a-p2p", "be-a"}),
        (["http-request set-var(txn.a) src", "use_backend %[str(BE),lower,concat(-,txn.a)]"], {"be-a"}, {"be-a"}),
        (["http-request set-var-fmt(txn.a) be-%[src]", "use_backend %[var(txn.a)]"], {"be-a"}, {"be-a"}),
        (["http-request set-var(txn.a) str(web) if { src 10.0.0.1 }", "use_backend %[var(txn.a,be-a)]"], {"web", "be-a"}, set()),
        (["http-request set-var(txn.a) var(txn.a),concat(p2p)", "use_backend %[var(txn.a)]"], {"a-p2p", "be-a", "web"}, None),
        (["http-request set-var(txn.a) str(web)", "http-request lua.pick", "use_backend %[var(txn.a)]"], {"a-p2p", "be-a", "web"}, None),
        (["use_backend %[path,map(absent.map)]", "default_backend web"], {"a-p2p", "be-a", "web"}, {"a-p2p", "be-a"}),
        (["use_backend be-%[hdr(host)] if { src 10.0.0.1 }"], {"be-a"}, set()),
    ],
)
def test_a_computed_name_uses_the_backends_that_fit_and_warns_of_those_that_only_fit(rules, used, assumed):
    configuration = parse("frontend f", *rules, pools=("a-p2p", "be-a", "web"))
    assert {route.pool for route in configuration.list_routes()} == used
    warned = {pool for pool in used if any(found.reason == "assumed_in_use" for found in configuration.select(pool).findings)}
    assert assumed is None or warned == assumed


def test_a_hostile_regular_expression_is_matched_in_linear_time():
    assert choose(parse("frontend f", "use_backend api if { path_reg ^/(a+)+$ }"), f"/{'a' * 5000}b") == ([None], [])


def test_a_variable_that_doubles_is_given_up():
    rules = ["http-request set-var-fmt(txn.a) x%[var(txn.a)]%[var(txn.a)]"] * 60
    configuration = parse("frontend f", *rules, "use_backend api if { var(txn.a) -m beg x }")
    assert not configuration.choose_route(Request("a", "/")).is_decided


def test_too_many_computed_names_are_refused():
    with pytest.raises(Mistake) as error:
        parse("frontend f", *["use_backend x%[hdr(a)] if { path /a }"] * 1000, pools=[f"p{number}" for number in range(600)])
    assert error.value.status == 413


def test_a_selection_does_not_grow_with_the_file():
    def parse_sites(count):
        rules = (
            f"use_backend p{number // 10} if {{ hdr(host) h{number // 10} }} {{ path_beg /{number % 10}/ }}" for number in range(count)
        )
        return parse("frontend f", *rules, pools=[f"p{number}" for number in range(count // 10)])

    small, large = parse_sites(500), parse_sites(5000)
    assert len(large.list_routes()) == 5000
    assert len({(len(each.directives), len(each.findings)) for each in (small.select("p7"), large.select("p7"))}) == 1
    assert large.choose_route(Request("h499", "/9/a")).routes == (large.list_routes()[-1],)
