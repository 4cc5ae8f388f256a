"""Transactions keep their isolation level under faults, and both the run's invariant and the history checker detect violations."""

from collections import Counter
from unittest.mock import Mock

import pytest

from simulator.engine.action import Action
from simulator.engine.clock import MS, S
from simulator.judges.consistency.history import of_rows
from simulator.judges.transactions.judging import judge
from simulator.scenarios.library import builtin
from simulator.studies.hunt.search import with_nemesis
from simulator.systems.replicated_store.transactions.oracle import RESERVED, Oracle
from simulator.systems.replicated_store.transactions.workloads import OPENING, WORKLOADS, balance
from tests.proof import proof_seeds, soak_seeds
from tests.quick import played
from tests.systems.planted_bugs import setups
from tests.systems.replicated_store.store_bugs import OF_TRANSACTIONS
from tests.systems.replicated_store.stores import DESIGNS, breaches, built, history, outcomes, ran, rough, transactional
from tests.systems.witnesses import stored

pytestmark = pytest.mark.slow

LEVELS = {"serializable": "strict-serializable", "snapshot": "snapshot-isolation", "read_committed": "read-committed"}
"""The history checker's name for each isolation level."""
SPAN_NS = 600 * MS


def lived(isolation: str, seed: int):
    """A run with many faults. The seed selects the workload in rotation."""
    return ran(transactional(isolation, seed), seed, SPAN_NS)


def with_bug(bug: str, seed: int):
    """A run in the setup that exposes this planted bug."""
    return played(setups()[f"replicated_store-{bug}"].scenario(bug, seed), seed)


def verdict(protocol, level: str) -> str:
    """The checker's verdict on the clients' history."""
    return judge(history(protocol), (level,)).verdicts[0].verdict


@pytest.mark.parametrize("tried", [*proof_seeds(15), *soak_seeds(120)])
@pytest.mark.parametrize("isolation", LEVELS)
def test_isolation_level_holds_under_faults(isolation, tried):
    committed = 0
    for seed in tried:
        protocol = lived(isolation, seed)
        assert not breaches(protocol), (seed, breaches(protocol))
        assert verdict(protocol, LEVELS[isolation]) == "yes", seed
        committed += outcomes(protocol).count("ok")
    assert committed > 3 * len(tried)


@pytest.mark.parametrize("tried", [*proof_seeds(len(WORKLOADS)), *soak_seeds(1000, pieces=20)])
@pytest.mark.parametrize("isolation", LEVELS)
def test_hunt_finds_no_violation(isolation, tried):
    """Every invariant holds and the checker agrees, rotating through the workloads."""
    for seed in tried:
        config = {"replication": {"name": "transactions", "isolation": isolation, "workload": list(WORKLOADS)[seed % len(WORKLOADS)]}}
        document = with_nemesis(builtin()["store-write-skew"], config | {"keys": 4})
        playing = played(document, seed)
        assert not playing.breaches, (seed, playing.breaches)
        assert judge(of_rows(playing.told), (LEVELS[isolation],)).verdicts[0].verdict == "yes", seed


@pytest.mark.parametrize(("bug", "isolation"), OF_TRANSACTIONS)
def test_the_history_checker_rejects_the_witness_of_each_bug(bug, isolation):
    playing = with_bug(bug, stored()[f"replicated_store-{bug}"]["seed"])
    assert verdict(playing._simulation, LEVELS[isolation].removeprefix("strict-")) == "no"


@pytest.mark.proof
@pytest.mark.parametrize(("twin", "isolation"), OF_TRANSACTIONS)
def test_planted_bug_is_caught_by_both_invariant_and_checker(twin, isolation):
    level = LEVELS[isolation].removeprefix("strict-")
    caught = 0
    for seed in range(1, 21):
        playing = with_bug(twin, seed)
        broken = "isolation_is_kept" in playing.breaches
        assert not broken or verdict(playing._simulation, level) == "no", seed
        caught += broken
    assert caught >= 2


