"""The facts derived from reads: the versions of each key, and the anomalies found along the way."""

from collections import defaultdict
from collections.abc import Sequence
from dataclasses import dataclass, field

from simulator.judges.transactions.anomaly import Anomaly, Link
from simulator.judges.transactions.transaction import Name, Transaction

INITIAL = -1
"""The pseudo-writer of the initial state."""
SHOWN = 5
"""The number of anomalies kept per type."""


@dataclass
class Versions:
    """The versions of one key, each identified by the index of its writer.

    writers: the writer of each value.
    chain: the versions whose order the reads show, oldest first.
    unordered: versions that follow the whole chain in an unknown order.
    readers: {writer: the readers of its version}.
    shown: for a list, the longest one read, up to the first element that another read contradicts.
    """

    key: str
    writers: dict[Name, int]
    chain: list[int] = field(default_factory=list)
    unordered: list[int] = field(default_factory=list)
    readers: dict[int, list[int]] = field(default_factory=lambda: defaultdict(list))
    shown: list[Name] = field(default_factory=list)


@dataclass
class Key:
    """The operations on one key.

    is_list: whether the key is appended to.
    writers: the writer of each value.
    last: the last value that each transaction wrote.
    duplicates: values that were written more than once.
    reads: (reader, elements read, the number of them that others wrote).
    previous: for each value, its writer's previous write.
    """

    name: str
    is_list: bool
    writers: dict[Name, int] = field(default_factory=dict)
    last: dict[int, Name] = field(default_factory=dict)
    duplicates: dict[Name, bool] = field(default_factory=dict)
    reads: list[tuple[int, list[Name], int]] = field(default_factory=list)
    previous: dict[Name, Name] = field(default_factory=dict)


@dataclass
class Observed:
    """The facts derived from the reads of a history.

    committed: by index. An indeterminate transaction counts as committed if one of its writes was read.
    counts: the occurrences of each anomaly type.
    repeated: a (key, value) with several writers, so that a read of it is ambiguous.
    mixed: keys with both writes and appends.
    unseen: (transaction, key) pairs where the transaction did not read its own write.
    updated: {(key, value, length): the transactions that read this version and wrote the next}.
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
        """Count an anomaly, and keep it unless enough of its type are kept already."""
        self.counts[name] += 1
        if self.counts[name] <= SHOWN:
            self.anomalies.append(Anomaly(name, template, values, concerned, links))

    def name_of(self, index: int) -> str:
        """The display name of a transaction."""
        return f"T{self.transactions[index].id}"
