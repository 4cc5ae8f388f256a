"""The summary and the gauges agree with a naive recount from the trace, especially while consumer lag grows."""

from math import isnan

import pytest

from tests.proof import fixed_soak_seeds, proof_seeds
from tests.systems.replicated_log.logs import RESTLESS, changed, scenario
from tests.systems.replicated_log.recounting import Recount, assert_conserved


def constant(delay_ms):
    return {"law": "constant", "delay_ms": delay_ms}


BASE = {
    "topics": {"partitions": 2},
    "producers": {"between": constant(250), "partitioner": "round_robin", "linger_ms": 0},
    "consumers": {"protocol": "classic", "session_s": 6, "heartbeat_s": 1, "commit_s": 2},
    "coordinators": {"first_wait_s": 0.6},
}
"""Four records per second, one per batch."""
SLOW = {"consumers": {"work": constant(500)}}
RETENTION = {"topics": {"partitions": 1, "retention_s": 3, "segment_s": 1}, "brokers": {"cleanup_s": 1}}
DIES = [(10.1, "crash", "consumer-0")]
GROWING = {
    "dead consumer": ({}, DIES),
    "dead consumer without a group": ({"consumers": {"protocol": "none"}}, DIES),
    "paused consumer": ({}, [(10.1, "pause", "consumer-0")]),
    "isolated consumer": ({}, [(10.1, "isolate", "consumer-0")]),
    "slow consumer with long polls": (SLOW, []),
    "one of two groups": ({"consumers": {"count": 2, "groups": 2}}, DIES),
    "no consumer": ({"consumers": {"count": 0}}, []),
    "rebalance that waits": ({"consumers": {"count": 2, "session_s": 60}}, [*DIES, (11.1, "add_consumer", "")]),
}


def checked(document, seed=None, groups=1):
    """Asserts that the system and the recount agree on everything that both count, and returns the recount."""
    recount = Recount(document, seed)
    figures, sent, polled = recount.figures, recount.sent(), recount.polled()
    assert_conserved(figures, groups)
    assert (figures["written"], figures["acknowledged"]) == (sent.total(), sent["ok"]) and figures["refused"] >= sent["fail"]
    assert (figures["lag"], figures["lag_peak"]) == (recount.lags[-1][1], max(lag for _at_ns, lag in recount.lags))
    assert figures["lag_max"] == max(map(len, recount.backlog().values()))
    assert [(at_ns, gauges["lag"], lag) for at_ns, gauges, lag in recount.samples if gauges["lag"] != lag] == []
    assert figures["committed_lag"] == recount.committed_lag()
    for at_ns, gauges, _lag in recount.samples:
        assert gauges["committed_lag"] == next(lag for when, lag in reversed(recount.committed_lags) if when <= at_ns), at_ns
    assert all((gauges["lag_gone_in"] == 0) == (lag == 0) == (gauges["lag_age"] == 0) for _at_ns, gauges, lag in recount.samples)
    assert [recount.samples[-1][1][key] for key in ("deleted_unread", "skipped")] == [figures["deleted_unread"], figures["skipped"]]
    if document.config["producers"]["transaction_ms"] is None:
        assert (figures["read"], figures["read_again"]) == (polled.total(), polled.total() - len(polled))
        waiting = {(*place, offset) for place, offsets in recount.backlog().items() for offset in offsets}
        assert figures["processed"] == len(polled.keys() - waiting)
    return recount


@pytest.mark.quick_rows("no consumer")
@pytest.mark.soak_except("dead consumer", "one of two groups", "rebalance that waits", "no consumer")
@pytest.mark.parametrize("case", GROWING)
def test_growing_lag_is_reported_without_drain_time(case):
    more, actions = GROWING[case]
    recount = checked(scenario(changed(BASE, more), 30, actions), groups=more.get("consumers", {}).get("groups", 1))
    assert recount.figures["lag"] >= 2 * 20 and recount.figures["lag_age"] > 10
    assert recount.figures["lag_worked_off"] is None and recount.figures["lag_gone_in"] is None
    assert all(isnan(gauges["lag_gone_in"]) for at_ns, gauges, _lag in recount.samples if at_ns > 10.5e9)