@pytest.mark.parametrize(
    ("isolation", "seen"),
    [("serializable", set()), ("snapshot", {"write_skew"}), ("read_committed", {"write_skew", "lost_update", "read_skew"})],
)
def test_weaker_level_has_more_anomalies(isolation, seen):
    counts = Counter()
    for workload in ("registers", "on_call"):
        config = {"replication": DESIGNS[isolation] | {"workload": workload}, "replicas": 3, "clients": 6, "keys": 4, "think_ms": 5}
        protocol = ran(config, 1, S)
        counts += protocol.cluster.ghost["isolation"].counts
    assert {name for name in counts if name in ("write_skew", "lost_update", "read_skew")} == seen


@pytest.mark.parametrize("point", ["all_voted_yes", "decision_logged"])
def test_coordinator_crash_preserves_atomicity(point):
    """In-doubt participants block on the coordinator. The transaction aborts if the crash precedes the durable decision, and commits
    otherwise.
    """
    config = {"replication": DESIGNS["serializable"] | {"workload": "transfers"}, "replicas": 2, "keys": 2, "clients": 1, "think_ms": 10}
    protocol = built(config, 1, 2 * S)
    protocol.advance(200 * MS)
    protocol.apply(Action(200 * MS, "crash_at", "replica-0", {"point": point}))
    protocol.advance(900 * MS)
    replicas = protocol.cluster.of("replica")
    assert replicas[0].state == "down" and len(replicas[1].prepared) == 1, "the other one is in doubt, and keeps its locks"
    before = len(replicas[1].store["y"].value)
    protocol.apply(Action(900 * MS, "restart", "replica-0"))
    protocol.advance(1000 * MS)
    assert not any(replica.prepared for replica in replicas)
    assert len(replicas[1].store["y"].value) == before + (point == "decision_logged")
    assert sum(balance(replica.store[key].value) for replica, key in zip(replicas, "xy", strict=True)) == 2 * OPENING


def test_total_balance_is_conserved_under_faults():
    """In a bank with two accounts, every transaction that reads both sees the full total."""
    seen = 0
    for seed in range(1, 9):
        for isolation in ("serializable", "snapshot"):
            config = rough(isolation, seed, think_ms=5, keys=2, replication=DESIGNS[isolation] | {"workload": "transfers"})
            protocol = ran(config, seed, SPAN_NS)
            for operation in protocol.cluster.operations:
                accounts = [value for f, _key, value in operation.result if f == "r"] if operation.outcome == "ok" else []
                assert not accounts or sum(map(balance, accounts)) == 2 * OPENING, (seed, operation.row())
                seen += bool(accounts)
    assert seen > 50


@pytest.mark.parametrize("workload", WORKLOADS)
def test_manual_write_of_any_value_is_a_transaction(workload):
    config = {"replication": DESIGNS["serializable"] | {"workload": workload}, "replicas": 2, "keys": 2, "clients": 2, "think_ms": 20}
    protocol = built(config, 1, S)
    protocol.advance(100 * MS)
    for value in ("off", "--5", "12", "²"):
        protocol.apply(Action(protocol.now_ns, "write", "client-0", {"key": "x", "value": value}))
        protocol.advance(protocol.now_ns + 200 * MS)
    written = [
        operation.result[0][2].split()[0]
        for operation in protocol.cluster.operations
        if operation.outcome == "ok" and operation.client == "client-0" and len(operation.value) == 1 and operation.value[0][0] != "r"
    ]
    assert [value for value in written if value in ("off", "--5", "12", "²")] == ["off", "--5", "12", "²"]
    assert verdict(protocol, "strict-serializable") == "yes"


def test_the_timestamp_oracle_uses_up_its_reserved_range_before_it_writes_again():
    oracle = Mock(latest=0, reserved=0)
    writes = []
    for _ in range(RESERVED + 2):
        Oracle.on_ask_time(oracle, Mock(number=1), "client-0")
        assert oracle.latest <= oracle.reserved
        writes.append(oracle.persist.call_count)
    assert writes == [1] * (RESERVED + 1) + [2]
