"""A field of a custom node, whatever its name and value, either works or is rejected with an error that names it."""

import logging
import random
from collections import defaultdict, deque
from dataclasses import dataclass, replace
from enum import Enum
from itertools import count
from pathlib import Path
from typing import NamedTuple

import pytest

from simulator.engine.action import Action
from simulator.engine.actor import Node
from simulator.engine.checked_declarations import with_distinct_keys
from simulator.engine.checked_node import RESERVED, NodeError
from simulator.engine.clock import MS
from simulator.engine.log import Log
from simulator.engine.properties import Breach, always
from simulator.engine.protocol import Protocol
from tests.tools import toys

both_modes = pytest.mark.parametrize("keep", [True, False], ids=["simulate", "hunt"])
FAULTS = (("skew", {"ms": 0.25}), ("drift", {"ppm": 5000.0}), ("pause", {}), ("resume", {}), ("crash", {}), ("restart", {}))
METHODS = [name for name, value in vars(Node).items() if callable(value) and name[0] != "_"]
SHARED_LIST = []


class Data(NamedTuple):
    body: object


@dataclass
class Lease:
    until: int = 0


@dataclass(slots=True, eq=False)
class SlottedLease:
    until: int = 0


@dataclass(frozen=True)
class Table:
    rows: dict


class Box:
    def __init__(self):
        self.until, self.itself = 0, self


class Phase(Enum):
    IDLE = 1
    BUSY = 2


def start(begin="pass", tick="pass", receive="pass", keep=True, watch=(), check=lambda world: None, bases=(Node,), **attributes):
    """Two nodes of a class `Mine`, whose handlers run these statements; `tick` runs every millisecond."""
    source = (
        f"def begin(self):\n self.ticks = 0\n {begin}\n"
        "def on_start(self):\n Node.set_timer(self, 'tick', MS)\n"
        f"def on_tick_timeout(self):\n self.ticks += 1\n {tick}\n Node.set_timer(self, 'tick', MS)\n"
        f"def on_data(self, m, src):\n {receive}\n"
    )
    methods = {}
    exec(source, globals() | {"defaultdict": defaultdict, "deque": deque, "Log": Log}, methods)
    role = type("Mine", bases, {"role": "peer", "on_restart": methods["on_start"]} | methods | attributes)
    facts = replace(
        toys.TOY,
        cast=lambda _config: {"peer-0": role, "peer-1": role},
        messages=(Data,),
        timers=("tick",),
        properties=(always("It holds.", watch=watch)(check),),
    )
    return again(facts, keep)


def again(facts, keep=True):
    return Protocol(facts, toys.Config(stagger_ms=0.0), 1, toys.WHOLE, {}, keep)


def survive(run):
    """Inject each fault into peer-0, 5 ms apart, and record the run as for the stage. Return the node's ticks in the 5 ms after each
    fault.
    """
    node, ticks = run.cluster.nodes["peer-0"], {}
    run.advance(5 * MS)
    for kind, params in FAULTS:
        run.apply(Action(run.now_ns, kind, "peer-0", params))
        before = node.ticks
        run.advance(run.now_ns + 5 * MS)
        ticks[kind] = node.ticks - before
        if run.keep:
            run.keyframe(), run.tables(), run.summary()
    return ticks


def refusal(**parts) -> str:
    with pytest.raises(NodeError) as refused:
        survive(start(**parts))
    return str(refused.value)


# Equal values


class Other(NamedTuple):
    body: object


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


# Names


@pytest.mark.parametrize("name", ["Start", "Restart"])
def test_message_name_clashing_with_engine_handler_is_rejected(name):
    with pytest.raises(NodeError, match=f"The message name {name} clashes with on_{name.lower()}"):
        again(replace(start().facts, messages=(NamedTuple(name, [("body", int)]),)))


def test_same_name_properties_are_reported_separately():
    limits = [
        always("Few ticks.", watch=("ticks",))(lambda world, most=most: Breach("Many.") if world.node.ticks > most else None)
        for most in (99, 1)
    ]
    run = again(replace(start().facts, properties=with_distinct_keys(limits)))
    run.advance(5 * MS)
    assert list(run.cluster.telling.breaches) == ["<lambda>_2"]


@both_modes
@pytest.mark.parametrize(
    "parts",
    [
        {"begin": "self.state = 'idle'"},
        {"tick": "self.state = 'down'"},
        {"begin": "self.state = Phase.IDLE", "tick": "self.state = Phase.BUSY"},
        {"state": "paused"},
        {"state": lambda self: "idle"},
        {"begin": "self.state = 0", "tick": "self.state += 1; self.persist()", "durable": ("state",)},
        {"begin": "self.clock = 0", "tick": "self.clock += 1"},
        {"clock": lambda self: self.ticks},
        *({"begin": f"self.{name} = 1"} for name in METHODS),
        {"begin": "self.role = 'peer'"},
        {"begin": "self.role = 'peer'", "role": ""},
    ],
)
def test_unreserved_names_do_not_affect_faults(parts, keep):
    expected = survive(start(keep=keep))
    assert expected["pause"] == expected["crash"] == 0 < expected["restart"]
    assert survive(start(keep=keep, **parts)) == expected


