"""The cases of the hunt benchmark: every planted bug of every built-in system, hunted in two ways.

"plain" is `distviz hunt SCENARIO --set faulty=BUG` on a built-in scenario. "tuned" is the bug's setup in
tests/systems/planted_bugs.py, where most workloads and nemeses were chosen to expose that bug.
"""

from collections.abc import Callable
from functools import cache, partial
from typing import NamedTuple

from simulator.scenarios.document import ScenarioDocument, with_config
from simulator.scenarios.library import builtin
from tests.systems.planted_bugs import Setup, setups

SCENARIOS = {
    "architecture": "architecture-bug-to-find",
    "edge": "edge-bug-to-find",
    "federated_learning": "federated-old-answer",
    "map_reduce": "mapreduce-word-count",
    "multi_paxos": "multi-paxos-steady",
    "paxos": "paxos-duel",
    "raft": "raft-first-election",
    "replicated_log": "log-first-records",
    "replicated_store": "store-cut-consistent",
    "sharded_files": "hdfs-safe-mode",
    "two_phase_commit": "commit-crash-before-prepare",
}
SPECIAL_SCENARIOS = {
    "edge-two-sites-one-value": ["vectors_are_summed"],
    "federated-masked-sum": ["masks_of_dropouts_stay"],
    "mapreduce-mean-combiner": ["averages_averages"],
    "raft-membership": ["changes_two_servers_at_once"],
    "log-late-write": ["late_writes_taken"],
    "log-group-two-owners": ["hands_partitions_over_early"],
    "log-group-lost-work": ["commits_before_the_work"],
    "store-failover": ["missing_fence", "reads_without_checking"],
    "store-causal": ["forgets_sessions", "does_not_wait_for_dependencies"],
    "store-eventual": ["read_repair_is_missing", "hints_go_before_they_arrive"],
    "store-in-doubt": ["lets_go_before_the_decision", "reads_before_the_decision"],
    "store-write-skew": ["reads_the_latest", "commits_without_checking"],
    "record-append": ["lease_is_not_waited_out", "version_is_not_raised", "counts_without_an_answer", "acknowledges_before_it_stores"],
    "hdfs-pipeline": ["acknowledges_before_storing", "generation_stamp_not_bumped", "copies_corrupt_replicas"],
    "hdfs-fencing": ["missing_fence"],
}
"""For the bugs in code that the system's usual scenario does not run."""
NO_SCENARIO = {
    "saves_up_growth",
    "believes_all",
    "takes_any_cookie",
    "one_limit_for_all",
    "refuses_after_work",
    "crowds_environments",
    "lends_what_is_reserved",
    "overlooks_slow_starts",
    "mixes_tenants",
    "forgets_events",
    "silence_is_health",
    "budget_is_not_stored",
    "forgets_before_it_has_arrived",
    "goes_on_behind_the_fence",
    "acknowledges_before_the_replicas",
    "marks_before_it_sends",
    "lease_is_too_long",
}
"""Bugs without a plain case. They need a special workload, or a scenario that is slow or violates an invariant without the bug."""
HARDEST = (
    "plain/federated_learning-answers_outlive_a_crash",
    "plain/map_reduce-output_is_not_renamed",
    "plain/multi_paxos-duplicates_are_executed",
    "plain/multi_paxos-promise_is_not_persisted",
    "plain/multi_paxos-reads_without_asking",
    "plain/paxos-adopts_any_value",
    "plain/paxos-promise_is_not_persisted",
    "plain/raft-reads_without_asking",
    "plain/raft-takes_entries_without_checking",
    "plain/raft-vote_is_not_persisted",
    "plain/replicated_log-acknowledges_before_the_isr",
    "plain/replicated_log-hands_partitions_over_early",
    "plain/replicated_store-reads_do_not_write_back",
    "plain/sharded_files-counts_without_an_answer",
    "plain/sharded_files-lease_is_not_waited_out",
    "plain/sharded_files-version_is_not_raised",
    "tuned/architecture-forgets_what_it_did",
    "tuned/architecture-fresh_timeouts",
    "tuned/architecture-undoes_once",
    "tuned/federated_learning-answers_outlive_a_crash",
    "tuned/map_reduce-output_is_not_renamed",
    "tuned/multi_paxos-reads_without_asking",
    "tuned/paxos-adopts_any_value",
    "tuned/raft-changes_two_servers_at_once",
    "tuned/raft-commits_entries_of_old_terms",
    "tuned/raft-counts_itself_twice",
    "tuned/raft-lease_is_too_long",
    "tuned/raft-reads_without_asking",
    "tuned/raft-vote_is_not_persisted",
    "tuned/replicated_log-acknowledges_before_the_isr",
    "tuned/replicated_log-cuts_to_its_high_watermark",
    "tuned/replicated_log-hands_partitions_over_early",
    "tuned/replicated_log-isr_used_before_it_is_stored",
    "tuned/replicated_log-late_writes_taken",
    "tuned/replicated_log-sequences_forgotten",
    "tuned/replicated_store-reads_without_checking",
    "tuned/sharded_files-generation_stamp_not_bumped",
    "tuned/sharded_files-lease_is_not_waited_out",
    "tuned/sharded_files-missing_fence",
)
"""The hardest quarter of each kind of case for the uniform nemesis, among the bugs that either strategy has exposed.

They were ranked on seeds from 1. Ranking them on the seeds that are reported would favour the guided strategy.
"""


class Case(NamedTuple):
    """A planted bug, and its scenario by the value of `faulty` and the seed."""

    bug: str
    scenario: Callable[[str, int], ScenarioDocument]


@cache
def cases() -> dict[str, Case]:
    """All cases, by "plain/SYSTEM-BUG" or "tuned/SYSTEM-BUG"."""
    found = {}
    for setup in setups().values():
        if setup.variant not in ("", "nemesis"):  # "nemesis" replaces a scripted schedule, which leaves nothing to search for
            continue
        name = f"{setup.system}-{setup.bug}"
        found[f"tuned/{name}"] = Case(setup.bug, setup.scenario)
        if setup.bug not in NO_SCENARIO:
            found[f"plain/{name}"] = Case(setup.bug, partial(_built_in, scenario_key(setup)))
    return dict(sorted(found.items()))


def scenario_key(setup: Setup) -> str:
    """The built-in scenario of a bug's plain case."""
    special = [key for key, bugs in SPECIAL_SCENARIOS.items() if setup.bug in bugs and builtin()[key].system == setup.system]
    return special[0] if special else SCENARIOS[setup.system]


def _built_in(key: str, faulty: str, _seed: int) -> ScenarioDocument:
    return _with_bug(key, faulty)


@cache
def _with_bug(key: str, faulty: str) -> ScenarioDocument:
    return with_config(builtin()[key], {"faulty": faulty})
