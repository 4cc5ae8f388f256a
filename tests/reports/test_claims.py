"""Every sentence of a report is true of the trace, also after random user actions, and the checkers notice when one is not."""

import re
from dataclasses import replace
from functools import cache

import pytest

from simulator.reports.comparison import comparison_report
from simulator.reports.model import Report
from simulator.reports.run import run_report
from simulator.scenarios import library
from tests.reports import false_sentences
from tests.reports.claims import Audit, false_claims
from tests.reports.claims_assumptions import assumption, check_assumption
from tests.reports.claims_lanes import Lanes, has, lane_claim
from tests.reports.claims_systems import definition
from tests.reports.claims_text import NUMBER, FalseClaimError, claim, sentences
from tests.reports.claims_trace import Trace
from tests.reports.random_branches import random_journal
from tests.reports.recorded_branch import Branch, record, record_lanes
from tests.scenarios.tiers import mark_rows

pytestmark = pytest.mark.slow

QUICK = {
    "load_balancer": ("one-slow-server", 4),
    "architecture": ("architecture-three-layers", 1),
    "edge": ("edge-qos-2-forgot", 1),
    "federated_learning": ("federated-old-answer", 2),
    "map_reduce": ("mapreduce-crashing-record", 1),
    "multi_paxos": ("multi-paxos-gap", 1),
    "paxos": ("paxos-lost-disk", 1),
    "raft": ("raft-lease-and-clock", 2),
    "replicated_log": ("log-high-watermark", 2),
    "replicated_store": ("store-sequential", 1),
    "sharded_files": ("hdfs-pipeline", 1),
    "two_phase_commit": ("commit-three-phase-cut-in-two", 1),
}
"""By system: a cheap scenario, and the seed of its run and its actions."""
COMPARISONS = mark_rows(
    [key for key, document in library.builtin().items() if document.compare],
    proofs=["commit-crash-some-told", "edge-roaming", "log-high-watermark", "one-slow-server", "raft-figure-8", "store-failover"],
)
"""The proofs are short ones, because the checkers read every request of every lane."""
FREE_NUMBER = re.compile(rf"(?<![\w.,-]){NUMBER}(?![^“]*”)")
"""Not part of a name or of a quoted title."""


def random_branch(key: str, seed: int) -> Branch:
    document = library.builtin()[key]
    return record(document, seed, random_journal(document, seed))


@cache
def quick(system: str) -> tuple[Report, Trace]:
    branch = random_branch(*QUICK[system])
    return run_report(branch.result()), Trace(branch)


def assert_true(report: Report, *traces: Trace) -> None:
    errors = false_claims(report, traces)
    assert not errors, "\n".join([str(traces[0].branch.journal), *errors])


def assert_comparison_true(key: str, seed: int) -> None:
    lanes = record_lanes(library.builtin()[key], seed)
    assert_true(comparison_report({title: branch.result() for title, branch in lanes.items()}), *map(Trace, lanes.values()))


def falsified(text: str) -> list[str]:
    """A variant for each number in the text, in which it is far off."""
    return [
        f"{text[: number.start()]}{int(float(number[0].replace(',', ''))) * 7 + 50}{text[number.end() :]}"
        for number in FREE_NUMBER.finditer(text)
    ]


def new_errors(report: Report, trace: Trace, **changes: object) -> set[str]:
    """The errors of a changed report that the unchanged one does not have."""
    return set(false_claims(replace(report, **changes), [trace])) - set(false_claims(report, [trace]))


@pytest.mark.parametrize("system", QUICK)
def test_report_of_a_random_branch_is_true(system):
    assert_true(*quick(system))


def test_comparison_with_random_actions_is_true():
    assert_comparison_true("paxos-back-off", 1)


@pytest.mark.parametrize("system", QUICK)
def test_any_wrong_number_is_noticed(system):
    report, trace = quick(system)
    changed = [replace(report, **{name: text}) for name in ("headline", "basis") for text in falsified(getattr(report, name))]
    for variant in changed:
        audit = Audit(variant, [trace])
        audit.headline()
        assert audit.errors, (variant.headline, variant.basis)
    for finding in report.findings:
        for variant in (replace(finding, **{name: text}) for name in ("title", "detail") for text in falsified(getattr(finding, name))):
            audit = Audit(report, [trace])
            audit.finding(variant)
            assert audit.errors, (variant.title, variant.detail)


def test_each_checker_rejects_a_false_sentence():
    registries = claim, assumption, lane_claim
    for registry in registries:
        registry.have_rejected.clear()
    for system, texts in false_sentences.RUNS.items():
        for text in texts:
            report, trace = quick(system)
            assert_last_is_rejected(Audit(report, [trace]).reader(), sentences(text))
    for system, texts in false_sentences.ASSUMPTIONS.items():
        for text in texts:
            assert_last_is_rejected(lambda text, system=system: check_assumption(quick(system)[1], text), [text])
    for system, texts in false_sentences.COMPARISONS.items():
        for text in texts:
            lanes = Lanes([quick(system)[1]] * 2)
            assert_last_is_rejected(lambda text, lanes=lanes: lane_claim.check(lanes, text), sentences(text))
    proven = {function.__code__ for registry in registries for function in registry.have_rejected}
    assert {function for registry in registries for *_, function in registry.patterns if function.__code__ not in proven} == {definition}
    compared = " ".join(text for texts in false_sentences.COMPARISONS.values() for text in texts)
    assert [regex.pattern for regex, *_ in has.patterns if not re.search(f"has {regex.pattern}", compared)] == []


def assert_last_is_rejected(check, texts: list[str]) -> None:
    """The others are true, and set the context."""
    for text in texts[:-1]:
        check(text)
    with pytest.raises(FalseClaimError, match=r"^(?!no checker)"):
        check(texts[-1])
        pytest.fail(f"accepted: {texts[-1]}")


def test_unknown_sentence_is_an_error():
    report, trace = quick("paxos")
    assert "no checker recognises" in str(new_errors(report, trace, basis="Paxos is simple."))


def test_omission_order_moment_and_totals_are_checked():
    report, trace = quick("replicated_store")
    first, *others = report.findings
    assert "omission" in str(new_errors(report, trace, findings=tuple(others)))
    assert "order of findings" in str(new_errors(report, trace, findings=(*others, first)))
    assert "not all in the run" in str(new_errors(report, trace, findings=(replace(first, at_ns=trace.end_ns + 1), *others)))
    assert "no assumption says" in str(new_errors(report, trace, assumptions=()))
    assert "totals" in str(new_errors(report, trace, tables=quick("paxos")[0].tables))


@pytest.mark.soak
@pytest.mark.parametrize("key", library.builtin())
def test_report_after_random_actions_is_true(key):
    """test_every_scenario.py has seed 1."""
    branch = random_branch(key, 2)
    assert_true(run_report(branch.result()), Trace(branch))


@pytest.mark.parametrize("key", COMPARISONS)
def test_suggested_comparison_after_random_actions_is_true(key):
    assert_comparison_true(key, 1)
