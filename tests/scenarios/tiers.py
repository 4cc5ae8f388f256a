"""Splits a sweep over the built-in scenarios between the proofs and the soak."""

from collections.abc import Container, Iterable

import pytest


def mark_rows(keys: Iterable[str], proofs: Container[str]) -> list:
    """Parameter values: the keys in `proofs` are proofs, and the others belong to the soak."""
    return [pytest.param(key, marks=pytest.mark.proof if key in proofs else pytest.mark.soak) for key in keys]
