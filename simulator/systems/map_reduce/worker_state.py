"""The state of a worker, and the speed of its disk and links."""

from dataclasses import dataclass
from typing import NamedTuple

from simulator.engine.actor import Node
from simulator.engine.clock import S
from simulator.engine.world import node_as
from simulator.systems.map_reduce.config import Config
from simulator.systems.map_reduce.messages import (
    Fetch,
    Heartbeat,
)
from simulator.systems.map_reduce.task_attempt import PartitionKey, Running, StoredOutput, TaskAttempt

UNTRACED = ("attempts", "born_ns", "check_ns", "fsync_ns", "number", "pace", "period_ns", "phase_ns", "suspension", "transfers")
"""Working state, held in slots and not traced."""


class Periodic(NamedTuple):
    """A message sent in every heartbeat interval: the heartbeat itself, or a request that has had no response."""

    dst: str
    message: tuple[object, ...]


class Suspension(NamedTuple):
    """The messages that a suspended worker would send in every interval, starting at since_ns."""

    since_ns: int
    messages: list[Periodic]


TransferKey = tuple[str, str | Fetch]
"""(attempt, worker) for a split, and (worker, request) for partitions."""


@dataclass(slots=True)
class Transfer:
    """An outgoing transfer that ends at until_ns. cost_ns: its total duration at the speed last planned for."""

    mb: float
    wire_ns: int
    until_ns: int
    cost_ns: int


class WorkerState(Node[Config]):
    """The fields of a worker.

    running: attempt ID -> progress. outputs: the map tasks whose output it stores; `_held` has the data, on disk.
    slowness: its slowdown factor; `pace` preserves it across crashes. ailment: "fail" or "hang" for all its tasks, or "".
    copied_mb: the data that its reducers have fetched. check_ns: when the timer "check" is due.
    transfers: see serving.py. suspension: see elision.py. phase_ns: see heartbeats.py.
    """

    role = "worker"
    durable = ("_held",)
    __slots__ = UNTRACED
    born_ns: int
    check_ns: int
    attempts: dict[str, TaskAttempt]
    fsync_ns: int
    number: int
    pace: float
    period_ns: int
    phase_ns: int
    suspension: Suspension | None
    transfers: dict[tuple[str, TransferKey], Transfer]

    def begin(self) -> None:
        """Initialise the fields. Stored map output is recovered in `on_start`."""
        if not hasattr(self, "pace"):
            self.number = int(self.id.rpartition("-")[2])
            self.pace = self.options.slowness if self.number < self.options.slow_workers else 1.0
        self.rack, self.slowness = self.number % self.options.racks, self.pace
        self.epoch, self.job, self.master = 0, 0, ""
        self.running: dict[str, Running] = {}
        self.outputs: tuple[int, ...] = ()
        self.ailment, self.copied_mb = "", 0.0
        self._held: dict[int, StoredOutput] = {}
        self._committed: tuple[str, ...] = ()
        self._merged: tuple[str, tuple[PartitionKey, ...]] | None = None
        self.attempts, self.transfers = {}, {}
        self.suspension, self.born_ns, self.fsync_ns = None, self.cluster.now_ns, self.disk.fsync_ns
        self.check_ns = 0

    def heartbeat(self) -> Heartbeat:
        """A heartbeat that lists the running and completed attempts."""
        running = tuple([attempt.progress() for attempt in self.attempts.values()]) if self.attempts else ()
        outputs = tuple([held.output for held in self._held.values()]) if self._held else ()
        return tuple.__new__(Heartbeat, (self.epoch, self.born_ns, running, outputs, self._committed))

    def stored_output(self, number: int) -> StoredOutput | None:
        """A map task's output, if this worker stores it."""
        return self._held.get(number)

    def check_at(self, due_ns: int) -> None:
        """Check for timeouts at this time, unless an earlier check is scheduled."""
        if ("check", None) not in self.timers or due_ns < self.check_ns:
            self.check_ns = due_ns
            self.set_timer("check", max(0, due_ns - self.cluster.now_ns))

    def peer(self, id: str) -> "WorkerState":
        """Another worker, for its rack and for batched transfers."""
        return node_as(self.cluster, WorkerState, id)

    def mb_ns(self) -> float:
        """The disk time per MB. A slow disk adds its fsync latency."""
        return S / self.options.disk_mb_s + self.disk.fsync_ns

    def wire_ns(self, mb: float, other: str) -> int:
        """The network time to transfer `mb` to or from another worker."""
        if other == self.id:
            return 0
        mb_s = self.options.network_mb_s
        if self.options.rack_mb_s < mb_s and self.peer(other).rack != self.rack:
            mb_s = self.options.rack_mb_s
        return round(mb / mb_s * S)
