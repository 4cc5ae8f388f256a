"""A pool with one server, or for TCP, gets the tests, rows and remedies that suit it."""

import pytest

from simulator.engine.clock import S
from simulator.importers.proxies.report import warnings_of
from simulator.importers.proxies.selection import is_local
from simulator.scenarios.document import with_config
from simulator.studies.fix.balancer import shapes
from simulator.studies.fix.balancer.checks import DEAD_HOST, OF_HTTP
from simulator.studies.fix.balancer.runs import read_scale
from simulator.studies.fix.balancer.withholding import GUESSED_RATE
from simulator.studies.stress.balancer.faults import Window, list_actions
from simulator.studies.stress.balancer.shape import has_one_server, is_single_point_of_failure, is_tcp
from simulator.studies.stress.verdict.balancer.names import describe_size
from simulator.systems.load_balancer.remedies.health import list_remedies
from tests.importers.proxies.sites import caddy, haproxy, traefik
from tests.studies.fix_searches import FILES, find, imported, lock_all_but, set_up
from tests.studies.pool_shapes import ONE_SERVER, TCP, import_text, write_one_server
from tests.studies.stress_tables import compute, plan_details, pool

pytestmark = pytest.mark.slow


def list_settings(document):
    """The keys on the menu that add no servers, the keys of the tests, and the templates of what is withheld."""
    setup = set_up(document)[1]
    settings = {item["key"] for item in setup["menu"] if not item["added"]}
    return settings, {test["key"] for test in setup["tests"]}, {sentence["template"] for sentence in setup["details"]["withheld"]}


@pytest.mark.parametrize("product", ONE_SERVER)
@pytest.mark.parametrize(("server", "is_known"), [("192.0.2.1:80", True), ("localhost:80", True), ("shop.default.svc:80", False)])
def test_a_host_name_is_no_evidence_of_one_server(product, server, is_known):
    document = import_text(write_one_server(product, server))
    assert has_one_server(document) and not is_tcp(document)
    assert is_single_point_of_failure(document) == is_known


@pytest.mark.parametrize(
    ("servers", "options", "expected"),
    [
        ([{"count": 1}, {"count": 1, "disabled": True}], {}, True),
        ([{"count": 1}, {"count": 1, "backup": True}], {}, False),
        ([{"count": 1}], {"scaling": {"maximum": 3}}, False),
        ([{"count": 1}], {"fields": {"actions": [{"at_ns": S, "kind": "add_server"}]}}, False),
    ],
)
def test_any_server_that_can_get_requests_is_a_second_one(servers, options, expected):
    assert is_single_point_of_failure(pool(5, servers, **options)) == expected


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("upstream shop { server localhost:80 fail_timeout=0; server localhost:80 fail_timeout=0; }", True),
        (haproxy().replace("a:80", "192.0.2.1:80").replace("b:80", "192.0.2.1:80"), True),
        (caddy(servers="192.0.2.1:80 192.0.2.1:80"), True),
        (caddy(servers="shop.test:80 shop.test:80"), False),
    ],
    ids=["nginx", "haproxy", "caddy", "host name"],
)
def test_an_address_that_is_listed_twice_is_one_server(text, expected):
    assert is_single_point_of_failure(import_text(text)) == expected


def test_caddy_reads_nanoseconds_and_is_offered_a_longer_ejection():
    document = import_text(caddy("fail_duration 1ns\n\t\tlb_try_duration 5s\n\t\tlb_try_interval 1ns"))
    assert document.options.outliers.on and (document.options.retries.wait_ms or 0) <= 1
    assert "connection_ejection" in list_settings(document)[0]


def test_one_server_has_one_row():
    details = plan_details(import_text(write_one_server("caddy")), all_strategies=True)
    assert [row["key"] for row in details["rows"]] == ["own"] and not details["folded"]


@pytest.mark.parametrize(("fault_s", "restarts"), [(30, 1), (300, 10)])
@pytest.mark.parametrize(("drain", "stop"), [(0, "crash"), (1, "drain")])
def test_the_only_server_is_down_for_a_tenth_of_a_deploy(fault_s, restarts, drain, stop):
    actions = list_actions("deploy", {"drain": drain, "restart_s": 3}, pool(5, 1).options, (), Window(0, fault_s * S))
    stops, starts = ([action.at_ns for action in actions if action.kind == kind] for kind in (stop, "restart"))
    assert [start - at_ns for at_ns, start in zip(stops, starts, strict=True)] == [3 * S] * restarts


