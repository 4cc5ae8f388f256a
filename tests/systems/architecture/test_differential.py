"""Random diagrams give the same figures in the product and in a SimPy model that was written from the documentation.

Diagrams without randomness have to agree on every count. The others are compared by their means over independent runs.
To look at a failure: `exact_differences(diagram(seed, exact=True))` or `statistical_differences(diagram(seed))`.
"""

from math import inf

import pytest

from tests.proof import fixed_soak_seeds, proof_seeds, seeds, single_seeds
from tests.systems.architecture.differential import exact_differences, statistical_differences
from tests.systems.architecture.random_diagrams import diagram, diagram_with_limits
from tests.systems.architecture.simpy_limits import LimitsModel
from tests.systems.architecture.simpy_model import HIT, Model

pytestmark = pytest.mark.slow


@pytest.mark.parametrize("some", [*proof_seeds(20), *fixed_soak_seeds(200, pieces=4)])
def test_deterministic_diagram_matches_simpy_exactly(some):
    assert {seed: found for seed in some if (found := exact_differences(diagram(seed, exact=True)))} == {}


@pytest.mark.proof
@pytest.mark.soak_except("4")  # the control of the planted bug NoJitter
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


@pytest.mark.quick_rows("IgnoresDeadline-3")
@pytest.mark.parametrize(("bug", "seed"), [(IgnoresDeadline, 3), (IgnoresBudget, 18), (LongerBacklog, 3)])
def test_the_exact_comparison_finds_a_planted_bug(bug, seed):
    assert exact_differences(diagram(seed, exact=True), model=bug)


@pytest.mark.proof
@pytest.mark.soak_except("NoJitter-4")
@pytest.mark.parametrize(("bug", "seed"), [(NoJitter, 4), (CorrelatedErrors, 13)])
def test_the_statistical_comparison_finds_a_planted_bug(bug, seed):
    assert statistical_differences(diagram(seed), model=bug)


# Routes, cache-aside and callbacks


@pytest.mark.proof
@pytest.mark.soak_except("1")
@pytest.mark.parametrize("first", range(1, 61, 15))
def test_deterministic_diagram_with_patterns_matches_simpy_exactly(first):
    assert {seed: found for seed in range(first, first + 15) if (found := exact_differences(diagram(seed, True, patterns=True)))} == {}


@pytest.mark.soak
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
@pytest.mark.parametrize(("bug", "seed"), [(NeverFills, 4), (IgnoresPaths, 15), (CallbacksNeedNoThread, 3)])
def test_the_exact_comparison_finds_a_planted_bug_in_a_pattern(bug, seed):
    assert exact_differences(diagram(seed, True, patterns=True), model=bug)


# Connection pools, time slices, deadlines that are not propagated, and the expiry of cache entries


@pytest.mark.parametrize("some", [*seeds(6, 0), *fixed_soak_seeds(80, pieces=2)])
def test_deterministic_diagram_with_limits_matches_simpy_exactly(some):
    """A pool starts one call when another ends, so events can tie after all. Seed 88 is the first in which their order matters."""
    assert {seed: found for seed in some if (found := exact_differences(diagram_with_limits(seed, True), model=LimitsModel))} == {}


@pytest.mark.proof
@pytest.mark.parametrize("seed", single_seeds(1, soak=8))
def test_random_diagram_with_limits_matches_simpy_statistically(seed):
    assert statistical_differences(diagram_with_limits(seed), model=LimitsModel, seconds=2) == {}


class WaitsForever(LimitsModel):
    def acquisition_limit(self, link):
        return inf


class IdleConnectionsAreFree(LimitsModel):
    def spare_connections(self, instance):
        return instance.threads.size - instance.threads.used


class RunsToCompletion(LimitsModel):
    work = Model.work


class NeverRefreshes(LimitsModel):
    def respond_to_hit(self, instance, endpoint, request):
        return HIT


@pytest.mark.proof
@pytest.mark.parametrize("bug", [WaitsForever, IdleConnectionsAreFree, RunsToCompletion, NeverRefreshes])
def test_the_exact_comparison_finds_a_planted_bug_in_a_limit(bug):
    assert any(exact_differences(diagram_with_limits(seed, True), model=bug) for seed in range(1, 61))
