"""The rule that orders setups, on examples and on seeded random values."""

from math import inf
from random import Random

import pytest

from simulator.judges.ordering import Scores, Verdict, is_dominated, rank, relate

SEEDS = range(300)
OPPOSITE = {Verdict.BETTER: Verdict.WORSE, Verdict.WORSE: Verdict.BETTER}


def scores(*values, noise=0.0, **more) -> Scores:
    return Scores(values, lambda _first, _second: noise, **more)


def random_measures(rng: Random, count: int) -> list[Scores]:
    """Few distinct values, so that ties, near ties and large differences are all common."""
    choices = (0, 1, 1.05, 1.12, 1.3, 2, 10)
    return [
        scores(*rng.choices(choices, k=count), noise=rng.choice((0, 0.1, 0.5)), better=rng.choice((-1, 1)), tier=rng.randint(1, 2))
        for _measure in range(rng.randint(1, 4))
    ]


@pytest.mark.parametrize(
    ("measures", "verdict"),
    [
        ([scores(1, 2), scores(5, 5.1)], Verdict.BETTER),
        ([scores(1, 2), scores(6, 5)], Verdict.TRADE_OFF),
        ([scores(1, 2), scores(6, 5, tier=1)], Verdict.BETTER),
        ([scores(1, 1.05), scores(6, 5, tier=1)], Verdict.WORSE),
        ([scores(1, 1.05, noise=0.05)], Verdict.SAME),
        ([scores(1, 1.05, noise=3)], Verdict.NOISY),
        ([scores(1, 4, noise=5)], Verdict.NOISY),
        ([scores(1, 4, noise=5), scores(9, 5, tier=1)], Verdict.NOISY),
        ([scores(1, 4, noise=5), scores(5, 9, tier=1)], Verdict.BETTER),
        ([scores(0, 0.4, smallest=0.5)], Verdict.SAME),
        ([scores(0.97, 0.92, better=1, is_share=True)], Verdict.BETTER),
        ([scores(3, inf, noise=inf)], Verdict.BETTER),
        ([scores(inf, inf), scores(None, 1)], Verdict.SAME),
        ([scores(None, 1)], Verdict.NOISY),
    ],
)
def test_verdicts(measures, verdict):
    assert relate(measures, 0, 1).verdict is verdict
    assert relate(measures, 1, 0).verdict is OPPOSITE.get(verdict, verdict)


def test_a_setup_comes_after_every_one_that_dominates_it():
    for seed in SEEDS:
        measures = random_measures(Random(seed), 5)
        order = rank(measures, range(5)).order
        assert not any(is_dominated(measures, setup, order[place:]) for place, setup in enumerate(order)), seed


def test_more_noise_changes_no_rank_and_gives_nobody_a_win():
    for seed in SEEDS:
        rng = Random(seed)
        measures = random_measures(rng, 4)
        noisy = rng.randrange(4)
        noisier = [add_noise(measure, noisy, rng.choice((0, 0.3, 20))) for measure in measures]
        assert rank(noisier, range(4)).order == rank(measures, range(4)).order, seed
        for other in range(4):
            before, after = (relate(version, noisy, other).verdict for version in (measures, noisier))
            assert after in (before, Verdict.NOISY), seed


def add_noise(measure: Scores, setup: int, amount: float) -> Scores:
    return measure._replace(noise=lambda first, second: measure.noise(first, second) + amount * (setup in (first, second)))
