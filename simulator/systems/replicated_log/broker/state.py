"""The state of a broker: its replicas, its followers and fetch sessions as a leader, and its fetchers as a follower."""

from collections import deque
from collections.abc import Callable
from dataclasses import dataclass, field
from functools import cache
from typing import NamedTuple

from simulator.engine.log import Log
from simulator.systems.replicated_log.broker.transaction_state import Coordinator
from simulator.systems.replicated_log.elision import ElidingNode, delays
from simulator.systems.replicated_log.fetchers import Fetcher
from simulator.systems.replicated_log.groups.coordinator_state import CoordinatorShard, GroupSummary
from simulator.systems.replicated_log.messages import PartitionData
from simulator.systems.replicated_log.metadata import Image, Partition
from simulator.systems.replicated_log.records import Batch, CompletedTxn, Epochs

LoadedCoordinator = Coordinator | CoordinatorShard

TRACED_BATCHES, MIN_TRACED_BATCHES = 300, 2
"""The number of batches in the trace: for all logs of a broker together, and the minimum per log."""


class ProducerEntry(NamedTuple):
    """A partition's state for one idempotent producer. batches: (first sequence, last sequence, base offset) of its latest batches."""

    epoch: int
    batches: tuple[tuple[int, int, int], ...]


@dataclass(slots=True)
class Follower:
    """A leader's view of a follower, which has every record below `end`.

    caught_up_ns: when it was last fully caught up.
    last_fetch_ns, last_fetch_leader_end: the time of its last fetch, and the leader's log end offset at that time.
    """

    end: int = 0
    caught_up_ns: int = 0
    last_fetch_ns: int = 0
    last_fetch_leader_end: int = 0


class DelayedAck(NamedTuple):
    """A callback for when the high watermark reaches `offset`: done(""), or done(error) if leadership is lost first."""

    offset: int
    done: Callable[[str], None]


@dataclass(slots=True)
class Leadership:
    """The state that only a partition's leader has.

    epoch_start: the log end offset when it became leader.
    state: the partition state that the controllers have committed.
    min_isr: min.insync.replicas, capped at the number of replicas.
    pending_isr: an ISR change that is not committed yet.
    waiting: delayed acknowledgements, in offset order.
    readers: the sessions of consumers that fetch the partition.
    """

    epoch: int
    epoch_start: int
    state: Partition
    min_isr: int = 1
    followers: dict[int, Follower] = field(default_factory=dict)
    pending_isr: tuple[int, ...] | None = None
    waiting: deque[DelayedAck] = field(default_factory=deque)
    readers: dict[str, "FetchSession"] = field(default_factory=dict)


@dataclass(slots=True)
class Segment:
    """A log segment, the unit of deletion. It starts at offset `base` and has records written from `since_ns` to `until_ns`."""

    base: int
    since_ns: int
    until_ns: int
    size: int


class CoordinatorType(NamedTuple):
    """A kind of coordinator. It runs on the leader of a partition of the internal topic that stores its state.

    load(broker, partition, values) returns its state when the broker becomes leader; `values` are the partition's records, oldest first.
    unload(broker, state), if given, is called when the broker loses leadership.
    """

    topic: str
    load: Callable[["BrokerState", str, list[object]], LoadedCoordinator]
    unload: Callable[["BrokerState", LoadedCoordinator], None] | None = None


@dataclass(slots=True)
class Replica:
    """One broker's replica of a partition. The first group of fields is on disk and survives a crash.

    log: the batches from offset `start` to `end`.
    high_watermark: as far as this broker knows it.
    epochs: the leader epoch cache.
    producer_states: by producer ID.
    open: producer ID -> first offset of its open transaction. ended: completed transactions.
    cleaned: the offset up to which the log is compacted.
    flushed, flushed_at: the log end offset at the operating system's last flush, and the number of that flush interval.

    leadership: set only on the leader.
    leader, epoch: the partition's leader and leader epoch, as known to this broker.
    """

    partition: str
    log: Log = field(default_factory=Log)
    start: int = 0
    end: int = 0
    high_watermark: int = 0
    epochs: Epochs = ()
    producer_states: dict[int, ProducerEntry] = field(default_factory=dict)
    open: dict[int, int] = field(default_factory=dict)
    ended: list[CompletedTxn] = field(default_factory=list)
    segments: list[Segment] = field(default_factory=list)
    cleaned: int = 0
    flushed: int = 0
    flushed_at: int = 0

    leadership: Leadership | None = None
    leader: int | None = None
    epoch: int = -1


@dataclass(slots=True)
class FetchSession:
    """The fetch session of one follower or consumer (KIP-227).

    offsets: partition -> fetch offset.
    ready: partitions with records or an error to return. new_watermarks: those with only a new high watermark.
    overrides: errors and diverging epochs to return instead of records.
    since_ns: when the current fetch was parked; None once it has been completed.
    timer_set: whether an expiry timer is set. exact: whether it is due when the wait ends, rather than left from an earlier fetch.
    event, last_fetch_ns: the event and the time of the last fetch.
    suspended: the reader's fetcher while the fetch is suspended (see idle_fetches.py).
    """

    reader: str
    follower: bool
    number: int = 0
    offsets: dict[str, int] = field(default_factory=dict)
    ready: dict[str, None] = field(default_factory=dict)
    new_watermarks: dict[str, None] = field(default_factory=dict)
    overrides: dict[str, PartitionData] = field(default_factory=dict)
    since_ns: int | None = None
    timer_set: bool = False
    exact: bool = False
    event: int = 0
    last_fetch_ns: int = 0
    suspended: Fetcher | None = None


