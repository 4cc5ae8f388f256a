"""Aggregation rules. An update is a client's weights minus the global weights; `updates` has one row per client."""

from collections.abc import Sequence
from typing import NamedTuple

import numpy as np

from simulator.systems.federated_learning.arithmetic import Floats, length, total


class Aggregate(NamedTuple):
    """The result of aggregation. step: the change to the weights. parts: each update's contribution; they sum to 1."""

    step: Floats
    parts: Floats


def mean(updates: Floats, examples: Sequence[int]) -> Aggregate:
    """The mean, weighted by example count (McMahan et al. 2017)."""
    parts = np.array(examples) / sum(examples)
    return Aggregate(total(updates * parts[:, None]), parts)


def median(updates: Floats) -> Aggregate:
    """The coordinate-wise median; for an even count, the mean of the two middle values (Yin et al. 2018)."""
    return _middle(updates, (len(updates) - 1) // 2)


def trimmed_mean(updates: Floats, share: float) -> Aggregate:
    """The coordinate-wise mean after trimming this fraction, rounded down, from each end (Yin et al. 2018)."""
    return _middle(updates, min(int(share * len(updates) + 1e-9), (len(updates) - 1) // 2))


def krum(updates: Floats, malicious: int) -> Aggregate:
    """The update with the least sum of squared distances to its n - f - 2 nearest neighbours (Blanchard et al. 2017).

    Ties go to the first update.
    """
    assert len(updates) >= 2 * malicious + 3, "Krum needs 2f + 3 updates"
    distances = np.array([total((updates - update) * (updates - update), 1) for update in updates])
    nearest = np.sort(distances, axis=1)[:, 1 : len(updates) - malicious - 1]
    chosen = int(total(nearest, 1).argmin())
    return Aggregate(updates[chosen], np.eye(len(updates))[chosen])


def clipped(update: Floats, bound: float) -> Floats:
    """The update, scaled down to the norm `bound` if it exceeds it."""
    return update * (bound / max(bound, length(update)))


def _middle(updates: Floats, cut: int) -> Aggregate:
    count = len(updates)
    kept = np.argsort(updates, axis=0, kind="stable")[cut : count - cut]
    varying = updates.min(axis=0) < updates.max(axis=0)  # weights of blank pixels are equal in all updates and favour no client
    used = np.bincount(kept[:, varying].ravel(), minlength=count) if varying.any() else np.ones(count, dtype=np.int64)
    return Aggregate(total(np.take_along_axis(updates, kept, 0)) / len(kept), used / used.sum())
