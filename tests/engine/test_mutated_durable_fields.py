"""A restart undoes what was mutated but not written, and nothing else."""

import pickle
import random
from contextlib import nullcontext

import pytest

from simulator.engine.action import Action
from simulator.engine.clock import MS
from tests.engine.custom_nodes import Box, Lease, start

pytestmark = pytest.mark.filterwarnings("ignore::simulator.engine.node_warnings.NodeWarning")
ONCE = "self.ticks == 2 and self.persist('x')"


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


def test_a_random_stream_repeats_its_unwritten_draws():
    node = restarted("import random; self.x = random.Random(1)", f"self.x.random(); {ONCE}").nodes["peer-0"]
    again = type(node.x)(1)
    assert node.x.random() == [again.random() for _ in range(3)][-1]


@pytest.mark.parametrize("holder", ["self.cluster.ghost", "vars(self.cluster.nodes['peer-1'])"])
def test_what_another_node_or_a_history_variable_holds_is_not_rolled_back(holder):
    cluster = restarted("self.x = []", f"self.x.append(1); {ONCE}; self.index or {holder}.update(_held=self.x)")
    assert cluster.nodes["peer-0"].x == [1, 1]
    assert (cluster.ghost | vars(cluster.nodes["peer-1"]))["_held"] == [1] * 5


def test_a_field_that_the_restart_drops_may_have_been_an_alias():
    node = restarted("self.x = []", f"self.late = self.x; self.x.append(1); {ONCE}").nodes["peer-0"]
    assert node.x == [1, 1] and list(node.seen) == list(vars(node))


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


@pytest.mark.parametrize("seed", range(12))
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
