"""Groups of consumers in a whole cluster: the numbers that follow from the rules."""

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
@pytest.mark.parametrize(("partitions", "rate", "count", "capacity"), [(6, 600, 3, 400), (4, 400, 2, 500)])
def test_a_backlog_grows_until_a_dead_consumer_is_missed_and_is_worked_off_by_the_others(partitions, rate, count, capacity):
    """Its share of the records piles up for a whole session; then what the others can do beyond what comes in works it off.

    Polls are short, for polled records count as lag until their poll ends.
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
def test_who_can_do_less_than_comes_in_never_catches_up():
    run = built(config(NEW | {"work": constant(1000 / 250)}, rate=600))
    go(run, 40, (12, "crash", "consumer-0"))
    found = measured(run)
    assert found["lag"] > 1500 and found["lag_worked_off"] is None and found["lag_gone_in"] is None


@pytest.mark.proof
def test_what_counts_is_the_consumer_that_gets_most_and_not_what_all_can_do_together():
    """Four partitions of 200 records a second among three consumers of 300: one of them has two partitions."""
    run = built(config(NEW | {"count": 4, "work": constant(1000 / 300)}, partitions=4, rate=800))
    found = measured(go(run, 40, (12.05, "crash", "consumer-0")))
    assert found["lag"] > 2500 and found["lag_gone_in"] is None


@pytest.mark.proof
@pytest.mark.parametrize("protocol", ["classic", "new"])
def test_a_slow_handler_is_out_of_its_group_and_gets_the_same_records_again(protocol):
    """500 records a poll of 0.7 s each exceed 300 s: no progress, for ever."""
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


def test_with_fewer_records_a_poll_the_same_handler_makes_progress():
    own = CLASSIC | {"count": 1, "work": constant(700), "records_a_poll": 100}
    run = built(config(own, partitions=1, producers={"between": None}), seconds=900)
    go(run, 800, (0.1, "send", "producer-0", {"records": 1000, "partition": "t0-0"}))
    assert measured(run)["lag"] == 0 and group(run).generation == 1


@pytest.mark.proof
def test_all_stop_for_a_new_member_by_the_eager_protocol_and_nobody_by_the_others():
    """Polls of 2 s that are not in step: whoever has given up its partitions waits for those that still work."""
    found = {}
    for name, protocol in PROTOCOLS.items():
        law = {"law": "pareto_or_exponential", "share": 1.0, "minimum_ms": 6.0, "shape": 1.3}
        run = built(config(protocol | {"work": law, "records_a_poll": 80}, partitions=12, rate=160))
        go(run, 40, (20, "add_consumer", ""))
        assert sorted(len(consumer.owned) for consumer in consumers(run)) == [3, 3, 3, 3]
        found[name] = measured(run)["stopped"]
    assert found["classic"] > 0.5 and found["cooperative"] == found["new"] == 0


@pytest.mark.proof
@every_protocol
def test_offsets_and_members_survive_the_coordinator(protocol):
    run = go(built(config(PROTOCOLS[protocol])), 12)
    (coordinator,) = [broker.id for broker in run.cluster.of("broker") if broker.groups]
    before, generation, committed = [consumer.owned for consumer in consumers(run)], group(run).generation, place(run, "t0-1")
    go(run, 30, (12, "crash", coordinator))
    assert [consumer.owned for consumer in consumers(run)] == before and group(run).generation == generation
    assert place(run, "t0-1") >= committed > 0


@pytest.mark.proof
@every_protocol
def test_a_consumer_that_leaves_or_comes_back_changes_only_who_reads(protocol):
    run = go(built(config(PROTOCOLS[protocol])), 30, (10, "crash", "consumer-1"), (12, "restart", "consumer-1"))
    owned = [partition for consumer in consumers(run) for partition in consumer.owned]
    assert sorted(owned) == [f"t0-{number}" for number in range(6)]
    assert not run.summary()["breaches"] and measured(run)["passed_over"] == 0


@pytest.mark.proof
def test_committed_before_the_work_records_are_lost_in_a_crash_and_after_it_done_twice():
    found = {}
    for order in ("before", "after"):
        run, at = go(built(config(COOPERATIVE | {"commit": order, "work": constant(30)}, rate=60)), 10), 10
        while not consumers(run)[0].tasks:
            at += 0.01
            go(run, at)
        found[order] = measured(go(run, 30, (at + 0.001, "crash", "consumer-0")))
    assert found["before"]["passed_over"] > 0 == found["after"]["passed_over"]


@pytest.mark.proof
def test_two_groups_read_everything_each():
    run = go(built(config(CLASSIC | {"count": 4, "groups": 2, "work": constant(0.1)}, rate=60)), 20)
    read = [sum(consumer.read for consumer in consumers(run) if consumer.group == name) for name in ("group-0", "group-1")]
    assert min(read) >= 60 * 20 - 60 and abs(read[0] - read[1]) < 30
