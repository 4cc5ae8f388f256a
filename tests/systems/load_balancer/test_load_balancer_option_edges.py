"""Every preset and protective feature against the fault that it targets, and ties between timers. Expected times are calculated
analytically.
"""

import pytest

from simulator.engine.action import Action
from simulator.engine.clock import MS, S
from simulator.scenarios.document import parse
from simulator.scenarios.mistake import Mistake
from simulator.scenarios.replication import record
from simulator.systems.load_balancer.config import Config
from simulator.systems.load_balancer.config.presets import PRESETS
from tests.systems.load_balancer.oracle import Oracle
from tests.systems.load_balancer.steady import STEADY, chosen
from tests.systems.load_balancer.twins import balancer, compare, do, requests

pytestmark = pytest.mark.slow

TEN = STEADY | {"servers": [{"count": 10}], "detection_ms": 3_600_000}
"""100 requests/s of 1 ms each, round robin over ten servers. Only the feature under test detects a crash."""
ONE = STEADY | {"arrivals": {"law": "deterministic", "rate_per_s": 1}, "service": {"law": "deterministic", "mean_ms": 100}}
"""A request of 100 ms every second."""
OVERLOAD = STEADY | {
    "arrivals": {"law": "deterministic", "rate_per_s": 200},
    "service": {"law": "deterministic", "mean_ms": 10},
    "servers": [{"count": 1}],
}
"""Twice the server's capacity."""
BY_KEY = {preset.key: preset for preset in PRESETS}
FAULT_NS = S + 5 * MS


def simulated(options, seconds, *faults):
    """faults: (at_ns, kind, target) or (at_ns, kind, target, params)."""
    run = balancer(options, round(seconds * S))
    for at_ns, kind, target, *params in faults:
        assert do(run, at_ns, kind, target, **(params[0] if params else {})) == ""
    run.advance(round(seconds * S))
    return run


def exclusions(run, server=0):
    """When the balancer stopped and started using a server, alternately."""
    times, avoided = [], False
    for row in run.tables()["changes"]:
        if row["server"] == server and row["known_down"] != avoided:
            times.append(row["at_ns"])
            avoided = not avoided
    return times


def scenario(config, system="load_balancer", **more):
    return parse({"format": "distviz-scenario/1", "system": system, "config": config} | more)


