"""Soak parameters with fixed seeds, for assertions that a rare seed may fail: a tolerance, a deadline or a coverage check."""

import pytest

from tests.proof import proof_seeds


def fixed_soak_seeds(count: int, first: int = 1, pieces: int = 1) -> list:
    """Parameter values: ranges of fixed seeds, marked for the soak."""
    return [pytest.param(*row.values, id=f"fixed {row.id}", marks=pytest.mark.soak) for row in proof_seeds(count, first, pieces)]


def single_seeds(count: int, soak: int) -> list:
    """Parameter values: each seed from 1 to `count`, and the further ones up to `soak` marked for the soak."""
    return [pytest.param(seed, marks=pytest.mark.soak if seed > count else ()) for seed in range(1, soak + 1)]
