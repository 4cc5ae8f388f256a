"""Projects a round's updates onto a plane for display. Training does not depend on it."""

from collections.abc import Sequence
from typing import NamedTuple

import numpy as np

from simulator.systems.federated_learning.aggregation import Aggregate
from simulator.systems.federated_learning.arithmetic import Floats, length, lengths, total

IGNORED = 1 / 3
"""A robust aggregator counts as having excluded an update whose contribution is below this fraction of an equal share."""
_REFINEMENTS = 4


class Arrow(NamedTuple):
    """A vector projected onto its round's plane, with its norm before projection."""

    x: float
    y: float
    norm: float


class Direction(NamedTuple):
    """A client's projected update. weight: its contribution to the step. kept: whether the aggregator included it."""

    client: str
    x: float
    y: float
    norm: float
    weight: float
    kept: bool


def projected(clients: Sequence[str], updates: Floats, aggregate: Aggregate, robust: bool) -> tuple[tuple[Direction, ...], Arrow]:
    """Project the updates and the step. x is the mean direction of the normalised updates; y is the direction of greatest variance.

    robust: whether the aggregator can exclude updates.
    """
    norms = lengths(updates)
    units = updates / np.where(norms > 0, norms, 1.0)[:, None]
    along = _unit(total(units))
    across = _principal_axis(units - total(units * along, 1)[:, None] * along)

    def arrow(vector: Floats) -> Arrow:
        return Arrow(*(round(float(value), 4) for value in (total(vector * along), total(vector * across), length(vector))))

    least = IGNORED / len(clients) if robust else 0.0
    rows = zip(clients, updates, aggregate.parts.tolist(), strict=True)
    return tuple(Direction(client, *arrow(update), round(part, 4), part >= least) for client, update, part in rows), arrow(aggregate.step)


def _principal_axis(rows: Floats) -> Floats:
    """The first principal axis, by power iteration from the first row, so that the first client stays on one side across rounds."""
    axis = _unit(rows[0])
    for _ in range(_REFINEMENTS):
        axis = _unit(total(rows * total(rows * axis, 1)[:, None]))
    return axis


def _unit(vector: Floats) -> Floats:
    """The unit vector, or zero if only rounding error is left."""
    norm = length(vector)
    return vector / norm if norm > 1e-9 else np.zeros_like(vector)
