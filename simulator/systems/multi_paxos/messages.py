"""The messages of multi-Paxos, and what they carry."""

from typing import NamedTuple

from simulator.parts.ballot import Ballot


class Command(NamedTuple):
    """What a client wants executed; `number` tells its commands apart. Without a client: a no-op."""

    client: str
    number: int
    f: str
    key: str | None = None
    value: str | None = None


NOOP = Command("", 0, "noop")


class Vote(NamedTuple):
    """What an acceptor has accepted for a slot."""

    ballot: Ballot
    command: Command


class Reply(NamedTuple):
    """The answer to a client's last command: kept, so that a repeated one is not executed again."""

    number: int
    result: str | None


class Request(NamedTuple):
    """A client request."""

    command: Command


class Response(NamedTuple):
    """The response to the client's command `number`."""

    number: int
    result: str | None


class Redirect(NamedTuple):
    """This server is not the leader; `leader` is the last leader it knows of."""

    number: int
    leader: str | None


class Prepare(NamedTuple):
    """Phase 1a, sent once for all slots from `first` onwards."""

    ballot: Ballot
    first: int


class Promise(NamedTuple):
    """Phase 1b: the proposals that this acceptor has accepted, as (slot, vote). Slots up to `applied` are already decided, so their
    votes are omitted."""

    ballot: Ballot
    applied: int
    accepted: tuple[tuple[int, Vote], ...]


class Accept(NamedTuple):
    """Phase 2a for one slot."""

    ballot: Ballot
    slot: int
    command: Command


class Accepted(NamedTuple):
    """Phase 2b for one slot."""

    ballot: Ballot
    slot: int


class Preempted(NamedTuple):
    """Rejects `ballot` because the acceptor has already promised a higher ballot."""

    ballot: Ballot
    promised: Ballot


class Decided(NamedTuple):
    """Announces the command chosen for a slot."""

    slot: int
    command: Command


class Heartbeat(NamedTuple):
    """Heartbeat: the leader is alive and has executed all slots up to `applied`."""

    ballot: Ballot
    applied: int


class Ask(NamedTuple):
    """Catch-up request from a lagging replica that has executed the slots up to `applied`."""

    applied: int


class State(NamedTuple):
    """A snapshot of a replica's state after executing slot `applied`."""

    applied: int
    store: dict[str, str]
    replies: dict[str, Reply]
    executed: int
