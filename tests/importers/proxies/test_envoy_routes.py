"""Envoy's choice of a route, by the rules of its API reference."""

import pytest
import yaml

from simulator.importers.proxies.envoy.options import derive
from simulator.importers.proxies.envoy.selection import Configuration
from simulator.importers.proxies.routing import Kind, Request
from simulator.scenarios.mistake import Mistake
from tests.importers.proxies.sites import envoy, patch

pytestmark = pytest.mark.slow

OWN = "own response"
ALL = {"prefix": "/"}


def to(cluster, match=ALL, **action):
    return {"match": match, "route": {"cluster": cluster, **action}}


def host(*routes, domains=("*",)):
    return {"domains": list(domains), "routes": list(routes)}


def chain(*hosts, names=(), **options):
    manager = {"name": "manager", "typed_config": {"route_config": {"virtual_hosts": list(hosts)}, **options}}
    return {"filters": [manager]} | ({"filter_chain_match": {"server_names": list(names)}} if names else {})


def listener(*chains, port=8080):
    return {"address": {"socket_address": {"port_value": port}}, "filter_chains": list(chains)}


def parse(*listeners, clusters="abcd", **bootstrap):
    resources = {"listeners": list(listeners), "clusters": [{"name": name, "lb_policy": "RANDOM"} for name in clusters]}
    return Configuration(yaml.safe_dump({"static_resources": resources, **bootstrap}))


def parse_routes(*routes, **options):
    return parse(listener(chain(host(*routes), **options)))


def list_outcomes(configuration, target="/", name="shop.test", method="GET"):
    choice = configuration.choose_route(Request(name, target, method))
    return [route.pool for route in choice.routes] + [OWN] * choice.may_answer


def test_domains_go_from_exact_over_suffix_and_prefix_to_any():
    domains = {"a": ["*"], "b": ["api.*", "api.shop.*"], "c": ["*.test"], "d": ["*.shop.test"], "e": ["api.shop.test"]}
    configuration = parse(listener(chain(*(host(to(pool), domains=own) for pool, own in domains.items()))), clusters=domains)
    names = {"API.shop.test": "e", "eu.shop.test": "d", "api.test": "c", "api.org": "b", ".test": "a", "eu.shop.test:8080": "a"}
    assert {name: "".join(list_outcomes(configuration, name=name)) for name in names} == names
    assert list_outcomes(configuration, name="") == list(domains)
    assert [route.name for route in configuration.list_routes()][::4] == ["/", "api.shop.test/"]


@pytest.mark.parametrize(
    ("match", "matching", "others"),
    [
        ({"prefix": "/api"}, ["/api", "/apix?a"], ["/API", "/x/api"]),
        ({"prefix": "/api", "case_sensitive": False}, ["/API/x"], ["/ap"]),
        ({"path": "/api"}, ["/api", "/api?a=1"], ["/api/"]),
        ({"path_separated_prefix": "/api"}, ["/api", "/api/x", "/api?a"], ["/apix"]),
        ({"safe_regex": {"regex": "/b[io]t|/apis?"}}, ["/bit", "/bot?a", "/api"], ["/bite", "/x/bit"]),
        ({"safe_regex": {"regex": "/(a+)+"}}, ["/aaa"], ["/" + "a" * 200 + "!"]),
        ({"path_match_policy": {"typed_config": {"path_template": "/v/{id}/{rest=**}"}}}, ["/v/1/a/b"], ["/v/1"]),
        (ALL | {"query_parameters": [{"name": "v", "string_match": {"exact": "2"}}]}, ["/?a&v=2"], ["/", "/?v=1&v=2"]),
        (ALL | {"query_parameters": [{"name": "v", "present_match": True}]}, ["/?v"], ["/?vv=1"]),
        (ALL | {"headers": [{"name": ":path", "suffix_match": "?a"}]}, ["/x?a"], ["/x"]),
        (ALL | {"headers": [{"name": ":authority", "string_match": {"prefix": "SHOP", "ignore_case": True}}]}, ["/"], []),
        (ALL | {"headers": [{"name": ":method", "exact_match": "GET", "invert_match": True}]}, [], ["/"]),
        ({"connect_matcher": {}}, [], ["/"]),
    ],
)
def test_the_first_route_that_matches_is_chosen(match, matching, others):
    configuration = parse_routes(to("a", match), to("b"))
    assert [list_outcomes(configuration, target) for target in (*matching, *others)] == [["a"]] * len(matching) + [["b"]] * len(others)
    assert configuration.list_unevaluated() == []


def test_an_unknown_method_leaves_both_routes():
    configuration = parse_routes(to("a", ALL | {"headers": [{"name": ":method", "string_match": {"exact": "POST"}}]}), to("b"))
    assert [list_outcomes(configuration, method=method) for method in ("POST", "GET", "")] == [["a"], ["b"], ["a", "b"]]


