"""Names the anomalies of a history, each with the shortest cycle that proves it."""

from collections.abc import Sequence
from itertools import pairwise

from simulator.judges.consistency.verdict import Budget
from simulator.judges.transactions.anomaly import RW, WW, Anomaly
from simulator.judges.transactions.cycles import DIRTY, SKEWED, Cycle, Graph, Shape
from simulator.judges.transactions.dependencies import Dependencies, Edge
from simulator.judges.transactions.descriptions import anomaly
from simulator.judges.transactions.observed import SHOWN
from simulator.judges.transactions.ordering import Ordered, Pair

CYCLE_STEPS = 300_000
"""The search budget for the shortest cycle of one type: a few seconds."""


class Explanation:
    """Collects the anomalies found so far in `anomalies`."""

    def __init__(self, dependencies: Dependencies, anti_dependencies: bool = True):
        self.dependencies, self.observed = dependencies, dependencies.observed
        self.anomalies = [*self.observed.anomalies, *self._lost_updates()]
        self._find(DIRTY, dependencies.edges)
        if anti_dependencies:
            self._find(SKEWED, self._updating())

    def add(self, shapes: Sequence[Shape], found: Ordered, weaker: Sequence[int], more: Sequence[Edge] = (), size: int = 0) -> None:
        """Find a cycle that exists under every version order, after the search in `found` has failed.

        It tries the certain edges, then those that the search settled, then a transaction order that satisfies a `weaker` model. `more`
        holds extra edges and `size` the node count including theirs.
        """
        edges = [*self._updating(), *more]
        if more and self._find(shapes, edges, size):
            return
        if found.contradiction is not None:
            ends = [self.observed.transactions[index].ends or 0 for index in found.contradiction]
            first = found.contradiction if ends[0] <= ends[1] else found.contradiction[::-1]
            for last in (first, first[::-1]):
                if self._find(shapes, edges, size, [*found.settled, last]):
                    return
        ranks = {index: rank for rank, index in enumerate(weaker)}
        pairs = [
            pair
            for versions in self.observed.versions.values()
            if weaker
            for pair in pairwise(sorted(versions.unordered, key=ranks.__getitem__))
        ]
        self._find(shapes, [*self.dependencies.edges, *more], size, pairs)

    def infer(self, shapes: Sequence[Shape], more: Sequence[Edge] = (), size: int = 0) -> bool:
        """Look for a cycle without a search, as Elle does: a transaction that read a version and wrote the key wrote a later version."""
        writes = self.dependencies.writes
        pairs = [
            (writer, reader)
            for versions in self.observed.versions.values()
            for writer, readers in versions.readers.items()
            for reader in readers
            if writer != reader and all(versions.key in writes.get(index, ()) for index in (writer, reader))
        ]
        return self._find(shapes, [*self.dependencies.edges, *more], size, pairs)

    def _updating(self) -> list[Edge]:
        """The certain edges, ordering a transaction that read and replaced a version before the key's other writers.

        No other write of that key can come in between, unless an update was lost.
        """
        writes = self.dependencies.writes
        return [
            edge._replace(kind=WW) if edge.kind == RW and all(edge.key in writes.get(index, ()) for index in edge[:2]) else edge
            for edge in self.dependencies.edges
        ]

    def _find(self, shapes: Sequence[Shape], edges: Sequence[Edge], size: int = 0, inferred: Sequence[Pair] = ()) -> bool:
        """Record the shortest cycle of each shape, and return whether there was any.

        `inferred` holds writer orders that no read shows. With those, only the shortest cycle overall is reported.
        """
        further = [edge for pair in inferred for edge in self.dependencies.before(*pair)]
        graph = Graph([*edges, *further], size or self.dependencies.size, self.observed.transactions)
        found = [cycle for shape in shapes if (cycle := graph.smallest(shape, Budget(CYCLE_STEPS))) is not None]
        if inferred:
            found = sorted(found, key=lambda cycle: len(cycle.edges))[:1]
        known = {known_anomaly.name: True for known_anomaly in self.anomalies}
        pairs = dict.fromkeys(inferred, True)
        self.anomalies += [anomaly(self.observed, cycle, pairs) for cycle in found if cycle.name not in known]
        return bool(found)

    def _lost_updates(self) -> list[Anomaly]:
        """For a limited number of keys, the first version that two transactions both read and then replaced."""
        found: dict[str, Anomaly] = {}
        for (key, _value, _length), updaters in self.observed.updated.items():
            if len(updaters) > 1:
                self.observed.counts["lost-update"] += len(updaters) - 1
                if key not in found and len(found) < SHOWN:
                    first, second = updaters[:2]
                    edges = (Edge(first, second, RW, key), Edge(second, first, RW, key))
                    found[key] = anomaly(self.observed, Cycle("lost-update", edges, True), {})
        return list(found.values())
