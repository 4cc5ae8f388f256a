"""The peak and the duration of under-replication, across NameNode crashes and failovers."""

from dataclasses import dataclass

from simulator.engine.cluster import Cluster
from simulator.engine.world import once_per_run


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

    def observe(self, now_ns: int, under_replicated: int, lost: int) -> None:
        """Record the active NameNode's counts."""
        self.peak = max(self.peak, under_replicated)
        if under_replicated or lost:
            self.since_ns = now_ns if self.since_ns is None else self.since_ns
        elif self.since_ns is not None:
            self.longest_ns, self.since_ns = max(self.longest_ns or 0, now_ns - self.since_ns), None


@once_per_run
def health(world: Cluster) -> Health:
    """The under-replication history of this run."""
    return Health()
