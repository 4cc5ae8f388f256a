"""Lean and interpreted kernels are made from the code of a function, whatever other code its definition holds."""

from simulator.parts.jit import interpretation
from simulator.parts.jit.lean import specialize


def scaled(value: int, factor=lambda: 2) -> int:
    return value * factor()


def test_code_objects_of_defaults_and_annotations_are_skipped():
    """Both precede the function's own code: a lambda in every Python, annotations since 3.14."""
    assert specialize(scaled, ())(21) == 42
    assert interpretation._compiled(interpretation._definition(scaled), scaled).co_name == "scaled"
