"""Removes the changes that a fix does not need, and finds out why it needs the others."""

from collections.abc import Sequence
from typing import Literal, NamedTuple

from simulator.studies.fix.search.evidence import ORIGINAL, Evidence
from simulator.studies.fix.search.harm import require_harm
from simulator.studies.fix.search.loss import CHANGE_COST, measure_loss, measure_risk, measure_test
from simulator.studies.fix.search.menu import remove
from simulator.studies.fix.tasks import Candidate, Phase

MORE_RISK = 0.25
"""A smaller difference in the risk of failing is taken for noise."""
CONFIRMED_TESTS = 2
"""That many tests are reason enough for a change."""
EASED, FIRST_EASED = 0.67, 0.85
"""A change that only eases a failure has to leave less than this part of it. The second is for a test that is certain to happen."""

NeedKind = Literal["fails", "worse", "harm", "invalid"]
Suspects = dict[str, list[int]]
"""For each change, the tests that are most likely to need it. A wrong guess only costs time: all tests are tried before a change goes."""


class Need(NamedTuple):
    """What happens in `tests` without a change. fails: they no longer pass. worse: they fail by more. harm: the fix would worsen them.

    invalid: another change cannot be made without it.
    """

    kind: NeedKind
    tests: tuple[int, ...] = ()


def prune(evidence: Evidence, candidate: Candidate) -> tuple[Candidate, Suspects]:
    """`candidate` without what the search's seeds do not need. Of several such changes, the least useful goes first."""
    suspects = Suspects()
    while True:
        evidence.require("search", [candidate], evidence.tests)
        lesser = _measure_lesser(evidence, "search", candidate, suspects)
        spare = [key for key in lesser if not _find_need(evidence, "search", candidate, lesser[key], suspects[key])]
        for tests in (evidence.goals, evidence.checks):
            evidence.require("search", [lesser[key] for key in spare], tests)
            needs = {key: _find_need(evidence, "search", candidate, lesser[key], tests) for key in spare}
            suspects |= {key: [*need.tests[:CONFIRMED_TESTS]] for key, need in needs.items() if need}
            spare = [key for key in spare if not needs[key]]
        if not spare:
            return candidate, suspects
        candidate = min((lesser[key] for key in spare), key=lambda other: measure_loss(evidence, "search", other, evidence.tests))


def confirm(evidence: Evidence, candidate: Candidate, suspects: Suspects) -> tuple[Candidate, dict[str, Need]]:
    """`candidate` without what the fresh seeds do not need, and why it has each remaining change."""
    whole = evidence.cover_table()
    whole.require("confirm", [ORIGINAL, candidate], whole.tests)
    lesser, needs = _measure_lesser(evidence, "confirm", candidate, suspects), {}
    for key in candidate:
        other = remove(candidate, key)
        need = _find_need(evidence, "confirm", candidate, other, suspects[key]) if key in lesser else Need("invalid")
        if need is None:  # the suspects were the wrong tests, or there is no need
            whole.require("confirm", [other], whole.tests)
            need = _find_need(whole, "confirm", candidate, other, whole.tests)
            need = need or _find_need(whole, "confirm", candidate, other, whole.ranged)
        if need is None:
            return confirm(evidence, other, suspects)
        needs[key] = need
    return candidate, needs


def _measure_lesser(evidence: Evidence, phase: Phase, candidate: Candidate, suspects: Suspects) -> dict[str, Candidate]:
    """For each change that can be left out, `candidate` without it, measured in that change's suspects. It adds the missing suspects."""
    lesser = {key: remove(candidate, key) for key in candidate}
    if unknown := [key for key in candidate if not suspects.get(key)]:
        valid = evidence.require("screen", [ORIGINAL, candidate, *(lesser[key] for key in unknown)], evidence.goals)
        suspects |= {key: _find_suspects(evidence, candidate, lesser[key]) if lesser[key] in valid else [] for key in unknown}
    valid = evidence.require_each(phase, [(lesser[key], suspects[key]) for key in candidate])
    return {key: other for key, other in lesser.items() if other in valid}


def _find_suspects(evidence: Evidence, candidate: Candidate, other: Candidate) -> list[int]:
    """The goals that get worst in the screening without a change."""
    risks = {test: _measure_rise(evidence, "screen", candidate, other, test) for test in evidence.goals}
    losses = {test: measure_test(evidence, "screen", other, test) - measure_test(evidence, "screen", candidate, test) for test in risks}
    at_risk = [test for test in risks if risks[test] > MORE_RISK]
    worse = at_risk or [test for test in losses if losses[test] > CHANGE_COST]
    return sorted(sorted(worse, key=losses.__getitem__, reverse=True)[:CONFIRMED_TESTS])


def _find_need(evidence: Evidence, phase: Phase, candidate: Candidate, other: Candidate, tests: Sequence[int]) -> Need | None:
    """Why `candidate` cannot be replaced with `other`, which lacks one of its changes."""
    goals = [test for test in tests if test in evidence.goals]
    if failing := [test for test in goals if _fails_without(evidence, phase, candidate, other, test)]:
        return Need("fails", tuple(failing))
    known = {harm.test for harm in require_harm(evidence, phase, candidate, tests)}
    if harmed := [harm.test for harm in require_harm(evidence, phase, other, tests) if harm.test not in known]:
        return Need("harm", tuple(dict.fromkeys(harmed)))
    eased = [test for test in goals if _is_much_worse(evidence, phase, other, candidate, test)]
    return Need("worse", tuple(eased)) if eased else None


def _fails_without(evidence: Evidence, phase: Phase, candidate: Candidate, other: Candidate, test: int) -> bool:
    """The search has too few seeds for a verdict, so it keeps a change that makes a pass safer."""
    if phase == "confirm":
        return evidence.get(phase, candidate, test).passes and not evidence.get(phase, other, test).passes
    return _measure_rise(evidence, phase, candidate, other, test) > MORE_RISK


def _measure_rise(evidence: Evidence, phase: Phase, candidate: Candidate, other: Candidate, test: int) -> float:
    """By how much `other` is more likely to fail."""
    return measure_risk(evidence, evidence.get(phase, other, test)) - measure_risk(evidence, evidence.get(phase, candidate, test))


def _is_much_worse(evidence: Evidence, phase: Phase, first: Candidate, second: Candidate, test: int) -> bool:
    """Whether `first` misses the SLO, and `second` has notably fewer failed or late requests."""
    worse, better = evidence.get(phase, first, test), evidence.get(phase, second, test)
    is_much = better.share < (FIRST_EASED if evidence.is_first(test) else EASED) * worse.share
    return not worse.passes and is_much and (phase != "confirm" or worse.is_worse_than(better))