def test_a_request_that_waits_for_a_restart_is_not_late():
    plain = write_one_server("caddy")
    waiting = plain.replace("192.0.2.1:80", "192.0.2.1:80 {\n\t\tlb_try_duration 5s\n\t}")
    before, after = (compute(import_text(text), "deploy", "crash") for text in (plain, waiting))
    assert before.share("own", "deploy") == pytest.approx(0.05, abs=0.02)
    assert after.share("own", "deploy") == 0 and after.share("own", "crash") > 0.4


@pytest.mark.soak_except("haproxy")
@pytest.mark.parametrize("product", ["caddy", "haproxy"])
def test_the_fix_for_one_server_bridges_a_restart_and_adds_nothing_else(product):
    result = find(import_text(write_one_server(product), pool(10, [{"count": 1, "slots": 8}]))).result
    (fix,) = result.fixes
    assert "bridge_restart" in (keys := {change.key for change in fix.changes}) and keys <= {"bridge_restart", "connect_timeout"}
    assert result.rows[1].passed == result.rows[0].passed + 1


@pytest.mark.soak_except("caddy")
@pytest.mark.parametrize("product", ["caddy", "traefik", "envoy"])
def test_waiting_that_may_pile_up_requests_at_a_busy_server_is_only_the_alternative(product):
    result = find(import_text(write_one_server(product)), "deploy", seeds=2, locks=lock_all_but("retries")).result
    assert not result.fixes and [change.key for change in result.alternative.changes] == ["bridge_restart"]


def test_nginx_has_nothing_that_bridges_a_restart():
    result = find(import_text(write_one_server("nginx"))).result
    assert not result.fixes and not result.alternative
    assert shapes.NO_WAITING in [sentence.template for sentence in result.withheld]


def test_one_server_that_cannot_take_the_usual_load_still_gets_more():
    result = find(
        import_text(write_one_server("caddy"), pool(22, 1)), "none", fault_s=30, locks=["retries", "timeouts", "limits", "shedding"]
    ).result
    assert result.best == "servers" and result.is_solved


def test_retries_of_responses_are_not_multiplied_to_bridge_a_restart():
    assert "bridge_restart" in list_settings(import_text(write_one_server("haproxy")))[0]
    assert "bridge_restart" not in list_settings(import_text(write_one_server("haproxy") + "  retry-on conn-failure 500\n"))[0]


@pytest.mark.parametrize("product", TCP)
def test_a_tcp_pool_gets_a_warning_and_http_errors_only_on_request(product):
    document = import_text(TCP[product])
    assert is_tcp(document) and any("TCP" in warning for warning in warnings_of(document))
    assert "errors" not in [test["key"] for test in plan_details(document)["tests"]]
    assert [test["key"] for test in plan_details(document, tests=["errors"])["tests"]] == ["errors"]


@pytest.mark.parametrize("product", TCP)
def test_a_tcp_pool_gets_no_http_check_or_remedy(product):
    settings, tests, _withheld = list_settings(with_config(import_text(TCP[product]), {"health": {"path": "/ready"}}))
    assert settings <= {"least_connections", "connect_timeout", "one_retry", "two_retries", "retry_elsewhere"}
    assert "crash" in tests and tests.isdisjoint({"errors", *OF_HTTP})


@pytest.mark.parametrize("lines", ["balance first", "balance source", "option httpchk GET /primary\n  default-server check"])
def test_connections_to_a_primary_are_not_moved(lines):
    assert {"least_connections", "retry_elsewhere"} <= list_settings(import_text(TCP["haproxy"]))[0]
    settings, _tests, withheld = list_settings(import_text(TCP["haproxy"].replace("balance roundrobin", lines)))
    assert settings == {"connect_timeout"} and shapes.PRIMARY in withheld


@pytest.mark.parametrize(("product", "is_offered"), [("envoy", True), ("caddy", False)])
def test_only_a_proxys_own_total_timeout_is_raised(product, is_offered):
    slow = pool(0.01, 1, service={"law": "deterministic", "mean_ms": 20_000}, **({} if is_offered else {"timeout_ms": 15_000}))
    assert ("total_timeout" in list_settings(import_text(write_one_server(product), slow))[0]) == is_offered


def import_servers(*servers, scenario=None):
    upstream = "".join(f"server {server}; " for server in servers)
    return import_text(f"upstream app {{ {upstream}}} server {{ location / {{ proxy_pass http://app; }} }}", scenario)


