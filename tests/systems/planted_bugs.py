"""For each planted bug of each built-in system: the invariants that state the rule it breaks, and a setup that exposes it.

Where an invariant states the very rule that the bug omits, name that one and not its consequences. Otherwise name each invariant that
the bug can violate first. A run that fails must report one of those that are named (test_broken_rules.py).

This file is written by hand. `python -m tests.systems.witnesses` finds a seed for each setup and stores it in witnesses.json.
"""

from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass, replace
from functools import cache, partial
from typing import Any

from simulator.engine.clock import MS
from simulator.scenarios.document import ScenarioDocument, parse, with_config
from simulator.scenarios.library import builtin
from simulator.studies.hunt.search import with_nemesis
from tests.systems.architecture import bug_diagrams, diagrams
from tests.systems.edge import running as edge
from tests.systems.federated_learning import learning
from tests.systems.multi_paxos import test_multi_paxos_nemesis as multi_paxos
from tests.systems.paxos import test_paxos_nemesis as paxos
from tests.systems.raft import hunting as raft
from tests.systems.replicated_log import logs
from tests.systems.replicated_log.groups import faults as groups
from tests.systems.replicated_store import store_bugs, stores
from tests.systems.sharded_files import short_runs, test_gfs, test_hashed
from tests.systems.two_phase_commit import hunting as commit

Config = dict[str, Any]
Scenario = Callable[[str, int], ScenarioDocument]
"""Builds a scenario from the value of the option `faulty` and a seed."""


@dataclass(frozen=True)
class Setup:
    """One way to expose a planted bug."""

    system: str
    bug: str
    invariant: str
    scenario: Scenario
    seeds: range = range(1, 201)
    """The search fails if none of these seeds exposes the bug."""
    variant: str = ""
    """Distinguishes further setups of the same bug."""
    in_history: bool = False
    """True if `invariant` is a consistency model, which the checker must reject the clients' history for."""

    @property
    def name(self) -> str:
        """The key in witnesses.json, and the test id."""
        return "-".join(part for part in (self.system, self.bug, self.variant) if part)


def custom(system: str, config: Config | Callable[[int], Config], duration_s: float, actions: Iterable[tuple[Any, ...]] = ()) -> Scenario:
    """A scenario from a config, which may depend on the seed. Actions are (ms, kind, target) or (ms, kind, target, params)."""
    scheduled = [
        {"at_ns": round(at * MS), "kind": kind, "target": target, "params": dict(*params)} for at, kind, target, *params in actions
    ]
    return lambda faulty, seed: parse(
        {
            "format": "distviz-scenario/1",
            "system": system,
            "duration_s": duration_s,
            "seed": seed,
            "actions": scheduled,
            "config": (config(seed) if callable(config) else config) | {"faulty": faulty},
        }
    )


def from_library(key: str, config: Config) -> Scenario:
    """A built-in scenario with changed options."""
    return lambda faulty, _seed: with_config(builtin()[key], config | {"faulty": faulty})


def with_usual_nemesis(scenario: Scenario) -> Scenario:
    """The scenario with a uniform nemesis at the rate of a hunt."""
    return lambda faulty, seed: with_nemesis(scenario(faulty, seed))


def each_invariant(first: Setup, *others: str) -> Iterator[Setup]:
    """The setup, and the same for each further invariant that its bug violates."""
    yield first
    for invariant in others:
        yield replace(first, invariant=invariant, variant="-".join(filter(None, (first.variant, invariant))))


