"""Configurations become options. The expected values come from the products' manuals."""

import json
import re

import pytest
import yaml

from simulator.importers import proxies
from simulator.scenarios.mistake import Mistake
from tests.importers.proxies.reading import SAMPLES, applied, drop_names, option, read, scenario, servers, statuses

pytestmark = pytest.mark.slow

EXPECTED = {
    "nginx": (
        {
            "strategy.name": "weighted_least_connections",
            "balancers.count": 1,
            "retries.retries": 2,
            "retries.target": "untried",
            "retries.retry_on": ["crashed", "refused", "rejected"],
            "retries.try_timeout_ms": 90_000,
            "passive.max_fails": 2,
            "passive.fail_timeout_ms": 5000,
            "rate_limit.rate_per_s": 10,
            "rate_limit.burst": 20,
            "health.on": False,
        },
        {
            "weight": [3, None, None, None],
            "max_connections": [None, 20, 20, None],
            "disabled": [False] * 3 + [True],
            "max_fails": [None, None, None, 0],
        },
    ),
    "haproxy": (
        {
            "strategy.name": "haproxy_leastconn",
            "retries.retries": 2,
            "retries.target": "same",
            "retries.wait_ms": 300,
            "retries.retry_on": ["refused", "rejected"],
            "retries.try_timeout_ms": 20_000,
            "queue.timeout_ms": 300,
            "queue.max_in_flight": 200,
            "health.interval_ms": 1000,
            "health.timeout_ms": 1000,
            "health.fall": 2,
            "health.rise": 2,
            "health.connect_only": False,
            "first_backup_only": True,
        },
        {"weight": [3, *[None] * 4], "max_connections": [10] * 5, "backup": [False] * 4 + [True], "unchecked": [False] * 4 + [True]},
    ),
    "envoy": (
        {
            "strategy.name": "least_request",
            "strategy.choice_count": 3,
            "retries.retries": 2,
            "retries.try_timeout_ms": 500,
            "retries.retry_on": ["refused", "rejected"],
            "timeout_ms": 3000,
            "health.interval_ms": 5000,
            "health.fall": 2,
            "outliers.on": True,
            "outliers.consecutive": 3,
            "outliers.max_ejection_share": 0.5,
            "breakers.max_requests": 300,
            "panic_share": 0.5,
        },
        {"weight": [3, None, None, None], "backup": [False] * 3 + [True]},
    ),
}
POOL = "upstream pool { server 192.0.2.1; server 192.0.2.2; %s }\n"
BACKEND = "backend pool\n  mode http\n  %s\n  server a 192.0.2.1:80 check\n  server b 192.0.2.2:80 check\n"
CLUSTER = "static_resources:\n  clusters:\n  - name: pool\n    lb_policy: ROUND_ROBIN\n    %s\n"


