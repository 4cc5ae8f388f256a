"""The changes of a node are recorded completely and in order, whichever fields its handler has changed before."""

import random
from dataclasses import dataclass

import pytest

from simulator.engine.actor import Node
from simulator.engine.cluster import Cluster
from simulator.engine.network import Network, constant
from simulator.engine.properties import always
from simulator.engine.setup import Setup
from simulator.engine.system import Actors, Reporting
from simulator.engine.trace import Trace
from simulator.engine.tracing.field_diff import edit
from simulator.scenarios import play
from simulator.scenarios.library import builtin

pytestmark = pytest.mark.slow

FIELDS = ("a", "_b", "c", "d", "e", "late", "later")


class Facts:
    """The least that a Cluster needs of a System."""

    def __init__(self, role, properties=()):
        self.cache, self.reporting = {}, Reporting()
        self.actors = Actors(lambda _options: {"node-0": role}, timers=("tick",), properties=properties)


def started(role, *properties) -> Cluster:
    return Cluster(Facts(role, properties), None, 1, Network(constant(1)), Setup(), Trace({}))


@pytest.mark.parametrize("seed", range(5))
def test_rows_and_checks_are_those_of_comparing_every_field(seed):
    draw, expected, whole, due, asked = random.Random(seed), [], [], [], []

    class Restless(Node):
        def begin(self):
            self.a, self._b, self.c, self.d, self.e = 0, 0, {"x": 0, "y": 0}, 0, tuple(range(6))

        def on_start(self):
            self.set_timer("tick", 1)

        def on_tick_timeout(self):
            before = dict(vars(self))
            for name in draw.sample(FIELDS, draw.randrange(4)):
                number = draw.randrange(3)
                setattr(self, name, {**self.c, "x": number} if name == "c" else (*self.e, number) if name == "e" else number)
            changed = [name for name, value in vars(self).items() if name not in before or before[name] != value]
            edits = [(name, *edit(before.get(name), getattr(self, name))) for name in changed if name != "_b"]
            expected.extend((self.cluster.now_ns, self.id, *one, self.cluster.event) for one in edits)
            whole.extend(getattr(self, name) for name, kind, _what in edits if kind)
            due.extend([self.cluster.event] * bool({"_b", "late"} & {*changed}))
            self.set_timer("tick", 1)

    cluster = started(Restless, always("", watch=("_b", "late"))(lambda world: asked.append(world.event)))
    cluster.telling.may_reorder = seed % 2 == 0
    cluster.run(200)
    cluster.settle()
    assert cluster.telling.trace.take()["changes"] == expected and len(expected) > 100
    assert cluster.telling.values == whole and asked == due


def test_a_property_of_ended_operations_is_not_asked_when_one_begins():
    class Client(Node):
        def on_start(self):
            self.complete(self.invoke("read"), "ok")

    every, ended = [], []

    def all_of_them(world):
        every.append(world.operation.outcome)

    def ended_ones(world):
        ended.append(world.operation.outcome)

    started(Client, always("", watch=("operations",))(all_of_them), always("", watch=("operations",), ended=True)(ended_ones)).run(1)
    assert every == [None, "ok"] and ended == ["ok"]


@pytest.mark.parametrize("name", ["mapreduce-word-count", "raft-figure-8"])
def test_segments_after_skipped_windows_are_those_of_a_whole_run(name):
    document = builtin()[name]
    every = list(play.prepare(document).segments())
    first = max(range(1, len(every)), key=lambda number: len(every[number].tables["changes"]))
    later = next(play.prepare(document).segments(first=first))
    assert later.number == first and later.keyframe == every[first].keyframe
    for table in ("changes", "disk", "bodies", "display"):
        assert later.tables.get(table) == every[first].tables.get(table)


def test_the_order_of_rows_does_not_depend_on_earlier_runs():
    @dataclass
    class Reordering(Node):  # a dataclass has no hash
        def begin(self):
            self.a = self.b = 0

        def on_start(self):
            self.set_timer("tick", 1)

        def on_tick_timeout(self):
            del self.a
            self.a = self.b = self.b + 1

    facts, digests = Facts(Reordering), []
    for _ in range(2):
        cluster = Cluster(facts, None, 1, Network(constant(1)), Setup(), trace := Trace({}))
        cluster.run(10)
        cluster.settle()
        digests.append(trace.digest())
    assert digests[0] == digests[1] and list(vars(cluster.ordered[0])) == ["b", "a"]
