"""What clients, replicas and the master say to each other, whatever the design.

A tag orders the versions of one key; what it is made of is the design's affair. A message of an epoch (a term, a
view's number) carries it in `epoch`. Vector clocks are tuples with a number for each replica, in their order.
"""

from typing import NamedTuple


class Tag(NamedTuple):
    """Which of two versions of a key is newer: compared from left to right.

    ABD: counter, client, operation. Last write wins: the client's clock in ns, client, operation. Logs: index.
    Views: epoch, "", sequence number. Causal: Lamport's clock, replica, its number.
    """

    counter: int
    by: str = ""
    number: int = 0


NEVER_WRITTEN = Tag(0)


class Version(NamedTuple):
    """A value and how new it is."""

    value: object = None
    tag: Tag = NEVER_WRITTEN


NOTHING = Version()


# Between clients and the replica that serves them


class Request(NamedTuple):
    """A client's request for operation `number`; a replica may forward it to another replica. after: the state that the client's
    session has already observed."""

    client: str
    number: int
    f: str
    key: str
    value: object
    after: object


class Answer(NamedTuple):
    """The response to an operation: `ok` with the value read, or a rejection. certain: whether a rejected operation definitely had no
    effect. copies: the number of disks known to hold the write."""

    number: int
    ok: bool
    value: object = None
    tag: Tag | None = None
    epoch: int | None = None
    after: object = None
    copies: int = 1
    certain: bool = True


# Between clients and the replicas of a quorum


class Fetch(NamedTuple):
    """A request for the replica's version of a key, for the client's operation `number`."""

    number: int
    key: str


class Fetched(NamedTuple):
    """The replica's version of the key."""

    number: int
    key: str
    state: object


class Store(NamedTuple):
    """A request to store this version unless the replica has a newer one. owner: for hinted handoff, the unreachable replica that the
    write is meant for."""

    number: int
    key: str
    state: object
    owner: str | None = None


class Stored(NamedTuple):
    """Confirms that this version, or a newer one, is on disk."""

    number: int
    key: str


# Dynamo: between replicas


class Handoff(NamedTuple):
    """Hinted handoff: a write that the receiver missed while it was unreachable."""

    key: str
    state: object


class HandedOff(NamedTuple):
    """Confirms that the intended replica has stored the hinted write, so the hint can be deleted."""

    key: str
    state: object


class Hashes(NamedTuple):
    """Nodes of the Merkle tree built over the keys that both replicas hold, as (number, hash). Node 1 is the root."""

    nodes: tuple


class Entries(NamedTuple):
    """The contents of the Merkle tree leaves that differ, as (key, state). answer: whether the receiver should reply with the contents
    of its own leaves."""

    leaves: tuple
    entries: tuple
    answer: bool


# Causal


class Update(NamedTuple):
    """Write number `number` of the replica `origin`; `after`: the vector clock that it depends on."""

    origin: int
    number: int
    key: str
    version: Version
    after: tuple


class Spread(NamedTuple):
    """A replica sends writes that the receiver may be missing, including writes that originated on other replicas."""

    updates: tuple[Update, ...]


class Seen(NamedTuple):
    """The sender's vector clock of applied writes; the receiver replies with any missing writes."""

    clock: tuple


# The consensus log


class Command(NamedTuple):
    """What an entry of the log does: a "write", a "read", or "no-op" where nobody asked for it."""

    client: str
    number: int
    f: str
    key: str | None = None
    value: object = None


class Entry(NamedTuple):
    """An entry of the log: the epoch in which a leader received it, its index, and a command."""

    epoch: int
    index: int
    command: Command


class Base(NamedTuple):
    """What the entries up to `index` come to, in place of them: versions by key, and the last number of each client."""

    index: int = 0
    epoch: int = 0
    store: tuple = ()
    sessions: tuple = ()


class RequestVote(NamedTuple):
    """A vote request for `epoch`, with the last entry in the candidate's log."""

    epoch: int
    last_index: int
    last_epoch: int


class Voted(NamedTuple):
    """A vote, granted or denied."""

    epoch: int
    granted: bool


class Append(NamedTuple):
    """The log entries after `prev_index`, and the leader's commit index."""

    epoch: int
    prev_index: int
    prev_epoch: int
    entries: tuple[Entry, ...]
    commit: int


class Appended(NamedTuple):
    """On success, the follower's log matches the leader's up to `index`. On failure, `index` is the end of the follower's log."""

    epoch: int
    ok: bool
    index: int


class Install(NamedTuple):
    """A snapshot, sent in place of log entries that the leader has already compacted."""

    epoch: int
    base: Base


# Views: primary and backups, chain


class View(NamedTuple):
    """Who takes part in an epoch: the first is the primary or the head, the last the tail. Open: not every member has agreed yet."""

    epoch: int
    members: tuple[str, ...]
    open: bool = False


class Alive(NamedTuple):
    """A replica's heartbeat to the master; `sent_ns` is read from the replica's clock."""

    epoch: int
    sent_ns: int


class Granted(NamedTuple):
    """The master acknowledges the heartbeat sent at `sent_ns`. If the replica is a member of the current view, its lease is renewed
    from that time."""

    sent_ns: int
    view: View


class Prepare(NamedTuple):
    """Starts a new epoch: the receiver stops participating in older epochs and reports its progress."""

    epoch: int


class Prepared(NamedTuple):
    """A replica reports its progress. `at`: the (epoch, number) of its last update."""

    epoch: int
    at: tuple[int, int]


class NewView(NamedTuple):
    """Announces that all members have accepted this view, which is now in effect."""

    epoch: int
    view: View


class Recruit(NamedTuple):
    """A state transfer request for a replica that is running but is not yet a member of the view."""

    epoch: int
    replica: str


class CaughtUp(NamedTuple):
    """The joining replica has caught up; from now on, writes wait for its acknowledgement too."""

    epoch: int
    replica: str


class Change(NamedTuple):
    """Update number `seq` of the store, by the primary or head of `epoch`, for operation `number` of a client."""

    epoch: int
    seq: int
    client: str
    number: int
    key: str
    value: object


class Ship(NamedTuple):
    """A sequence of updates, starting at number `first`. trim: the latest update that all members of the view already have."""

    epoch: int
    first: int
    changes: tuple[Change, ...]
    trim: int


class Shipped(NamedTuple):
    """The sender has all updates up to `seq` on disk; all downstream replicas have them up to `safe`."""

    epoch: int
    seq: int
    safe: int


class Transfer(NamedTuple):
    """A full state transfer as of update `at`, for a replica too far behind to catch up from the retained updates."""

    epoch: int
    at: tuple[int, int]
    store: tuple
    sessions: tuple


MESSAGES = (Request, Answer, Fetch, Fetched, Store, Stored, Handoff, HandedOff, Hashes, Entries, Spread, Seen, RequestVote, Voted, Append, Appended,
            Install, Alive, Granted, Prepare, Prepared, NewView, Recruit, CaughtUp, Ship, Shipped, Transfer)
