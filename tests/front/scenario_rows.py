"""Parameters for a check that is too expensive to prove on every built-in scenario or seed."""

from collections import Counter
from collections.abc import Container

import pytest

from simulator.scenarios import library


def sample_scenarios(every: int, also: Container[str] = ()) -> list:
    """All built-in keys. The first of each system, one in `every` after it, and `also` are proofs; the soak has the others."""
    rows, seen = [], Counter()
    for key, scenario in library.builtin().items():
        is_proof = seen[scenario.system] % every == 0 or key in also
        rows.append(pytest.param(key, marks=pytest.mark.proof if is_proof else pytest.mark.soak))
        seen[scenario.system] += 1
    return rows


def split_seeds(proof: list[int], soak: list[int]) -> list:
    """Fixed seeds in both tiers, for assertions that need not hold for every seed."""
    rows = [pytest.param(seed, marks=pytest.mark.proof) for seed in proof]
    return rows + [pytest.param(seed, marks=pytest.mark.soak) for seed in soak]
