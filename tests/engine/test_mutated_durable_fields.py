"""A restart undoes what was mutated but not written, and nothing else."""

import pickle
import random
from contextlib import nullcontext

import pytest

from simulator.engine.action import Action
from simulator.engine.clock import MS
from simulator.engine.custom import checked_fields
from tests.engine.custom_nodes import Box, Lease, start

pytestmark = [pytest.mark.slow, pytest.mark.filterwarnings("ignore::simulator.engine.custom.node_warnings.NodeWarning")]
ONCE = "self.ticks == 2 and self.persist('x')"
LATER = "self.ticks == 4 and self.x.update(b=1)"


def restarted(begin, tick):
    """The cluster after peer-0 has ticked five times, crashed and restarted."""
    run = start(begin, tick, rules=nullcontext)
    run.advance(5 * MS + 1)
    for kind in ("crash", "restart"):
        run.apply(Action(run.now_ns, kind, "peer-0", {}))
    return run.cluster


def test_aliases_and_keys_are_the_written_objects_with_their_written_contents():
    node = restarted(
        "box = Box(); self.x, self._queue, self._owners = {0: box}, [box], {box: 'me'}",
        "self.x[0].until += 1; self._queue.append(0); self.ticks == 2 and self.persist('x', '_queue', '_owners')",
    ).nodes["peer-0"]
    box = node.x[0]
    assert (box.until, node._queue, node._owners) == (2, [box, 0, 0], {box: "me"})


def test_an_object_that_two_fields_wrote_has_its_later_contents():
    tick = f"self.x[0].until += 1; {ONCE}; self.ticks == 4 and self.persist('y')"
    node = restarted("self.x = [Lease()]; self.y = [self.x[0]]", tick).nodes["peer-0"]
    assert node.x[0] is node.y[0] and node.x[0].until == 4
    node = restarted("self.x = [Lease()]; self.y = [self.x[0]]", tick.replace("4", "5")).nodes["peer-0"]
    assert node.x[0] is node.y[0] and node.x[0].until == 5


@pytest.mark.parametrize("module", ["numpy", "array"])
def test_an_array_is_rolled_back(module):
    made = {"numpy": "numpy.zeros(1)", "array": "array.array('i', [0])"}[module]
    assert restarted(f"import {module}; self.x = {made}", f"self.x[0] += 1; {ONCE}").nodes["peer-0"].x.tolist() == [2]


@pytest.mark.parametrize("name", ["x", "_x"])
@pytest.mark.parametrize("change", ["self.{0}.until += 1", "self.{0} = Lease(self.{0}.until + 1)"], ids=["mutated", "replaced"])
def test_an_array_may_be_inside_a_value(name, change):
    tick = f"{change.format(name)}; self.ticks == 2 and self.persist('{name}')"
    node = restarted(f"import numpy; self.{name} = Lease(numpy.zeros(2))", tick).nodes["peer-0"]
    assert getattr(node, name).until.tolist() == [2, 2]


def test_an_object_that_delegates_its_attributes_is_rolled_back():
    begin = "self.x = type('Wal', (), {'__getattr__': lambda wal, name: getattr(wal.rows, name)})(); self.x.rows = []"
    assert restarted(begin, f"self.x.append(1); {ONCE}").nodes["peer-0"].x.rows == [1, 1]


def test_a_random_stream_repeats_its_unwritten_draws():
    node = restarted("import random; self.x = random.Random(1)", f"self.x.random(); {ONCE}").nodes["peer-0"]
    again = type(node.x)(1)
    assert node.x.random() == [again.random() for _ in range(3)][-1]


def test_an_object_that_another_node_holds_is_not_rolled_back():
    tick = f"self.x.append(1); self.x[0].until += 1; {ONCE}; self.index or setattr(self.cluster.nodes['peer-1'], '_held', self.x[0])"
    nodes = restarted("self.x = [Box()]", tick).nodes
    assert nodes["peer-0"].x == [nodes["peer-1"]._held, 1, 1] and nodes["peer-1"]._held.until == 5


def test_a_history_variable_and_the_disk_keep_the_objects_of_the_node():
    look = "self.cluster.ghost[self.id] = self.cluster.disk(self.id).get('x', [None])[0]"
    cluster = restarted("self.x = [Box()]", f"self.x.append(1); self.x[0].until += 1; {ONCE}; {look}")
    assert cluster.nodes["peer-0"].x == [cluster.ghost["peer-0"], 1, 1] and cluster.ghost["peer-0"].until == 2


