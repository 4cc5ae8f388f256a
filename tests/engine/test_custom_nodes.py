"""In a strict run, the value of a custom node's field either works or is rejected with an error that names the field."""

import logging
import random
from itertools import count

import pytest

from simulator.engine.clock import MS
from simulator.engine.custom.node_warnings import NodeError
from simulator.engine.properties import Breach
from simulator.engine.protocol import Protocol
from tests.engine.custom_nodes import again, both_modes, refusal, start, survive
from tests.tools import toys
from tests.tools.changed_system import changed_system

pytestmark = pytest.mark.slow


@both_modes
@pytest.mark.parametrize(
    ("before", "after", "is_change"),
    [
        ("Data(1)", "Other(1)", True),
        ("1", "True", True),
        ("{'a': 1, 'b': 2}", "{'b': 2, 'a': 1}", True),
        ("{'a': (Data(1),)}", "{'a': (Other(1),)}", True),
        ("frozenset([Data(1)])", "frozenset([Other(1)])", True),
        ("Table({'a': 0})", "Table({'a': False})", True),
        ("Log().plus([Data(1)])", "Log().plus([Other(1)])", True),
        ("Data((1, 2))", "Data((1, 2))", False),
        ("1", "1.0", False),
    ],
)
def test_an_equal_value_of_another_type_is_a_change(keep, before, after, is_change):
    run = start(
        f"self.mode = {before}",
        f"self.mode = {after}",
        keep=keep,
        watch=("mode",),
        check=lambda world: Breach("It changed.") if world.node.ticks else None,
    )
    run.advance(3 * MS)
    assert bool(run.cluster.telling.breaches) == is_change


@both_modes
@pytest.mark.parametrize("where", ["begin", "tick"])
@pytest.mark.parametrize(
    ("value", "said"),
    [
        ("[]", "a list: use a tuple"),
        ("set()", "a set: use a frozenset"),
        ("(1, (2, [3]))", "a list"),
        ("{'a': {'b': set()}}", "a set"),
        ("Data([])", "a list"),
        ("Log([[1]])", "a list"),
        ("Lease([])", "a list"),
        ("deque()", "a value of type deque"),
        ("Box()", "a value of type Box"),
        ("b'x'", "a value of type bytes"),
    ],
)
def test_unrecordable_value_is_rejected(value, said, where, keep):
    assert refusal(keep=keep, **{where: f"self.x = {value}"}).startswith(f"Mine.x contains {said}")


@pytest.mark.parametrize(
    ("begin", "tick", "said"),
    [
        ("self.x = tuple(range(9))", "self.x += ([],)", "Mine.x contains a list"),
        ("self.x = Log(range(9))", "self.x = self.x.plus([{1}])", "Mine.x contains a set"),
        ("self.x = {1: 1, 2: 2}", "self.x = self.x | {3: []}", "Mine.x contains a list"),
        ("self.x = frozenset()", "self.x = set()", "Mine.x contains a set"),
        ("self.x = float('inf')", "self.x = 1.5", "Mine.x contains inf"),  # the restart changes it back
        ("pass", "self.send('peer-1', Data((1, [2])))", "Data.body contains a list"),
        ("pass", "self.note('{who}', who={1})", "Mine.note(who) contains a set"),
        ("pass", "self.invoke('write', 'x', [1])", "Mine.invoke(value) contains a list"),
        ("pass", "self.complete(self.invoke('read'), 'ok', [1])", "Mine.complete(result) contains a list"),
    ],
)
def test_unrecordable_value_is_rejected_everywhere(begin, tick, said):
    assert refusal(begin=begin, tick=tick, keep=False).startswith(said)


@both_modes
@pytest.mark.parametrize(
    ("begin", "tick"),
    [
        ("self.x = {}", "self.x[self.ticks] = 1"),
        ("self.x = {}", "self.x[self.ticks] = 1; self.x = dict(self.x)"),
        ("self.x = {'a': {'n': 0}}", "self.x['a']['n'] += 1"),
        ("self.x = (1, Data({}))", "self.x[1].body[1] = 1"),
        ("self.x = defaultdict(int)", "self.x['missing']"),
        ("self.x = Lease()", "self.x.until += 1"),
        ("self.x = SlottedLease()", "self.x.until += 1"),
        ("self.x = Table({})", "self.x.rows[1] = 1"),
        ("self.x = Log()", "self.x = self.x.plus([{'n': 0}]); self.x[0]['n'] = self.ticks // 3"),
        ("self.x = tuple(range(9))", "self.x += ({'n': 0},); self.x[9]['n'] = self.ticks // 3"),
        ("self.x = {}", "self.x = {}; self.persist('x'); self.x[1] = 1"),
        ("self.x = {}", "self.x[1] = 1; self.reach(toys.POINT, 1.0)"),
    ],
)
def test_in_place_mutation_is_rejected(begin, tick, keep):
    assert refusal(begin=begin, tick=tick, keep=keep) == "Mine.x was mutated in place: assign a new value to the field instead."


