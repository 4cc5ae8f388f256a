"""Finds the shortest cycle of each type in the dependency graph.

Cycles are classified by their edges (Adya, sections 4 and 5; the finer names are Elle's): only ww is G0, ww and wr is G1c, one rw is
G-single, several non-adjacent rw is G-nonadjacent, and two adjacent rw is G2.
"""

from collections import deque
from collections.abc import Iterable, Iterator, Sequence
from itertools import islice
from typing import NamedTuple

from simulator.judges.consistency.verdict import Budget
from simulator.judges.transactions.anomaly import PROCESS, RT, RW, WR, WW
from simulator.judges.transactions.dependencies import Edge
from simulator.judges.transactions.transaction import Transaction


class Shape(NamedTuple):
    """An automaton for a cycle type: the kind of the `first` edge, the transitions in `then`, and the accepting states in `closes`."""

    name: str
    first: str
    then: dict[tuple[int, str], int]
    closes: tuple[int, ...]


def _any(*kinds: str) -> dict[tuple[int, str], int]:
    return {(0, kind): 0 for kind in kinds}


_NONADJACENT = {(0, WW): 1, (0, WR): 1, (1, WW): 1, (1, WR): 1, (1, RW): 2, (2, WW): 3, (2, WR): 3, (3, WW): 3, (3, WR): 3, (3, RW): 2}
_ADJACENT = {(0, RW): 1, (1, RW): 1, (1, WR): 1, (1, WW): 1}
DIRTY = (Shape("G0", WW, _any(WW), (0,)), Shape("G1c", WR, _any(WW, WR), (0,)))
"""Cycles that read committed forbids."""
NONADJACENT = (Shape("G-single-item", RW, _any(WW, WR), (0,)), Shape("G-nonadjacent-item", RW, _NONADJACENT, (3,)))
"""Cycles that snapshot isolation forbids."""
ADJACENT = (Shape("G2-item", RW, _ADJACENT, (1,)),)
"""Cycles that snapshot isolation allows but serializability forbids."""
SKEWED = (*NONADJACENT, *ADJACENT)
REAL_TIME = (
    Shape("G0-realtime", WW, _any(WW, RT), (0,)),
    Shape("G1c-realtime", WR, _any(WW, WR, RT), (0,)),
    Shape("G-single-item-realtime", RW, _any(WW, WR, RT), (0,)),
    Shape("G-nonadjacent-item-realtime", RW, _NONADJACENT | {(state, RT): _NONADJACENT[state, WR] for state in range(4)}, (3,)),
    Shape("G2-item-realtime", RW, _ADJACENT | {(1, RT): 1}, (1,)),
)
SESSION = tuple(
    shape._replace(
        name=shape.name.replace("realtime", PROCESS),
        then={(state, PROCESS if kind == RT else kind): after for (state, kind), after in shape.then.items()},
    )
    for shape in REAL_TIME
)


DEPTHS = (1, 2, 4, 16, 10**9)
"""Iterative deepening: the limits on the number of edges after the first."""
MAX_FIRST_EDGES = 200_000
"""The number of edges that are tried as the first of a cycle."""
RANKS = {WW: 0, WR: 1, PROCESS: 2, RW: 3, RT: 4}


class Cycle(NamedTuple):
    """A cycle. `edges` connect transactions, without junctions. `smallest` is True if the search was exhaustive."""

    name: str
    edges: tuple[Edge, ...]
    smallest: bool


Predecessors = dict[tuple[int, int], tuple[int, int, Edge] | None]
"""For each (node, state) reached: the previous node and state, and the edge taken."""


