"""The headline names the mechanism that a run of a consensus, commit or batch system exercised, and no other."""

import pytest

from simulator.engine.action import Action
from simulator.engine.clock import S
from simulator.reports.model import Report, Severity
from simulator.reports.result import Result
from simulator.reports.run import run_report
from simulator.scenarios import library
from simulator.scenarios.document import parse, with_config
from tests.reports.claims import false_claims
from tests.reports.claims_trace import Trace
from tests.reports.recorded_branch import record

pytestmark = pytest.mark.proof

NO_ACTIONS = {"actions": []}
CASES = {
    "raft-figure-8": ("overwrote 4 conflicting entries", {"duration_s": 4.1}),
    "raft-membership": ("added 2 servers and removed 1", NO_ACTIONS),
    "raft-lagging-follower": ("installed 1 snapshot", {"config": {"snapshot_after": 1000}}),
    "raft-one-way": ("18 of 20 elections produced no leader", {"config": {"pre_vote": True}}),
    "paxos-kept-disk": ("adopted it at 2.2 s", {"duration_s": 1.9}),
    "paxos-majority-lost": ("5.85 s without a quorum", {"config": {"acceptors": 5}}),
    "paxos-learner": ("a polling learner learned it at 3.2 s", NO_ACTIONS),
    "multi-paxos-steady": ("140 slots needed only phase 2", {"actions": [{"at_ns": S, "kind": "crash", "target": "server-2"}]}),
    "multi-paxos-gap": ("filled 1 gap", {"duration_s": 3}),
    "multi-paxos-duplicates": ("8 duplicate commands", {"config": {"faulty": "duplicates_are_executed"}}),
    "commit-crash-before-prepare": ("aborted 2 transactions on their own", NO_ACTIONS),
    "commit-crash-some-told": ("from each other", {"config": {"protocol": {"name": "two_phase", "cooperative": False}}}),
    "commit-crash-all-voted-yes": ("4 transactions waited for locks", NO_ACTIONS),
    "commit-deadlocks": ("timed out waiting for locks", {"config": {"clients": {"law": "closed", "clients": 1}}, "duration_s": 1}),
    "federated-two-digits": ("accuracy oscillated", {"config": {"data": {"split": "equal"}, "rounds": 5}}),
    "federated-thin-uplink": ("uploads averaged 1.04 s", {"config": {"devices": {"upload_kb_s": 500}, "rounds": 2}}),
    "federated-server-dies": ("from its checkpoint", {"duration_s": 4}),
    "federated-masked-sum": ("masks of 1 dropped client", {"actions": [], "duration_s": 2}),
    "federated-privacy-budget": ("allowed only 19 of 30 rounds", {"duration_s": 1}),
    "federated-late-nine": ("missed the deadline 40 times", {"config": {"deadline_s": 5, "rounds": 1}}),
    "federated-two-liars": ("2 clients poisoned", {"config": {"rounds": 2}}),
    "federated-price-of-distrust": ("every client was honest", {"config": {"attack": {"attackers": 1}, "rounds": 1}}),
    "mapreduce-slow-disk": ("overtook 2 stragglers", {"config": {"backups": {"on": False}}}),
    "mapreduce-skewed-key": ("key skew sent 29 %", {"config": {"combiner": True}}),
    "mapreduce-crashing-record": ("crashed 4 task attempts", {"duration_s": 1}),
    "mapreduce-master-dies": ("resumed the job at 18 s", NO_ACTIONS),
    "mapreduce-out-of-reach": ("9 fetch failures", NO_ACTIONS),
}
"""By scenario: words of its headline, and a change after which the mechanism is not exercised."""


def report_true(key: str, changes: dict, journal: tuple[Action, ...] = ()) -> Report:
    """The report of a changed scenario, checked against its trace."""
    configured = with_config(library.builtin()[key], changes.get("config", {})).document()
    changed = configured | changes | {"config": configured["config"]}
    end_ns = changed["duration_s"] * S
    changed["actions"] = [action for action in changed.get("actions", ()) if action["at_ns"] < end_ns]
    branch = record(parse(changed | {"beats": None}), journal=journal)
    report = run_report(branch.result())
    assert not false_claims(report, [Trace(branch)])
    assert run_report(Result(branch.document, branch.summary)).headline  # as an earlier release stored it
    return report


@pytest.mark.parametrize("key", CASES)
def test_a_mechanism_is_named_only_if_it_was_exercised(key):
    words, change = CASES[key]
    assert words in report_true(key, {}).headline
    wordless = max(words.translate(str.maketrans("0123456789.", "|" * 11)).split("|"), key=len).strip()
    assert not [finding.title for finding in report_true(key, change).findings if wordless.lower() in finding.title.lower()]


@pytest.mark.parametrize(("journal", "severity"), [((), Severity.NOTE), ((Action(S, "crash", "server-0"),), Severity.WARNING)])
def test_unfinished_rounds_are_a_warning_only_after_a_fault(journal, severity):
    report = report_true("federated-old-answer", {"duration_s": 2}, journal)
    assert [finding.severity for finding in report.findings if finding.kind == "rounds"] == [severity]
    assert report.severity.is_problem == severity.is_problem