def test_a_field_called_state_is_shown_watched_and_persisted():
    run = start(
        "self.state = 'idle'",
        "self.state = 'busy'; self.persist()",
        durable=("state",),
        watch=("state",),
        check=lambda world: Breach("Busy.") if world.node.state == "busy" else None,
    )
    run.advance(2 * MS)
    run.apply(Action(run.now_ns, "crash", "peer-0"))
    shown = run.keyframe()["nodes"][0]
    assert (shown["state"], shown["fields"]["state"], shown["durable"]) == ("down", "busy", {"state": "busy"})
    assert not run.cluster.up("peer-0") and run.summary()["breaches"]
    assert ("restart", "peer-0", "") in run.actions()


def test_field_called_state_does_not_affect_nemesis():
    def faults(**parts):
        options = toys.Config.model_validate({"nemesis": {"rate_per_s": 100.0, "mean_duration_ms": 10.0}})
        run = Protocol(start(**parts).facts, options, 1, toys.WHOLE, {})
        run.advance(200 * MS)
        return [(row["at_ns"], row["node"], row["state"]) for row in run.tables()["health"]]

    assert faults(begin="self.state = 'idle'") == faults()
    assert {"down", "paused"} <= {state for _at_ns, _node, state in faults()}


def test_state_defaults_to_node_health():
    run = start(tick="self.saw = (self.state, self.index, self.id, self.options.peers, self.roster['peer'], self.below(1))")
    run.advance(2 * MS)
    run.apply(Action(run.now_ns, "pause", "peer-0"))
    assert [node.state for node in run.cluster.ordered] == ["paused", "up"]
    assert run.cluster.ordered[1].saw == ("up", 1, "peer-1", 3, ("peer-0", "peer-1"), 0)


def test_every_attribute_of_node_is_reserved_a_method_or_documented():
    assert {name for name in vars(Node) if name[0] != "_"} == {*RESERVED, *METHODS, "state", "role", "durable"}
    manual = (Path(__file__).parents[2] / "docs/reference/node-api.md").read_text(encoding="utf-8")
    assert ", ".join(f"`{name}`" for name in sorted(RESERVED)) in manual


@pytest.mark.parametrize("name", RESERVED)
def test_reserved_name_is_rejected_everywhere(name):
    mixin = type("Mixin", (), {name: 0})
    for parts in (
        {"begin": f"self.{name} = 0"},
        {"tick": f"setattr(self, '{name}', ())", "keep": False},
        {name: 0},
        {name: lambda self: 0},
        {"durable": (name,)},
        {"bases": (mixin, Node)},
        {"bases": (Node, mixin)},
        {"__init__": lambda self: setattr(self, name, {})},
    ):
        assert refusal(**parts) == f"Mine.{name} is reserved by the engine: choose another name."


@pytest.mark.parametrize(
    ("parts", "said"),
    [
        ({"begin": "self.role = 'follower'"}, "Mine.role is reserved"),
        ({"tick": "self.role = 'leader'"}, "Mine.role is reserved"),
        ({"bases": (Node, type("Mixin", (), {"state": "idle"}))}, "Mine.state is reserved"),
        ({"begin": "self.clock = 0", "tick": "self.clock()"}, "The field Mine.clock shadows a method"),
        ({"begin": "self.send = True", "tick": "self.broadcast(Data(1), ['peer-1'])"}, "The field Mine.send shadows a method"),
        ({"note": "text", "tick": "self.note('Hello.')"}, "The field Mine.note shadows a method"),
        ({"durable": "ticks", "tick": "self.persist()"}, "Mine.durable must be a tuple"),
        ({"durable": ("term",), "term": 0, "tick": "self.persist()"}, "Mine.term is persisted but is not a field"),
    ],
)
def test_other_clashes_are_rejected(parts, said):
    assert refusal(**parts).startswith(said)


def test_unrelated_error_is_not_wrapped():
    with pytest.raises(TypeError, match="not callable"):
        survive(start("self.note = 1", "self.ticks()"))


# Values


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


def test_the_checks_do_not_change_a_run():
    def digest(checked):
        options = toys.Config.model_validate({"chats": 200, "nemesis": {"rate_per_s": 50.0, "mean_duration_ms": 20.0}})
        run = Protocol(replace(toys.TOY, check_nodes=checked), options, 3, toys.WHOLE, {})
        run.advance(500 * MS)
        return run.summary()["digest"]

    assert digest(True) == digest(False)


@pytest.mark.parametrize("watch", [("tciks",), "ticks"], ids=["misspelt", "without a comma"])
def test_property_watching_unknown_field_is_rejected(watch):
    with pytest.raises(NodeError, match="would never be checked: it watches t"):
        start(watch=watch)


def test_a_watched_field_may_get_its_first_value_in_a_handler():
    run = start(tick="self.set_later = 1", watch=("set_later",), check=lambda world: Breach("It is set."))
    run.advance(2 * MS)
    assert run.summary()["breaches"]
