"""Parameters for a check that is too expensive to prove on every seed."""

import pytest


def split_seeds(proof: list[int], soak: list[int]) -> list:
    """Fixed seeds in both tiers, for assertions that need not hold for every seed."""
    rows = [pytest.param(seed, marks=pytest.mark.proof) for seed in proof]
    return rows + [pytest.param(seed, marks=pytest.mark.soak) for seed in soak]
