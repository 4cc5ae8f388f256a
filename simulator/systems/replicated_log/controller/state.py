"""The state of a controller: its role in the quorum, and the active controller's view of the brokers."""

from collections import deque
from collections.abc import Callable

from simulator.engine.log import Log
from simulator.systems.replicated_log.bootstrap import initial_entries
from simulator.systems.replicated_log.elision import ElidingNode, delays
from simulator.systems.replicated_log.messages import Entry
from simulator.systems.replicated_log.metadata import Broker, Image, Partition

FOLLOWER = "follower"
PROSPECTIVE = "prospective"
CANDIDATE = "candidate"
LEADER = "leader"
"""The roles of a controller. A prospective controller is running a pre-vote."""

UNTRACED = (
    "deferred",
    "delays",
    "ends",
    "epoch_start",
    "image",
    "last_contact_ns",
    "last_fetch_ns",
    "parked",
    "stored",
    "suspended_brokers",
    "suspended_voters",
    "votes",
)
"""Working state: kept in slots, so it is not traced."""


class ControllerState(ElidingNode):
    """The fields of a controller.

    standing: its role.
    records: the metadata log. committed: the number of entries that a majority has stored.
    voter: False once it has lost its disk.
    partitions, brokers: the metadata image on the active controller; on others, the image from when they were last active.
    """

    role = "controller"
    durable = ("epoch", "voted_for", "records", "voter")
    __slots__ = UNTRACED

    leader: str | None
    voted_for: str | None
    image: Image
    """The result of replaying the log. On the leader it includes uncommitted entries."""
    epoch_start: int
    """The offset of its epoch's first entry. Once that is committed, the leader is the active controller."""
    ends: dict[str, int]
    """The log end offset of each voter."""
    last_fetch_ns: dict[str, int]
    """The time of each voter's last fetch."""
    stored: int
    """The number of entries on its own disk."""
    parked: dict[str, tuple[int, bool]]
    """Parked fetches: node -> (fetch offset, whether it is a voter)."""
    suspended_voters: dict[str, int]
    """Voters whose fetches are suspended, with the time at which their election timer was due."""
    suspended_brokers: dict[int, int]
    """Brokers whose heartbeats are suspended, with the time of the first skipped one."""
    votes: dict[str, None]
    deferred: deque[tuple[int, Callable[[], None]]]
    """(offset, callback): callbacks to run once the log is committed up to the offset."""
    last_contact_ns: dict[int, int]
    """The time of each broker's last contact with the active controller."""

    def begin(self) -> None:
        """Start in epoch 1, which controller-0 leads at the beginning of a run."""
        first = initial_entries(self.options)
        self.standing, self.epoch, self.voted_for = FOLLOWER, 1, None
        self.leader = None
        self.records, self.committed, self.voter = Log(first), len(first), False
        self.partitions: dict[str, Partition] = {}
        self.brokers: dict[int, Broker] = {}
        self.image, self.deferred = Image(), deque()
        self.epoch_start = self.stored = 0
        self.delays, self.suspended_voters, self.suspended_brokers = delays(self.options), {}, {}
        self.ends = {}
        self.last_fetch_ns = {}
        self.parked = {}
        self.votes = {}
        self.last_contact_ns = {}

    def activate(self) -> None:
        """Become the active controller, once the epoch's first entry is committed."""
        raise NotImplementedError

    def schedule_quorum_check(self) -> None:
        """Set the timer at which a leader without a majority steps down."""
        raise NotImplementedError

    def schedule_session_check(self) -> None:
        """Set the timer at which the next silent broker is fenced."""
        raise NotImplementedError

    def last(self) -> tuple[int, int]:
        """(epoch of the last entry, log length). A larger pair means a more up-to-date log."""
        records: Log = self.records
        last: Entry = records[-1]
        return last.epoch, len(records)
