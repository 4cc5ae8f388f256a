"""Detects isolation anomalies online, as each transaction ends, by searching for cycles in the dependency graph.

A. Adya, Weak Consistency: A Generalized Theory and Optimistic Implementations for Distributed Transactions, 1999. The simulation knows the
version order, so the graph is exact. judges/transactions does the same check offline, from the history alone.
"""

from bisect import bisect_right, insort
from collections import Counter, deque
from collections.abc import Iterator, Mapping
from typing import NamedTuple

from simulator.engine.properties import Breach
from simulator.engine.words import N_
from simulator.engine.world import World, node_as
from simulator.systems.replicated_store.messages import NEVER_WRITTEN, Tag
from simulator.systems.replicated_store.transactions.options import Options
from simulator.systems.replicated_store.transactions.transactor import Transactor
from simulator.systems.replicated_store.transactions.workloads import READ

WW, WR, RW = "ww", "wr", "rw"

ANOMALIES = {
    "aborted_read": N_("{transactions}: the second transaction read a value that the first wrote but did not commit."),
    "circle": N_("{transactions}: each read or overwrote another's write, forming a cycle."),
    "lost_update": N_("{transactions}: both read the same version and overwrote it, so one update is lost."),
    "read_skew": N_(
        "{transactions}: one transaction missed another's write, although other dependencies show that it must come after the writer."
    ),
    "write_skew": N_("{transactions}: each read data that another then overwrote, so no serial order exists."),
    "long_fork": N_("{transactions}: these transactions observed other transactions' writes in contradictory orders."),
}


class Edge(NamedTuple):
    """An edge from `source` to a transaction that overwrote its write (ww), read it (wr), or overwrote its read (rw)."""

    source: int
    kind: str
    key: str


State = tuple[int, bool, bool]
"""A search state: (transaction, whether the path began with an rw edge, whether its last edge was rw)."""
Parents = dict[State, tuple[State, Edge] | None]


class Anomaly(NamedTuple):
    """An anomaly and the transactions involved. name: a key of ANOMALIES."""

    name: str
    transactions: tuple[int, ...]

    def breach(self) -> Breach:
        """The anomaly as an invariant violation."""
        return Breach(ANOMALIES[self.name], transactions=", ".join(f"T{number}" for number in self.transactions))


class DependencyGraph:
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
        self.latest: Anomaly | None = None
        self.broken: Anomaly | None = None
        self._step: tuple[int, str | None] | None = None

    def observe(self, world: World[Options]) -> None:
        """Add the transaction that has just ended. Idempotent, because several properties call it for the same operation."""
        operation = world.operation
        step = (operation.id, operation.outcome)
        if self._step == step:
            return
        self._step, self.latest, self.broken = step, None, None
        if operation.outcome == "ok":
            node = node_as(world, Transactor, operation.client)
            read = {key: version.tag for key, version in node._saw.items()}
            self._ended(world, operation.id, read, [write.key for write in node._writes], node._committed)
        elif operation.outcome == "fail":
            self._aborted_read(operation.id, self.readers_of.get(operation.id, []))

    def _ended(self, world: World[Options], number: int, read: dict[str, Tag], wrote: list[str], tag: Tag) -> None:
        new = {number: True}
        for key in wrote:
            self._add_version(key, tag)
        for key, seen in read.items():
            self.readers.setdefault((key, seen), []).append(number)
            if seen == NEVER_WRITTEN:
                continue
            self.readers_of.setdefault(seen.number, []).append(number)
            if world.operations[seen.number].outcome == "fail":
                self._aborted_read(seen.number, [number])
                return
            if seen.counter and seen.number not in self.wrote:  # its outcome was unknown, but this read proves that it committed
                new[seen.number] = True
                for f, written, _value in world.operations[seen.number].value:
                    if f != READ:
                        self._add_version(written, seen)
        self.read[number] = {key: seen for key, seen in read.items() if seen.counter or seen == NEVER_WRITTEN}
        for start in new:
            cycle = self._cycle(start, "serializable")
            if cycle:
                self.latest = Anomaly(_classify(cycle), tuple(edge.source for edge in cycle))
                self.counts[self.latest.name] += 1
            forbidden = cycle if self.isolation == "serializable" else cycle and self._cycle(start, self.isolation)
            if forbidden:
                self.broken = Anomaly(_classify(forbidden), tuple(edge.source for edge in forbidden))

    def _aborted_read(self, writer: int, readers: list[int]) -> None:
        if readers:
            self.latest = self.broken = Anomaly("aborted_read", (writer, readers[0]))
            self.counts["aborted_read"] += 1

    def _add_version(self, key: str, tag: Tag) -> None:
        """Record a committed version."""
        wrote = self.wrote.setdefault(tag.number, {})
        if key not in wrote:
            wrote[key] = tag
            insort(self.versions.setdefault(key, []), tag)

    def _edges_from(self, number: int) -> Iterator[tuple[int, Edge]]:
        """The outgoing edges of a transaction, each with its target."""
        for key, tag in self.wrote.get(number, {}).items():
            for reader in self.readers.get((key, tag), ()):
                yield reader, Edge(number, WR, key)
            following = self._next(key, tag)
            if following is not None:
                yield following, Edge(number, WW, key)
        for key, tag in self.read.get(number, {}).items():
            following = self._next(key, tag)
            if following is not None:
                yield following, Edge(number, RW, key)

    def _next(self, key: str, tag: Tag) -> int | None:
        tags = self.versions.get(key, [])
        index = bisect_right(tags, tag)
        return tags[index].number if index < len(tags) else None

    def _cycle(self, start: int, isolation: str) -> list[Edge]:
        """The shortest cycle through a transaction that the isolation level forbids; empty if there is none.

        Read committed forbids cycles without an rw edge; snapshot isolation forbids those without two consecutive rw edges.
        """
        first = (start, False, False)
        parents: Parents = {first: None}
        queue = deque([first])
        while queue:
            state = queue.popleft()
            number, began, last = state
            for target, edge in self._edges_from(number):
                read = edge.kind == RW
                if target == number or (read and isolation == "read_committed") or (read and last and isolation == "snapshot"):
                    continue
                following = (target, read if state == first else began, read)
                if target == start:
                    if isolation == "snapshot" and read and following[1]:
                        continue
                    return _path(parents, state, edge)
                if following not in parents:
                    parents[following] = (state, edge)
                    queue.append(following)
        return []


def _path(parents: Parents, state: State, edge: Edge) -> list[Edge]:
    edges = [edge]
    while (before := parents[state]) is not None:
        state, edge = before
        edges.append(edge)
    return edges[::-1]


def _classify(cycle: list[Edge]) -> str:
    kinds = [edge.kind for edge in cycle]
    if RW not in kinds:
        return "circle"
    if kinds.count(RW) == 1:
        return "lost_update" if len({edge.key for edge in cycle}) == 1 and len(cycle) == 2 and WW in kinds else "read_skew"
    return "write_skew" if any(kind == after == RW for kind, after in zip(kinds, kinds[1:] + kinds[:1], strict=True)) else "long_fork"


def watch(world: World[Options]) -> DependencyGraph:
    """The run's dependency graph, updated with the operation that has just started or ended."""
    if "isolation" not in world.ghost:
        world.ghost["isolation"] = DependencyGraph(world.options.replication.isolation)
    found: DependencyGraph = world.ghost["isolation"]
    if world.operation is not None:
        found.observe(world)
    return found
