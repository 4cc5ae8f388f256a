"""Results that can be calculated by hand, each checked at several parameter values through `simulate`."""

from statistics import mean

import pytest

from tests.systems.edge.running import AT_ONCE, ONE, laid, outage, packets, summary

pytestmark = pytest.mark.slow

soak = pytest.mark.soak

# One packet is lost, and the connection breaks

SINGLE = laid(ONE, AT_ONCE, {"stagger_ms": 0, "readings": {"every_s": 20, "at_most": 1}, "mqtt": {"keep_alive_s": 5, "wills": False}})


def losing(qos: int, kind: str, forgets: bool = False) -> dict:
    """The first packet of this kind is lost. forgets: the broker restarts before the device reconnects."""
    config = laid(SINGLE, {"readings": {"qos": qos}})
    lost = next(packet for packet in packets(config, 21) if packet["kind"] == kind and "device-0" in (packet["src"], packet["dst"]))
    at_s = lost["at_s"] + 0.001
    restart = [(at_s + 1, "crash", "site-0"), (at_s + 1.1, "restart", "site-0")] if forgets else []
    return summary(config, 60, [(at_s, "drop", str(lost["id"])), *restart])


@pytest.mark.parametrize(
    ("qos", "kind", "forgets", "deliveries"),
    [
        (0, "Publish", False, 0),
        (1, "Publish", False, 1),
        (2, "Publish", False, 1),
        (1, "Puback", False, 2),
        (2, "Pubrec", False, 1),
        (1, "Puback", True, 2),
        (2, "Pubrec", True, 2),
        (2, "Pubrel", False, 1),
        (2, "Pubcomp", False, 1),
        (2, "Pubrel", True, 1),
        (2, "Pubcomp", True, 1),
    ],
)
def test_delivery_count_after_a_lost_packet(qos, kind, forgets, deliveries):
    found = losing(qos, kind, forgets)
    assert (found["made"], found["deliveries"], found["arrived"] + found["twice"], found["queued"]) == (1, deliveries, deliveries, 0)


# Random packet loss


@pytest.mark.soak_except("1-0.2-100-0.06", "2-0.2-100-0.06")
@pytest.mark.parametrize(
    ("loss", "readings", "within"),
    [(0.2, 100, 0.06), *(pytest.param(loss, 1500, 0.01, marks=pytest.mark.proof) for loss in (0.1, 0.3, 0.2))],
)
@pytest.mark.parametrize("qos", [1, 2])
def test_retransmissions_match_geometric_distribution(qos, loss, readings, within):
    config = laid(
        ONE,
        AT_ONCE,
        {
            "readings": {"every_s": 0.1, "qos": qos, "at_most": readings},
            "sites": {"qos": 0},
            "reconnect": {"give_up_s": 0.1},
            "mqtt": {"version": "v3_1_1", "resend_s": 0.05, "keep_alive_s": 0, "wills": False},
            "network": {"local": {"loss": loss}},
        },
    )
    runs = [summary(config, readings * 0.1 + 5, seed=seed) for seed in range(1, 11)]
    assert {(run["made"], run["queued"]) for run in runs} == {(readings, 0)}
    assert mean(run["deliveries"] for run in runs) == pytest.approx(1 / (1 - loss) if qos == 1 else 1, rel=within)
    assert mean(run["packets"] for run in runs) == pytest.approx(qos * (2 - loss) / (1 - loss) ** 2, rel=within)


# Store and forward


def forwarded(per_s: float, size: int, off_s: float, rate_kb_s: float, spool: int = 2_621_440) -> dict:
    """The bridge retries often, so that it reconnects as soon as the uplink recovers."""
    config = laid(
        ONE,
        AT_ONCE,
        {
            "readings": {"every_s": 1 / per_s, "size_bytes": size},
            "sites": {"spool": {"size_bytes": spool}},
            "reconnect": {"give_up_s": 0.1},
            "network": {"uplink": {"rate_kb_s": rate_kb_s}},
        },
    )
    drain_s = min(spool, per_s * size * off_s) / (rate_kb_s * 1000 - per_s * size)
    return summary(config, 10 + off_s + 1.05 * drain_s, outage(10, 10 + off_s))


@pytest.mark.proof
@pytest.mark.parametrize(
    ("per_s", "size", "off_s", "rate_kb_s", "spool", "full_s", "kept", "lost", "drained_s"),
    [(2, 500, 500, 3, 200_000, 200, 400, 600, 100), pytest.param(5, 1000, 3600, 20, 2_621_440, 524.2, 2621, 15_379, 174.7, marks=soak)],
)
def test_spool_fills_drops_overflow_and_drains_at_spare_uplink_rate(per_s, size, off_s, rate_kb_s, spool, full_s, kept, lost, drained_s):
    found = forwarded(per_s, size, off_s, rate_kb_s, spool)
    assert (found["full_s"], found["spool_most"]) == (pytest.approx(full_s), kept)
    assert found["dropped"] == pytest.approx(lost, abs=2)
    assert found["drained_s"] == pytest.approx(drained_s, rel=0.01)


@pytest.mark.proof
@pytest.mark.parametrize(
    ("per_s", "size", "off_s", "rate_kb_s", "kept", "drained_s"),
    [(2, 100, 300, 0.3, 600, 600), pytest.param(10, 100, 1800, 1.5, 18_000, 3600, marks=soak)],
)
def test_a_spool_that_is_large_enough_loses_nothing(per_s, size, off_s, rate_kb_s, kept, drained_s):
    found = forwarded(per_s, size, off_s, rate_kb_s)
    assert (found["dropped"], found["full_s"]) == (0, None)
    assert found["spool_most"] == pytest.approx(kept, abs=3)
    assert found["drained_s"] == pytest.approx(drained_s, rel=0.01)