@pytest.mark.parametrize("product", SAMPLES)
def test_sample_gives_its_options_and_keeps_no_secret(product):
    document = applied(SAMPLES[product])
    options, by_server = EXPECTED[product]
    assert document.proxy.product == product
    assert {path: option(document, path) for path in options} == options
    assert {name: servers(document, name) for name in by_server} == by_server
    assert not re.search(r"hunter2|198\.51", json.dumps([drop_names(document), proxies.report_of(document, str)]))


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        (
            POOL % "",
            {
                "strategy.name": "smooth_weighted_round_robin",
                "passive.max_fails": 1,
                "passive.fail_timeout_ms": 10_000,
                "retries.try_timeout_ms": 60_000,
                "retries.retry_on": ["timeout", "crashed", "refused"],
            },
        ),
        (POOL % "random two;", {"strategy.name": "power_of_two", "strategy.choices": 2}),
        (POOL % "random;", {"strategy.choices": 1}),
        (POOL % "ip_hash;", {"strategy.method": "ip"}),
        (POOL % "hash ${request_uri};", {"strategy.method": "modulo"}),
        (POOL % "" + "location / { proxy_next_upstream off; proxy_pass http://pool; }", {"retries.retries": 0}),
        (POOL % "" + "proxy_read_timeout 1s; location / { fastcgi_read_timeout 2s; fastcgi_pass pool; }", {"retries.try_timeout_ms": 2000}),
        (POOL % "" + "location / { grpc_next_upstream_timeout 1500ms; grpc_pass grpc://pool; }", {"retries.within_ms": 1500}),
        (
            POOL % "" + "location / { proxy_read_timeout 3; if ($a = 'x') { proxy_pass http://pool$request_uri; } }",
            {"retries.try_timeout_ms": 3000},
        ),
        (
            POOL % "" + "map $a $b { default pool; } location / { proxy_read_timeout 4s; proxy_pass http://$b; }",
            {"retries.try_timeout_ms": 4000},
        ),
        ("stream {" + POOL % "" + "server { proxy_pass pool; } }", {"retries.retry_on": ["refused"], "retries.try_timeout_ms": 600_000}),
        ("worker_processes 3; http {" + POOL % "" + "}", {"balancers.count": 3, "balancers.placement": "in_runs"}),
        (
            "worker_processes 3; http {"
            + POOL % ""
            + "server { listen 80 reuseport; } server { listen *:80; location / { proxy_pass http://pool; }}}",
            {"balancers.placement": "at_random"},
        ),
        (
            POOL % "" + "location / { content_by_lua_block { a = '}' --[[ } ]] t = {} } proxy_read_timeout 7s; proxy_pass http://pool; }",
            {"retries.try_timeout_ms": 7000},
        ),
        (
            POOL % "" + "limit_req_zone $binary_remote_addr zone=a:1m rate=1r/s; location / { limit_req zone=a; proxy_pass http://pool; }",
            {"rate_limit.rate_per_s": None},
        ),
        (
            BACKEND % "",
            {
                "strategy.name": "smooth_weighted_round_robin",
                "retries.retries": 3,
                "retries.retry_on": ["refused"],
                "retries.target": "same",
                "retries.wait_ms": 1000,
                "health.connect_only": True,
                "health.interval_ms": 2000,
            },
        ),
        (BACKEND % "server c 192.0.2.3:80 weight 3", {"strategy.name": "haproxy_round_robin", "strategy.static": False}),
        (BACKEND % "balance static-rr\nserver c 192.0.2.3:80 weight 3", {"strategy.name": "haproxy_round_robin", "strategy.static": True}),
        (BACKEND % "server c 192.0.2.3:80 weight 3 slowstart 9s", {"strategy.name": "smooth_weighted_round_robin"}),
        (BACKEND % "balance random", {"strategy.name": "haproxy_random", "strategy.draws": 2}),
        (BACKEND % "balance hdr(host)\nhash-type consistent", {"strategy.name": "haproxy_hash", "strategy.consistent": True}),
        (BACKEND % "option redispatch 1", {"retries.target": "redispatch", "retries.redispatch_every": 1}),
        (BACKEND % "option redispatch 0", {"retries.target": "same"}),
        (BACKEND % "retry-on all-retryable-errors", {"retries.retry_on": ["timeout", "crashed", "refused", "rejected"]}),
        (BACKEND % "retry-on 503\nmode tcp", {"retries.retry_on": ["refused"]}),
        (BACKEND % "option tcp-check", {"health.connect_only": True}),
        (
            BACKEND % "option tcp-check\ntcp-check expect string up\ntimeout check 5s",
            {"health.connect_only": False, "health.timeout_ms": 5000},
        ),
        (BACKEND % "timeout queue 1500000us\nsrvtimeout 2m", {"queue.timeout_ms": 1500, "retries.try_timeout_ms": 120_000}),
        (BACKEND % "default-server slowstart 30s fastinter 500", {"slow_start.window_ms": 30_000, "health.fast_interval_ms": 500}),
        (BACKEND % ".if defined(A)\nretries 1\n.else\nretries 2\n.endif", {"retries.retries": 1}),
        (CLUSTER % "", {"timeout_ms": 15_000, "retries.retries": 0, "breakers.max_requests": 1024, "outliers.on": False}),
        (CLUSTER % "outlier_detection: {}", {"outliers.on": True, "outliers.consecutive": 5}),
        (CLUSTER % "common_lb_config: {healthy_panic_threshold: {}}", {"panic_share": 0}),
        (
            CLUSTER % "circuit_breakers: {thresholds: [{retry_budget: {}, max_connections: 5}]}",
            {"retries.budget": 0.2, "queue.max_in_flight": 5},
        ),
        (
            CLUSTER % "load_balancing_policy: {policies: [{typed_extension_config: {typed_config: {choice_count: 4, '@type': "
            "type.googleapis.com/envoy.extensions.load_balancing_policies.least_request.v3.LeastRequest}}}]}",
            {"strategy.choice_count": 4},
        ),
    ],
)
def test_directive_sets_option(text, expected):
    document = applied(text)
    assert {path: option(document, path) for path in expected} == expected


