"""Adya's direct serialization graph, as far as the reads determine it.

Its nodes are transactions, by index, followed by junctions. A junction stands for a many-to-many dependency: the readers of a version
precede its later writers, and completed transactions precede later ones. This keeps the graph linear in the size of the history.
"""

from collections.abc import Iterator
from itertools import pairwise
from typing import NamedTuple

from simulator.judges.transactions.anomaly import RT, RW, WR, WW
from simulator.judges.transactions.observed import INITIAL, Observed, Versions


class Edge(NamedTuple):
    """An edge between transactions or junctions; see anomaly.Link. An edge out of a junction has the kind of the edges into it."""

    source: int
    target: int
    kind: str
    key: str | None


class Dependencies:
    """The dependency graph.

    edges: dependencies that hold for any order of the unordered versions.
    junctions: {(key, writer): the junction after the readers of that version}.
    updaters: {(key, writer): readers of that version that also write the key}. They bypass the junction, which they would both precede and
    follow.
    """

    def __init__(self, observed: Observed):
        self.observed = observed
        self.size = len(observed.transactions)
        self.edges: list[Edge] = []
        self.junctions: dict[tuple[str, int], int] = {}
        self.updaters: dict[tuple[str, int], list[int]] = {}
        self.writes: dict[int, dict[str, bool]] = {}
        """By transaction index, the keys of which it wrote an unordered version."""
        for versions in observed.versions.values():
            self._add(versions)

    def junction(self) -> int:
        """Allocate a junction."""
        self.size += 1
        return self.size - 1

    def _add(self, versions: Versions) -> None:
        key, chain, unordered = versions.key, versions.chain, versions.unordered
        for writer in unordered:
            self.writes.setdefault(writer, {})[key] = True
        writing = dict.fromkeys([*chain, *unordered])
        for writer, readers in versions.readers.items():
            if writer != INITIAL:
                self.edges += [Edge(writer, reader, WR, key) for reader in readers if reader != writer]
        self.edges += [Edge(source, target, WW, key) for source, target in pairwise(chain)]
        after = {writer: chain[index + 1] for index, writer in enumerate(chain[:-1])}
        if chain:
            after[INITIAL] = chain[0]
            self.edges += [Edge(chain[-1], target, WW, key) for target in unordered if target != chain[-1]]
        last = chain[-1] if chain else INITIAL
        for writer, readers in versions.readers.items():
            if writer in after and writer != last:
                self.edges += [Edge(reader, after[writer], RW, key) for reader in readers if reader != after[writer]]
            elif unordered:
                self._join(key, writer, readers, writing)
        for target in unordered:
            self.edges += self.overwriting(key, last, target)

    def _join(self, key: str, writer: int, readers: list[int], writing: dict[int, None]) -> None:
        """Add a junction after the readers of a version that has several possible successors."""
        plain = [reader for reader in readers if reader not in writing]
        if plain:
            self.junctions[key, writer] = self.junction()
            self.edges += [Edge(reader, self.junctions[key, writer], RW, key) for reader in plain]
        updaters = [reader for reader in readers if reader in writing]
        if updaters:
            self.updaters[key, writer] = updaters[:2]  # two already prove a lost update

    def overwriting(self, key: str, writer: int, target: int) -> Iterator[Edge]:
        """The anti-dependencies from the readers of a version to `target`, which overwrites it."""
        junction = self.junctions.get((key, writer))
        if junction is not None:
            yield Edge(junction, target, RW, key)
        for reader in self.updaters.get((key, writer), ()):
            if reader != target:
                yield Edge(reader, target, RW, key)

    def before(self, writer: int, other: int) -> Iterator[Edge]:
        """The edges implied by ordering the unordered versions of `writer` before those of `other`."""
        shared = [key for key in self.writes[writer] if key in self.writes[other]]
        yield Edge(writer, other, WW, shared[0])
        for key in shared:
            yield from self.overwriting(key, writer, other)

    def real_time(self) -> tuple[list[Edge], int]:
        """The real-time edges, and the node count including their junctions."""
        moments = []
        for index, transaction in enumerate(self.observed.transactions):
            if self.observed.committed[index]:
                moments.append((transaction.begins, True, index))
                if transaction.ends is not None:
                    moments.append((transaction.ends, False, index))
        edges: list[Edge] = []
        gate, passed, size = INITIAL, True, self.size
        for _at, begins, index in sorted(moments):
            if begins:
                if gate != INITIAL:
                    edges.append(Edge(gate, index, RT, None))
                    passed = True
                continue
            if passed:
                if gate != INITIAL:
                    edges.append(Edge(gate, size, RT, None))
                gate, passed, size = size, False, size + 1
            edges.append(Edge(index, gate, RT, None))
        return edges, size
