"""Searches for a transaction order that explains every read when the reads leave the version order open.

The problem is NP-complete (Papadimitriou, "The serializability of concurrent database updates", JACM 26(4), 1979): either of two writers
of a key may come first, and each choice constrains the readers. The certain edges form a graph that is kept in topological order (Pearce
and Kelly, "A dynamic topological sort algorithm for directed acyclic graphs", JEA 11, 2006). A choice is made only where that order
contradicts a read, guided by timestamps. If it closes a cycle, the search backjumps to the latest choice involved.

Under snapshot isolation a transaction has separate read and write points (Cerone and Gotsman, "Analysing snapshot isolation", JACM 65(2),
2018). For other models they coincide.
"""

from collections import deque
from collections.abc import Iterable
from dataclasses import dataclass
from heapq import heapify, heappop, heappush

from simulator.judges.consistency.verdict import Budget
from simulator.judges.transactions.anomaly import RW
from simulator.judges.transactions.dependencies import Dependencies, Edge
from simulator.judges.transactions.transaction import Transaction

Pair = tuple[int, int]
"""A choice: the unordered versions of the first writer precede those of the second."""


@dataclass(frozen=True)
class Ordered:
    """The result of a search.

    order: transaction indices in commit order; None if no order was found.
    known: False if the budget ran out.
    settled: writer pairs whose order is forced regardless of other choices.
    contradiction: a pair that can have neither order, given `settled`.
    """

    order: list[int] | None
    known: bool = True
    settled: tuple[Pair, ...] = ()
    contradiction: Pair | None = None


def committed(dependencies: Dependencies) -> list[int]:
    """An order that respects all ww and wr edges and stays close to the timestamps; empty if those edges form a cycle."""
    transactions = dependencies.observed.transactions
    after: list[list[int]] = [[] for _ in transactions]
    for edge in dependencies.edges:
        if edge.kind != RW:
            after[edge.source].append(edge.target)
    return _topological(after, [float(_late(transaction)) for transaction in transactions]) or []


def _late(transaction: Transaction) -> int:
    return transaction.begins if transaction.ends is None else transaction.ends


def _topological(after: list[list[int]], times: list[float]) -> list[int] | None:
    """Sort topologically, breaking ties by time (0 inherits the predecessor's time). None if there is a cycle."""
    waiting = [0] * len(after)
    for targets in after:
        for target in targets:
            waiting[target] += 1
    ready = [(times[node], node) for node, count in enumerate(waiting) if not count]
    heapify(ready)
    found = []
    while ready:
        at, node = heappop(ready)
        found.append(node)
        for target in after[node]:
            waiting[target] -= 1
            if not waiting[target]:
                heappush(ready, (times[target] or at, target))
    return found if len(found) == len(after) else None


class _Exhausted(Exception):
    """The budget ran out."""


def order(dependencies: Dependencies, more: Iterable[Edge], size: int, budget: Budget, snapshots: bool = False) -> Ordered:
    """Search for an order. `more` holds extra edges and `size` the node count including theirs."""
    return _Search(dependencies, more, size, budget, snapshots).run()


class _Impossible(Exception):
    """`pair` can have neither order."""

    def __init__(self, pair: Pair):
        super().__init__()
        self.pair = pair


