"""A naive recount of a run's metrics from its trace rows agrees with the summary and the gauges."""

from math import ceil, isnan
from random import Random

import pytest

from simulator.engine.chronicle import Chronicle
from simulator.engine.clock import MS, S
from simulator.scenarios.play import prepare
from simulator.systems.edge import observer, outcomes
from tests.proof import fixed_soak_seeds, proof_seeds
from tests.systems.edge.running import document, laid, numbers, rough

DEVICES, EACH, DURATION_S = 4, 12, 20


def scenario(seed):
    """Uses single devices and raw readings, so that the trace identifies each reading. All faults are repaired and all readings delivered
    well before the end.
    """
    pick = Random(seed).choice
    return document(
        laid(
            rough(("crash", "restart_wiped", "pause", "cut", "isolate", "lose", "duplicate_link")),
            {
                "readings": {"every_s": 0.5, "at_most": EACH, "qos": pick([0, 1, 2])},
                "devices": {"move_every_s": None},
                "mqtt": {"kept_sessions": pick([True, True, False]), "in_flight": pick([2, 20])},
                "value": {"change_every_s": None},
                "nemesis": {"until_share": 0.4},
            },
        ),
        DURATION_S,
        (),
        seed,
    )


class Reader:
    """made: when each reading was taken. taken: node -> [(time, reading)] of the PUBLISH packets that it accepted."""

    def __init__(self, asked):
        playing, self.story, self.samples = prepare(asked), Chronicle(asked.facts), []
        playing._simulation.recording.at_most = None
        for segment in playing.segments():
            self.story.add(segment.keyframe, segment.tables)
            columns = segment.tables["samples"]
            self.samples += [{name: column[row] for name, column in columns.items()} for row in range(0, len(columns["t_ns"]), 7)]
        self.summary, self.events, self.messages = numbers(playing.summary()), list(self.story.finish().events()), [*self.story.messages()]
        timers = [event for event in self.events if event.kind == "reading"]
        self.made = [at_ns for number in range(DEVICES) for at_ns in [e.at_ns for e in timers if e.node == f"device-{number}"][:EACH]]
        refused = {message.cause for message in self.messages if message.kind == "Reset"}
        self.taken = {node: [] for node in self.story.nodes}
        for event in self.events:
            if event.kind == "Publish" and event.body["message"]["topic"].startswith("reading/") and event.id not in refused:
                changed = dict(self.story.changes.get(event.id, ()))
                if event.node != "cloud-0" or "readings" in changed:
                    self.taken[event.node].append((event.at_ns, event.body["message"]["payload"]))
        self.region, self.cloud = self.first("region-0"), self.first("cloud-0")

    def first(self, node):
        """Serial -> (time the node first received the reading, reading)."""
        return {reading["serial"]: (at_ns, reading) for at_ns, reading in reversed(self.taken[node])}

    def ages(self, now_ns):
        known = [reading for at_ns, reading in self.region.values() if at_ns <= now_ns]
        return [(now_ns - max((r["made_ns"] for r in known if r["device"] == device), default=0)) / S for device in range(DEVICES)]

    def down(self, now_ns):
        states = {row["node"]: row["state"] for row in self.story.health if row["at_ns"] <= now_ns}
        return {node for node, state in states.items() if state == "down" and node.startswith("device")}

    def connected(self, now_ns):
        fields = {
            self.story.where(event): value
            for event, changes in self.story.changes.items()
            for name, value in changes
            if name == "connected" and self.story.at_ns(event) <= now_ns
        }
        return sum(value for node, value in fields.items() if node not in self.down(now_ns))


