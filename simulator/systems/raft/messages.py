"""What servers and clients of Raft say to each other, in the paper's words (figures 2 and 13).

Every message of a term carries it in `term`. A reply repeats what its request said where the sender must
know which one is answered, because messages may be lost, doubled and overtaken.
"""

from typing import NamedTuple


class Command(NamedTuple):
    """What an entry of the log asks the state machine to do: a "write", a "read", "no-op", or a "configuration".

    client, serial: whose command it is and its number there, so that a repeated one is known again.
    value: what is written, or the servers of a configuration.
    """

    f: str
    client: str | None = None
    serial: int = 0
    key: str | None = None
    value: object = None


class Entry(NamedTuple):
    """An entry of the log: a command, and the term in which a leader received it."""

    term: int
    index: int
    command: Command


class Snapshot(NamedTuple):
    """What stands for all entries up to last_index: the state machine, the sessions and the configuration there."""

    last_index: int
    last_term: int
    store: tuple
    sessions: tuple
    servers: tuple


class RequestVote(NamedTuple):
    """A candidate requests a vote. disrupt: marks a forced election, in which servers may vote even if they know of a current leader."""

    term: int
    last_log_index: int
    last_log_term: int
    disrupt: bool


class Vote(NamedTuple):
    """The response to RequestVote."""

    term: int
    granted: bool


class RequestPreVote(NamedTuple):
    """Checks whether a server would grant its vote in `term`, without changing any server's term."""

    term: int
    last_log_index: int
    last_log_term: int


class PreVote(NamedTuple):
    """The response to RequestPreVote. It carries the requested term if the pre-vote is granted, or the voter's own term if it is
    denied."""

    term: int
    granted: bool


class AppendEntries(NamedTuple):
    """Log entries from the leader, or a heartbeat if empty. round: the heartbeat's sequence number."""

    term: int
    prev_log_index: int
    prev_log_term: int
    entries: tuple
    leader_commit: int
    round: int


class AppendEntriesReply(NamedTuple):
    """The response to AppendEntries. On success, index is the last entry known to match the leader's log. On failure, index is the
    prev_log_index that did not match, and a hint gives the term of the conflicting entry (None if there is no entry) and the index to
    try next."""

    term: int
    success: bool
    index: int
    conflict_term: int | None
    conflict_index: int
    round: int


class InstallSnapshot(NamedTuple):
    """The leader's snapshot, sent to a follower so far behind that the entries it needs are no longer in the leader's log."""

    term: int
    snapshot: Snapshot
    round: int


class InstallSnapshotReply(NamedTuple):
    """The response to InstallSnapshot: the follower has everything up to `index`."""

    term: int
    index: int
    round: int


class ClientRequest(NamedTuple):
    """A client command. A retry carries the same serial number as the original."""

    serial: int
    f: str
    key: str
    value: object


class ClientReply(NamedTuple):
    """The response to ClientRequest: the result, or a leader hint."""

    serial: int
    ok: bool
    value: object
    leader: str | None


class AddServer(NamedTuple):
    """The admin client's request to add a server to the configuration."""

    server: str


class RemoveServer(NamedTuple):
    """The admin client's request to remove a server from the configuration."""

    server: str


class MembershipReply(NamedTuple):
    """The response to AddServer and RemoveServer: "ok", "not leader", "busy", "timeout", or "last" if the server is the only remaining
    member."""

    server: str
    status: str
    leader: str | None


class Joining(NamedTuple):
    """A new server registers with the admin client."""


NO_OP = Command("no-op")
NOTHING = Snapshot(0, 0, (), (), ())

MESSAGES = (RequestVote, Vote, RequestPreVote, PreVote, AppendEntries, AppendEntriesReply, InstallSnapshot, InstallSnapshotReply,
            ClientRequest, ClientReply, AddServer, RemoveServer, MembershipReply, Joining)