def _architecture() -> Iterator[Setup]:
    def setup(bug: str, invariant: str, config: Config, seeds: int = 1, duration_s: float = 30, actions: Any = ()) -> Setup:
        return Setup("architecture", bug, invariant, custom("architecture", config, duration_s, actions), range(1, seeds + 1))

    for bug, invariant in {
        "fresh_timeouts": "no_late_work",
        "undoes_once": "all_or_nothing",
        "forgets_what_it_did": "once",
        "keeps_what_was_written": "reads_own_writes",
    }.items():
        yield setup(bug, invariant, diagrams.shop(nemesis=diagrams.ROUGH), seeds=200)
    yield setup("marks_before_it_sends", "published", bug_diagrams.orders("outbox", nemesis=diagrams.ROUGH), seeds=20)
    yield setup("believes_all", "nothing_false", diagrams.shop(threats=bug_diagrams.DEFENDED, nemesis=diagrams.ROUGH), duration_s=20)
    for bug, invariant in bug_diagrams.OF_GATEWAYS.items():
        yield setup(bug, invariant, bug_diagrams.behind_a_gateway("none"))
    yield setup(
        "saves_up_growth",
        "starts_in_bounds",
        bug_diagrams.RESTING,
        duration_s=32,
        actions=[(30_000, "rate", "", {"factor": 1000 / 3}), (31_000, "rate", "", {"factor": 1000})],
    )
    for bug, (invariant, more) in bug_diagrams.OF_FUNCTIONS.items():
        yield setup(
            bug, invariant, bug_diagrams.two_functions(more), actions=[(10_000, "crash", "queue-0"), (11_000, "restart", "queue-0")]
        )


def _edge() -> Iterator[Setup]:
    scenario = custom("edge", edge.rough(), 12, [(3000, "roll_out", "cloud-0")])
    for bug, (invariant, *others) in {
        "forgets_packet_ids": ["exactly_once"],
        "forgets_when_sent": ["at_least_once"],
        "drops_silently": ["queues_balance", "at_least_once"],
        "control_needs_uplink": ["control_is_local"],
        "vectors_are_summed": ["no_change_is_lost"],
        "silence_is_health": ["waves_wait"],
    }.items():
        yield from each_invariant(Setup("edge", bug, invariant, scenario, range(1, 31)), *others)


def _federated_learning() -> Iterator[Setup]:
    for bug, invariant in {
        "unweighted_mean": "average_is_weighted",
        "stale_answers_count": "no_stale_answer",
        "budget_is_not_stored": "privacy_is_counted",
        "test_data_in_training": "held_out_data_is_unseen",
        "answers_outlive_a_crash": "nobody_counts_twice",
        "masks_of_dropouts_stay": "average_is_weighted",
    }.items():
        scenario = custom("federated_learning", learning.SMALL | learning.NEEDS.get(bug, {}), 6)
        yield Setup("federated_learning", bug, invariant, with_usual_nemesis(scenario), range(1, 31))


def _map_reduce() -> Iterator[Setup]:
    for bug, invariant in {
        "map_output_survives": "lost_output_is_made_again",
        "output_is_not_renamed": "each_part_once",
        "takes_both_attempts": "one_piece_of_each_map",
        "averages_averages": "output_as_in_sequence",
        "hash_differs_by_worker": "output_as_in_sequence",
    }.items():
        scenario = from_library("mapreduce-word-count", {"job": "mean"} if bug == "averages_averages" else {})
        yield Setup("map_reduce", bug, invariant, with_usual_nemesis(scenario))


def _multi_paxos() -> Iterator[Setup]:
    usual = {"network": multi_paxos.NEAR, "nemesis": multi_paxos.NEMESIS, **multi_paxos.QUICK}
    special = {
        "promise_is_not_persisted": {"nemesis": paxos.CRASHES, "network": paxos.NETWORK, "heartbeat_ms": 60, "election_minimum_ms": 60},
        "reads_without_asking": {
            "nemesis": {"rate_per_s": 4, "mean_duration_ms": 400, "faults": ["partition", "isolate", "pause"]},
            "keys": 1,
            "clients": 4,
            "think_ms": 10,
        },
    }
    for bug, invariant in {
        "promise_is_not_persisted": "promise_kept",
        "ignores_accepted": "one_command_a_slot",
        "skips_gaps": "no_gaps",
        "quorum_is_not_a_majority": "one_command_a_slot",
        "duplicates_are_executed": "once_only",
        "reads_without_asking": "fresh_answers",
    }.items():
        yield Setup("multi_paxos", bug, invariant, custom("multi_paxos", usual | special.get(bug, {}), 2))