def test_local_addresses_are_recognised_as_each_product_writes_them():
    local = ["127.0.0.2:80", "http://localhost/a", "[::1]:80", "::1", ":8080", "ipv4@127.0.0.1:80"]
    sockets = ["unix:/run/a.sock", "http://unix:/run/a.sock:/", "unix//run/a.sock", "unix+h2c//a", "unix@a.sock", "/run/a.sock", "abns@a"]
    remote = ["192.0.2.1:80", "unix:80", "localhost.example.org", "[2001:db8::1]:80", "{$APP}:80", "$app", "http://web/localhost", ""]
    assert [address for address in (*local, *sockets, *remote) if not is_local(address)] == remote


@pytest.mark.parametrize("product", ONE_SERVER)
def test_a_local_server_becomes_unreachable_only_on_request(product):
    document = import_text(write_one_server(product, "127.0.0.1:80"))
    assert "unreachable" not in [test["key"] for test in plan_details(document)["tests"]]
    assert [test["key"] for test in plan_details(document, tests=["unreachable"])["tests"]] == ["unreachable"]


@pytest.mark.parametrize(
    ("other", "has_scenario", "is_remote"), [("unix:/a", False, False), ("192.0.2.1", False, True), ("unix:/a", True, True)]
)
def test_only_a_host_that_can_be_lost_gets_a_connect_timeout(other, has_scenario, is_remote):
    settings, tests, _withheld = list_settings(import_servers("127.0.0.1:81", other, scenario=pool(10, 2) if has_scenario else None))
    assert ["connect_timeout" in settings, DEAD_HOST in tests, "unreachable" in tests] == [is_remote] * 3


@pytest.mark.parametrize("has_scenario", [False, True])
def test_a_guessed_rate_adds_no_spare_server(has_scenario):
    setup = set_up(imported("nginx", pool(20, 6) if has_scenario else None))[1]
    withheld = {sentence["template"] for sentence in setup["details"]["withheld"]}
    assert (setup["adds_only_for_load"], shapes.GUESSED_SIZE in withheld) == (not has_scenario, not has_scenario)


@pytest.mark.parametrize(
    "text",
    [traefik(healthCheck={"path": "/up", "timeout": "10s"}), caddy("health_uri /up\n\t\thealth_timeout 10s")],
    ids=["traefik", "caddy"],
)
def test_more_frequent_checks_keep_their_timeout(text):
    document = import_text(text)
    scale = read_scale(set_up(document)[1])
    changes = [remedy.config["health"] for remedy in list_remedies(document.options, scale) if remedy.option == "health.interval_ms"]
    assert {change["timeout_ms"] for change in changes} == {10_000}


@pytest.mark.parametrize(("hash_type", "offered"), [("map-based", "ring_hash"), ("consistent", "health_interval")])
def test_a_pool_that_rehashes_all_clients_gets_a_consistent_hash_instead_of_more_checks(hash_type, offered):
    document = import_text(haproxy(f"balance source\n  hash-type {hash_type}", server="check inter 10s"))
    assert list_settings(document)[0] & {"ring_hash", "health_interval", "shortest_health_interval"} == {offered}


@pytest.mark.parametrize(("line", "is_offered"), [("", True), ("option redispatch", True), ("option redispatch 1", False)])
def test_every_retry_can_be_redispatched(line, is_offered):
    assert ("retry_elsewhere" in list_settings(import_text(haproxy(line)))[0]) == is_offered


def test_the_existing_checks_of_a_tcp_pool_may_become_more_frequent():
    assert "health_interval" in list_settings(import_text(haproxy(mode="tcp", server="check inter 30s")))[0]


@pytest.mark.proof
def test_a_search_without_a_fix_names_what_it_withheld():
    result = find(import_text(FILES["nginx"]), "errors", seeds=2, fault_s=6, locks=["strategy", "retries"]).result
    assert not result.fixes and GUESSED_RATE in result.caveat


def test_backups_are_counted_apart():
    size = describe_size(import_servers("a", "b", "c backup", "d down").options)
    assert str(size) == "2 servers and 1 backup"


def test_a_slow_timeout_stretches_only_runs_whose_traffic_is_known():
    text = write_one_server("haproxy") + "  timeout server 2h\n"
    guessed, known = plan_details(import_text(text)), plan_details(import_text(text, pool(13, 1)))
    assert (guessed["fault_s"], guessed["seeds"], guessed["is_shortened"]) == (405, 3, False)
    assert (known["fault_s"], known["seeds"]) == (1800, 4)