@pytest.mark.proof
def test_lag_grows_behind_an_open_transaction():
    more = {"producers": {"count": 2, "transaction_ms": 1000}, "consumers": {"isolation": "read_committed"}}
    figures = checked(scenario(changed(BASE, more), 30, [(10.8, "crash", "producer-0")])).figures
    assert figures["lag"] > 60 and figures["lag_gone_in"] is None and figures["lag_worked_off"] is None and figures["filtered"] > 0


def test_offline_partition_lag_persists():
    more = changed(SLOW, {"topics": {"partitions": 1}, "consumers": {"records_a_poll": 1, "protocol": "none"}})
    recount = checked(
        scenario(changed(BASE, more), 30, [(1.1, "pause", "consumer-0"), (15.1, "crash", "broker-0"), (16.1, "resume", "consumer-0")])
    )
    figures = recount.figures
    assert figures["offline"] == 1 and figures["lag"] == figures["acknowledged"] - figures["read"] > 50
    assert figures["lag_gone_in"] is None and figures["lag_worked_off"] is None


@pytest.mark.proof
@pytest.mark.soak_except("slow-latest", "dead-latest", "back-earliest")
@pytest.mark.parametrize("reset", ["latest", "earliest"])
@pytest.mark.parametrize("consumer", ["slow", "dead", "back"])
def test_records_expired_unread_are_counted_but_not_as_processed(consumer, reset):
    actions = {"slow": [], "dead": DIES, "back": [*DIES, (20.1, "restart", "consumer-0")]}[consumer]
    more = {"consumers": {"reset": reset, "records_a_poll": 2, "commit_s": 0, "work": constant(700 if consumer == "slow" else 1)}}
    recount = checked(scenario(changed(changed(BASE, RETENTION), more), 30, actions))
    figures, polled = recount.figures, recount.polled()
    never = set(range(figures["stored"])) - {offset for _group, _partition, offset in polled} - {*recount.backlog()["group-0", "t0-0"]}
    assert figures["deleted_unread"] + figures["skipped"] + figures["skipped_at_start"] == len(never)
    assert figures["deleted_unread"] > 15 and figures["passed_over"] == figures["lost"] == 0
    assert (figures["skipped"] > 0) == (reset == "latest" and consumer != "dead")
    assert figures["lag_worked_off"] is None or (consumer, reset) == ("back", "earliest")


@pytest.mark.proof
def test_lag_drain_time_estimate_is_accurate():
    """A backlog of 80 records builds up; then 8 per second are processed, in polls of 5 s, while 4 per second arrive."""
    more = {"consumers": {"protocol": "none", "work": constant(125), "records_a_poll": 40}}
    recount = checked(scenario(changed(BASE, more), 60, [(1.1, "pause", "consumer-0"), (21.1, "resume", "consumer-0")]))
    predicted = [at_ns / 1e9 + gauges["lag_gone_in"] for at_ns, gauges, _lag in recount.samples if 32e9 < at_ns < 36e9]
    assert min(predicted) > 41 - 1 and max(predicted) < 41 + 10, "records count as lag until their poll ends"
    peak_ns, peak = max(recount.lags, key=lambda row: row[1])
    gone_ns = next(at_ns for at_ns, lag in recount.lags if at_ns > peak_ns and lag <= 0.02 * peak)
    assert recount.figures["lag_worked_off"] == (gone_ns - peak_ns) / 1e9 and 40e9 < gone_ns < 43e9


@pytest.mark.soak_except("consumer-seeds 1-1")
@pytest.mark.parametrize("tried", [*proof_seeds(1), *fixed_soak_seeds(4)])
@pytest.mark.parametrize("protocol", ["none", "consumer"])
def test_the_recount_agrees_under_a_nemesis(protocol, tried):
    config = changed(
        RESTLESS,
        {
            "producers": {"between": constant(120)},
            "consumers": {"protocol": protocol, "work": constant(40)},
            "coordinators": {"session_s": 1, "heartbeat_s": 0.2},
        },
    )
    for seed in tried:
        checked(scenario(config, 5), seed)
