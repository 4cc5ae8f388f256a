"""Detects isolation anomalies online, as each transaction ends, by searching for cycles in the dependency graph.

A. Adya, Weak Consistency: A Generalized Theory and Optimistic Implementations for Distributed Transactions, 1999. The simulation knows the
version order, so the graph is exact. judges/transactions does the same check offline, from the history alone.
"""

from bisect import bisect_right, insort
from collections import Counter, deque
from collections.abc import Iterator, Mapping
from typing import Any, NamedTuple

from simulator.engine.properties import Breach
from simulator.engine.words import N_
from simulator.systems.replicated_store.messages import NEVER_WRITTEN, Tag
from simulator.systems.replicated_store.transactions.workloads import READ

WW, WR, RW = "ww", "wr", "rw"

MEANINGS = {
    "aborted_read": N_("{transactions}: the second read a value that the first wrote but did not commit."),
    "circle": N_("{transactions}: each read or overwrote another's write, forming a cycle."),
    "lost_update": N_("{transactions}: both read the same version and overwrote it, so one update is lost."),
    "read_skew": N_("{transactions}: one missed another's write, although its dependencies place it after that transaction."),
    "write_skew": N_("{transactions}: each read data that another then overwrote, so no serial order exists."),
    "long_fork": N_("{transactions}: they observed other transactions' writes in contradictory orders."),
}


class Link(NamedTuple):
    """An edge from `source` to a transaction that overwrote its write (ww), read it (wr), or overwrote its read (rw)."""

    source: int
    kind: str
    key: str


State = tuple[int, bool, bool]
"""A search state: (transaction, whether the path began with an rw edge, whether its last edge was rw)."""
Came = dict[State, tuple[State, Link] | None]


class Noticed(NamedTuple):
    """An anomaly and the transactions involved. name: a key of MEANINGS."""

    name: str
    transactions: tuple[int, ...]

    def breach(self) -> Breach:
        """The anomaly as an invariant violation."""
        return Breach(MEANINGS[self.name], transactions=", ".join(f"T{number}" for number in self.transactions))