@pytest.mark.parametrize(
    ("text", "status"),
    [
        (POOL % "\nnew_method;", "ignored"),
        (POOL % "\nleast_time header;", "approximated"),
        (POOL % "\ninclude more.conf;", "ignored"),
        (POOL % "\nserver 192.0.2.3 weight=${WEIGHT};", "ignored"),
        ("backend pool\nnew-keyword 1\nserver a 192.0.2.1:80", "ignored"),
        ("backend pool\nserver a 192.0.2.1:80 agent-check", "ignored"),
        ('backend pool\nretries "$HOME"\nserver a 192.0.2.1:80', "ignored"),
        ("- name: pool\n  lb_subset_config: {a: b}\n  lb_policy: RANDOM", "ignored"),
    ],
)
def test_what_is_not_simulated_is_reported_and_warned_of(text, status):
    setup = read(text)
    assert status in statuses(setup)[2]
    assert any(warning.startswith("Line 2, ") for warning in setup.warnings)


def test_report_has_the_lines_of_the_file():
    found = statuses(read(SAMPLES["nginx"]))
    assert (found[8], found[9], found[16], found[19], found[25]) == ({"used"}, {"ignored"}, {"used"}, {"ignored"}, {"approximated"})


def test_user_chooses_among_several_upstreams():
    text = POOL % "" + "upstream other { server 192.0.2.9; }"
    assert [pool.upstream for pool in read(text).list_pools()] == ["pool", "other"]
    with pytest.raises(Mistake, match="pool, other") as raised:
        read(text, "missing")
    assert raised.value.field == "upstream"
    assert read(text, "other").current().addresses == ("192.0.2.9:80",)


def test_current_setup_names_the_active_servers_as_the_log_does():
    current = read(SAMPLES["haproxy"]).current()
    assert current.addresses == ("shop/hunter2-a", "shop/hunter2-b", "shop/hunter2-t1", "shop/hunter2-t2")
    assert (current.servers, current.weights) == (4, (3, 1, 1, 1))
    assert read(POOL % "hash $request_uri consistent;").current().hash == "nginx_uri"


@pytest.mark.parametrize("product", SAMPLES)
@pytest.mark.parametrize(
    "save",
    [
        lambda text: text.replace("\n", "\r\n").encode("utf-8-sig"),
        lambda text: text.encode("utf-16"),
        lambda text: text.replace("shop behind", "Geschäft behind").encode("cp1252"),
        lambda text: text.replace("  ", "\xa0 ").encode(),
        lambda text: text.rstrip().encode(),
    ],
)
def test_encodings_and_line_ends_do_not_matter(product, save):
    assert applied(save(SAMPLES[product])).document() == applied(SAMPLES[product]).document()


