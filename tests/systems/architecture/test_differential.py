"""Random diagrams give the same figures in the product and in a SimPy model that was written from the documentation.

Diagrams without randomness have to agree on every count. The others are compared by their means over independent runs.
To look at a failure: `exact_differences(diagram(seed, exact=True))` or `statistical_differences(diagram(seed))`.
"""

import pytest

from tests.proof import seeds
from tests.systems.architecture.differential import exact_differences, statistical_differences
from tests.systems.architecture.random_diagrams import diagram
from tests.systems.architecture.simpy_model import Model

pytestmark = pytest.mark.xdist_group("architecture")


@pytest.mark.proof
@pytest.mark.parametrize("some", seeds(12, 200, pieces=4))
def test_deterministic_diagram_matches_simpy_exactly(some):
    assert {seed: found for seed in some if (found := exact_differences(diagram(seed, exact=True)))} == {}


@pytest.mark.proof
@pytest.mark.parametrize("seed", range(1, 19))
def test_random_diagram_matches_simpy_statistically(seed):
    assert statistical_differences(diagram(seed)) == {}


class IgnoresDeadline(Model):
    """Running work is never cancelled."""

    def spend(self, duration, request):
        yield self.env.timeout(duration)
        return True


class IgnoresBudget(Model):
    def may_retry(self, source, target, ok):
        return not ok


class LongerBacklog(Model):
    def instance(self, part):
        instance = super().instance(part)
        if instance.backlog is not None:
            instance.backlog += 1
        return instance


class NoJitter(Model):
    def back_off(self, link, retry):
        return round(min(link.backoff_ms * link.multiplier ** (retry - 1), link.backoff_most_ms) * 1e6)


class CorrelatedErrors(Model):
    """Attempts with the same key in the same second share one random draw."""

    def fails(self, endpoint, request):
        return hash((request.key, self.env.now // 10**9, endpoint.errors)) % 1009 < 1009 * endpoint.errors


@pytest.mark.quick_rows("IgnoresDeadline")
@pytest.mark.parametrize("bug", [IgnoresDeadline, IgnoresBudget, LongerBacklog])
def test_the_exact_comparison_finds_a_planted_bug(bug):
    assert any(exact_differences(diagram(seed, exact=True), model=bug) for seed in range(1, 21))


@pytest.mark.proof
@pytest.mark.parametrize(("bug", "seed"), [(NoJitter, 4), (CorrelatedErrors, 13)])
def test_the_statistical_comparison_finds_a_planted_bug(bug, seed):
    assert statistical_differences(diagram(seed), model=bug)


# Routes, cache-aside and callbacks


@pytest.mark.proof
@pytest.mark.parametrize("first", range(1, 61, 15))
def test_deterministic_diagram_with_patterns_matches_simpy_exactly(first):
    assert {seed: found for seed in range(first, first + 15) if (found := exact_differences(diagram(seed, True, patterns=True)))} == {}


@pytest.mark.proof
@pytest.mark.parametrize("seed", range(1, 7))
def test_random_diagram_with_patterns_matches_simpy_statistically(seed):
    assert statistical_differences(diagram(seed, patterns=True), seconds=2) == {}


class NeverFills(Model):
    def keep(self, instance, key):
        if instance.part.target:
            super().keep(instance, key)


class IgnoresPaths(Model):
    def route(self, part, endpoint):
        return super().route(part, "")


class CallbacksNeedNoThread(Model):
    def serve(self, instance, endpoint, request):
        return (self.service if endpoint == "callback" else super().serve)(instance, endpoint, request)


@pytest.mark.proof
@pytest.mark.parametrize("bug", [NeverFills, IgnoresPaths, CallbacksNeedNoThread])
def test_the_exact_comparison_finds_a_planted_bug_in_a_pattern(bug):
    assert any(exact_differences(diagram(seed, True, patterns=True), model=bug) for seed in range(1, 61))