class _Search:
    """The search over read and write points. `position` is the current order; `after` holds each edge with the choice that implies it."""

    def __init__(self, dependencies: Dependencies, more: Iterable[Edge], size: int, budget: Budget, snapshots: bool):
        self.dependencies, self.budget = dependencies, budget
        self.count = len(dependencies.observed.transactions)
        self.shift = size if snapshots else 0
        points = size + self.count if snapshots else size
        self.after: list[list[tuple[int, Pair | None]]] = [[] for _ in range(points)]
        self.before: list[list[int]] = [[] for _ in range(points)]
        self.position = [0] * points
        self.reasons: dict[Pair, dict[Pair, bool]] = {}
        self.decided: dict[Pair, bool] = {}
        for edge in (*dependencies.edges, *more):
            self._link(*self._points(edge), None)
        if snapshots:
            for index in range(self.count):
                self._link(index, index + self.shift, None)

    def _points(self, edge: Edge) -> tuple[int, int]:
        """A transaction reads at its first point and writes at its last."""
        source, target, kind, _key = edge
        reads = source if kind == RW or source >= self.count else source + self.shift
        return reads, target + self.shift if kind == RW and target < self.count else target

    def _link(self, source: int, target: int, choice: Pair | None) -> None:
        self.after[source].append((target, choice))
        self.before[target].append(source)

    def run(self) -> Ordered:
        """See order."""
        if not self._sorted():
            return Ordered(None)
        keys = [versions for versions in self.dependencies.observed.versions.values() if len(versions.unordered) > 1]
        try:
            while any([self._settle_key(versions.key, versions.unordered) for versions in keys]):
                pass
        except _Exhausted:
            return Ordered(None, known=False)
        except _Impossible as end:
            return Ordered(None, settled=tuple(pair for pair, because in self.reasons.items() if not because), contradiction=end.pair)
        indices = sorted(range(self.count), key=lambda index: self.position[index + self.shift])
        return Ordered([index for index in indices if self.dependencies.observed.committed[index]])

    def _sorted(self) -> bool:
        """Compute the initial topological order, close to the timestamps. False if there is a cycle."""
        times = [0.0] * len(self.after)
        for index, transaction in enumerate(self.dependencies.observed.transactions):
            times[index] = float(transaction.begins if self.shift else _late(transaction))
            times[index + self.shift] = float(_late(transaction))
        found = _topological([[target for target, _choice in links] for links in self.after], times)
        for rank, point in enumerate(found or ()):
            self.position[point] = rank
        return found is not None

    def _settle_key(self, key: str, unordered: list[int]) -> bool:
        """Make a choice wherever the order contradicts a read of `key` or two writers overlap. Returns whether any was needed."""
        position, shift = self.position, self.shift
        chosen = False
        writers = sorted(unordered, key=lambda writer: position[writer + shift])
        if not self.budget.take(1 + len(writers) // 8):
            raise _Exhausted
        readers = self.dependencies.observed.versions[key].readers
        for index, writer in enumerate(writers[:-1]):
            following = writers[index + 1]
            if shift and position[writer + shift] < position[following + shift] and position[following] < position[writer + shift]:
                self._choose(writer, following, 0)
                chosen = True
            for reader in readers.get(writer, ()):
                for other in writers[index + 1 :]:
                    if position[other + shift] >= position[reader]:
                        break
                    if reader != other and position[writer + shift] < position[other + shift]:
                        self._choose(writer, other, reader)
                        chosen = True
        return chosen

    def _choose(self, writer: int, other: int, reader: int) -> None:
        """Order two writers, trying the order that the timestamps suggest first."""
        transactions = self.dependencies.observed.transactions
        if (writer, other) in self.reasons or (other, writer) in self.reasons:
            return
        first = (writer, other)
        late = transactions[other].ends
        if late is not None and transactions[reader].begins > late and transactions[other].begins < (transactions[writer].ends or late):
            first = (other, writer)
        why = self._assume(first, {first: True})
        if why is None:
            self.decided[first] = True
            return
        self._conclude((first[1], first[0]), why)

    def _conclude(self, pair: Pair, because: dict[Pair, bool]) -> None:
        """Assert `pair`, which follows from the choices in `because`. On a conflict, backjump to the latest choice involved and reverse
        it.
        """
        while True:
            why = self._assume(pair, because)
            if why is None:
                return
            conflict = because | why
            if not conflict:
                raise _Impossible(pair)
            culprit = next(choice for choice in reversed(self.decided) if choice in conflict)
            self._undo(culprit)
            del conflict[culprit]
            pair, because = (culprit[1], culprit[0]), conflict

    def _assume(self, pair: Pair, because: dict[Pair, bool]) -> dict[Pair, bool] | None:
        """Add the edges that a choice implies. If they close a cycle, add nothing and return the earlier choices involved."""
        added: list[tuple[int, int]] = []
        for edge in self.dependencies.before(*pair):
            source, target = self._points(edge)
            path = self._reorder(source, target)
            if path is not None:
                for link in reversed(added):
                    self.after[link[0]].pop()
                    self.before[link[1]].pop()
                why: dict[Pair, bool] = {}
                for choice in path:
                    if choice != pair:
                        why |= self.reasons[choice]
                return why
            self._link(source, target, pair)
            added.append((source, target))
        self.reasons[pair] = because
        return None

    def _undo(self, culprit: Pair) -> None:
        """Undo a choice, all later choices and their consequences."""
        choices = list(self.decided)
        gone = dict.fromkeys(choices[choices.index(culprit) :])
        for choice in gone:
            del self.decided[choice]
        lost = {pair: True for pair, because in self.reasons.items() if any(choice in gone for choice in because)}
        touched: dict[int, bool] = {}
        for pair in lost:
            del self.reasons[pair]
            for edge in self.dependencies.before(*pair):
                touched[self._points(edge)[0]] = True
        for source in touched:
            for target, because in self.after[source]:
                if because in lost:
                    self.before[target].remove(source)
            self.after[source] = [link for link in self.after[source] if link[1] not in lost]

    def _reorder(self, source: int, target: int) -> list[Pair] | None:
        """Reorder points so that `source` precedes `target`. If a path leads back from `target`, return the choices on it instead."""
        position = self.position
        low, high = position[target], position[source]
        if high < low:
            return None
        predecessors: dict[int, tuple[int, Pair | None]] = {target: (target, None)}
        queue = deque([target])
        while queue:
            point = queue.popleft()
            if point == source:
                return self._path_choices(predecessors, source, target)
            for following, choice in self.after[point]:
                if following not in predecessors and position[following] <= high:
                    predecessors[following] = (point, choice)
                    queue.append(following)
        earlier = {source: True}
        stack = [source]
        while stack:
            for sooner in self.before[stack.pop()]:
                if sooner not in earlier and position[sooner] >= low:
                    earlier[sooner] = True
                    stack.append(sooner)
        if not self.budget.take(1 + (len(predecessors) + len(earlier)) // 8):
            raise _Exhausted
        moved = sorted(earlier, key=position.__getitem__) + sorted(predecessors, key=position.__getitem__)
        for point, rank in zip(moved, sorted(position[point] for point in moved), strict=True):
            position[point] = rank
        return None

    @staticmethod
    def _path_choices(predecessors: dict[int, tuple[int, Pair | None]], source: int, target: int) -> list[Pair]:
        choices = []
        point = source
        while point != target:
            point, choice = predecessors[point]
            if choice is not None:
                choices.append(choice)
        return choices
