"""Backup and disabled servers, which are not capacity as long as they get no requests."""

import numpy as np
from numpy.typing import NDArray

FLAGS = ("backup", "disabled")


def is_active(nodes: NDArray[np.void]) -> NDArray[np.bool_]:
    """Whether each server is a primary one or has had a request since the warm-up. True for all if none is."""
    active: NDArray[np.bool_] = (nodes["backup"] + nodes["disabled"] == 0) | (nodes["sent"] > 0)
    return active if active.any() else ~active


def flags(node: np.void) -> dict[str, bool]:
    """The FLAGS that are set on a server, as JSON."""
    return {name: True for name in FLAGS if node[name]}