class Graph:
    """Adjacency lists of the dependency graph. Nodes numbered after the transactions are junctions."""

    def __init__(self, edges: Iterable[Edge], size: int, transactions: Sequence[Transaction]):
        self.transactions = transactions
        self.count = len(transactions)
        self.after: list[list[Edge]] = [[] for _ in range(size)]
        self.first: dict[tuple[int, int], Edge] = {}
        """The highest-ranking edge between each pair of nodes."""
        for edge in edges:
            before = self.first.get(edge[:2])
            if before is None or RANKS[edge.kind] < RANKS[before.kind]:
                self.first[edge[:2]] = edge
        for edge in self.first.values():
            self.after[edge.source].append(edge)

    def steps(self, source: int) -> Iterator[Edge]:
        """The edges from a transaction to other transactions, following junctions."""
        for edge in self.after[source]:
            if edge.target < self.count:
                yield edge
            elif edge.kind != RT:
                yield from (
                    Edge(source, further.target, edge.kind, edge.key)
                    for further in self.after[edge.target]
                    if (source, further.target) not in self.first
                )

    def smallest(self, shape: Shape, budget: Budget) -> Cycle | None:
        """The shortest cycle of a shape; None if none exists or the budget ran out first."""
        components = self._components({shape.first: True} | {kind: True for _state, kind in shape.then})
        steps = (edge for source in range(self.count) if components[source] >= 0 for edge in self.steps(source))
        firsts = list(
            islice(
                (
                    edge
                    for edge in steps
                    if edge.kind == shape.first and components[edge.target] == components[edge.source] and edge.target != edge.source
                ),
                MAX_FIRST_EDGES,
            )
        )
        for depth in DEPTHS:  # short cycles are quickly found or ruled out
            best: tuple[Edge, ...] | None = None
            most = depth
            for edge in firsts:
                found = self._closed(shape, edge, components, most, budget)
                if found is not None:
                    best, most = found, len(found) - 2
                if budget.left < 0 or (best is not None and most < 1):
                    break
            if best is not None:
                return Cycle(shape.name, best, budget.left >= 0 and len(firsts) < MAX_FIRST_EDGES)
            if budget.left < 0:
                return None
        return None

    def _closed(self, shape: Shape, first: Edge, components: list[int], most: int, budget: Budget) -> tuple[Edge, ...] | None:
        """The shortest cycle that starts with `first` and has at most `most` further edges.

        An edge into a junction counts towards the length, and the edge out of it does not.
        """
        source, start = first.source, first.target
        predecessors: Predecessors = {}
        queue: deque[tuple[int, int, int, tuple[int, int, Edge] | None]] = deque([(start, 0, 0, None)])
        while queue:
            node, state, length, path = queue.popleft()
            if (node, state) in predecessors:
                continue
            if not budget.take():
                return None
            predecessors[node, state] = path
            at_junction = node >= self.count
            if (
                not at_junction
                and shape.then.get((state, RT)) in shape.closes
                and self.transactions[node].precedes(self.transactions[source])
            ):
                found = self._cycle((first, *self._unrolled(predecessors, node, state), Edge(node, source, RT, None)))
                if found is not None:
                    return found
            for edge in self.after[node]:
                target = edge.target
                after = state if at_junction else shape.then.get((state, edge.kind))
                if after is None or components[target] != components[source] or target == start or (target, after) in predecessors:
                    continue
                if at_junction and edge.kind == RW and (self._before(predecessors, node, state), target) in self.first:
                    continue
                if target == source:
                    found = self._cycle((first, *self._unrolled(predecessors, node, state), edge)) if after in shape.closes else None
                    if found is not None:
                        return found
                elif at_junction:
                    queue.appendleft((target, after, length, (node, state, edge)))
                elif length + (target < self.count or edge.kind == RT) < most:
                    queue.append((target, after, length + 1, (node, state, edge)))
        return None

    def _before(self, predecessors: Predecessors, node: int, state: int) -> int:
        """The transaction from which the path entered a junction."""
        while node >= self.count:
            at = predecessors[node, state]
            assert at is not None, "a way begins at a transaction"
            node, state, _edge = at
        return node

    @staticmethod
    def _unrolled(predecessors: Predecessors, node: int, state: int) -> list[Edge]:
        path = []
        at = predecessors[node, state]
        while at is not None:
            path.append(at[2])
            at = predecessors[at[0], at[1]]
        return path[::-1]

    def _cycle(self, path: tuple[Edge, ...]) -> tuple[Edge, ...] | None:
        """The path without junctions and the inner steps of a session; None if it visits a transaction twice."""
        edges: list[Edge] = []
        for edge in path:
            if edge.source < self.count and not (edge.kind == PROCESS == edges[-1].kind):
                edges.append(edge)
            else:
                edges[-1] = edges[-1]._replace(target=edge.target)
        if len({edge.source: True for edge in edges}) < len(edges):
            return None
        return tuple(edges)

    def _components(self, kinds: dict[str, bool]) -> list[int]:
        """The strongly connected component of each node (Tarjan, 1972); -1 for a singleton."""
        size = len(self.after)
        found, low, components = [0] * size, [0] * size, [-1] * size
        open_ = [False] * size
        stack: list[int] = []
        rank = 0
        for root in range(size):
            if found[root]:
                continue
            rank += 1
            found[root] = low[root] = rank
            stack.append(root)
            open_[root] = True
            calls = [(root, iter(self.after[root]))]
            while calls:
                node, edges = calls[-1]
                for edge in edges:
                    target = edge.target
                    if edge.kind not in kinds:
                        continue
                    if not found[target]:
                        rank += 1
                        found[target] = low[target] = rank
                        stack.append(target)
                        open_[target] = True
                        calls.append((target, iter(self.after[target])))
                        break
                    if open_[target]:
                        low[node] = min(low[node], found[target])
                else:
                    calls.pop()
                    if calls:
                        low[calls[-1][0]] = min(low[calls[-1][0]], low[node])
                    if low[node] == found[node]:
                        self._close(node, stack, open_, components)
        return components

    @staticmethod
    def _close(root: int, stack: list[int], open_: list[bool], components: list[int]) -> None:
        singleton = stack[-1] == root
        while True:
            node = stack.pop()
            open_[node] = False
            if not singleton:
                components[node] = root
            if node == root:
                return
