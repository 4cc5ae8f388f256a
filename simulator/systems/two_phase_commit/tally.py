"""The outcome of every transaction and the time spent in each phase, for the metrics.

Nodes report to the tally and never read it. It outlives their crashes and uses the simulated time, not their clocks.
"""

from collections.abc import Iterator

from simulator.engine.clock import MS
from simulator.engine.cluster import Cluster
from simulator.engine.world import once_per_run

VOTED = ("prepared", "precommitted")


class Intervals:
    """Periods of one kind, each identified by (node, transaction)."""

    def __init__(self, world: Cluster) -> None:
        self._world = world
        self._since_ns: dict[tuple[str, str], int] = {}
        self.count = self.total_ns = self.longest_ns = 0

    def start(self, node: str, txn: str) -> None:
        """Start a period. One that a crash cut short is discarded."""
        self._since_ns[node, txn] = self._world.now_ns

    def resume(self, node: str, txn: str) -> None:
        """Continue a period after a restart, or start one if it had ended."""
        self._since_ns.setdefault((node, txn), self._world.now_ns)

    def age_ns(self, node: str, txn: str) -> int:
        """How long the period has lasted so far."""
        return self._world.now_ns - self._since_ns.get((node, txn), self._world.now_ns)

    def end(self, node: str, txn: str) -> None:
        """End the period, if it has started."""
        since_ns = self._since_ns.pop((node, txn), None)
        if since_ns is not None:
            spent_ns = self._world.now_ns - since_ns
            self.count += 1
            self.total_ns += spent_ns
            if spent_ns > self.longest_ns:
                self.longest_ns = spent_ns

    @property
    def mean_ms(self) -> float | None:
        """The mean length of the completed periods; None if there are none."""
        return self.total_ns / self.count / MS if self.count else None


class Tally:
    """The transactions of a run.

    begun: the number that coordinators have accepted. branches: the number of completed branches.
    decisions: the first decision on each transaction.
    transaction_of, request_of: map a client's request to the transaction that executes it, and back.
    """

    def __init__(self, world: Cluster) -> None:
        self._world = world
        self.begun = self.branches = 0
        self.decisions: dict[str, str] = {}
        self.transaction_of: dict[int, str] = {}
        self.request_of: dict[str, int] = {}
        self.voting, self.doubt, self.lock_wait = Intervals(world), Intervals(world), Intervals(world)

    def begin(self, txn: str, request: int) -> None:
        """Record that a coordinator has accepted a client's request as transaction `txn`."""
        self.begun += 1
        self.transaction_of[request], self.request_of[txn] = txn, request

    def decide(self, txn: str, decision: str) -> None:
        """Record that a coordinator has announced `decision`, or that a prepared participant has learned it."""
        self.decisions.setdefault(txn, decision)

    def outcomes(self) -> tuple[int, int, int]:
        """(committed, aborted, undecided), which add up to `begun`.

        A transaction that every node has forgotten without a decision can no longer commit, so it counts as aborted.
        """
        committed = sum(decision == "commit" for decision in self.decisions.values())
        undecided = len({txn for txn in self._remembered() if txn not in self.decisions})
        return committed, self.begun - committed - undecided, undecided

    def _remembered(self) -> Iterator[str]:
        for coordinator in self._world.of("coordinator"):
            if coordinator.engine_state in ("up", "paused"):
                yield from vars(coordinator)["open"]
        for participant in self._world.of("participant"):
            fields, running = vars(participant), participant.engine_state in ("up", "paused")
            yield from (txn for txn, branch in fields["branches"].items() if running or branch.state in VOTED)
            yield from fields["heuristic"]


@once_per_run
def tally(world: Cluster) -> Tally:
    """The tally of this run."""
    return Tally(world)
