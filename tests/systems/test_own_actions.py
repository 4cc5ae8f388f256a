"""Each action that a system adds to the engine's faults is accepted in some setup, and changes the run there."""

import json
from dataclasses import dataclass, field

import pytest

from simulator.engine import faults
from simulator.engine.action import Action, ActionRefused
from simulator.engine.clock import MS
from tests.systems.systems import ACTORS, own_actions, start

pytestmark = pytest.mark.slow

OBSERVED_NS = 200 * MS


@dataclass(frozen=True)
class Setup:
    """The preconditions of an action. before: (ms, kind, target[, params]) of earlier actions. target None: the first eligible node."""

    config: dict = field(default_factory=dict)
    before: tuple = ()
    at_ms: int = 100
    target: str | None = None


IDLE_CLIENTS = Setup({"think_ms": None})
IN_DOUBT = Setup({"coordinators": 1, "participants": 3}, ((20, "crash_at", "coordinator-0", {"point": "all_voted_yes"}),), 200)
THREE_REPLICAS = {
    "topics": {"replication_factor": 3, "partitions": 1, "placement": "0,1,2"},
    "producers": {"between": None},
    "consumers": {"count": 0},
}
TWO_REPLICAS = THREE_REPLICAS | {"topics": {"replication_factor": 2, "partitions": 1, "placement": "0,1"}}
SETUPS = {
    ("edge", "mend_uplink"): Setup(before=((50, "cut_uplink", "site-0"),)),
    ("edge", "reset"): Setup(at_ms=2000, target="region-0"),
    ("map_reduce", "submit"): Setup({"splits": 1, "reducers": 1}, at_ms=20_000),
    ("multi_paxos", "request"): Setup({"think_ms": 3_600_000}, at_ms=2000),
    ("paxos", "propose"): Setup({"clients": 1}, target="proposer-1"),
    ("replicated_log", "elect_preferred"): Setup(THREE_REPLICAS, ((1000, "shut_down", "broker-0"), (2000, "restart", "broker-0")), 9000),
    ("replicated_log", "elect_unclean"): Setup(
        TWO_REPLICAS, ((1000, "shut_down", "broker-1"), (2000, "shut_down", "broker-0"), (3000, "restart", "broker-1")), 9000
    ),
    **{("sharded_files", kind): IDLE_CLIENTS for kind in ("create", "write", "append", "read", "delete")},
    ("sharded_files", "recommission"): Setup(before=((50, "decommission", "data_node-0"),)),
    ("sharded_files", "leave_safe_mode"): Setup(before=((40, "crash", "name_node-0"), (50, "restart", "name_node-0"))),
    ("sharded_files", "failover"): Setup({"design": {"name": "hdfs", "standby": True}}, target="name_node-1"),
    ("sharded_files", "balance"): Setup({"capacity_gb": 2}, ((50, "add_data_node", ""),), 4000),
    ("sharded_files", "restore_rack"): Setup(before=((50, "lose_rack", ""),)),
    ("sharded_files", "retire"): Setup({"design": {"name": "hashed"}}),
    ("two_phase_commit", "heuristic_commit"): IN_DOUBT,
    ("two_phase_commit", "heuristic_abort"): IN_DOUBT,
}
"""For the actions that are refused, or do nothing, 100 ms into a run of the default config."""

SPECS = {(key, spec.kind): spec for key, facts in ACTORS.items() for spec in own_actions(facts)}


def observed(key, kind, perform) -> list:
    """The visible state and the messages sent, right after `perform(run, action)` and a little later."""
    spec, setup = SPECS[key, kind], SETUPS.get((key, kind), Setup())
    run = start(ACTORS[key], **setup.config)
    for at_ms, *action in setup.before:
        run.advance(at_ms * MS)
        run.apply(Action(run.now_ns, *action))
    run.advance(setup.at_ms * MS)
    target = setup.target or next((node.id for node in run.cluster.ordered if spec.suits(node.role)), "")
    perform(run, Action(run.now_ns, kind, target))
    at_once = json.dumps(run.keyframe())
    run.advance(run.now_ns + OBSERVED_NS)
    json.dumps(run.summary(), allow_nan=False)
    return [at_once, json.dumps(run.keyframe()), run.cluster.sent_kinds()]


def apply(run, action):
    run.apply(action)
    assert "{" not in run.tables()["actions"][-1]["said"]


def placebo(run, _action):
    """Only the engine's part of an action, which by itself renumbers later events and resumes suspended heartbeats."""
    if run.facts.actors.disturbed is not None:
        run.facts.actors.disturbed(run.cluster)
    run.cluster.action_row()
    run.tables()


def has_effect(key, kind) -> bool:
    return observed(key, kind, apply) != observed(key, kind, placebo)


@pytest.mark.parametrize(("key", "kind"), SPECS, ids=map("-".join, SPECS))
def test_system_action_is_accepted_and_has_an_effect(key, kind):
    assert has_effect(key, kind), "nothing changed: does it need an entry in SETUPS?"


def test_every_setup_belongs_to_an_action():
    assert set(SETUPS) <= set(SPECS)


@pytest.mark.parametrize("key", ACTORS)
def test_an_action_that_does_nothing_is_caught(key, monkeypatch):
    """Checked for every system: if its runs differed from the placebo for another reason, any action would pass."""

    def ignored(cluster, spec):
        return (lambda *_, **__: None) if spec.kind == kind else doing(cluster, spec)

    doing, kind = faults._doing, own_actions(ACTORS[key])[0].kind
    monkeypatch.setattr(faults, "_doing", ignored)
    monkeypatch.setattr(faults, "sentence", lambda *_: "")
    assert not has_effect(key, kind)


def test_an_action_that_is_always_refused_is_caught(monkeypatch):
    def refuse(_node):
        raise ActionRefused("target", "Not now.")

    monkeypatch.setattr("simulator.systems.two_phase_commit.participant.Participant.do_veto", refuse)
    with pytest.raises(ActionRefused):
        has_effect("two_phase_commit", "veto")
