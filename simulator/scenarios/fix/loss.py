"""How bad a candidate is, as one number. Its unit is one failed test."""

from collections.abc import Iterable
from math import log10

from simulator.scenarios.fix.evidence import ORIGINAL, Evidence, Score
from simulator.scenarios.fix.tasks import Candidate, Phase

FIRST_WEIGHT = 3
"""The usual load and the scenario's own faults are certain to happen."""
HARM_WEIGHT = 3
"""Making a test worse counts more than making one better by as much."""
CHANGE_COST = 0.15
"""About what it is worth to halve the failed or late requests of a test."""
SAFE, MISSED = 0.6, 1.2
"""Between these parts of the error budget, a test counts more and more as failed, because other seeds may decide either way."""
TINY = 1e-6


def measure_risk(evidence: Evidence, score: Score) -> float:
    """From 0 if the test is sure to pass, to 1 if it fails."""
    errors = score.error_share / max(evidence.objective.failure_share, TINY)
    spent = max(score.share / max(evidence.objective.error_budget, TINY), errors)
    if score.passes != (spent <= 1):  # another rule has decided, such as a queue that keeps growing
        return float(not score.passes)
    return min(1.0, max(0.0, (spent - SAFE) / (MISSED - SAFE)))


def measure_size(evidence: Evidence, score: Score) -> float:
    """It ranks failures by their timely responses. The logarithm tells small shares apart, and the share itself large ones."""
    floor = max(SAFE * evidence.objective.error_budget, TINY)
    return log10(max(score.share, floor) / floor) / 2 + score.share


def measure_harm(evidence: Evidence, phase: Phase, candidate: Candidate, test: int) -> float:
    """By how much it is worse than the user's setup."""
    after, before = (measure_size(evidence, evidence.get(phase, row, test)) for row in (candidate, ORIGINAL))
    return HARM_WEIGHT * max(0.0, after - before)


def measure_test(evidence: Evidence, phase: Phase, candidate: Candidate, test: int) -> float:
    """The loss in one test. A check counts only by its harm."""
    if (phase, candidate, test) not in evidence.losses:
        evidence.losses[phase, candidate, test] = _compute_loss(evidence, phase, candidate, test)
    return evidence.losses[phase, candidate, test]


def _compute_loss(evidence: Evidence, phase: Phase, candidate: Candidate, test: int) -> float:
    harm = measure_harm(evidence, phase, candidate, test)
    if test in evidence.checks:
        return harm
    score, weight = evidence.get(phase, candidate, test), FIRST_WEIGHT if evidence.is_first(test) else 1
    return weight * (measure_risk(evidence, score) + measure_size(evidence, score) + harm)


def measure_loss(evidence: Evidence, phase: Phase, candidate: Candidate, tests: Iterable[int]) -> float:
    """The loss in `tests`, and the cost of its changes."""
    return sum(measure_test(evidence, phase, candidate, test) for test in tests) + CHANGE_COST * len(candidate)
