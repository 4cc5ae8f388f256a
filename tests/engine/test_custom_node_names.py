"""In a strict run, a name in a custom node either works or is rejected with an error that names it."""

from pathlib import Path
from typing import NamedTuple

import pytest

from simulator.engine.action import Action
from simulator.engine.actor import Node
from simulator.engine.clock import MS
from simulator.engine.custom.checked_declarations import with_distinct_keys
from simulator.engine.custom.node_warnings import NodeError
from simulator.engine.custom.reserved_names import RESERVED
from simulator.engine.properties import Breach, always
from simulator.engine.protocol import Protocol
from tests.engine.custom_nodes import METHODS, again, both_modes, refusal, start, survive
from tests.tools import toys
from tests.tools.changed_system import changed_system

pytestmark = pytest.mark.slow


@pytest.mark.parametrize("name", ["Start", "Restart"])
def test_message_name_clashing_with_engine_handler_is_rejected(name):
    with pytest.raises(NodeError, match=f"The message name {name} clashes with on_{name.lower()}"):
        again(changed_system(start().facts, messages=(NamedTuple(name, [("body", int)]),)))


def test_same_name_properties_are_reported_separately():
    limits = [
        always("Few ticks.", watch=("ticks",))(lambda world, most=most: Breach("Many.") if world.node.ticks > most else None)
        for most in (99, 1)
    ]
    run = again(changed_system(start().facts, properties=with_distinct_keys(limits)))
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
