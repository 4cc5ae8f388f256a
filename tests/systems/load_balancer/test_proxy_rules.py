"""The rules of NGINX and HAProxy, each checked against theory, an exact identity or a timeline worked out by hand."""

from collections import Counter
from itertools import pairwise
from math import factorial

import pytest

from simulator.engine.clock import MS, S
from simulator.scenarios.document import merged
from simulator.systems.load_balancer.config.presets import PRESETS
from simulator.systems.load_balancer.layout import OK, OVERFLOW, REFUSED
from tests.systems.load_balancer.twins import balancer, do, live, requests

pytestmark = pytest.mark.slow

PRESET = {preset.key: preset.config for preset in PRESETS}
STEADY = {
    "arrivals": {"law": "deterministic", "rate_per_s": 50},
    "service": {"law": "deterministic", "mean_ms": 5},
    "servers": [{"count": 3}],
}
ROUND_ROBIN = {"strategy": {"name": "smooth_weighted_round_robin"}}


def simulate(product, options, seconds, faults=(), seed=1):
    """The finished attempts of a run with a product's preset, and those left at a paused server. faults: (second, kind, server)."""
    run = balancer(merged(PRESET[product] | STEADY, options), seconds * S, seed)
    for second, kind, server in faults:
        assert not do(run, round(second * S), kind, f"server-{server}")
    run.advance(seconds * S)
    paused = {server for _second, kind, server in faults if kind == "pause"}
    return requests(run) + [row for row in live(run) if row["server"] in paused]


def by_request(attempts):
    found = {}
    for attempt in attempts:
        found.setdefault(attempt["k"], []).append(attempt)
    return [sorted(rows, key=lambda row: row["attempt"]) for rows in found.values()]


def sent_to(attempts, server):
    """The times in seconds at which a server was sent an attempt."""
    return sorted(attempt["at_server"] / S for attempt in attempts if attempt["server"] == server)


def busy(count, rate_per_s):
    return {
        "arrivals": {"law": "poisson", "rate_per_s": rate_per_s},
        "service": {"law": "exponential", "mean_ms": 10},
        "servers": [{"count": count, "max_connections": 1}],
    }


@pytest.mark.quick_rows("smooth_weighted_round_robin")
@pytest.mark.parametrize("strategy", ["smooth_weighted_round_robin", "haproxy_leastconn", "first"])
def test_the_shared_queue_equals_one_server_with_as_many_slots(strategy):
    queued = simulate("haproxy", busy(5, 450) | {"strategy": {"name": strategy}}, 5)
    central = simulate("haproxy", busy(5, 450) | {"servers": [{"count": 1, "slots": 5}]}, 5)
    assert len(queued) > 2000 and [row["done"] for row in queued] == [row["done"] for row in central]


@pytest.mark.proof
def test_without_a_queue_full_servers_lose_requests_as_erlang_b_says():
    attempts = simulate("nginx", busy(4, 300), 100)
    blocked = 3**4 / factorial(4) / sum(3**n / factorial(n) for n in range(5))
    assert sum(row["outcome"] == OVERFLOW for row in attempts) / len(attempts) == pytest.approx(blocked, rel=0.05)


def test_a_connection_limit_spares_the_server_no_abandoned_request():
    """As in HAProxy before 3.3. An older request times out first, and frees its connection while the next one's client still waits."""
    attempts = simulate("haproxy", busy(1, 200) | {"timeout_ms": 100}, 5)
    assert sum(row["outcome"] != OK for row in attempts) > 300 and all(row["at_server"] > 0 for row in attempts)


def test_a_queued_request_fails_at_the_queue_timeout_and_the_server_timeout_starts_later():
    options = (
        busy(2, 400)
        | ROUND_ROBIN
        | {"service": {"law": "deterministic", "mean_ms": 10}, "queue": {"timeout_ms": 50}, "retries": {"try_timeout_ms": 11}}
    )
    attempts = simulate("haproxy", options, 3)
    assert {row["outcome"] for row in attempts} == {OK, OVERFLOW}
    assert {row["done"] - row["sent"] for row in attempts if row["outcome"] == OVERFLOW} == {50 * MS}
    assert 55 * MS < max(row["done"] - row["sent"] for row in attempts) <= 60 * MS


