"""Finds the fewest servers with which a candidate does as well as with ample ones."""

from collections.abc import Sequence
from itertools import pairwise

from simulator.studies.fix.search.evidence import Evidence
from simulator.studies.fix.search.loss import measure_risk
from simulator.studies.fix.search.menu import Menu, remove
from simulator.studies.fix.tasks import Candidate

LIKELY = 0.5
"""Up to this risk, a test is expected to pass on other seeds too."""
BISECTED_TESTS = 2
RAISES = 2
"""How often servers are added if the fresh seeds need more."""


def add_ample(menu: Menu, candidate: Candidate) -> Candidate:
    """`candidate` with the top rung of each ladder."""
    return menu.combine(candidate, [ladder[-1] for ladder in menu.list_ladders()])


def shrink(evidence: Evidence, menu: Menu, ample: Candidate, watched: Sequence[int] = ()) -> Candidate:
    """Descends one ladder after the other, in `watched` and the tests that fail without it. ample: measured in all goals."""
    passed, candidate = evidence.list_passed("search", ample), ample
    for ladder in menu.list_ladders():
        rungs = [remove(candidate, *ladder), *(menu.combine(candidate, [key]) for key in ladder)]
        if not evidence.require("search", rungs[:1], passed):
            continue
        tests = [test for test in passed if test in watched or not _holds(evidence, rungs[0], ample, [test])]
        candidate = _find_lowest(evidence, rungs, ample, tests)
    return candidate


def _find_lowest(evidence: Evidence, rungs: Sequence[Candidate], ample: Candidate, tests: Sequence[int]) -> Candidate:
    """The lowest rung that holds in `tests`, or else the top one. The hardest tests usually decide, so only those are bisected."""
    while len(rungs) > 1:
        evidence.require("search", rungs[:1], tests)
        failing = [test for test in tests if not _holds(evidence, rungs[0], ample, [test])]
        if not failing:
            break
        hardest = sorted(failing, key=lambda test: -evidence.get("search", rungs[0], test).share)[:BISECTED_TESTS]
        rungs = rungs[_bisect(evidence, rungs, ample, hardest) :]
    return rungs[0]


def _bisect(evidence: Evidence, rungs: Sequence[Candidate], ample: Candidate, tests: Sequence[int]) -> int:
    """The index of the lowest rung that holds in `tests`. The first is known not to, and the last is taken to."""
    low, high = 0, len(rungs) - 1
    while high - low > 1:
        middle = (low + high) // 2
        is_enough = evidence.require("search", [rungs[middle]], tests) and _holds(evidence, rungs[middle], ample, tests)
        low, high = (low, middle) if is_enough else (middle, high)
    return high


def list_lost(evidence: Evidence, candidate: Candidate, ample: Candidate) -> list[int]:
    """The tests that only `ample` passes. Some can fail between two pools that pass, as when a deploy takes larger batches."""
    evidence.require("search", [candidate], evidence.tests)
    return [test for test in evidence.list_passed("search", ample) if not _holds(evidence, candidate, ample, [test])]


def top_up(evidence: Evidence, menu: Menu, candidate: Candidate, ample: Candidate) -> Candidate:
    """`candidate`, or one with a few more servers if only that passes on the fresh seeds what `ample` passed in the search."""
    wanted, larger = evidence.list_passed("search", ample), candidate
    evidence.require("confirm", [candidate], evidence.goals)
    missed = [test for test in wanted if not evidence.get("confirm", candidate, test).passes]
    for _raise in range(RAISES if missed else 0):
        larger = menu.combine(larger, _list_next_rungs(menu, larger))
        if evidence.require("confirm", [larger], missed) and all(evidence.get("confirm", larger, test).passes for test in missed):
            return larger
    return candidate


def _list_next_rungs(menu: Menu, candidate: Candidate) -> list[str]:
    """On the ladders that it uses, or else the first of each."""
    if not menu.count_added(candidate):
        return [ladder[0] for ladder in menu.list_ladders()]
    return [above for ladder in menu.list_ladders() for key, above in pairwise(ladder) if key in candidate]


def _holds(evidence: Evidence, candidate: Candidate, ample: Candidate, tests: Sequence[int]) -> bool:
    def measure(which: Candidate, test: int) -> float:
        return measure_risk(evidence, evidence.get("search", which, test))

    return all(measure(candidate, test) <= max(LIKELY, measure(ample, test)) for test in tests)
