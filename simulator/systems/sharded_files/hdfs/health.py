"""The peak and the duration of under-replication, across NameNode crashes and failovers."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from simulator.engine.cluster import Cluster
    from simulator.systems.sharded_files.hdfs.name_node import NameNode


@dataclass(slots=True)
class Health:
    """The under-replication history of a run.

    peak: the highest number of under-replicated blocks.
    since_ns: the start of the current period with under-replicated or lost blocks; None if there are none.
    longest_ns: the longest such period that has ended.
    """

    peak: int = 0
    since_ns: int | None = None
    longest_ns: int | None = None


def health(world: Cluster) -> Health:
    """The under-replication history of this run."""
    found: Health = world.ghost.get("health") or world.ghost.setdefault("health", Health())
    return found


def observe(name_node: NameNode) -> None:
    """Record a NameNode's counts. Standbys and NameNodes in safe mode are ignored; of two active ones, the first counts."""
    if not name_node.active or name_node.safe_mode or _first_active(name_node) is not name_node:
        return
    state, now_ns = health(name_node.cluster), name_node.cluster.now_ns
    if name_node.under_replicated > state.peak:
        state.peak = name_node.under_replicated
    if name_node.under_replicated or name_node.lost:
        state.since_ns = now_ns if state.since_ns is None else state.since_ns
    elif state.since_ns is not None:
        state.longest_ns, state.since_ns = max(state.longest_ns or 0, now_ns - state.since_ns), None


def _first_active(name_node: NameNode) -> object:
    """The first running active NameNode. Defaults to `name_node`, which is not yet listed while the cluster is being built."""
    for node in name_node.cluster.playing.get("name_node", ()):
        if vars(node)["active"] and node.engine_state == "up":
            return node
    return name_node