@pytest.mark.parametrize("holder", ["(box,)", "frozenset([box])", "Log([box])", "Table(box)", "[box, DEEP]"])
def test_an_object_is_rolled_back_whatever_holds_it(holder):
    deep = "DEEP = []; [DEEP := [DEEP] for _ in range(2000)]"
    begin = f"{deep}; box = self._box = Box(); self._x = {holder}; self.cluster.ghost.setdefault(self.id, box)"
    cluster = restarted(begin, "self._box.until += 1; self.ticks in (1, 2) and self.persist('_x')")
    assert cluster.ghost["peer-0"].until == 2


def test_a_field_that_the_restart_drops_may_have_been_an_alias():
    node = restarted("self.x = []", f"self.late = self.x; self.x.append(1); {ONCE}").nodes["peer-0"]
    assert node.x == [1, 1] and list(node.seen) == list(vars(node))


def test_a_written_change_that_equality_misses_is_not_undone():
    tick = f"self.ticks == 2 and self.x.update(a=self.x.pop('a')); self.ticks < 3 and self.persist('x'); {LATER}"
    assert list(restarted("self.x = {'a': 0, 'b': 0}", tick).nodes["peer-0"].x.items()) == [("b", 0), ("a", 0)]


def test_the_attributes_of_a_subclass_are_rolled_back_with_its_items():
    tick = f"self.x.append(1); self.ticks > 2 and setattr(self.x, 'compacted', 1); {ONCE}"
    node = restarted("self.x = type('Entries', (list,), {'compacted': 0})()", tick).nodes["peer-0"]
    assert (node.x, node.x.compacted) == ([1, 1], 0)


@pytest.mark.parametrize("keep", [True, False], ids=["simulate", "hunt"])
def test_a_large_field_is_left_alone_past_the_limit_and_no_write_is_torn(monkeypatch, keep):
    monkeypatch.setattr(checked_fields, "MAX_ITEMS_COPIED", 2500)
    begin = f"self.x, self.y = [0] * {checked_fields.FREE_ITEMS}, []"
    run = start(begin, "self.x.append(1); self.y.append(1); self.ticks == 1 and self.persist('x', 'y')", keep=keep, rules=nullcontext)
    run.advance(3 * MS + 1)
    assert len(run.cluster.findings.warnings) == 2 and run.cluster.disk("peer-0")["y"] == [1]
    run.advance(9 * MS + 1)
    assert [text[:19] for text in run.cluster.findings.warnings][2:] == ["Mine.x is too large"]
    assert run.cluster.findings.items_copied == 2 * (200 + 2 * 201 + 2 * 202) + 4 * 203 + 2 * 204, "until each node has passed the limit"
    for kind in ("crash", "restart"):
        run.apply(Action(run.now_ns, kind, "peer-0", {}))
    node = run.cluster.nodes["peer-0"]
    assert sum(node.x) == sum(node.y) == 9


def mutate(node, draw: random.Random, written: list) -> None:
    """Change a random part of a graph that `x` and `_y` share. Now and then persist both, and keep a serialised copy."""
    parts = [part for part in (node.x, node._y, *node.x, *node._y.values()) if not isinstance(part, int)]
    unique = draw.random()  # replacing an item by an equal one is not detected
    part, value = draw.choice(parts), draw.choice([node.ticks, [unique, 0], {"n": unique}, Box(), Lease(unique), *node.x[-3:]])
    if isinstance(part, list):
        part.pop() if part and draw.random() < 0.3 else part.append(value if part is node.x else node.ticks)
    elif isinstance(part, dict):
        part[draw.randrange(4)] = value if part is node._y else node.ticks
    else:
        part.until = node.ticks
    if draw.random() < 0.4 or not written:
        node.persist("x", "_y")
        written.append((node.disk.free_ns, pickle.dumps((node.x, node._y))))


@pytest.mark.parametrize("seed", range(4))
def test_a_restart_gives_the_graph_that_was_serialised_at_the_last_complete_write(seed):
    draw, written = random.Random(seed), []
    run = start(
        f"self.x, self._y = [[n] for n in range({70 * (seed % 2)})], {{}}",
        "self.index or self.step()",
        keep=False,
        rules=nullcontext,
        step=lambda node: mutate(node, draw, written),
    )
    node = run.cluster.nodes["peer-0"]
    node.disk.fsync_ns = (1 + seed % 4) * MS + 7
    for _crash in range(4):
        run.advance(run.now_ns + 15 * MS + 1)
        written[:] = [write for write in written if write[0] <= run.now_ns][-1:]
        for kind in ("crash", "restart"):
            run.apply(Action(run.now_ns, kind, "peer-0", {}))
        assert pickle.dumps((node.x, node._y)) == written[0][1], "a pickle also records which objects are the same"