def test_a_growing_proxy_queue_is_unstable():
    run = balancer(merged(PRESET["haproxy"], busy(3, 400) | ROUND_ROBIN), 30 * S)
    run.advance(30 * S)
    assert not run.summary()["stable"] and run.keyframe()["balancers"][0]["pending"] > 2000


def test_the_limit_of_client_connections_is_never_exceeded():
    attempts = simulate("haproxy", busy(4, 250) | {"servers": [{"count": 4}], "queue": {"max_in_flight": 3}}, 5)
    level = peak = 0
    for _at, step in sorted([(row["at_server"], 1) for row in attempts] + [(row["back"], -1) for row in attempts]):
        level += step
        peak = max(peak, level)
    assert peak == 3 and {row["outcome"] for row in attempts} == {OK}


def test_haproxy_retries_the_same_server_three_times_a_second_apart():
    retried = [rows for rows in by_request(simulate("haproxy", ROUND_ROBIN, 20, [(2.001, "crash", 1)])) if len(rows) > 1]
    assert retried
    for rows in retried:
        assert [(row["server"], row["at_server"] - rows[0]["at_server"]) for row in rows] == [(1, n * S) for n in range(4)]
        assert rows[0]["outcome"] == REFUSED


@pytest.mark.proof
def test_a_waiting_retry_makes_a_dead_server_look_busy_to_leastconn():
    attempts = simulate("haproxy", {"strategy": {"name": "haproxy_leastconn"}}, 20, [(2.01, "crash", 1)])
    assert sum(rows[0]["outcome"] != OK for rows in by_request(attempts)) == 2  # one per three seconds until the checks notice


@pytest.mark.proof
def test_redispatch_moves_a_retry_at_once_unless_the_strategy_hashes():
    faults, redispatch = [(2.01, "crash", 1)], {"retries": {"target": "redispatch"}, "health": {"on": False}, "detection_ms": 3_600_000}
    moved = [rows for rows in by_request(simulate("haproxy", ROUND_ROBIN | redispatch, 8, faults)) if len(rows) > 1]
    assert {(len(rows), rows[0]["outcome"], rows[1]["at_server"] - rows[0]["at_server"]) for rows in moved} == {(2, OK, 0)}
    ring = {"strategy": {"name": "haproxy_hash", "consistent": True}}
    late = [rows for rows in by_request(simulate("haproxy", ring | redispatch, 8, faults)) if len(rows) == 4]
    assert {(tuple(row["server"] == 1 for row in rows), rows[3]["at_server"] - rows[0]["at_server"]) for rows in late} == {
        ((True, True, True, False), 2 * S)
    }


@pytest.mark.parametrize("seed", range(1, 3))
@pytest.mark.parametrize(
    ("fault", "health", "earliest", "latest"),
    [("crash", {}, 4, 6), ("crash", {"fast_interval_ms": 500}, 1, 3), ("pause", {"connect_only": False}, 10, 12), ("pause", {}, 27.9, 28)],
)
def test_haproxy_checks_take_a_server_out_when_its_manual_says(fault, health, earliest, latest, seed):
    options = ROUND_ROBIN | {"health": health, "retries": {"retries": 0, "try_timeout_ms": 10}}
    last = sent_to(simulate("haproxy", options, 30, [(2, fault, 1)], seed), 1)[-1] - 2
    assert earliest - 0.06 <= last <= latest  # the server gets a request every 0.06 s


@pytest.mark.parametrize("seed", range(1, 6))
def test_nginx_probes_a_hanging_server_with_one_request_per_fail_timeout(seed):
    attempts = simulate("nginx", {"retries": {"try_timeout_ms": 2000}}, 60, [(5, "pause", 1)], seed)
    times = [time for time in sent_to(attempts, 1) if time > 8]
    assert len(times) >= 3 and all(12 < later - earlier <= 13.1 for earlier, later in pairwise(times))
    assert {row["outcome"] for row in attempts if row["attempt"] == 0 and row["sent"] < 57 * S} == {OK}


def test_nginx_counts_up_to_max_fails_and_one_success_restores_the_server():
    attempts = simulate("nginx", {"passive": {"max_fails": 3}}, 20, [(2.01, "crash", 1), (5, "restart", 1)])
    assert sum(row["answer"] == REFUSED for row in attempts) == 3
    back = [time for time in sent_to(attempts, 1) if time > 5]
    assert 12 < back[0] < 13.3 and back[2] - back[0] < 0.2


