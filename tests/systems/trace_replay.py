"""A naive reader of a protocol's trace: reconstructs the state of all nodes at any time from the rows sent to the browser."""

from bisect import bisect_right
from collections import defaultdict
from functools import cache

from simulator.engine.chronicle import Chronicle
from simulator.engine.rows import DELIVERED
from simulator.scenarios.document import with_config
from simulator.scenarios.library import builtin
from simulator.scenarios.play import act, prepare

S = 10**9


class Replay:
    """One run. `metrics` and `samples` are computed by the product; everything else is read from the rows."""

    def __init__(self, scenario, seed=None, journal=()):
        playing = prepare(scenario, seed, [act(scenario, action, field="journal") for action in journal])
        playing._simulation.recording.at_most = None
        self.scenario, self.end_ns, self.story, self.samples = scenario, scenario.duration_ns, Chronicle(scenario.facts), []
        self.histories = defaultdict(list)
        for segment in playing.segments():
            for row in segment.tables["changes"]:
                self.histories[row["node"], row["field"]].append((row["at_ns"], row["value"]))
            self.story.add(segment.keyframe, segment.tables)
            columns = segment.tables["samples"]
            self.samples += [dict(zip(columns, row, strict=True)) for row in zip(*columns.values(), strict=True)]
        self.story.finish()
        self.summary = playing.summary()
        self.metrics = {metric["key"]: metric["value"] for metric in self.summary["metrics"]}
        self.operations = self.story.operations
        self.messages = list(self.story.messages())
        self.notes = sorted((row for rows in self.story.notes.values() for row in rows), key=lambda row: row["at_ns"])
        for node, field, value in self.story.first:
            self.histories[node, field].insert(0, (-1, value))
        for node in self.story.nodes:
            self.histories[node, "state"] = [(-1, "up")]
        for row in self.story.health:
            self.histories[row["node"], "state"].append((row["at_ns"], row["state"]))

    def of(self, role):
        return [node for node, its_role in self.story.nodes.items() if its_role == role]

    def at(self, t_ns, node, field):
        """A field, or the "state", of a node after all events up to and including this time."""
        history = self.histories[node, field]
        return history[bisect_right(history, t_ns, key=lambda change: change[0]) - 1][1]

    def sent(self, kind, until_ns=None):
        return [m for m in self.messages if m.kind == kind and (until_ns is None or m.sent_ns <= until_ns)]

    def delivered(self, kind, until_ns=None):
        return [m for m in self.sent(kind) if m.fate == DELIVERED and (until_ns is None or m.at_ns <= until_ns)]

    def beat_ns(self, number):
        """The time of a beat of the scenario's story, counted from 1."""
        return self.scenario.story("en")[number - 1]["at_ns"]

    def violated(self, until_ns=None):
        return {row["property"] for row in self.story.breaches if until_ns is None or row["at_ns"] <= until_ns}


@cache
def replay(key: str, lane: int = 0) -> Replay:
    """A built-in scenario, or another lane of the comparison that its last beat offers."""
    scenario = builtin()[key]
    return Replay(with_config(scenario, scenario.story("en")[-1]["turn"]["compare"][lane]["config"]) if lane else scenario)


def replay_turn(key: str) -> Replay:
    """A built-in scenario with the action that its last beat offers."""
    last = builtin()[key].story("en")[-1]
    return Replay(builtin()[key], journal=[{"at_ns": last["at_ns"], **last["turn"]["action"]}])