class Watch:
    """The dependency graph of a run.

    versions: key -> the tags of its committed versions, in order. read, wrote: transaction -> key -> tag.
    readers: (key, tag) -> the transactions that read it. readers_of: the same by writer.
    counts: anomalies by name, whether or not the isolation level allows them.
    latest: the anomaly that the last transaction revealed. broken: the same, if the isolation level forbids it.
    """

    def __init__(self, isolation: str):
        self.isolation = isolation
        self.versions: dict[str, list[Tag]] = {}
        self.read: dict[int, Mapping[str, Tag]] = {}
        self.wrote: dict[int, dict[str, Tag]] = {}
        self.readers: dict[tuple[str, Tag], list[int]] = {}
        self.readers_of: dict[int, list[int]] = {}
        self.counts: Counter[str] = Counter()
        self.latest: Noticed | None = None
        self.broken: Noticed | None = None
        self._step: tuple[int, str | None] | None = None

    def look(self, world: Any) -> None:
        """Add the transaction that has just ended. Idempotent, because several properties call it for the same operation."""
        operation = world.operation
        step = (operation.id, operation.outcome)
        if self._step == step:
            return
        self._step, self.latest, self.broken = step, None, None
        if operation.outcome == "ok":
            node = world.nodes[operation.client]
            read = {key: version.tag for key, version in node._saw.items()}
            self._ended(world, operation.id, read, [write.key for write in node._writes], node._committed)
        elif operation.outcome == "fail":
            self._aborted_read(operation.id, self.readers_of.get(operation.id, []))

    def _ended(self, world: Any, number: int, read: dict[str, Tag], wrote: list[str], tag: Tag) -> None:
        new = {number: True}
        for key in wrote:
            self._know(key, tag)
        for key, seen in read.items():
            self.readers.setdefault((key, seen), []).append(number)
            if seen == NEVER_WRITTEN:
                continue
            self.readers_of.setdefault(seen.number, []).append(number)
            if world.operations[seen.number].outcome == "fail":
                return self._aborted_read(seen.number, [number])
            if seen.counter and seen.number not in self.wrote:  # its outcome was unknown, but this read proves that it committed
                new[seen.number] = True
                for f, written, _value in world.operations[seen.number].value:
                    if f != READ:
                        self._know(written, seen)
        self.read[number] = {key: seen for key, seen in read.items() if seen.counter or seen == NEVER_WRITTEN}
        for start in new:
            circle = self._circle(start, "serializable")
            if circle:
                self.latest = Noticed(_name(circle), tuple(link.source for link in circle))
                self.counts[self.latest.name] += 1
            forbidden = circle if self.isolation == "serializable" else circle and self._circle(start, self.isolation)
            if forbidden:
                self.broken = Noticed(_name(forbidden), tuple(link.source for link in forbidden))

    def _aborted_read(self, writer: int, readers: list[int]) -> None:
        if readers:
            self.latest = self.broken = Noticed("aborted_read", (writer, readers[0]))
            self.counts["aborted_read"] += 1

    def _know(self, key: str, tag: Tag) -> None:
        """Record a committed version."""
        wrote = self.wrote.setdefault(tag.number, {})
        if key not in wrote:
            wrote[key] = tag
            insort(self.versions.setdefault(key, []), tag)

    def _later(self, number: int) -> Iterator[tuple[int, Link]]:
        """The outgoing edges of a transaction, each with its target."""
        for key, tag in self.wrote.get(number, {}).items():
            for reader in self.readers.get((key, tag), ()):
                yield reader, Link(number, WR, key)
            following = self._next(key, tag)
            if following is not None:
                yield following, Link(number, WW, key)
        for key, tag in self.read.get(number, {}).items():
            following = self._next(key, tag)
            if following is not None:
                yield following, Link(number, RW, key)

    def _next(self, key: str, tag: Tag) -> int | None:
        tags = self.versions.get(key, [])
        place = bisect_right(tags, tag)
        return tags[place].number if place < len(tags) else None

    def _circle(self, start: int, isolation: str) -> list[Link]:
        """The shortest cycle through a transaction that the isolation level forbids; empty if there is none.

        Read committed forbids cycles without an rw edge; snapshot isolation forbids those without two consecutive rw edges.
        """
        first = (start, False, False)
        came: Came = {first: None}
        queue = deque([first])
        while queue:
            state = queue.popleft()
            number, began, last = state
            for target, link in self._later(number):
                read = link.kind == RW
                if target == number or (read and isolation == "read_committed") or (read and last and isolation == "snapshot"):
                    continue
                following = (target, read if state == first else began, read)
                if target == start:
                    if isolation == "snapshot" and read and following[1]:
                        continue
                    return _way(came, state, link)
                if following not in came:
                    came[following] = (state, link)
                    queue.append(following)
        return []


def _way(came: Came, state: State, link: Link) -> list[Link]:
    links = [link]
    while (before := came[state]) is not None:
        state, link = before
        links.append(link)
    return links[::-1]


def _name(circle: list[Link]) -> str:
    kinds = [link.kind for link in circle]
    if RW not in kinds:
        return "circle"
    if kinds.count(RW) == 1:
        return "lost_update" if len({link.key for link in circle}) == 1 and len(circle) == 2 and WW in kinds else "read_skew"
    return "write_skew" if any(kind == after == RW for kind, after in zip(kinds, kinds[1:] + kinds[:1], strict=True)) else "long_fork"


def watch(world: Any) -> Watch:
    """The run's dependency graph, updated with the operation that has just started or ended."""
    found: Watch = world.ghost.setdefault("isolation", None) or Watch(world.options.replication.isolation)
    world.ghost["isolation"] = found
    if world.operation is not None:
        found.look(world)
    return found
