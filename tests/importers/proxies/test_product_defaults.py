"""Defaults that depend on other fields or on the version, and the reuse of upstream connections. Expected values: the products' sources."""

import pytest

from simulator.engine.clock import S
from simulator.importers import proxies
from simulator.scenarios.document import merged
from tests.importers.proxies.reading import applied, option, read, scenario
from tests.systems.load_balancer.twins import balancer, do

pytestmark = pytest.mark.slow

CLUSTER = "clusters:\n- name: pool\n  lb_policy: ROUND_ROBIN\n  %s\n"
CHECKS = CLUSTER % "health_checks: [{interval: 10s, timeout: 0.5s, healthy_threshold: 3, unhealthy_threshold: 3, %s}]"
BACKEND = "%s\nbackend pool\n  mode http\n  %s\n  server a 192.0.2.1:80 maxconn 5\n  server b 192.0.2.2:80\n"
SINCE_3_4, SINCE_3_3, OLD = "global\n  cpu-affinity per-core", "global\n  shm-stats-file stats", "global\n  nbproc 1"
SITE = "upstream pool { server 192.0.2.1; server 192.0.2.2; keepalive 9; %s }\nserver { %s location / { %s } }"
REUSE = 'proxy_http_version 1.1; proxy_set_header Connection "";'
PASS = "proxy_pass http://pool;"


def reasons(text):
    return {found.reason for found in applied(text).proxy.report}


@pytest.mark.parametrize(
    ("fields", "ejected_after_s", "readmitted_after_s"),
    [("", 20, 20), ("unhealthy_interval: 1s", 2, 20), ("unhealthy_edge_interval: 1s", 2, 20), ("healthy_edge_interval: 1s", 20, 2)],
)
def test_envoy_ejects_and_readmits_at_its_edge_intervals(fields, ejected_after_s, readmitted_after_s):
    """Counted from the first failed check, and from the first passed one."""
    run = balancer(applied(CHECKS % fields, scenario(servers=[{"count": 1}], arrivals={"law": "poisson", "rate_per_s": 1})).config, 100 * S)
    seconds = {"fails": 0, "passes": 0}
    for second in range(100):
        if second in (0, 50):
            do(run, second * S, "restart" if second else "crash", "server-0")
        run.advance((second + 1) * S)
        standing = run.state.standing[0, 0]
        phase = "passes" if standing["down"] else "fails"
        seconds[phase] += int(standing[phase] > 0)
    assert seconds == {"fails": ejected_after_s, "passes": readmitted_after_s}


@pytest.mark.parametrize(
    "wanted", [{"down_interval_ms": 1000}, {"fast_interval_ms": 500}, {"rise_interval_ms": 500}, {"interval_ms": 3000}]
)
@pytest.mark.parametrize("fields", ["", "unhealthy_interval: 2s"])
def test_changed_intervals_are_written_so_that_envoy_has_them(fields, wanted):
    document = applied(CHECKS % fields)
    assert proxies.lines_to_change(document, merged(document.config, {"health": wanted})).exact


@pytest.mark.parametrize(
    ("evidence", "balance", "name", "by_rate", "assumptions"),
    [
        ("", "", "smooth_weighted_round_robin", False, {"version_default"}),
        (OLD, "", "smooth_weighted_round_robin", False, set()),
        (SINCE_3_3, "", "haproxy_random", False, {"random_ties"}),
        (SINCE_3_4, "", "haproxy_random", True, set()),
        ("", "balance random", "haproxy_random", False, {"random_ties"}),
        (OLD, "balance random", "haproxy_random", False, set()),
    ],
)
def test_haproxy_balances_as_the_version_that_the_file_shows(evidence, balance, name, by_rate, assumptions):
    text = BACKEND % (evidence, balance)
    strategy = applied(text).config["strategy"]
    assert (strategy["name"], strategy.get("rate_breaks_ties", False)) == (name, by_rate)
    assert reasons(text) & {"version_default", "random_ties"} == assumptions


