"""How the server makes one step of many updates. An update is what a client's weights differ by from those it was sent; a row each."""

from collections.abc import Sequence
from typing import NamedTuple

import numpy as np

from simulator.systems.federated_learning.arithmetic import Floats, length, total


class Aggregate(NamedTuple):
    """step: what is added to the weights. parts: how much of it each update has decided; together 1."""

    step: Floats
    parts: Floats


def mean(updates: Floats, examples: Sequence[int]) -> Aggregate:
    """Each update counts by the number of its examples (McMahan et al. 2017)."""
    parts = np.array(examples) / sum(examples)
    return Aggregate(total(updates * parts[:, None]), parts)


def median(updates: Floats) -> Aggregate:
    """Weight by weight the middle value, or the mean of the two in the middle (Yin et al. 2018)."""
    return _middle(updates, (len(updates) - 1) // 2)


def trimmed_mean(updates: Floats, share: float) -> Aggregate:
    """Weight by weight the mean of what is left when this share, rounded down, is cut off at either end (Yin et al. 2018)."""
    return _middle(updates, min(int(share * len(updates) + 1e-9), (len(updates) - 1) // 2))


def krum(updates: Floats, malicious: int) -> Aggregate:
    """The one update with the least sum of squared distances to its n - f - 2 nearest; the first of equals (Blanchard et al. 2017)."""
    assert len(updates) >= 2 * malicious + 3, "Krum needs 2f + 3 updates"
    distances = np.array([total((updates - one) * (updates - one), 1) for one in updates])
    nearest = np.sort(distances, axis=1)[:, 1:len(updates) - malicious - 1]
    chosen = int(total(nearest, 1).argmin())
    return Aggregate(updates[chosen], np.eye(len(updates))[chosen])


def clipped(update: Floats, bound: float) -> Floats:
    """The update, shortened to `bound` where it is longer."""
    return update * (bound / max(bound, length(update)))


def _middle(updates: Floats, cut: int) -> Aggregate:
    count = len(updates)
    kept = np.argsort(updates, axis=0, kind="stable")[cut:count - cut]
    disputed = updates.min(axis=0) < updates.max(axis=0)  # the weights of pixels that nobody inks say nothing of who is heard
    heard = np.bincount(kept[:, disputed].ravel(), minlength=count) if disputed.any() else np.ones(count, dtype=np.int64)
    return Aggregate(total(np.take_along_axis(updates, kept, 0)) / len(kept), heard / heard.sum())