@pytest.mark.parametrize("field", [{"headers": [{"name": "x-beta"}]}, {"runtime_fraction": {"runtime_key": "k"}}, {"grpc": {}}])
def test_what_is_not_evaluated_is_reported(field):
    configuration = parse_routes(to("a", {"prefix": "/api"} | field), to("b"))
    assert (list_outcomes(configuration, "/api"), list_outcomes(configuration, "/")) == (["a", "b"], ["b"])
    (rule,) = configuration.choose_route(Request("", "/api")).unevaluated
    assert ([rule.directive], [rule]) == (list(field), configuration.list_unevaluated())


def test_redirects_direct_responses_and_unmatched_requests_reach_no_cluster():
    own = [{"match": {"path": "/old"}, "redirect": {"path_redirect": "/"}}, {"match": {"path": "/ok"}, "direct_response": {"status": 200}}]
    configuration = parse_routes(*own, to("a", {"prefix": "/o"}))
    assert [list_outcomes(configuration, target) for target in ("/old", "/ok", "/other", "/x")] == [[OWN], [OWN], ["a"], [OWN]]


def test_the_path_is_normalized_only_on_request():
    routes = to("a", {"path": "/a/b"}), to("b")
    assert list_outcomes(parse_routes(*routes), "//a/x/../b") == ["b"]
    assert list_outcomes(parse_routes(*routes, merge_slashes=True, normalize_path=True), "//a/x/../b") == ["a"]


def test_weighted_clusters_share_a_route():
    weights = [{"name": "a", "weight": 90}, {"name": "b", "weight": 10}, {"name": "c", "weight": 0}]
    configuration = parse_routes({"match": ALL, "route": {"weighted_clusters": {"clusters": weights}}})
    assert [(route.pool, route.share) for route in configuration.choose_route(Request("", "/")).routes] == [("a", 0.9), ("b", 0.1)]


def test_a_header_may_name_any_cluster():
    configuration = parse_routes({"match": ALL, "route": {"cluster_header": "x-pool"}})
    assert list_outcomes(configuration) == [*"abcd", OWN]


def test_port_and_server_name_choose_among_listeners_and_chains():
    tcp = {"filters": [{"name": "envoy.filters.network.tcp_proxy", "typed_config": {"cluster": "d"}}]}
    secure = listener(chain(host(to("a")), names=["*.test"]), chain(host(to("b"))), port=443)
    configuration = parse(secure, listener(chain(host(to("c")))), listener(tcp, port=6379))
    names = {"shop.test": "a", "shop.org": "b", "shop.test:8080": "c", "shop.test:6379": "d", "shop.test:9": "ac", "": "abc"}
    assert {name: "".join(list_outcomes(configuration, name=name)) for name in names} == names
    assert configuration.list_routes()[-1].name == ":6379"


def test_a_position_selects_the_settings_of_its_route():
    configuration = parse_routes(
        to("a", {"path": "/healthz"}, timeout="1s"), to("a", {"prefix": "/x"}, timeout="2s"), to("a", timeout="3s")
    )
    assert [(route.position, route.kind) for route in configuration.list_routes()] == [
        (0, Kind.SIDE),
        (1, Kind.PREFIX),
        (2, Kind.CATCH_ALL),
    ]
    selections = [configuration.select("a", position) for position in (0, 1, None)]
    assert [each.words[1] for own in selections for each in own.directives if each.words[0] == "timeout"] == ["1s", "2s", "3s"]


@pytest.mark.parametrize(
    ("stream", "timeout_ms"), [({}, None), ({"grpc_timeout_header_max": "0s"}, None), ({"max_stream_duration": "40s"}, 40_000)]
)
def test_a_stream_duration_takes_the_place_of_the_timeout(stream, timeout_ms):
    selection = parse_routes(to("a", timeout="3s", max_stream_duration=stream)).select("a")
    assert derive(selection.directives, 0).options["timeout_ms"] == timeout_ms


def test_a_longer_timeout_is_written_where_it_takes_effect(tmp_path):
    patched = patch(envoy({"/": {"max_stream_duration": {"max_stream_duration": "10s"}}}), tmp_path, timeout_ms=30_000)
    assert yaml.safe_load(patched)["virtual_hosts"][0]["routes"][0]["route"] == {
        "cluster": "app",
        "max_stream_duration": {"max_stream_duration": "30s"},
    }


def test_clusters_that_envoy_itself_calls_are_not_in_use():
    xds = {"dynamic_resources": {"ads_config": {"grpc_services": [{"envoy_grpc": {"cluster_name": "b"}}]}}}
    assert [route.pool for route in parse(listener(chain(host(to("a")))), **xds).list_routes()] == ["a"]
    assert parse(clusters="ab", **xds).names() == ["a"]
    with pytest.raises(Mistake):
        parse(clusters="b", **xds).names()
