"""The messages of transactions, between clients, replicas and the timestamp oracle."""

from typing import NamedTuple

from simulator.systems.replicated_store.messages import Tag, Version


class Txn(NamedTuple):
    """A transaction. age: the timestamp of its first attempt, so a smaller value is older. number: its operation in the history."""

    age: int
    number: int
    client: str

    @property
    def name(self) -> str:
        """The name that the history checkers use."""
        return f"T{self.number}"


class Written(NamedTuple):
    """A transaction's write: f is "w" for a register and "append" for a list."""

    f: str
    key: str
    value: str


class AskTime(NamedTuple):
    """A request for a timestamp for transaction `number`. It must be later than every timestamp issued so far."""

    number: int


class Time(NamedTuple):
    """The timestamp for transaction `number`."""

    number: int
    at: int


class Peek(NamedTuple):
    """A transaction reads a key, as of timestamp `at` if it uses a snapshot."""

    txn: Txn
    key: str
    at: int


class Peeked(NamedTuple):
    """The value read; ok is false if the transaction must abort because of a conflict."""

    number: int
    key: str
    version: Version
    ok: bool


class Submit(NamedTuple):
    """A request to commit a transaction that began at `at`. reads: its read set, as (key, tag)."""

    txn: Txn
    at: int
    reads: tuple[tuple[str, Tag], ...]
    writes: tuple[Written, ...]


class CanCommit(NamedTuple):
    """2PC phase 1: the coordinator requests that the participant prepare, which guarantees that the participant can commit."""

    txn: Txn
    at: int
    reads: tuple[tuple[str, Tag], ...]
    writes: tuple[Written, ...]


class Vote(NamedTuple):
    """The participant's vote."""

    number: int
    yes: bool


class Decide(NamedTuple):
    """2PC phase 2: the transaction committed at timestamp `at`, or aborted if `at` is empty."""

    txn: Txn
    at: int | None


class Decided(NamedTuple):
    """The sender has logged the commit to disk."""

    number: int


class Doubt(NamedTuple):
    """The sender is in doubt: it voted yes and has not received the decision."""

    txn: Txn


TRANSACTIONAL = (AskTime, Time, Peek, Peeked, Submit, CanCommit, Vote, Decide, Decided, Doubt)
