"""The updates of a round as arrows in a plane, for people to look at. Training does not depend on it."""

from collections.abc import Sequence
from typing import NamedTuple

import numpy as np

from simulator.systems.federated_learning.aggregation import Aggregate
from simulator.systems.federated_learning.arithmetic import Floats, length, lengths, total

IGNORED = 1 / 3
"""A rule that chooses has all but ignored an update whose part in the step is below this share of an equal part."""
_REFINEMENTS = 4


class Arrow(NamedTuple):
    """A vector projected on the plane of its round, and its whole length."""

    x: float
    y: float
    norm: float


class Direction(NamedTuple):
    """A client's update as an Arrow. weight: its part in the step. kept: whether the aggregator heeded it."""

    client: str
    x: float
    y: float
    norm: float
    weight: float
    kept: bool


def projected(clients: Sequence[str], updates: Floats, made: Aggregate, chooses: bool) -> tuple[tuple[Direction, ...], Arrow]:
    """The updates and the step. x is where most clients point, however long their updates are; y is where they differ most.

    chooses: whether the aggregator is one that leaves updates out.
    """
    norms = lengths(updates)
    units = updates / np.where(norms > 0, norms, 1.0)[:, None]
    along = _unit(total(units))
    across = _principal_axis(units - total(units * along, 1)[:, None] * along)

    def arrow(vector: Floats) -> Arrow:
        return Arrow(*(round(float(value), 4) for value in (total(vector * along), total(vector * across), length(vector))))

    least = IGNORED / len(clients) if chooses else 0.0
    rows = zip(clients, updates, made.parts.tolist(), strict=True)
    return tuple(Direction(client, *arrow(update), round(part, 4), part >= least) for client, update, part in rows), arrow(made.step)


def _principal_axis(rows: Floats) -> Floats:
    """By power iteration from the first row, so that the first client stays on its side from round to round."""
    axis = _unit(rows[0])
    for _ in range(_REFINEMENTS):
        axis = _unit(total(rows * total(rows * axis, 1)[:, None]))
    return axis


def _unit(vector: Floats) -> Floats:
    """Of length 1; or 0, where only errors of rounding are left."""
    norm = length(vector)
    return vector / norm if norm > 1e-9 else np.zeros_like(vector)
