"""Consumer groups in a full cluster: metrics that follow from the rules."""

import pytest

from tests.systems.replicated_log.groups.running import (
    CLASSIC,
    COOPERATIVE,
    NEW,
    PROTOCOLS,
    built,
    config,
    constant,
    consumers,
    go,
    group,
    measured,
    place,
)

every_protocol = pytest.mark.parametrize("protocol", PROTOCOLS)


@pytest.mark.proof
@pytest.mark.soak_except("6-600-3-400")
@pytest.mark.parametrize(("partitions", "rate", "count", "capacity"), [(6, 600, 3, 400), (4, 400, 2, 500)])
def test_lag_grows_until_session_timeout_and_drains_after_rebalance(partitions, rate, count, capacity):
    """The dead consumer's share of records accumulates for one session timeout, and the others' spare capacity then drains it. Polls are
    short because polled records count as lag until their poll ends.
    """
    run = built(config(NEW | {"count": count, "work": constant(1000 / capacity), "records_a_poll": 30}, partitions, rate))
    go(run, 40, (12.05, "crash", "consumer-0"))
    piled = rate / count * 6
    found = measured(run)
    assert found["lag_peak"] == pytest.approx(piled + rate * 0.1, rel=0.13), "the batch of the last 100 ms is being processed"
    assert found["lag_worked_off"] == pytest.approx(piled / ((count - 1) * capacity - rate), rel=0.2)


@every_protocol
def test_a_group_without_members_is_neither_stable_nor_rebalancing(protocol):
    run = built(config(PROTOCOLS[protocol] | {"count": 1}, 1, 1))
    go(run, 15, (5, "crash", "consumer-0"))
    assert [measured(run)[key] for key in ("groups_stable", "groups_rebalancing")] == [0, 0]


@pytest.mark.proof
def test_lag_depends_on_busiest_consumer_not_total_capacity():
    """Four partitions of 200 records/s across three consumers of 300 records/s each: one consumer has two partitions."""
    run = built(config(NEW | {"count": 4, "work": constant(1000 / 300)}, partitions=4, rate=800))
    found = measured(go(run, 40, (12.05, "crash", "consumer-0")))
    assert found["lag"] > 2500 and found["lag_gone_in"] is None


@pytest.mark.proof
@pytest.mark.parametrize("protocol", ["classic", "new"])
def test_slow_consumer_is_evicted_and_reprocesses_records(protocol):
    """500 records per poll at 0.7 s each exceed 300 s, so the consumer never makes progress."""
    own = PROTOCOLS[protocol] | {"count": 1, "work": constant(700)}
    run = built(config(own, partitions=1, producers={"between": None}), seconds=2000)
    go(run, 1100, (0.1, "send", "producer-0", {"records": 1000, "partition": "t0-0"}))
    (consumer,) = consumers(run)
    stuck = dict(consumer.positions)
    found = measured(go(run, 1150))
    assert found["read_again"] >= 500 and found["passed_over"] == 0
    go(run, 1900)
    assert consumer.positions in (stuck, {}) and measured(run)["read_again"] >= found["read_again"] + 1000
    assert "too_slow_to_stay" in run.summary()["reached"]


def test_slow_consumer_progresses_with_lower_max_poll_records():
    own = CLASSIC | {"count": 1, "work": constant(700), "records_a_poll": 100}
    run = built(config(own, partitions=1, producers={"between": None}), seconds=900)
    go(run, 800, (0.1, "send", "producer-0", {"records": 1000, "partition": "t0-0"}))
    assert measured(run)["lag"] == 0 and group(run).generation == 1


@pytest.mark.proof
def test_only_eager_rebalance_stops_the_world():
    """Polls take 2 s and are not synchronized, so members that have revoked their partitions wait for those still processing."""
    found = {}
    for name, protocol in PROTOCOLS.items():
        law = {"law": "pareto_or_exponential", "share": 1.0, "minimum_ms": 6.0, "shape": 1.3}
        run = built(config(protocol | {"work": law, "records_a_poll": 80}, partitions=12, rate=160))
        go(run, 40, (20, "add_consumer", ""))
        assert sorted(len(consumer.owned) for consumer in consumers(run)) == [3, 3, 3, 3]
        found[name] = measured(run)["stopped"]
    assert found["classic"] > 0.5 and found["cooperative"] == found["new"] == 0


@pytest.mark.proof
@pytest.mark.soak_except("classic", "new")
@every_protocol
def test_offsets_and_members_survive_coordinator_crash(protocol):
    run = go(built(config(PROTOCOLS[protocol])), 12)
    (coordinator,) = [broker.id for broker in run.cluster.of("broker") if broker.groups]
    before, generation, committed = [consumer.owned for consumer in consumers(run)], group(run).generation, place(run, "t0-1")
    go(run, 30, (12, "crash", coordinator))
    assert [consumer.owned for consumer in consumers(run)] == before and group(run).generation == generation
    assert place(run, "t0-1") >= committed > 0


@pytest.mark.proof
def test_crash_skips_records_only_if_committed_before_processing():
    found = {}
    for order in ("before", "after"):
        run, at = go(built(config(COOPERATIVE | {"commit": order, "work": constant(30)}, rate=60)), 10), 10
        while not consumers(run)[0].tasks:
            at += 0.01
            go(run, at)
        found[order] = measured(go(run, 30, (at + 0.001, "crash", "consumer-0")))
    assert found["before"]["passed_over"] > 0 == found["after"]["passed_over"]


@pytest.mark.proof
def test_each_group_reads_all_records():
    run = go(built(config(CLASSIC | {"count": 4, "groups": 2, "work": constant(0.1)}, rate=60)), 20)
    read = [sum(consumer.read for consumer in consumers(run) if consumer.group == name) for name in ("group-0", "group-1")]
    assert min(read) >= 60 * 20 - 60 and abs(read[0] - read[1]) < 30