def test_nginx_never_suspends_its_only_server_and_tries_each_server_once():
    alone = simulate("nginx", {"servers": [{"count": 1}]}, 10, [(2.01, "crash", 0), (4.01, "restart", 0)])
    assert Counter(row["outcome"] for row in alone)[REFUSED] == 100 and max(row["attempt"] for row in alone) == 0
    faults = [(2.01, "crash", server) for server in range(9)]
    failed = [
        rows
        for rows in by_request(simulate("nginx", {"servers": [{"count": 9}], "passive": {"max_fails": 0}}, 3, faults))
        if rows[0]["outcome"] != OK
    ]
    assert failed and all(sorted(row["server"] for row in rows) == list(range(9)) for rows in failed)


@pytest.mark.proof
@pytest.mark.parametrize(
    ("product", "options", "used"), [("nginx", {}, {1, 2}), ("haproxy", {}, {1}), ("haproxy", {"first_backup_only": False}, {1, 2})]
)
def test_backup_servers_get_requests_only_while_no_primary_server_does(product, options, used):
    servers = {"servers": [{"count": 1}, {"count": 2, "backup": True}, {"count": 1, "disabled": True}]}
    attempts = simulate(product, servers | options, 40, [(5.01, "crash", 0), (20, "restart", 0)])
    during = [
        {row["server"] for row in attempts if start * S < row["at_server"] < end * S and row["answer"] == OK}
        for start, end in ((0, 5), (12, 20), (32, 40))
    ]
    assert during == [{0}, used, {0}]


@pytest.mark.proof_rows("haproxy-False")
@pytest.mark.parametrize(("product", "backup_used"), [("nginx", True), ("haproxy", False)])
def test_only_nginx_uses_a_backup_server_when_the_others_are_full(product, backup_used):
    attempts = simulate(product, busy(2, 150) | {"servers": [{"count": 2, "max_connections": 1}, {"count": 1, "backup": True}]}, 3)
    assert bool(sent_to(attempts, 2)) == backup_used and {row["outcome"] for row in attempts} == {OK}


@pytest.mark.proof_rows("strategy1")
@pytest.mark.parametrize(
    "strategy",
    [
        {"name": "power_of_two", "choices": 1},
        {"name": "haproxy_random", "draws": 1},
        {"name": "haproxy_hash"},
        {"name": "nginx_hash", "method": "modulo"},
    ],
)
def test_blind_weighted_strategies_share_requests_by_weight(strategy):
    options = {
        "strategy": strategy,
        "arrivals": {"law": "poisson", "rate_per_s": 2000},
        "servers": [{"count": 1, "weight": weight, "slots": 50} for weight in (200, 100, 100)],
    }
    counts = Counter(row["server"] for row in simulate("nginx", options, 10))
    tolerance = 0.03 if strategy["name"] == "haproxy_random" else 0.015  # its ring is uneven
    assert [counts[server] / counts.total() for server in range(3)] == pytest.approx([0.5, 0.25, 0.25], abs=tolerance)


def test_workers_accept_connections_in_runs_of_sixteen():
    attempts = simulate("nginx", {"balancers": {"count": 3, "placement": "in_runs"}}, 3)
    assert [row["balancer"] for row in attempts[:64]] == [0] * 16 + [1] * 16 + [2] * 16 + [0] * 16


@pytest.mark.parametrize(
    ("weights", "static", "logged"),
    [
        ((4, 3, 1, 1, 1), False, "0102103014010210301401021030140102103014"),
        ((4, 3, 1, 1, 1), True, "0101021034010102103401010210340101021034"),
        ((100, 50, 100, 20), False, "0202102302102021020213020210202102302102"),
        ((100, 50, 100, 20), True, "0120201202012302012020120230120201202012"),
        ((1, 1, 2, 2, 3, 3), False, "4523450142534523450142534523450142534523"),
    ],
)
def test_weighted_round_robin_has_the_order_that_haproxy_2_6_had(weights, static, logged):
    options = {"strategy": {"name": "haproxy_round_robin", "static": static}, "servers": [{"count": 1, "weight": w} for w in weights]}
    assert "".join(str(rows[0]["server"]) for rows in by_request(simulate("haproxy", options, 1)))[:40] == logged