def _paxos() -> Iterator[Setup]:
    usual = {"network": paxos.NETWORK, "nemesis": paxos.NEMESIS, **paxos.RESTLESS}
    lossy = {"delay": {"law": "exponential", "minimum_ms": 1, "mean_ms": 20}, "loss": 0.2}
    special = {
        "promise_is_not_persisted": {"nemesis": paxos.CRASHES, "network": lossy | {"loss": 0.05}, "retry_ms": 100, "backoff_ms": 100},
        "adopts_any_value": {"proposers": 4, "clients": 4, "acceptors": 5, "network": lossy},
    }
    for bug, invariant in {
        "promise_is_not_persisted": "promise_kept",
        "accepts_below_promise": "promise_kept",
        "ignores_accepted": "agreement",
        "adopts_any_value": "agreement",
        "quorum_is_not_a_majority": "agreement",
        "counts_across_ballots": "learning",
    }.items():
        yield Setup("paxos", bug, invariant, custom("paxos", usual | special.get(bug, {}), 3))


def _raft() -> Iterator[Setup]:
    rare = "commits_entries_of_old_terms"
    yield Setup("raft", rare, "leader_completeness", from_library("raft-figure-8-broken", {}))
    for bug, (invariant, *others) in {
        "vote_is_not_persisted": ["election_safety"],
        "votes_for_shorter_logs": ["leader_completeness"],
        "counts_itself_twice": ["election_safety", "leader_completeness"],
        rare: ["leader_completeness"],
        "takes_entries_without_checking": ["log_matching"],
        "reads_without_asking": ["reads_are_never_stale"],
        "lease_is_too_long": ["reads_are_never_stale"],
        "forgets_sessions": ["effects_once"],
        "changes_two_servers_at_once": ["leader_completeness"],
    }.items():
        setup = Setup("raft", bug, invariant, custom("raft", raft.TWINS[bug], 10), variant="nemesis" if bug == rare else "")
        yield from each_invariant(setup, *others)


def _replicated_log() -> Iterator[Setup]:
    invariants = {
        "acknowledges_before_the_isr": "acknowledged_records_stay",
        "isr_used_before_it_is_stored": "committed_records_are_kept",
        "sequences_forgotten": "stored_once",
        "cuts_to_its_high_watermark": "committed_records_are_kept",
        "late_writes_taken": "transactions_end",
        "hands_partitions_over_early": "partition_has_one_owner",
        "commits_before_the_work": "nothing_passed_over",
    }
    for bug, invariant in invariants.items():
        yield Setup("replicated_log", bug, invariant, custom("replicated_log", logs.changed(logs.RESTLESS, logs.TWINS[bug]), 6))
    bug = "sequences_forgotten"
    transactional = logs.changed(logs.changed(logs.RESTLESS, logs.TWINS[bug]), {"producers": {"transaction_ms": 1000}})
    yield Setup("replicated_log", bug, invariants[bug], custom("replicated_log", transactional, 6), variant="transactions")
    for bug, config in groups.EXPOSING.items():
        yield Setup("replicated_log", bug, invariants[bug], custom("replicated_log", config, 10), variant="groups")


def _replicated_store() -> Iterator[Setup]:
    seen = set()
    for bug, design, conditions, invariant, model in store_bugs.CAUGHT:
        scenario = custom("replicated_store", partial(conditions.config, design), conditions.duration_s, conditions.actions)
        setup = Setup("replicated_store", bug, invariant, scenario, store_bugs.SEEDS, variant=design if bug in seen else "")
        seen.add(bug)
        yield from each_invariant(setup, *store_bugs.FURTHER.get((bug, design), ()))
        if model:
            yield replace(setup, invariant=model, variant=f"{design}-history", in_history=True)
    for bug, isolation in store_bugs.OF_TRANSACTIONS:
        scenario = custom("replicated_store", partial(stores.transactional, isolation), 1.2)
        yield Setup("replicated_store", bug, "isolation_is_kept", scenario, range(1, 21))