# The reconnect storm


def storm(devices: int, per_s: float, give_up_s: float, within_s: float, duration_s: float) -> dict:
    return summary(
        laid(
            AT_ONCE,
            {
                "devices": {"count": devices, "nodes": 10},
                "sites": {"count": 1},
                "readings": {"at_most": 0},
                "network": {"local": {"delay_ms": 1}},
                "mqtt": {"connects_per_s": per_s, "wills": False},
                "reconnect": {"first_within_s": within_s, "give_up_s": give_up_s},
            },
        ),
        duration_s,
    )


STORMS = [(500, 20, 5, 30), pytest.param(10_000, 200, 10, 60, marks=soak)]


@pytest.mark.proof
@pytest.mark.parametrize(("devices", "per_s", "give_up_s", "within_s"), STORMS)
def test_only_first_attempts_succeed_in_a_reconnect_storm(devices, per_s, give_up_s, within_s):
    assert storm(devices, per_s, give_up_s, 0, within_s + 20)["connected"] == per_s * give_up_s


@pytest.mark.parametrize(("devices", "per_s", "give_up_s", "within_s"), STORMS)
def test_initial_jitter_lets_all_devices_connect(devices, per_s, give_up_s, within_s):
    found = storm(devices, per_s, give_up_s, within_s, within_s + 5)
    assert (found["connected"], found["connects"]) == (devices, devices + 2)


# Task placement


def task(mcycles: float, data_kb: float, place: str) -> dict:
    return summary(
        laid(ONE, {"readings": {"at_most": 0}, "tasks": {"every_s": 10, "mcycles": mcycles, "data_kb": data_kb, "place": place}}), 400
    )


TASKS = [
    (20, 100, "device", 20),
    (500, 100, "edge", 112.5),
    (5000, 100, "cloud", 315),
    (5000, 2000, "edge", 1435),
    (2000, 50, "cloud", 180),
    (800, 500, "edge", 310),
]


@pytest.mark.parametrize(("mcycles", "data_kb", "place", "ms"), TASKS)
def test_rule_placement_picks_the_fastest_tier(mcycles, data_kb, place, ms):
    found = task(mcycles, data_kb, "rule")
    assert (found[f"tasks_{place}"], found["task_ms"]) == (40, pytest.approx(ms, abs=0.01))
    assert all(task(mcycles, data_kb, other)["task_ms"] > ms for other in ("device", "edge", "cloud") if other != place)


@pytest.mark.parametrize(("mcycles", "data_kb", "place", "ms"), TASKS)
def test_measured_placement_matches_rule(mcycles, data_kb, place, ms):
    found = task(mcycles, data_kb, "measured")
    assert (found[f"tasks_{place}"], found["latency_ms"]["p50"]) == (34, pytest.approx(ms, abs=0.01))


# Raw or aggregated readings


@pytest.mark.parametrize(("sensors", "size", "summary_s"), [(10, 50, 10), pytest.param(100, 200, 60, marks=soak)])
def test_aggregation_sends_one_mean_per_sensor_and_window(sensors, size, summary_s):
    config = laid(
        AT_ONCE, {"devices": {"count": sensors, "nodes": 5}, "sites": {"count": 1}, "readings": {"every_s": 1, "size_bytes": size}}
    )
    raw, means = (summary(laid(config, {"sites": {"summary_s": over_s}}), 2.005 * summary_s) for over_s in (None, summary_s))
    assert raw["uplink_b_s"] == pytest.approx(sensors * size, rel=0.01)
    assert means["uplink_b_s"] == pytest.approx(sensors * size / summary_s, rel=0.01)
    assert means["arrived"] + means["queued"] == pytest.approx(means["made"], abs=1)
    waits_ms = [means[key] - raw[key] for key in ("delay_ms", "delay_p99_ms")]
    assert waits_ms == pytest.approx([500 * summary_s, 990 * summary_s], rel=0.05), "readings wait evenly for the end of their window"


# Wills, and the age of data


@pytest.mark.parametrize("keep_alive_s", [60, 10])
@pytest.mark.parametrize("count", [1, 3], ids=["pings sent", "pings computed"])
def test_will_follows_a_crash_by_half_to_one_and_a_half_keep_alives(keep_alive_s, count):
    config = laid(
        ONE, AT_ONCE, {"devices": {"count": count, "nodes": 1}, "readings": {"at_most": 0}, "mqtt": {"keep_alive_s": keep_alive_s}}
    )
    for phase in (0.01, 0.5, 0.99):
        died_s = (3 + phase) * keep_alive_s
        found = summary(config, 6 * keep_alive_s, [(died_s, "crash", "device-0")])
        assert found["a_will_is_published"] - died_s == pytest.approx((1.5 - phase) * keep_alive_s, abs=0.1)
        assert (found["wills"], found["false_wills"]) == (count, 0)


@pytest.mark.parametrize(("every_s", "delay_ms"), [(10, 20), (2, 1500)])
def test_data_age_is_half_the_period_plus_path_delay(every_s, delay_ms):
    config = {"devices": {"count": 3}, "readings": {"every_s": every_s}, "network": {"uplink": {"delay_ms": delay_ms}}}
    assert summary(config, 200 * every_s)["age_s"] == pytest.approx(every_s / 2 + (5 + delay_ms) / 1000, rel=0.01)
