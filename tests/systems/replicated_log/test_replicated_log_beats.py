"""Each beat of the built-in scenarios matches the state at the time of that beat."""

import pytest

from simulator.scenarios.library import builtin
from simulator.scenarios.play import prepare
from tests.systems.replicated_log.logs import metrics, partition, world

pytestmark = pytest.mark.slow


class Moment:
    """A run stopped at a beat, after the actions at that instant."""

    def __init__(self, playing):
        self.playing, self.nodes, self.figures = playing, world(playing).nodes, metrics(playing)
        self.leader, self.isr, self.elr = partition(playing).leader, sorted(partition(playing).isr), partition(playing).elr
        self.consumers = world(playing).of("consumer")
        self.shares = [len(consumer.owned) if consumer.state == "up" else None for consumer in self.consumers]
        self.down = [name for name, node in self.nodes.items() if node.state == "down"]
        self.leading = [name for name, node in self.nodes.items() if node.state == "up" and "t0-0" in getattr(node, "leads", ())]

    def has(self, **figures):
        return all(self.figures[key] == value for key, value in figures.items())

    def replica(self, number):
        return self.nodes[f"broker-{number}"].replicas["t0-0"]

    def aborted(self):
        return any(transaction.aborted for transaction in self.replica(0).ended)

    def in_hand(self, number):
        return sum(task.records for task in self.consumers[number].tasks)


def anything(_moment):
    """For a beat that makes no claim about the state."""
    return True