def _sharded_files() -> Iterator[Setup]:
    for bug, (invariant, *others) in {
        "lease_is_not_waited_out": ["one_primary"],
        "version_is_not_raised": ["up_to_date_is_complete", "no_stale_replica", "one_primary", "one_order"],
        "counts_without_an_answer": ["up_to_date_is_complete"],
        "acknowledges_before_it_stores": ["acknowledged_is_on_all_disks"],
    }.items():
        yield from each_invariant(Setup("sharded_files", bug, invariant, custom("sharded_files", test_gfs.rough, 0.4), range(100)), *others)
    scenario = custom("sharded_files", test_hashed.rough, 0.5, test_hashed.CHANGES)
    for bug, (invariant, *others) in {
        "forgets_before_it_has_arrived": ["forgotten_when_others_have_it"],
        "goes_on_behind_the_fence": ["who_is_in_charge_has_everything", "acknowledged_is_everywhere"],
        "acknowledges_before_the_replicas": ["acknowledged_is_everywhere"],
    }.items():
        yield from each_invariant(Setup("sharded_files", bug, invariant, scenario, range(30)), *others)
    partitions = {"rate_per_s": 40, "mean_duration_ms": 60, "spare": "nobody", "faults": ["partition", "isolate", "cut"]}
    damage = [(30 + 10 * n, "corrupt", f"data_node-{n % 4}") for n in range(6)]
    hdfs: list[tuple[str, str, Config, Config, list[tuple[Any, ...]]]] = [
        ("acknowledges_before_storing", "acknowledged_is_stored", {}, {}, []),
        ("rack_rule_forgotten", "rack_rule", {}, {"nodes_per_rack": 3}, []),
        ("generation_stamp_not_bumped", "reads_are_whole", {}, {}, []),
        ("missing_fence", "one_log", {"standby": True}, {"nemesis": partitions}, [(100, "failover", "name_node-1")]),
        ("copies_corrupt_replicas", "damage_does_not_spread", {}, {"mix": {"read": 1}}, damage),
    ]
    for bug, invariant, design, more, actions in hdfs:
        config = {**short_runs.RESTLESS, "nemesis": short_runs.nemesis(), **more, "design": short_runs.RESTLESS_DESIGN | design}
        yield Setup("sharded_files", bug, invariant, custom("sharded_files", config, 0.5, actions), range(1, 151))


def _two_phase_commit() -> Iterator[Setup]:
    config = {**commit.RESTLESS, "nemesis": commit.nemesis(commit.EVERYTHING), "participants": 3}
    special = {"decision_is_not_forced": {"crashes": {"some_told": 0.5, "restart_after_ms": 5}}}
    for bug, (invariant, *others) in {
        "vote_is_not_forced": ["vote_before_message", "promises_are_kept"],
        "decision_is_not_forced": ["decision_before_message"],
        "decides_when_in_doubt": ["nobody_decides_alone"],
        "presumes_wrongly": ["decisions_are_stable", "all_voted_yes", "decision_before_message", "atomicity"],
        "forgets_too_early": ["decisions_are_stable"],
        "majority_is_enough": ["all_voted_yes"],
        "recovers_without_locks": ["locks_are_exclusive"],
    }.items():
        scenario = custom("two_phase_commit", config | special.get(bug, {}), commit.SHORT_S)
        yield from each_invariant(Setup("two_phase_commit", bug, invariant, scenario), *others)


@cache
def setups() -> dict[str, Setup]:
    """All setups by name. A new built-in system adds its own here."""
    of_systems = (
        _architecture,
        _edge,
        _federated_learning,
        _map_reduce,
        _multi_paxos,
        _paxos,
        _raft,
        _replicated_log,
        _replicated_store,
        _sharded_files,
        _two_phase_commit,
    )
    found = [setup for of_system in of_systems for setup in of_system()]
    by_name = {setup.name: setup for setup in found}
    assert len(by_name) == len(found), "two setups of one bug need different variants"
    return by_name
