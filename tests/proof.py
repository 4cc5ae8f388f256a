"""Parameters for a test over many seeds: a few on every change, more among the proofs, and many fresh ones in the soak."""

import os
from itertools import pairwise

import pytest

SOAK_SEED = int(os.environ.get("SOAK_SEED") or 1)
"""The first seed of the soak. `make soak` draws a new one each time."""


def seeds(few: int, many: int, first: int = 1, pieces: int = 1, soak: int = 0) -> list:
    """Parameter values: ranges of `few` seeds from `first`, of `many` for the proofs, and of `soak` fresh ones for the soak.

    pieces: the number of cases that the proof and the soak are split into. Only for tests that check each seed independently.
    """
    quick = pytest.param(range(first, first + few), id=f"{few} seeds")
    return [quick, *proof_seeds(many, first, pieces), *soak_seeds(soak, pieces)]


def proof_seeds(count: int, first: int = 1, pieces: int = 1) -> list:
    """Parameter values: ranges of fixed seeds, marked as proofs."""
    return _split(count, first, pieces, "seeds", pytest.mark.proof)


def soak_seeds(count: int, pieces: int = 1) -> list:
    """Parameter values: ranges of fresh seeds, marked for the soak. Only for assertions that hold for every seed."""
    return _split(count, SOAK_SEED, pieces, "fresh seeds", pytest.mark.soak)


def fixed_soak_seeds(count: int, first: int = 1, pieces: int = 1) -> list:
    """The same with fixed seeds, for assertions that a rare seed may fail: a tolerance, a deadline or a coverage check."""
    return _split(count, first, pieces, "fixed seeds", pytest.mark.soak)


def single_seeds(count: int, soak: int) -> list:
    """Parameter values: each seed from 1 to `count`, and the further ones up to `soak` marked for the soak."""
    return [pytest.param(seed, marks=pytest.mark.soak if seed > count else ()) for seed in range(1, soak + 1)]


def _split(count: int, first: int, pieces: int, label: str, mark: pytest.MarkDecorator) -> list:
    bounds = [first + count * piece // pieces for piece in range(pieces + 1)]
    parts = [range(start, stop) for start, stop in pairwise(bounds)]
    return [pytest.param(part, id=f"{label} {part[0]}-{part[-1]}", marks=mark) for part in parts if part]
