"""A restart resets every slot of a node, except those listed here with the reason why they outlive a crash."""

import pytest

from simulator.engine.clock import MS
from simulator.systems.replicated_log.broker.state import BrokerState
from tests.systems.systems import ACTORS, configs, roles, start
from tests.tools.volatile import own_slots, surviving_slots

pytestmark = pytest.mark.slow

KEPT = {
    "edge": {
        "MqttEndpoint": {
            "broker sessions": "the disk; `recover` removes what is not persistent",
            "bridge": "one of those sessions, or always None",
            "observer": "the measurements of the whole run",
        },
        "Device": {"batch units location": "the physical devices and their location", "turns": "the position in the workload"},
        "Site": {"window": "counted as dropped by the restart, which then empties it", "filling_ns": "a measurement"},
    },
    "federated_learning": {"Client": {"meter": "a measurement"}, "Server": {"tally": "a measurement"}},
    "map_reduce": {
        "Client": {"submitted": "the position in the workload"},
        "FileSystem": {"store": "the disk"},
        "Master": {"job": "read by the metrics; replaced when the master next becomes active"},
        "Worker": {"number pace": "properties of the machine"},
    },
    "replicated_log": {
        "Broker": {"clean replicas stored_offsets": "the disk", "incarnation issued": "keep identifiers unique"},
        "Consumer": {"member_serial": "keeps member ids unique", "reset_offsets": "a record for the checkers"},
        "Producer": {"numbers": "the position in the workload"},
    },
    "sharded_files": {
        "DataNode": {"damaged shelf": "the disk", "serial": "keeps identifiers unique", "copied_mb": "a measurement"},
        "HdfsClient": {"request": "keeps request ids unique"},
        "JournalNode": {"logs": "the disk"},
        "NameNode": {"excluded journal": "the disk", "attempt": "keeps identifiers unique"},
    },
}
"""System -> class of nodes -> names of slots -> reason."""


def kept(key, role) -> set[str]:
    return {name for base in role.__mro__ for names in KEPT.get(key, {}).get(base.__name__, ()) for name in names.split()}


def survivors(key, config) -> set[str]:
    """The undeclared slots that survive a restart of the first node of each class."""
    run = start(ACTORS[key], keep=False, **config | {"nemesis": {}})
    run.advance(100 * MS)
    first = {type(node): node for node in reversed(run.cluster.ordered) if own_slots(type(node))}
    for role, node in first.items():
        if found := surviving_slots(run, node, kept(key, role)):
            return {f"{role.__name__}.{name}" for name in found}  # the run cannot continue with a marker in it
    return set()


@pytest.mark.proof_rows("edge")
@pytest.mark.parametrize("key", [key for key, facts in ACTORS.items() if any(map(own_slots, roles(facts)))])
def test_no_undeclared_slot_survives_a_crash(key):
    for config in configs(key):
        assert survivors(key, config) == set(), "reset it in begin(), or add it to KEPT with the reason"


@pytest.mark.parametrize("key", KEPT)
def test_the_declared_slots_exist(key):
    classes = {role.__name__: role for role in roles(ACTORS[key])}
    for name in KEPT[key]:
        assert kept(key, classes[name]) <= own_slots(classes[name]), name


def test_a_broker_that_remembers_its_fetch_sessions_is_caught(monkeypatch):
    begin = BrokerState.begin

    def begin_without_reset(broker):
        sessions = getattr(broker, "sessions", {})
        begin(broker)
        broker.sessions = sessions

    monkeypatch.setattr(BrokerState, "begin", begin_without_reset)
    assert survivors("replicated_log", {}) == {"Broker.sessions"}
