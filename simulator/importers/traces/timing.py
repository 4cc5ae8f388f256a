"""Latency analysis of a trace: self times, the critical path and calls between services."""

from collections import Counter
from collections.abc import Iterable, Iterator
from typing import NamedTuple

from simulator.importers.traces.trees import Node, subtree

Interval = tuple[int, int]


class Segment(NamedTuple):
    """A segment of the critical path: from start_ns to end_ns, the response was waiting only for `node`."""

    node: Node
    start_ns: int
    end_ns: int


def free(start_ns: int, end_ns: int, taken: Iterable[Interval]) -> Iterator[Interval]:
    """The parts of an interval that `taken`, sorted by start time, does not cover."""
    at = start_ns
    for start, end in taken:
        if start > at:
            yield at, min(start, end_ns)
        at = max(at, end)
        if at >= end_ns:
            return
    if at < end_ns:
        yield at, end_ns


def covered_ns(intervals: Iterable[Interval]) -> int:
    """The length of the union of intervals that are sorted by start time."""
    total = at = 0
    for start, end in intervals:
        total += max(0, end - max(start, at))
        at = max(at, end)
    return total


def self_time_ns(node: Node) -> int:
    """The time during which the span had no running child."""
    own = free(node.start_ns, node.end_ns, ((child.start_ns, child.end_ns) for child in node.children))
    return sum(end - start for start, end in own)


def self_times_ns(root: Node) -> dict[str, int]:
    """The self time of each service under `root`. Parallel work counts in full, so the sum can exceed the request's latency."""
    times: Counter[str] = Counter()
    for node in subtree(root):
        times[node.span.service] += self_time_ns(node)
    return dict(times)


def calls(roots: Iterable[Node]) -> dict[tuple[str, str], int]:
    """The number of calls and messages by (caller, callee)."""
    pairs = ((node.parent.span.service, node.span.service) for root in roots for node in subtree(root) if node.parent)
    return dict(Counter(pair for pair in pairs if pair[0] != pair[1]))


def critical_path(root: Node) -> list[Segment]:
    """The critical path of `root`, in time order and without gaps.

    The walk goes backwards from the end, always into the child that finished last. A child that outlives its parent is clipped.
    """
    path: list[Segment] = []
    open_ = [_Visit(root, root.start_ns, root.end_ns)]
    while open_:
        visit = open_[-1]
        child = next((child for child in visit.children if child[1] <= visit.at_ns), None)
        begin = child[1] if child else visit.start_ns
        if begin < visit.at_ns:
            path.append(Segment(visit.node, begin, visit.at_ns))
        if child:
            visit.at_ns = child[0]
            open_.append(_Visit(child[2], child[0], child[1]))
        else:
            open_.pop()
    return path[::-1]


class _Visit:
    """A span during the backward walk. `children` iterates over the remaining ones, clipped to the span, latest end first."""

    def __init__(self, node: Node, start_ns: int, end_ns: int):
        self.node, self.start_ns, self.at_ns = node, start_ns, end_ns
        cut = ((max(child.start_ns, start_ns), min(child.end_ns, end_ns), child) for child in node.children)
        self.children = iter(sorted((child for child in cut if child[0] < child[1]), key=lambda child: (-child[1], child[0])))