CLAIMS = {
    "log-first-records": (
        lambda at: at.replica(1).end == at.replica(0).end > 0,
        lambda at: at.figures["read"] == at.figures["acknowledged"] > 0,
        lambda at: at.down == ["broker-2"] and list(at.nodes["broker-2"].leads) == ["t0-2"] and at.isr == [0, 1, 2],
        lambda at: at.isr == [0, 1] and at.has(under_min_isr=0),
    ),
    "log-last-replica": (
        lambda at: at.down == ["broker-2"] and at.isr == [0, 1],
        lambda at: at.down == ["broker-1", "broker-2"] and at.elr == (1,) and at.figures["refused"] > 0,
        lambda at: at.nodes["broker-2"].standing == "running" and at.down == ["broker-0", "broker-1"] and at.has(offline=1),
        lambda at: at.leading == ["broker-1"] and at.has(offline=0, lost=0),
        anything,
    ),
    "log-high-watermark": (
        lambda at: at.leading == ["broker-2"] and at.isr == [0, 1, 2],
        lambda at: at.has(acknowledged=1) and [(at.replica(nth).end, at.replica(nth).high_watermark) for nth in (0, 1)] == [(1, 0)] * 2,
        lambda at: at.down == ["broker-0"] and "t0-0" in at.nodes["broker-0"].leads and not at.replica(0).leadership.followers[1].end,
        lambda at: at.leading == ["broker-1"] and at.replica(1).end == 1 and at.has(truncated=0),
        anything,
    ),
    "log-zombie": (
        lambda at: at.figures["read"] == at.figures["acknowledged"] < at.figures["written"],
        lambda at: (at.nodes["producer-0"].state, at.nodes["producer-0"].phase) == ("paused", "open") and at.figures["lag"] > 0,
        lambda at: at.nodes["producer-1"].producer_id is not None and at.aborted(),
        lambda at: at.nodes["producer-0"].standing == "fenced",
        anything,
    ),
    "log-acks": (
        lambda at: at.figures["acknowledged"] > 0,
        lambda at: at.down == ["broker-0"] and at.replica(0).end > at.replica(1).end >= at.figures["acknowledged"],
        lambda at: at.leading == ["broker-1"] and at.figures["acknowledged"] > at.replica(0).end and at.figures["unanswered"] > 500,
        lambda at: at.has(lost=0),
    ),
    "log-isolated-leader": (
        lambda at: [at.replica(nth).end for nth in range(3)] == [100] * 3,
        lambda at: [at.replica(nth).end for nth in range(3)] == [140, 100, 100] and at.has(acknowledged=100),
        lambda at: at.isr == [0] and at.has(written=200, acknowledged=100, stored=140, under_min_isr=1),
        lambda at: at.leading == ["broker-1"] and at.replica(1).end == 100 and at.has(lost=0),
        anything,
    ),
    "log-late-write": (
        lambda at: at.nodes["producer-0"].phase == "open",
        lambda at: at.down == ["producer-0"] and not at.aborted() and at.figures["read"] < at.figures["acknowledged"],
        lambda at: at.aborted() and at.figures["read"] == at.figures["acknowledged"],
        lambda at: (
            not [entry for entry in world(at.playing).heap if getattr(entry[2], "sender", None) is at.nodes["producer-0"]]
            and len(at.replica(0).open) <= 1
        ),
        anything,
    ),
    "log-silent-follower": (
        lambda at: at.isr == [0, 1, 2] and len(world(at.playing).cut) == 2,
        lambda at: at.isr == [0, 1] and at.figures["unanswered"] <= 1,
        lambda at: at.isr == [0, 1, 2] and not world(at.playing).cut,
        anything,
    ),
    "log-bug-to-find": (lambda at: at.has(stored_twice=0), lambda at: at.figures["stored_twice"] > 0 and at.playing.breaches, anything),
    "log-group-one-dies": (
        lambda at: at.shares == [4, 4, 4] and at.figures["lag_age"] < 1,
        lambda at: at.shares == [4, None, 4] and at.has(unassigned=4),
        lambda at: (
            at.shares == [6, None, 6]
            and at.figures["lag"] == pytest.approx(18_000, rel=0.02)
            and at.figures["committed_lag"] == pytest.approx(18_000, rel=0.02)
        ),
        lambda at: (
            at.figures["lag_age"] < 1
            and at.figures["lag_worked_off"] == pytest.approx(45, rel=0.05)
            and 18_000 * 0.98 < at.figures["lag_peak"] < 18_000 + 2 * 500
        ),
        anything,
    ),  # each survivor begins with a poll of 500
    "log-group-slow-handler": (
        lambda at: at.in_hand(0) == 500 and at.has(lag=1000, committed_lag=1000),
        lambda at: at.consumers[0].standing == "out" and at.in_hand(0) == 500 and at.has(lag=1000, committed_lag=1000),
        lambda at: at.consumers[0].standing == "joining" and at.has(read=500, lag=1000, committed_lag=1000),
        lambda at: (at.consumers[0].tasks[0].start, at.in_hand(0)) == (0, 500) and at.has(lag=1000, committed_lag=1000, lag_gone_in=None),
        anything,
    ),
    "log-group-joins": (
        lambda at: at.shares == [4, 4, 4],
        lambda at: at.shares == [4, 4, 4, 0],
        lambda at: at.shares == [4, 0, 4, 0] and at.in_hand(0),
        lambda at: at.shares == [3, 3, 3, 3] and round(at.figures["stopped"]) == 3,
        anything,
    ),
    "log-group-rolling-restart": (
        lambda at: at.shares == [None, 2, 2] and at.has(unassigned=2),
        lambda at: at.shares == [0, 0, 0] and at.consumers[0].member == "consumer-0.2",
        lambda at: at.shares == [2, 2, 2] and at.figures["lag_peak"] > 350,
        lambda at: at.shares == [3, None, 3] and at.consumers[1].standing == "leaving",
        anything,
    ),
    "log-group-coordinator": (
        lambda at: at.shares == [2, 2, 2] and at.nodes["broker-0"].groups and at.leading == ["broker-0"],
        lambda at: at.down == ["broker-0"] and at.has(under_replicated=0),
        lambda at: at.shares == [2, 2, 2] and at.nodes["broker-1"].groups["group-0"].generation == 1,
        anything,
    ),
    "log-group-lost-work": (
        lambda at: at.shares == [1, 1, 1],
        lambda at: at.shares == [1, None, 1] and at.in_hand(1) == 17 and at.has(passed_over=17),
        lambda at: at.shares == [2, None, 1],
        lambda at: at.has(passed_over=17) and at.playing.breaches,
        anything,
    ),
    "log-group-two-owners": (
        lambda at: at.shares == [3, 3],
        lambda at: at.shares == [3, 3, 0],
        lambda at: all("t0-4" in [task.partition for task in at.consumers[nth].tasks] for nth in (0, 2)),
        lambda at: at.figures["read_again"] > 0,
    ),
}


def test_every_scenario_has_its_claims():
    assert sorted(CLAIMS) == sorted(key for key, document in builtin().items() if document.system == "replicated_log")


@pytest.mark.quick_rows(
    "log-first-records",
    "log-last-replica",
    "log-high-watermark",
    "log-zombie",
    "log-isolated-leader",
    "log-late-write",
    "log-silent-follower",
    "log-bug-to-find",
    "log-group-slow-handler",
    "log-group-lost-work",
)
@pytest.mark.soak_except(
    "log-acks",
    "log-group-rolling-restart",
    "log-group-two-owners",
    "log-first-records",
    "log-last-replica",
    "log-high-watermark",
    "log-zombie",
    "log-isolated-leader",
    "log-late-write",
    "log-silent-follower",
    "log-bug-to-find",
    "log-group-slow-handler",
    "log-group-lost-work",
)
@pytest.mark.parametrize("key", CLAIMS)
def test_beat_claims_hold_at_beat_time(key):
    playing = prepare(builtin()[key], keep=False)
    for beat, claim in zip(builtin()[key].story("en"), CLAIMS[key], strict=True):
        if claim is not anything:
            playing.live(beat["at_ns"] + 1)
            assert claim(Moment(playing)), beat["text"]