def check_summary(read):
    found, made = read.summary, len(read.made)
    assert (found["made"], found["arrived"], found["at_cloud"]) == (made, len(read.region), len(read.cloud))
    assert (found["arrived_share"], found["delivered_share"]) == (len(read.region) / made, len(read.cloud) / made)
    assert (found["dropped"] + found.get("lost", 0), found["queued"]) == (made - len(read.cloud), 0)
    assert found["twice"] == sum(name == "again" and value > 0 for changes in read.story.changes.values() for name, value in changes)
    at_a_site = len(read.first("site-0") | read.first("site-1"))
    assert found["dropped_at_device"] <= made - at_a_site and found["dropped_at_site"] <= at_a_site - len(read.region)
    assert found["dropped_at_region"] + found["dropped_unsubscribed"] <= len(read.region) - len(read.cloud)
    delays = sorted((at_ns - reading["made_ns"]) / MS for at_ns, reading in read.region.values())
    assert [found["delay_ms"], found["delay_p99_ms"]] == pytest.approx([sum(delays) / len(delays), delays[ceil(0.99 * len(delays)) - 1]])
    steps = [sum(read.ages(round((step + 0.5) * 50 * MS))) / DEVICES for step in range(DURATION_S * 20)]
    assert found["age_s"] == pytest.approx(sum(steps) / len(steps), abs=0.025)
    assert found["wills"] == sum(len(rows) for rows in read.story.notes.values())
    assert found["connects"] == len({message.body["connection"] for message in read.messages if message.kind == "Connect"})
    done = [(row["completed_ns"] - row["invoked_ns"]) / MS for row in read.story.operations if row["outcome"] == "ok"]
    assert found["task_ms"] == pytest.approx(sum(done) / len(done))
    for place in ("device", "edge", "cloud"):
        assert found[f"tasks_{place}"] == sum(row["key"] == place for row in read.story.operations)


def check_gauges(read):
    faults_ns = {row["at_ns"] for row in read.story.actions}  # a sample precedes nemesis actions at the same instant
    for sample in (sample for sample in read.samples if sample["t_ns"] not in faults_ns):
        now_ns = sample["t_ns"]
        if any(at_ns <= now_ns for at_ns, _reading in read.region.values()):
            assert [sample["age"], sample["oldest"]] == pytest.approx([sum(read.ages(now_ns)) / DEVICES, max(read.ages(now_ns))], abs=1e-4)
        else:
            assert isnan(sample["age"]) and isnan(sample["oldest"])
        assert (sample["connected"], sample["down"]) == (read.connected(now_ns), len(read.down(now_ns)))
        missing = sum(at_ns <= now_ns for at_ns in read.made) - sum(at_ns <= now_ns for at_ns, _reading in read.cloud.values())
        travelling = sum(m.kind == "Publish" and m.sent_ns <= now_ns < m.at_ns for m in read.messages)
        gone = sample["dropped"] + (0 if isnan(sample["lost"]) else sample["lost"])
        assert 0 <= missing - gone - sample["readings_queued"] <= travelling
        never = sum(at_ns <= now_ns for at_ns in read.made) - sum(reading["made_ns"] <= now_ns for _at_ns, reading in read.cloud.values())
        assert gone <= never + read.summary["twice"], "only a duplicate at the region can bring a dropped reading back"
    assert read.samples[-1]["dropped"] == read.summary["dropped"]


@pytest.mark.parametrize("some", [*proof_seeds(1), *fixed_soak_seeds(20)])
def test_a_recount_agrees_with_the_summary_and_the_gauges(some):
    for seed in some:
        read = Reader(scenario(seed))
        check_summary(read)
        check_gauges(read)


@pytest.mark.proof
@pytest.mark.parametrize(
    ("owner", "name", "bug"),
    [
        (observer.DataAges, "oldest_ns", lambda ages, now_ns: now_ns - max(ages.newest_ns)),
        (outcomes.Leg, "hold", lambda *_: None),
        (outcomes.Outcomes, "readings", lambda self, *wanted: sum(self.to_region.readings[outcome] for outcome in wanted)),
    ],
)
def test_the_recount_catches_a_planted_bug(monkeypatch, owner, name, bug):
    monkeypatch.setattr(owner, name, bug)
    with pytest.raises(AssertionError):
        test_a_recount_agrees_with_the_summary_and_the_gauges(range(1, 5))
