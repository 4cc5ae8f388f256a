"""What reads tell of a history: the versions of every key, and the anomalies that were seen on the way."""

from collections import defaultdict
from collections.abc import Sequence
from dataclasses import dataclass, field

from simulator.judges.transactions.anomaly import Anomaly, Link
from simulator.judges.transactions.transaction import Name, Transaction

INITIAL = -1
"""Stands for a writer: what is there before anybody writes."""
SHOWN = 5
"""So many anomalies of one name are kept."""


@dataclass
class Versions:
    """The versions of one key, each by the place of the transaction that wrote it.

    chain: those whose order the reads show, first one first. free: those that come after all of the chain, in an order
    that nobody saw. readers: {writer: who read its version}. shown: of a list, the longest that was read, as far as
    no other read contradicts it. writers: who wrote each value.
    """

    key: str
    writers: dict[Name, int]
    chain: list[int] = field(default_factory=list)
    free: list[int] = field(default_factory=list)
    readers: dict[int, list[int]] = field(default_factory=lambda: defaultdict(list))
    shown: list[Name] = field(default_factory=list)


@dataclass
class Key:
    """What was done to one key. lists: whether it is appended to.

    writers: who wrote each value; last: the last value that each transaction wrote; several: values that were written more
    than once. reads: (reader, what it read, how much of that others had written). previous: by value, what its writer wrote before it.
    """

    name: str
    lists: bool
    writers: dict[Name, int] = field(default_factory=dict)
    last: dict[int, Name] = field(default_factory=dict)
    several: dict[Name, bool] = field(default_factory=dict)
    reads: list[tuple[int, list[Name], int]] = field(default_factory=list)
    previous: dict[Name, Name] = field(default_factory=dict)


@dataclass
class Observed:
    """committed: by place, whether a transaction counts; one with an unknown end does if somebody read what it wrote.

    counts: how often each anomaly of `anomalies` was found. repeated: (key, value) that several wrote, so that nobody knows
    whom a read of it saw. mixed: keys that are written and appended to. unseen: (transaction, key) that did not read its own
    write. updated: {(key, value, length): who read that version and wrote the next one}.
    """

    transactions: Sequence[Transaction]
    committed: list[bool]
    versions: dict[str, Versions] = field(default_factory=dict)
    anomalies: list[Anomaly] = field(default_factory=list)
    counts: dict[str, int] = field(default_factory=lambda: defaultdict(int))
    repeated: tuple[str, Name] | None = None
    mixed: list[str] = field(default_factory=list)
    unseen: list[tuple[int, str]] = field(default_factory=list)
    updated: dict[tuple[str, Name, int], list[int]] = field(default_factory=lambda: defaultdict(list))

    def note(self, name: str, template: str, values: dict[str, object], concerned: tuple[int, ...], links: tuple[Link, ...] = ()) -> None:
        """Keep an anomaly, or count it where there are enough of its name."""
        self.counts[name] += 1
        if self.counts[name] <= SHOWN:
            self.anomalies.append(Anomaly(name, template, values, concerned, links))

    def called(self, place: int) -> str:
        """What a transaction is called in sentences."""
        return f"T{self.transactions[place].id}"