@pytest.mark.parametrize(
    "parts",
    [
        {"begin": "self._x = []", "tick": "self._x.append(1); self.persist('_x')"},
        {"begin": "self._x = Box()", "tick": "self._x.until += 1; self.persist('_x')"},
        {"begin": "self._x = set()", "tick": "self._x.add(self.ticks)", "watch": ("_x",)},
        {"begin": "self._x = SHARED_LIST", "tick": "self._x.append(1)"},
    ],
)
def test_mutating_persisted_watched_or_shared_private_field_is_rejected(parts):
    assert refusal(**parts).startswith("Mine._x was mutated in place")


def test_a_custom_action_is_checked_too():
    run = start("self.x = {}", do_put=lambda self: self.x.update(a=1))
    with pytest.raises(NodeError, match=r"Mine\.x was mutated in place"):
        run.cluster.own_action(run.cluster.ordered[0], "put", {})


@pytest.mark.parametrize(
    ("first", "tick"),
    [
        (list, "self.x.append(1)"),
        (set, "self.x.add(1)"),
        (lambda: ({},), "self.x[0][1] = 1"),
        (int, "type(self).x += 1"),
        (count, "next(self.x)"),
        (lambda: random.Random(1), "self.x.random()"),
    ],
)
def test_modified_class_attribute_is_rejected_in_this_run_and_the_next(first, tick):
    run = start(tick=tick, x=first())
    for attempt in (lambda: survive(run), lambda: survive(again(run.facts))):
        with pytest.raises(NodeError, match=r"The class attribute Mine\.x was modified"):
            attempt()


@pytest.mark.parametrize(
    "parts",
    [
        {"begin": "self._x, self._y = [], Box()", "tick": "self._x.append(1); self._y.until += 1"},
        {"begin": "self._x = []", "tick": "self._x = [*self._x, 1]; self.persist('_x')", "watch": ("_x",)},
        {"begin": "self.x = {}", "tick": "self.x = dict(self.x); self.x[self.ticks] = {}; self.persist('x')"},
        {"begin": "self.x = Lease()", "tick": "self.x = replace(self.x, until=self.ticks)"},
        {"begin": "self.x = ()", "tick": "self.x = list(self.x); self.x.append(1); self.x = tuple(self.x)"},
        {"begin": "self.x = Log()", "tick": "self.x = self.x.part(0, 3).plus([{'n': self.ticks}]); self.persist('x')"},
        {"begin": "self.x = float('inf')"},
        {
            "tick": "self.first_set_here = frozenset(self.NEXT[1]); self.log.debug('tick')",
            "NEXT": {1: [2]},
            "log": logging.getLogger("mine"),
        },
    ],
)
def test_valid_usage_is_accepted(parts):
    assert survive(start(**parts)) == survive(start())


def test_sender_and_receivers_do_not_share_a_dict_in_a_message():
    run = start(
        "self._out, self.got = {}, ()",
        "self._out['n'] = self.ticks; self.broadcast(Data(self._out), ['peer-0', 'peer-1']); self._out['n'] = -1",
        "self.got += (m.body.pop('n'),)",
    )
    run.advance(round(1.99 * MS))
    assert [set(node.got) for node in run.cluster.ordered] == [{1}, {1}]
    assert run.tables()["bodies"] == [[{"n": 1}]] * 4


@pytest.mark.proof
def test_the_checks_do_not_change_a_run():
    def digest(checked):
        options = toys.Config.model_validate({"chats": 200, "nemesis": {"rate_per_s": 50.0, "mean_duration_ms": 20.0}})
        run = Protocol(changed_system(toys.TOY, check_nodes=checked), options, 3, toys.WHOLE, {})
        run.advance(500 * MS)
        return run.summary()["digest"]

    assert digest(True) == digest(False)


@pytest.mark.parametrize(
    ("watch", "cause"), [(("tciks",), "it watches tciks"), ("ticks", "watch must be a tuple")], ids=["misspelt", "without a comma"]
)
def test_property_watching_unknown_field_is_rejected(watch, cause):
    with pytest.raises(NodeError, match=f"would never be checked: {cause}"):
        start(watch=watch)


def test_a_watched_field_may_get_its_first_value_in_a_handler():
    run = start(tick="self.set_later = 1", watch=("set_later",), check=lambda world: Breach("It is set."))
    run.advance(2 * MS)
    assert run.summary()["breaches"]
