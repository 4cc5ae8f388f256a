"""Parameters for a check that is too expensive to prove on every built-in scenario or seed."""

import pytest

from simulator.scenarios import library


def sample_scenarios(*chosen: str) -> list:
    """All built-in keys. The `chosen` ones are proofs, and so is the first of each system that they leave out; the soak has the others."""
    scenarios = library.builtin()
    covered = {scenarios[key].system for key in chosen}
    rows = []
    for key, scenario in scenarios.items():
        is_proof = key in chosen or scenario.system not in covered
        rows.append(pytest.param(key, marks=pytest.mark.proof if is_proof else pytest.mark.soak))
        covered.add(scenario.system)
    return rows


def split_seeds(proof: list[int], soak: list[int]) -> list:
    """Fixed seeds in both tiers, for assertions that need not hold for every seed."""
    rows = [pytest.param(seed, marks=pytest.mark.proof) for seed in proof]
    return rows + [pytest.param(seed, marks=pytest.mark.soak) for seed in soak]