def test_breaking_ties_by_rate_evens_out_idle_servers():
    def spread(by_rate):
        options = {
            "strategy": {"name": "haproxy_random", "rate_breaks_ties": by_rate},
            "service": {"law": "deterministic", "mean_ms": 0.01},
        }
        run = balancer(options, 20 * S, keep=False)
        run.advance(20 * S)
        sent = [server["sent"] for server in run.summary()["servers"]]
        return max(sent) - min(sent)

    assert spread(True) < spread(False) / 3


@pytest.mark.parametrize(
    ("evidence", "line", "reason"),
    [
        ("", "", "holds_connection"),
        (SINCE_3_3, "", "frees_connection"),
        (OLD, "", "holds_connection"),
        (OLD, "option abortonclose", "frees_connection"),
        (SINCE_3_3, "no option abortonclose", "holds_connection"),
    ],
)
def test_abortonclose_is_reported_where_requests_can_queue(evidence, line, reason):
    text = BACKEND % (evidence, line)
    assert reason in reasons(text) and reason not in reasons(text.replace(" maxconn 5", ""))


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        (SITE % ("", "", REUSE + PASS), (60, 5, "lifo")),
        (SITE % ("keepalive_timeout 4s;", REUSE + "keepalive_timeout 75s;", PASS), (4, 5, "lifo")),
        (SITE % ("", "", "fastcgi_keep_conn on; fastcgi_pass pool;"), (60, 5, "lifo")),
        (SITE % ("", "", PASS), None),
        ("map $http_upgrade $c { default upgrade; '' close; }" + SITE % ("", "", REUSE.replace('""', "$c") + PASS), None),
        (SITE % ("", REUSE, "proxy_set_header Host $host;" + PASS), None),
        (BACKEND % ("", "http-reuse always"), (10, 1024, "fifo")),
        (BACKEND % ("", "http-reuse aggressive\n  default-server pool-purge-delay 1s pool-max-conn 8"), (2, 8, "fifo")),
        (BACKEND % ("", "http-reuse always\n  option http-server-close"), None),
        (BACKEND % ("", "http-reuse safe"), None),
        (CLUSTER % "common_http_protocol_options: {idle_timeout: 4s}", (4, 1024, "lifo")),
        (CLUSTER % "typed_extension_protocol_options: {a: {common_http_protocol_options: {idle_timeout: 0s}}}", (None, 1024, "lifo")),
        (CLUSTER % "common_http_protocol_options: {idle_timeout: 4s, max_requests_per_connection: 1}", None),
        (CLUSTER % "common_http_protocol_options: {idle_timeout: 4s}\n  http2_protocol_options: {}", None),
    ],
)
def test_the_file_sets_the_proxy_side_of_keep_alive(text, expected):
    document = applied(text, scenario(servers=[{"count": 2, "keep_alive_s": 5}], keep_alive={"on": True, "idle_timeout_s": 1}))
    pool = option(document, "keep_alive")
    assert ((pool.idle_timeout_s, pool.pool_size, pool.reuse) if pool.on else None) == expected
    assert {group.keep_alive_s for group in document.options.servers} == {5}
    assert any("keep-alive timeout is not in the file" in row["note"] for row in read(text).report(str)["directives"]) == pool.on


@pytest.mark.parametrize(
    ("check", "warns"),
    [("tcp-check expect string role:master", True), ("option httpchk GET /primary", True), ("option httpchk /up", False)],
)
def test_a_health_check_that_selects_a_role_warns(check, warns):
    assert any("with a role" in str(warning) for warning in read(BACKEND % ("", check)).warnings) == warns


@pytest.mark.parametrize("second", ["192.0.2.1", "192.0.2.2"])
def test_a_repeated_address_warns(second):
    warnings = read(f"upstream pool {{ server 192.0.2.1; server {second}; server 192.0.2.3; }}").warnings
    assert any("repeat the address" in str(warning) for warning in warnings) == (second == "192.0.2.1")


def test_a_template_warns_of_its_slots_and_not_of_a_repeated_address():
    setup = read("backend shop\n  server-template web 10 shop.test:80 check\n")
    report = setup.origin(setup.derive()).report
    assert {found.reason for found in report} & {"template", "repeated_address"} == {"template"}
    assert any("slot" in str(warning) for warning in setup.warnings)