def ejection_ns(interval_ns, timeout_ns, fall, fault_ns=FAULT_NS):
    """The first of ten servers is checked a tenth into each interval. The last of `fall` checks after the fault must time out."""
    first_ns = next(at_ns for at_ns in range(interval_ns // 10, fault_ns + interval_ns + 1, interval_ns) if at_ns > fault_ns)
    return first_ns + (fall - 1) * interval_ns + timeout_ns


# Health checks


@pytest.mark.parametrize("fault", ["crash", "pause"])
@pytest.mark.parametrize(
    ("health", "expected_ns"),
    [
        ({}, 8200 * MS),  # checks at 2.2, 4.2 and 6.2 s; the third times out 2 s later
        ({"timeout_ms": 1999}, 8199 * MS),
        ({"fall": 1}, 4200 * MS),
        ({"interval_ms": 500}, 2550 * MS),  # the default timeout would be above the interval
        ({"interval_ms": 5000}, 17_500 * MS),
        ({"interval_ms": 30, "timeout_ms": 30}, 1113 * MS),
    ],
    ids=str,
)
def test_health_checks_eject_a_dead_server_when_the_last_check_times_out(health, expected_ns, fault):
    run = simulated(TEN | {"health": {"on": True} | health}, expected_ns / S + 0.1, (FAULT_NS, fault, "server-0"))
    assert exclusions(run) == [expected_ns]


def test_the_reference_implementation_ejects_at_the_same_time():
    reference = Oracle(Config.model_validate(TEN | {"health": {"on": True}}), 1, {})
    do(reference, FAULT_NS, "crash", "server-0")
    for at_ns, down in ((8200 * MS - 1, False), (8200 * MS, True)):
        reference.advance(at_ns)
        assert bool(reference._standing[0][0].down) == down


def test_a_server_returns_after_two_passed_checks_when_timeout_equals_interval():
    run = simulated(TEN | {"health": {"on": True}}, 13, (FAULT_NS, "crash", "server-0"), (9 * S, "restart", "server-0"))
    assert exclusions(run) == [8200 * MS, 12_200 * MS]


@pytest.mark.parametrize(("answer_ms", "usable"), [(1999.999, 10), (2000, 0), (2001, 0), (4000, 0)])
def test_a_response_at_or_after_the_timeout_passes_neither_its_check_nor_the_next(answer_ms, usable):
    assert len(chosen(simulated(TEN | {"health": {"on": True, "answer_ms": answer_ms}}, 9))) == usable


@pytest.mark.parametrize(
    ("system", "config", "field"),
    [
        ("load_balancer", {"health": {"interval_ms": 500, "timeout_ms": 501}}, "config.health.timeout_ms"),
        ("load_balancer", {"health": {"timeout_ms": 2001}}, "config.health.timeout_ms"),
        ("load_balancer", {"server_delay": {"law": "uniform", "minimum_ms": 10}}, "config.server_delay.maximum_ms"),
        ("load_balancer", {"service": {"law": "bounded_pareto", "minimum_ms": 5000}}, "config.service.maximum_ms"),
        ("load_balancer", {"arrivals": {"law": "bursty", "low_rate_per_s": 2000}}, "config.arrivals.high_rate_per_s"),
        ("raft", {"network": {"delay": {"law": "exponential", "minimum_ms": 10}}}, "config.network.delay.mean_ms"),
    ],
    ids=str,
)
def test_conflicting_options_are_rejected_including_defaults(system, config, field):
    with pytest.raises(Mistake) as refused:
        scenario(config, system)
    assert refused.value.field == field


# Presets


def test_every_preset_has_a_test_below():
    assert set(BY_KEY) == {"envoy", "haproxy", "nginx", "alb", "nlb"}


def preset(key, rate_per_s=100):
    return TEN | {"arrivals": {"law": "deterministic", "rate_per_s": rate_per_s}} | BY_KEY[key].config


@pytest.mark.parametrize("fault", ["crash", "pause"])
@pytest.mark.parametrize(("key", "interval_s", "timeout_s", "fall"), [("alb", 30, 5, 2), ("nlb", 30, 10, 2)])
def test_a_preset_with_health_checks_stops_using_a_dead_server(key, interval_s, timeout_s, fall, fault):
    expected_ns = ejection_ns(interval_s * S, timeout_s * S, fall)
    run = simulated(preset(key, 20), expected_ns / S + 10, (FAULT_NS, fault, "server-0"))
    assert exclusions(run) == [expected_ns]
    assert chosen(run) == list(range(1, 10))
    assert [row for row in requests(run) if row["server"] == 0 and row["at_server"] > expected_ns] == []


@pytest.mark.proof
def test_haproxy_s_tcp_checks_find_a_dead_server_but_not_a_hung_one():
    crashed, hung = (simulated(preset("haproxy", 20), 20, (FAULT_NS, fault, "server-0")) for fault in ("crash", "pause"))
    [out_ns] = exclusions(crashed)
    assert 4 * S <= out_ns - FAULT_NS <= 6 * S  # the third refused check, at an interval of 2 s
    assert chosen(crashed) == list(range(1, 10)) and exclusions(hung) == []


def test_haproxy_s_retries_hide_a_crash_only_with_redispatch():
    retries = BY_KEY["haproxy"].config["retries"]
    same, redispatch = (
        simulated(preset("haproxy") | {"retries": retries | {"target": target}}, 12, (FAULT_NS, "crash", "server-0")).summary()["failed"]
        for target in ("same", "redispatch")
    )
    assert same > 0 == redispatch


@pytest.mark.proof
def test_nginx_hides_a_crash_and_tries_the_server_again_after_ten_seconds():
    run = simulated(preset("nginx"), 13, (FAULT_NS, "crash", "server-0"))
    first_ns, probe_ns = (row["at_server"] for row in requests(run) if row["server"] == 0 and row["at_server"] > FAULT_NS)
    assert exclusions(run) == [first_ns] == [1010 * MS] and 10 * S < probe_ns - first_ns <= 11_100 * MS
    assert run.summary()["failed"] == 0


def test_nginx_retries_requests_to_a_hung_server_after_its_read_timeout():
    summary = simulated(preset("nginx", 10) | {"graceful_stop_s": 100}, 30, (FAULT_NS, "pause", "server-0")).summary()
    assert (summary["failed"], summary["in_system"], summary["latency_ms"]["count"]) == (0, 0, 300)


def test_envoy_keeps_using_a_dead_server_until_outlier_detection_is_switched_on():
    outliers = BY_KEY["envoy"].config["outliers"] | {"on": True}
    failed = [
        simulated(preset("envoy") | more, 11, (FAULT_NS, "crash", "server-0")).summary()["failed"] for more in ({}, {"outliers": outliers})
    ]
    assert failed == [100, 5]


def test_envoy_s_circuit_breaker_bounds_the_requests_in_flight():
    summary = simulated(OVERLOAD | BY_KEY["envoy"].config, 12).summary()
    assert summary["in_system"] in (1023, 1024) and summary["outcomes"]["overflow"] == summary["failed"] > 150


@pytest.mark.parametrize("key", ["alb", "nlb"])
def test_aws_fails_open_when_every_server_is_unhealthy(key):
    options = preset(key, 5) | {"health": BY_KEY[key].config["health"] | {"answer_ms": 20_000}}
    assert simulated(options, 90).summary()["failed"] == 0
    assert simulated(options | {"panic_share": 0}, 90).summary()["outcomes"]["no_server"] > 50


# Protective features, with only the option that switches them on


def test_default_detection_time_loses_500_ms_of_server_traffic():
    assert simulated(STEADY, 3, (FAULT_NS, "crash", "server-0")).summary()["failed"] == 10


def test_outlier_ejection_ends_at_the_first_sweep_after_thirty_seconds():
    run = simulated(TEN | {"outliers": {"on": True}}, 41, (FAULT_NS, "crash", "server-0"), (2 * S, "restart", "server-0"))
    assert exclusions(run) == [1410 * MS, 40 * S]


def test_one_retry_hides_a_crash():
    failed = [
        simulated(TEN | {"retries": {"retries": count}, "strategy": {"name": "random"}}, 11, (FAULT_NS, "crash", "server-0")).summary()[
            "failed"
        ]
        for count in (0, 1)
    ]
    assert 70 < failed[0] < 130 and 2 < failed[1] < 25  # 1,000 requests: 10 % and 1 %


@pytest.mark.parametrize(
    ("limit", "fewest", "most"),
    [
        ({}, 2800, 3000),
        ({"bucket": 0.2}, 380, 400),
        ({"bucket": 0, "bucket_rate_per_s": 0}, 100, 100),
        ({"budget": 0.2}, 500, 1500),
        ({"budget": 0, "concurrent_at_least": 0}, 0, 0),
    ],
    ids=str,
)
def test_retry_limits_bound_the_retries_of_an_outage(limit, fewest, most):
    """1,000 requests in 10 s. The bucket has 100 tokens, and gains 10 per second and 0.2 per request. The budget allows three pending
    retries at once.
    """
    run = simulated(TEN | {"servers": [{"count": 1}], "retries": {"retries": 3} | limit}, 10, (0, "crash", "server-0"))
    assert fewest <= sum(row["attempt"] > 0 for row in requests(run)) <= most


def test_a_hedge_hides_a_hung_server():
    unfinished = [
        simulated(TEN | more, 3.009, (FAULT_NS, "pause", "server-0")).summary()["in_system"] for more in ({}, {"hedging": {"after_ms": 5}})
    ]
    assert unfinished == [20, 0]


@pytest.mark.parametrize(
    ("protection", "outcome", "longest_ms"),
    [
        ({"servers": [{"queue_limit": 5}]}, "rejected", 60),
        ({"servers": [{"queue_limit": 0}]}, "rejected", 10),
        ({"breakers": {"max_requests": 1}}, "overflow", 10),
        ({"shedding": {"after_ms": 50}}, "shed", 60),
        ({"shedding": {"after_ms": 0}}, "shed", 10),
        ({"rate_limit": {"rate_per_s": 100}}, "limited", 1010),
        ({"balancers": {"kind": {"name": "layer_7", "request_ms": 0, "connections": 1, "pending": 0}}}, "overflow", 10),
    ],
    ids=str,
)
def test_a_limit_bounds_the_latency_of_an_overloaded_server(protection, outcome, longest_ms):
    summary = simulated(OVERLOAD | protection, 8).summary()
    assert summary["latency_ms"]["max"] <= longest_ms and summary["outcomes"][outcome] == summary["failed"] > 650 and summary["ok"] > 500
    assert not summary["served"]


def test_without_a_limit_the_overload_is_unstable():
    summary = simulated(OVERLOAD, 8).summary()
    assert (summary["stable"], summary["failed"], summary["in_system"]) == (False, 0, 801)


def test_zero_breaker_limit_rejects_all():
    summary = simulated(TEN | {"breakers": {"max_requests": 0}}, 1).summary()
    assert (summary["outcomes"]["overflow"], summary["ok"], summary["latency_ms"]["p50"], summary["served"]) == (100, 0, None, False)


def test_slow_start_spares_a_server_that_has_just_restarted():
    def share(more):
        options = STEADY | {"strategy": {"name": "smooth_weighted_round_robin"}, "detection_ms": 0} | more
        return simulated(options, 3, (0, "crash", "server-0"), (S, "restart", "server-0")).summary()["servers"][0]["sent"]

    assert share({}) == pytest.approx(200 / 5, abs=1) and share({"slow_start": {"window_ms": 30_000}}) == pytest.approx(200 / 41, abs=1)


@pytest.mark.proof
def test_the_autoscaler_ends_an_overload():
    options = OVERLOAD | {
        "arrivals": {"law": "poisson", "rate_per_s": 15},
        "service": {"law": "deterministic", "mean_ms": 100},
        "strategy": {"name": "least_connections"},
    }
    assert simulated(options | {"scaling": {"maximum": 4}}, 200).summary()["in_system"] < 10
    assert simulated(options, 200).summary()["in_system"] > 800


def test_a_standby_takes_over_after_its_failover_time():
    lost = [
        simulated(TEN | {"balancers": {"kind": {"name": "hardware", "standby": standby}}}, 11, (FAULT_NS, "crash", "balancer-0")).summary()[
            "failed"
        ]
        for standby in (True, False)
    ]
    assert lost == [361, 1000]


@pytest.mark.parametrize(("limit_ms", "failed"), [(94.999, 1), (95, 0), (None, 0)])
def test_drain_timeout_fails_only_unfinished_requests(limit_ms, failed):
    assert simulated(ONE | {"drain_limit_ms": limit_ms}, 1.5, (FAULT_NS, "drain", "server-0")).summary()["failed"] == failed


# Ties: a timeout wins against a response or a further attempt at the same instant


@pytest.mark.proof_rows("{'hedging': {'after_ms': 0}}-ok-100-2")
@pytest.mark.parametrize(
    ("more", "outcome", "after_ms", "attempts"),
    [
        ({"timeout_ms": 100}, "timeout", 100, 1),
        ({"timeout_ms": 100.001}, "ok", 100, 1),
        ({"retries": {"try_timeout_ms": 100}}, "timeout", 100, 1),
        ({"retries": {"try_timeout_ms": 100.001}}, "ok", 100, 1),
        ({"timeout_ms": 50, "retries": {"retries": 2, "try_timeout_ms": 50, "backoff_ms": 0}}, "timeout", 50, 1),
        ({"timeout_ms": 50, "retries": {"retries": 2, "try_timeout_ms": 50, "backoff_ms": 0, "retrier": "client"}}, "timeout", 50, 1),
        ({"timeout_ms": 60, "retries": {"retries": 5, "try_timeout_ms": 30, "backoff_ms": 0}}, "timeout", 60, 2),
        ({"timeout_ms": 50, "retries": {"retries": 2, "try_timeout_ms": 70}}, "timeout", 50, 1),
        ({"timeout_ms": 50, "hedging": {"after_ms": 50}}, "timeout", 50, 1),
        ({"retries": {"try_timeout_ms": 50}, "hedging": {"after_ms": 50}}, "timeout", 50, 1),
        ({"hedging": {"after_ms": 100}}, "ok", 100, 2),
        ({"hedging": {"after_ms": 0}}, "ok", 100, 2),
    ],
    ids=str,
)
def test_a_tie_between_timers_ends_a_request_once(more, outcome, after_ms, attempts):
    run = simulated(ONE | more, 1.9)
    rows, summary = requests(run), run.summary()
    assert (summary["sent"], summary["in_system"], (summary["outcomes"] | {"ok": summary["ok"]})[outcome]) == (1, 0, 1)
    assert [row["done"] - row["sent"] for row in rows if row["attempt"] == 0] == [after_ms * MS]
    assert len(rows) == attempts and not run.state.in_flight.any() and run.cells["retrying"] == 0
    assert compare(ONE | more, 1, [], 1900 * MS) == attempts


@pytest.mark.proof
def test_equal_attempt_and_request_timeouts_count_as_one_error_of_the_server():
    options = ONE | {"servers": [{"count": 1}], "timeout_ms": 50, "outliers": {"on": True, "always_one": True}}
    for retrier in ("balancer", "client"):
        assert exclusions(simulated(options | {"retries": {"try_timeout_ms": 50, "retrier": retrier}}, 6)) == [5050 * MS]


def test_a_retry_that_is_never_sent_is_not_reported():
    config = ONE | {"timeout_ms": 50, "retries": {"retries": 2, "try_timeout_ms": 50, "retrier": "client"}}
    extras = record(scenario(config, duration_s=5), 1, 0, {})[0]["extras"]
    assert (extras["attempts_per_request"], extras["retries_per_request"]) == (1, 0)


@pytest.mark.parametrize(("base_ms", "back_ns"), [(590, 2 * S), (590.001, 3 * S), (1000, 3 * S)])
def test_ejection_ends_at_first_sweep_after_expiry(base_ms, back_ns):
    options = TEN | {"outliers": {"on": True, "interval_ms": 1000, "base_ejection_ms": base_ms}}
    assert exclusions(simulated(options, 4, (FAULT_NS, "crash", "server-0"), (1500 * MS, "restart", "server-0"))) == [1410 * MS, back_ns]


@pytest.mark.parametrize("down_ms", [0, 499, 500, 501])
def test_an_outage_as_short_as_the_detection_time_leaves_the_server_in_use(down_ms):
    faults = [Action(FAULT_NS, "crash", "server-0", {}), Action(FAULT_NS + down_ms * MS, "restart", "server-0", {})]
    assert chosen(simulated(STEADY, 3, *((fault.at_ns, fault.kind, fault.target) for fault in faults))) == [0, 1, 2, 3, 4]
    assert compare(STEADY, 1, faults, 3 * S)
