"""Keeps Python's cycle collector out of runs, and out of other work that makes many objects and little garbage.

A run makes almost no cyclic garbage while it lasts, but a finished one is a single large cycle: nodes, links and the cluster refer to
each other. Code that runs many seeds breaks that cycle, because reference counting frees it faster than the collector, and at once.
"""

import gc
from collections.abc import Iterator
from contextlib import contextmanager
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from simulator.engine.cluster import Cluster

GARBAGE_AFTER = 50_000
"""New objects after which the collector runs during a simulation. Python's default is 700."""


@contextmanager
def rare_collections(after: int = GARBAGE_AFTER) -> Iterator[None]:
    """Raise the collector's threshold for the duration of the block."""
    before = gc.get_threshold()
    if not 0 < before[0] < after:  # 0 turns the collector off
        yield
        return
    gc.set_threshold(after, *before[1:])
    try:
        yield
    finally:
        gc.set_threshold(*before)


def break_cycles(cluster: "Cluster", *observers: object) -> None:
    """Make a finished cluster and its observers unusable, so that they are freed with their last reference."""
    for node in cluster.ordered:
        for link in node.links.values():
            del link.random
        del node.cluster, node.links, node.inbox, node.disk
    for owner in (cluster, *observers):
        vars(owner).clear()