def test_envoy_json_in_camel_case_equals_yaml():
    text = json.dumps(yaml.safe_load(SAMPLES["envoy"]), indent="\t")
    camel = re.sub(r'"\w+":', lambda key: re.sub(r"_(\w)", lambda letter: letter[1].upper(), key[0]), text)
    assert applied(camel).config == applied(SAMPLES["envoy"]).config


@pytest.mark.parametrize(
    ("text", "message"),
    [
        ("upstream a {\nleast_conn\nserver hunter2; }", "Line 2: a semicolon is missing"),
        ("upstream a {\nserver hunter2;", "Line 1: this block has no closing brace"),
        ("upstream a {\nserver 'hunter2; }", "Line 2: a quotation mark"),
        ("upstream a {\n{% for hunter2 in b %}\n}", "Line 2: this is a template"),
        ("backend a\nserver hunter2", "Line 2: a server needs"),
        ("backend a\nserver-template hunter2 999999999 b:80", "limited to 1,000"),
        ("lb_policy: [hunter2\n", "Invalid YAML"),
        ("lb_policy: &a [*a]", "nested too deeply"),
        ("hunter2", "not a configuration"),
    ],
)
def test_errors_name_the_cause_without_quoting_the_file(text, message):
    with pytest.raises(Mistake, match=message) as raised:
        read(text)
    assert "hunter2" not in str(raised.value)


def test_scenario_keeps_its_traffic_and_loses_its_balancer():
    base = scenario(
        [{"at_ns": 1, "kind": "crash", "target": f"server-{index}"} for index in (1, 2)],
        arrivals={"law": "poisson", "rate_per_s": 7},
        servers=[{"count": 1, "slots": 4, "weight": 0.001}, {"count": 1, "slots": 4}, {"count": 1}],
        outliers={"on": True},
        balancers={"count": 4, "kind": {"name": "layer_7", "connections": 1}},
        timeout_ms=900,
    )
    document = applied(POOL % "least_conn;", base)
    config = document.options
    assert [(group.count, group.slots, group.weight) for group in config.servers] == [(2, 4, None)]
    assert (config.arrivals.rate_per_s, config.timeout_ms, [action.target for action in document.actions]) == (7, 900, ["server-1"])
    assert (config.outliers.on, config.balancers.count, config.balancers.kind.name) == (False, 1, "ideal")
    assert [lane["title"] for lane in document.lanes("en")] == ["least_conn (current)", "round robin", "random two least_conn", "random"]
    assert "3 servers and the file 2" in " ".join(proxies.warnings_of(document))


def test_a_cookie_is_simulated_with_or_without_a_population():
    text = "backend pool\nmode http\nbalance leastconn\ncookie hunter2 insert\nserver a 192.0.2.1:80 cookie a\n"
    assert option(applied(text), "strategy.name") == "sticky_cookie"
    assert option(applied(text, scenario(sources={"population": 50})), "strategy.first") == "least_connections"


def test_the_variables_of_geoip2_are_not_placeholders():
    text = "geoip2 /x.mmdb {\n $country default=US country iso_code;\n}\nupstream a { server a:1; }\n"
    assert read(text).upstream == "a"


@pytest.mark.parametrize(
    ("text", "warning"),
    [
        ("static_resources:\n  clusters:\n  - {name: xds, connect_timeout: 1s, lb_policy: RANDOM}\n", "No route in this file"),
        ("backend a\n  balance hdr(X-Session)\n  stick on src\n  server a a:1\n", "first server is chosen at random"),
    ],
)
def test_an_unused_cluster_and_a_hash_under_persistence_warn(text, warning):
    assert warning in "".join(read(text).warnings)


def test_a_file_above_the_limit_is_refused_and_not_cut_off():
    with pytest.raises(Mistake) as refusal:
        read(SAMPLES["nginx"].encode().ljust(proxies.MAX_BYTES + 1, b"#"))
    assert refusal.value.field == "file"