UNTRACED = (
    "changed",
    "clean",
    "controller",
    "coordinators",
    "delays",
    "fetchers",
    "heartbeat_acked",
    "image",
    "incarnation",
    "issued",
    "last_append",
    "last_truncation",
    "number",
    "quota_used_until",
    "ready_readers",
    "replicas",
    "sessions",
    "stored_offsets",
)
"""Working state: kept in slots, so it is not traced."""


class BrokerState(ElidingNode):
    """The fields of a broker. These are traced:

    standing: "starting", "running" or "leaving".
    registration: its broker epoch.
    directory: 1 once its log directory exists.
    truncated: the number of records truncated so far.
    leads: partition -> leader epoch, for the partitions that it leads.
    groups: the consumer groups that it coordinates, by name.
    logs, high_watermarks: partition -> the last batches of the log, and its high watermark.
    log_starts: the log start offsets that are above 0.
    offsets: group -> partition -> committed offset.

    Working state is in slots: the replicas, which survive a crash, and state derived from messages. `publish` updates the traced fields.
    """

    role = "broker"
    durable = ("directory",)
    __slots__ = UNTRACED

    coordinator_types: tuple[CoordinatorType, ...] = ()
    """The kinds of coordinator that can run on a broker."""
    number: int
    controller: str
    """The controller that it believes to be active."""
    heartbeat_acked: bool
    """Whether the controller responded to the last heartbeat."""
    image: Image
    """The committed metadata."""
    replicas: dict[str, Replica]
    fetchers: dict[str, Fetcher]
    """The replica fetchers, by the leader's node ID."""
    coordinators: dict[str, LoadedCoordinator]
    """The state of each loaded coordinator, by partition."""
    sessions: dict[str, FetchSession]
    """Fetch sessions, by the reader's node ID."""
    ready_readers: dict[str, None]
    """Readers whose parked fetches can now be completed."""
    last_append: tuple[int, tuple[tuple[Replica, Batch], ...]]
    """(event, batches) of its last append as a leader. Read by the invariants."""
    last_truncation: tuple[int, tuple[tuple[Replica, tuple[Batch, ...]], ...]]
    """(event, removed batches) of its last truncation as a follower. Read by the invariants."""
    changed: dict[str, None]
    """Partitions whose traced fields are out of date."""
    stored_offsets: dict[str, dict[str, int]]
    """The on-disk copy of `offsets`."""
    incarnation: int
    clean: bool
    """Whether its last shutdown was clean."""
    quota_used_until: dict[str, int]
    """Client -> the time until which its quota is used up."""
    issued: int
    """The number of producer IDs that it has issued."""

    def begin(self) -> None:
        """Reset all volatile state and keep only the data on disk."""
        self.number = broker_number(self.id)
        if not hasattr(self, "replicas"):
            self.incarnation = 0
            self.clean = True
            self.issued = 0
            self.replicas = {}
            self.stored_offsets = {}
        elif not self.disk.holds:
            self.clean, self.replicas, self.stored_offsets = False, {}, {}
        for replica in self.replicas.values():
            replica.leadership, replica.leader, replica.epoch = None, None, -1
        self.standing = "starting"
        self.registration = -1
        self.directory = 0
        self.truncated = 0
        self.image = Image()
        self.fetchers = {}
        self.sessions = {}
        self.ready_readers = {}
        self.changed = {}
        self.coordinators, self.quota_used_until = {}, {}
        self.delays = delays(self.options)
        self.last_append = self.last_truncation = -1, ()
        self.controller, self.heartbeat_acked = self.roster["controller"][0], True
        self.leads: dict[str, int] = {}
        self.groups: dict[str, GroupSummary] = {}
        self.logs = {name: self.tail(replica.log) for name, replica in self.replicas.items()}
        self.high_watermarks = {name: replica.high_watermark for name, replica in self.replicas.items()}
        self.log_starts = {name: replica.start for name, replica in self.replicas.items() if replica.start}
        self.offsets = self.stored_offsets

    def tail(self, log: Log) -> Log:
        """The last batches of a log. Only these are traced, so that snapshots stay small in a long run."""
        if log.size <= MIN_TRACED_BATCHES:
            return log
        share = TRACED_BATCHES // (len(self.replicas) or 1)
        most = share if share > MIN_TRACED_BATCHES else MIN_TRACED_BATCHES
        return log if log.size <= most else log.part(log.size - most, log.size)

    def publish(self) -> None:
        """Update the traced fields from the replicas that have changed."""
        changed, self.changed, logs = self.changed, {}, self.logs
        for name in changed:
            replica = self.replicas[name]
            tail, shown = self.tail(replica.log), logs.get(name)
            if shown is None or tail.items is not shown.items or tail.size != shown.size or tail.start != shown.start:
                if self.logs is logs:
                    self.logs = logs.copy()
                self.logs[name] = tail
            if self.high_watermarks.get(name) != replica.high_watermark:
                self.high_watermarks = {**self.high_watermarks, name: replica.high_watermark}
            if self.log_starts.get(name, 0) != replica.start:
                self.log_starts = {**self.log_starts, name: replica.start}


@cache
def broker_id(number: int) -> str:
    """The node ID of the broker with this number."""
    return f"broker-{number}"


@cache
def broker_number(id: str) -> int:
    """The number of the broker with this node ID."""
    return int(id.rpartition("-")[2])
