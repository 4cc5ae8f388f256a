"""A run in which a planted bug breaks a rule reports the invariant that states that rule, and not only the consequences."""

import pytest

from simulator.parts.run_totals import run_totals
from simulator.scenarios.document import ScenarioDocument, with_config
from simulator.scenarios.play import prepare
from tests.systems.planted_bugs import Setup, custom, setups
from tests.systems.raft.bench import Bench

pytestmark = pytest.mark.slow

SEEDS = {"architecture": 2, "replicated_log": 2, "raft": 3, "paxos": 60, "two_phase_commit": 30}
USUAL_SEEDS = 8


def finished(document: ScenarioDocument, seed: int):
    """The cluster after a whole run."""
    playing = prepare(document, seed, keep=False)
    playing.rush(lambda: False)
    return playing._simulation.cluster


def runs(name: str, count: int, **options) -> dict:
    """Seed -> finished cluster, for a setup of planted_bugs.py with its bug."""
    setup = setups()[name]
    return {seed: finished(with_config(setup.scenario(setup.bug, seed), options), seed) for seed in range(1, count + 1)}


def reporting(clusters: dict, invariant: str) -> set[int]:
    return {seed for seed, cluster in clusters.items() if invariant in cluster.telling.breaches}


def named_invariants(setup: Setup) -> set[str]:
    return {other.invariant for other in setups().values() if (other.system, other.bug) == (setup.system, setup.bug)}


@pytest.mark.proof
@pytest.mark.soak_except("paxos", "multi_paxos", "two_phase_commit", "sharded_files", "edge")
@pytest.mark.parametrize("system", sorted({setup.system for setup in setups().values()}))
def test_every_failing_run_reports_an_invariant_that_names_the_bugs_rule(system):
    distinct = {(setup.bug, setup.scenario): setup for setup in reversed(setups().values()) if setup.system == system}
    unnamed = []
    for setup in distinct.values():
        for seed, cluster in runs(setup.name, SEEDS.get(system, USUAL_SEEDS)).items():
            violated = set(cluster.telling.breaches)
            if violated and not violated & named_invariants(setup):
                unnamed.append((setup.name, seed, violated))
    assert unnamed == [], "widen the named invariant, or name another one in tests/systems/planted_bugs.py"


@pytest.mark.parametrize(
    ("name", "count"),
    [
        ("paxos-accepts_below_promise", 20),
        ("multi_paxos-skips_gaps", 8),
        ("edge-drops_silently-at_least_once", 10),
        ("sharded_files-acknowledges_before_storing", 15),
    ],
)
def test_an_invariant_reports_exactly_the_runs_in_which_its_rule_was_omitted(name, count):
    """These bugs take effect only by violating the rule, and the engine notes whenever a bug takes effect."""
    clusters = runs(name, count)
    omitted = {seed for seed, cluster in clusters.items() if cluster.slips}
    assert reporting(clusters, setups()[name].invariant) == omitted != set()


def test_raft_reports_a_write_that_is_applied_twice_in_a_row():
    """With one client, the repetition leaves every value as it is."""
    clusters = runs("raft-forgets_sessions", 3, clients=1)
    repeating = set()
    for seed, cluster in clusters.items():
        writes = [entry.command for entry, _term in cluster.ghost["raft"].committed.entries.values() if entry.command.f == "write"]
        if len(set(writes)) < len(writes):
            repeating.add(seed)
    assert reporting(clusters, "effects_once") == repeating != set()


def test_raft_reports_a_commit_that_follows_the_election_of_a_leader_without_it():
    bench = Bench(faulty="counts_itself_twice")
    bench.run(1000)
    leader = next(server for server in bench.servers if server.standing == "leader")
    follower = next(server for server in bench.servers if server.standing == "follower")
    bench.act("isolate", follower.id)
    bench.run(1000)
    assert (follower.standing, bench.cluster.telling.breaches) == ("leader", {})
    bench.act("write", "client-0", key="x", value="1")
    bench.run(2000)
    noticed_at = {key: row["node"] for key, row in bench.cluster.telling.breaches.items()}
    assert noticed_at == {"leader_completeness": leader.id, "no_acknowledged_write_lost": "client-0"}


@pytest.mark.parametrize("name", ["decision_is_not_forced", "majority_is_enough"])
def test_a_commit_counts_when_the_coordinator_announces_it(name):
    """A participant may never hear of it."""
    setup = setups()[f"two_phase_commit-{name}"]
    found = [cluster.telling.breaches.get(setup.invariant) for cluster in runs(setup.name, 5).values()]
    assert {row["node"] for row in found if row} == {"coordinator-0"}


def test_a_fault_elsewhere_does_not_excuse_a_missing_read_repair():
    config = {"replication": {"name": "dynamo", "r": 3, "w": 1, "anti_entropy_s": None}, "keys": 12, "write_until_s": 0.5, "think_ms": 10}
    faults = [(0, "cut", "client-0->client-1"), (0, "crash", "replica-0"), (600, "restart", "replica-0")]
    scenario = custom("replicated_store", config, 2, faults)
    clusters = {bug: finished(scenario(bug, 1), 1) for bug in ("none", "read_repair_is_missing")}
    assert reporting(clusters, "read_repair_mends") == {"read_repair_is_missing"}


def test_read_repair_is_covered_only_when_it_updates_a_replica():
    def run(bug: str, faults: list[tuple[int, str, str]]) -> tuple[bool, bool]:
        config = {"replication": {"name": "dynamo", "r": 3, "w": 1, "anti_entropy_s": None}, "keys": 12, "write_until_s": 0.5}
        cluster = finished(custom("replicated_store", config | {"think_ms": 10}, 2, faults)(bug, 1), 1)
        return run_totals(cluster)["repaired"] > 0, "read_repaired" in cluster.telling.reached

    missed_writes = [(0, "crash", "replica-0"), (600, "restart", "replica-0")]
    assert run("none", missed_writes) == (True, True)
    assert run("read_repair_is_missing", missed_writes) == (False, False)


def test_the_log_reports_a_lost_record_whose_acknowledgement_follows_the_election():
    clusters = runs("replicated_log-isr_used_before_it_is_stored", 3).values()
    found = [cluster.telling.breaches.get("acknowledged_records_stay") for cluster in clusters]
    assert any(row["node"].startswith("producer") for row in found if row)


def test_three_phase_commit_does_not_claim_to_check_unilateral_decisions():
    document = custom("two_phase_commit", {"protocol": {"name": "three_phase"}}, 1)("decides_when_in_doubt", 1)
    assert "nobody_decides_alone" not in [check.key for check in document.facts.actors.properties if check.applies(document.options)]


def test_rack_awareness_is_checked_in_a_cluster_too_large_to_show_its_blocks():
    large = custom("sharded_files", {"design": {"name": "hdfs"}, "racks": 2, "nodes_per_rack": 5, "files": 2000}, 2)
    clusters = {bug: finished(large(bug, 1), 1) for bug in ("none", "rack_rule_forgotten")}
    assert clusters["none"].of("data_node")[0].blocks is None
    assert reporting(clusters, "rack_rule") == {"rack_rule_forgotten"}


def test_gfs_reports_an_up_to_date_replica_without_a_write_as_soon_as_that_is_acknowledged():
    """A client can be sent to such a replica only after the acknowledgement."""
    clusters = runs("sharded_files-version_is_not_raised", 15)
    assert set() != reporting(clusters, "no_stale_replica") <= reporting(clusters, "up_to_date_is_complete")
