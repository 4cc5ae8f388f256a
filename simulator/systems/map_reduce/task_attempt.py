"""A worker's state for a running attempt. It is mutable and in memory; the worker's `running` field shows it in the trace."""

from dataclasses import dataclass, field
from typing import NamedTuple

from simulator.systems.map_reduce.jobs import Pair
from simulator.systems.map_reduce.messages import GetMapOutputs, MapOutput, MayICommit, Progress, ReadSplit, Rename, WriteOutput
from simulator.systems.map_reduce.plan import MapResult, Partition
from simulator.systems.map_reduce.state import MAP

# The phases of a map attempt. READ occurs only if the split is remote.
READ = "read"
MAPPING = "map"
# The phases of a reduce attempt.
COPY = "copy"
REDUCING = "reduce"
WRITE = "write"
COMMIT = "commit"

Request = GetMapOutputs | ReadSplit | WriteOutput | MayICommit | Rename
"""The requests that an attempt retries until they get a response."""
PartitionKey = int | tuple[int, str]
"""The map task of a fetched partition. Under the planted bug "takes_both_attempts", a duplicate has (map task, attempt)."""


class Running(NamedTuple):
    """The traced view of an attempt: its phase, the span of that phase (until_ns is 0 if unknown), and the map outputs fetched."""

    phase: str
    since_ns: int
    from_ns: int
    until_ns: int
    copied: int


class StoredOutput(NamedTuple):
    """A map task's output on the worker's disk: one partition per reducer, or None if the input has no records."""

    output: MapOutput
    partitions: tuple[Partition, ...] | None


class PendingRequest(NamedTuple):
    """A request that has had no response yet."""

    dst: str
    message: Request
    at_ns: int


class PendingFetch(NamedTuple):
    """A fetch of these map outputs from one worker, in progress or failed. at_ns: when its timeout starts."""

    maps: tuple[int, ...]
    at_ns: int
    failed: bool = False


@dataclass(slots=True, eq=False)
class ShuffleState:
    """A reducer's shuffle progress.

    seen: the number of map outputs announced to it. fetched: a bit mask of the map tasks fetched; count: their number.
    partitions: the fetched data. locations: map task -> its output.
    queued: worker -> map tasks to fetch from it. fetching: worker -> the fetch in progress.
    """

    seen: int = 0
    fetched: int = 0
    count: int = 0
    partitions: dict[PartitionKey, Partition] = field(default_factory=dict)
    locations: dict[int, MapOutput] = field(default_factory=dict)
    queued: dict[str, dict[int, None]] = field(default_factory=dict)
    fetching: dict[str, PendingFetch] = field(default_factory=dict)
    mb: float = 0.0


@dataclass(slots=True, eq=False)
class TaskAttempt:
    """One attempt of a map or reduce task.

    disk_mb, wire_ns, work_ns: the costs of the current phase. cost_ns: their total at the speed last planned for.
    crash: the record on which it will crash; 0 for a crash without a record, -1 for no crash.
    stuck_ns: when it began to hang, 0 while it makes progress. reported_ns: the expected end in its latest report, 0 before the first.
    """

    id: str
    kind: str
    number: int
    since_ns: int
    phase: str = ""
    from_ns: int = 0
    until_ns: int = 0
    disk_mb: float = 0.0
    wire_ns: int = 0
    work_ns: float = 0.0
    cost_ns: int = 0
    turn: int = 0
    skip: tuple[int, ...] = ()
    crash: int = -1
    stuck_ns: int = 0
    reported_ns: int = 0
    mapped: MapResult | None = None
    pairs: tuple[Pair, ...] = ()
    request: PendingRequest | None = None
    shuffle: ShuffleState = field(default_factory=ShuffleState)

    def view(self) -> Running:
        """The view of this attempt in the trace."""
        return tuple.__new__(Running, (self.phase, self.since_ns, self.from_ns, self.until_ns, self.shuffle.count))

    def expected_end_ns(self) -> int:
        """The expected completion time at the current speed; 0 if unknown."""
        return self.from_ns if self.phase in (WRITE, COMMIT) else self.until_ns

    def progress(self) -> Progress:
        """The attempt's entry in a heartbeat."""
        return tuple.__new__(Progress, (self.id, self.reported_ns, self.stuck_ns))

    @property
    def is_map(self) -> bool:
        """Whether this is an attempt of a map task."""
        return self.kind == MAP
