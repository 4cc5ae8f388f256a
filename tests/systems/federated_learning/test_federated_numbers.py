"""Compares accuracies with a reference implementation in plain numpy. Each value is the mean over seeds 0 to 9, with the standard
deviation of one run.

20 clients, learning rate 0.1, batch size 10, 5 epochs. The reference has the same digits and shards, but picks clients and batches with
its own RNG, so a mean of ten seeds may differ by three standard errors.
"""

from statistics import fmean

import pytest

from tests.proof import fixed_soak_seeds, proof_seeds
from tests.systems.federated_learning.learning import summary

pytestmark = pytest.mark.proof

SHARDS = {"data": {"split": "shards"}}
ROUNDS = (1, 5, 20, 50)
CURVES = {
    "FedSGD": ({"algorithm": "fedsgd", "training": {"learning_rate": 1.0}}, ((0.714, 0.06), (0.877, 0.02), (0.910, 0.01), (0.929, 0.01))),
    "equal": ({}, ((0.854, 0.03), (0.907, 0.01), (0.936, 0.01), (0.951, 0.01))),
    "shards": (SHARDS, ((0.643, 0.11), (0.838, 0.04), (0.911, 0.01), (0.933, 0.01))),
    "2 of 20": (SHARDS | {"fraction": 0.1}, ((0.267, 0.13), (0.338, 0.13), (0.699, 0.11), (0.863, 0.09))),
    "2 of 20, FedProx": (
        SHARDS | {"fraction": 0.1, "algorithm": "fedprox", "training": {"mu": 1.0}},
        ((0.230, 0.12), (0.254, 0.11), (0.625, 0.12), (0.841, 0.08)),
    ),
    "5 of 20": (SHARDS | {"fraction": 0.25}, ((0.193, 0.10), (0.494, 0.09), (0.795, 0.08), (0.914, 0.02))),
    "5 of 20, SCAFFOLD": (
        SHARDS | {"fraction": 0.25, "algorithm": "scaffold"},
        ((0.193, 0.10), (0.620, 0.06), (0.927, 0.01), (0.950, 0.01)),
    ),
}
ATTACKED = [
    (2, "mean", 0.12),
    pytest.param(2, "median", 0.918, marks=pytest.mark.soak),
    pytest.param(2, "trimmed_mean", 0.916, marks=pytest.mark.soak),
    pytest.param(2, "krum", 0.881, marks=pytest.mark.soak),
    pytest.param(4, "mean", 0.10, marks=pytest.mark.soak),
    (4, "median", 0.914),
    (4, "trimmed_mean", 0.915),
    (4, "krum", 0.882),
]


def holds(name: str, rounds: int) -> None:
    config, wanted = CURVES[name]
    runs = [summary(config | {"rounds": rounds}, 100, seed=seed) for seed in range(10)]
    for number, (mean, deviation) in zip(ROUNDS, wanted, strict=True):
        if number <= rounds:
            assert fmean(run[f"accuracy_{number}"] for run in runs) == pytest.approx(mean, abs=3 * deviation / 10**0.5), number


@pytest.mark.soak_except("FedSGD-5", "equal-1", "2 of 20, FedProx-5", "5 of 20, SCAFFOLD-20")
@pytest.mark.parametrize(
    ("name", "rounds"), [("FedSGD", 5), ("equal", 1), ("2 of 20", 5), ("2 of 20, FedProx", 5), ("5 of 20, SCAFFOLD", 20)]
)
def test_first_rounds_match_reference(name, rounds):
    holds(name, rounds)


@pytest.mark.soak
@pytest.mark.parametrize("name", CURVES)
def test_fifty_rounds_match_reference(name):
    holds(name, 50)


@pytest.mark.parametrize("tried", [*proof_seeds(2, first=0), *fixed_soak_seeds(10, first=0)])
@pytest.mark.parametrize(("attackers", "aggregator", "wanted"), ATTACKED)
def test_ten_rounds_with_poisoning_match_reference(attackers, aggregator, wanted, tried):
    config = {"rounds": 10, "aggregator": aggregator, "malicious": attackers, "attack": {"attackers": attackers}}
    found = fmean(summary(config, 12, seed=seed)["accuracy"] for seed in tried)
    assert found == pytest.approx(wanted, abs=0.02 if aggregator in ("mean", "krum") else 0.01)
