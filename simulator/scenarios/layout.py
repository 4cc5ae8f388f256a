"""The fields of a document that do not affect its results: the title, and the positions of a diagram's components."""

from collections.abc import Mapping

from simulator.scenarios.checked import checked, tidied
from simulator.scenarios.content import Line, Part
from simulator.scenarios.positions import Positions


class _Layout(Part):
    title: Line | None = None
    positions: Positions | None = None


def checked_layout(changes: Mapping[str, object]) -> dict[str, object]:
    """`title` and `positions` as a document stores them, as far as `changes` has them. Raises Mistake if one is invalid."""
    return dict(checked(_Layout, {name: tidied(value, name, 1) for name, value in changes.items()}).model_dump(exclude_none=True))
