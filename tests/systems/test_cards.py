"""The node card fields that a system declares are sent to the browser and exist on its nodes."""

import pytest

from simulator.engine.clock import S
from simulator.engine.plain import plain
from simulator.stage.systems import systems
from tests.systems.systems import ACTORS, configs, start

pytestmark = pytest.mark.slow


@pytest.mark.parametrize("key", ACTORS)
def test_declared_fields_are_serialized_and_exist(key):
    facts, told = ACTORS[key], next(system for system in systems() if system["key"] == key)
    assert [told["status"], told["committed"]] == [
        None if fields is None else list(fields) for fields in (facts.display.status, facts.display.committed)
    ]
    named = {*(facts.display.status or ()), *(facts.display.committed or ())}
    if named:
        fields = {name for config in configs(key) for node in start(facts, **config).cluster.ordered for name in node.__dict__}
        assert named <= fields, f"@actors of {key} declares {sorted(named - fields)}, which no node has"


@pytest.mark.parametrize("key", ACTORS)
def test_card_fields_exist_on_nodes(key):
    facts, told = ACTORS[key], next(system for system in systems() if system["key"] == key)
    assert told["cards"] == {role: list(fields) for role, fields in facts.display.cards.items()}
    had = {}
    for node in (node for config in configs(key) for node in start(facts, **config).cluster.ordered):
        had.setdefault(node.role, set()).update(node.__dict__)
    assert set(facts.display.cards) <= set(facts.roles)
    for role in facts.display.cards.keys() & had.keys():
        assert set(facts.display.cards[role]) <= had[role], f"no {role} of {key} has {set(facts.display.cards[role]) - had[role]}"


@pytest.mark.parametrize("key", ACTORS)
def test_log_fields_exist_on_nodes(key):
    facts, told = ACTORS[key], next(system for system in systems() if system["key"] == key)
    assert told["logs"] == {role: fields._asdict() for role, fields in facts.display.logs.items()}
    for node in start(facts).cluster.ordered if facts.display.logs else ():
        for path in filter(None, facts.display.logs.get(node.role, ())):
            value = node
            for name in path.split("."):
                value = getattr(value, name)


def test_raft_status_field_identifies_leader():
    run = start(ACTORS["raft"])
    run.advance(1 * S)
    words = {plain(getattr(node, ACTORS["raft"].display.status[0])) for node in run.cluster.of("server")}
    assert words == {"leader", "follower"} and ACTORS["raft"].display.committed == ("commit_index",)
