"""Runs the inputs in tests/cases. Expected values follow from the inputs: do not update them from the output."""

from pathlib import Path

CASES = Path(__file__).resolve().parents[1] / "cases"
