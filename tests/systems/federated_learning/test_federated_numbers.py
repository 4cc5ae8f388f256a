"""Compares accuracies with a reference implementation in plain numpy. Each value is the mean over seeds 0 to 9, with the standard
deviation of one run.

20 clients, learning rate 0.1, batch size 10, 5 epochs. The reference has the same digits and shards, but picks clients and batches with
its own RNG, so a mean of ten seeds may differ by three standard errors.
"""

from statistics import fmean

import pytest

from tests.systems.federated_learning.learning import summary

SHARDS = {"data": {"split": "shards"}}
ROUNDS = (1, 5, 20, 50)
CURVES = {
    "FedSGD": ({"algorithm": "fedsgd", "training": {"learning_rate": 1.0}}, ((.714, .06), (.877, .02), (.910, .01), (.929, .01))),
    "equal": ({}, ((.854, .03), (.907, .01), (.936, .01), (.951, .01))),
    "shards": (SHARDS, ((.643, .11), (.838, .04), (.911, .01), (.933, .01))),
    "2 of 20": (SHARDS | {"fraction": 0.1}, ((.267, .13), (.338, .13), (.699, .11), (.863, .09))),
    "2 of 20, FedProx": (SHARDS | {"fraction": 0.1, "algorithm": "fedprox", "training": {"mu": 1.0}},
                         ((.230, .12), (.254, .11), (.625, .12), (.841, .08))),
    "5 of 20": (SHARDS | {"fraction": 0.25}, ((.193, .10), (.494, .09), (.795, .08), (.914, .02))),
    "5 of 20, SCAFFOLD": (SHARDS | {"fraction": 0.25, "algorithm": "scaffold"}, ((.193, .10), (.620, .06), (.927, .01), (.950, .01))),
}
ATTACKED = [(2, "mean", .12), (2, "median", .918), (2, "trimmed_mean", .916), (2, "krum", .881),
            (4, "mean", .10), (4, "median", .914), (4, "trimmed_mean", .915), (4, "krum", .882)]


def holds(name: str, rounds: int) -> None:
    config, wanted = CURVES[name]
    runs = [summary(config | {"rounds": rounds}, 100, seed=seed) for seed in range(10)]
    for number, (mean, deviation) in zip(ROUNDS, wanted, strict=True):
        if number <= rounds:
            assert fmean(run[f"accuracy_{number}"] for run in runs) == pytest.approx(mean, abs=3 * deviation / 10**0.5), number


@pytest.mark.proof
def test_early_scaffold_rounds_match_reference():
    holds("5 of 20, SCAFFOLD", 5)


@pytest.mark.proof
@pytest.mark.parametrize("name", CURVES)
def test_fifty_rounds_match_reference(name):
    holds(name, 50)


@pytest.mark.proof
@pytest.mark.parametrize(("attackers", "aggregator", "wanted"), ATTACKED)
def test_ten_rounds_with_poisoning_match_reference(attackers, aggregator, wanted):
    config = {"rounds": 10, "aggregator": aggregator, "malicious": attackers, "attack": {"attackers": attackers}}
    found = fmean(summary(config, 12, seed=seed)["accuracy"] for seed in range(10))
    assert found == pytest.approx(wanted, abs=0.02 if aggregator in ("mean", "krum") else 0.01)
