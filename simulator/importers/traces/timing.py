"""Where the time of a request went: each span's own time, the critical path, and the calls between services."""

from collections import Counter
from collections.abc import Iterable, Iterator
from typing import NamedTuple

from simulator.importers.traces.trees import Node, below

Interval = tuple[int, int]


class Stretch(NamedTuple):
    """A part of the critical path: nothing else kept the answer back from start_ns to end_ns."""

    node: Node
    start_ns: int
    end_ns: int


def free(start_ns: int, end_ns: int, taken: Iterable[Interval]) -> Iterator[Interval]:
    """The parts of a time that none of the intervals in `taken`, in order of their start, covers."""
    at = start_ns
    for start, end in taken:
        if start > at:
            yield at, min(start, end_ns)
        at = max(at, end)
        if at >= end_ns:
            return
    if at < end_ns:
        yield at, end_ns


def self_time_ns(node: Node) -> int:
    """How long the span lasted without any of its children being under way."""
    own = free(node.start_ns, node.end_ns, ((child.start_ns, child.end_ns) for child in node.children))
    return sum(end - start for start, end in own)


def self_times_ns(root: Node) -> dict[str, int]:
    """The self time of each service below `root`. Work side by side counts for each, so that the sum can be more than the request took."""
    times: Counter[str] = Counter()
    for node in below(root):
        times[node.span.service] += self_time_ns(node)
    return dict(times)


def calls(roots: Iterable[Node]) -> dict[tuple[str, str], int]:
    """How often each service called another, messages included."""
    pairs = ((node.parent.span.service, node.span.service) for root in roots for node in below(root) if node.parent)
    return dict(Counter(pair for pair in pairs if pair[0] != pair[1]))


def critical_path(root: Node) -> list[Stretch]:
    """What the end of `root` waited for, in order of time and without a gap.

    From the end backwards it leads into the child that ended last before that moment. A child that ends after its parent ends with it.
    """
    path: list[Stretch] = []
    open_ = [_Visit(root, root.start_ns, root.end_ns)]
    while open_:
        visit = open_[-1]
        child = next((one for one in visit.children if one[1] <= visit.at_ns), None)
        begin = child[1] if child else visit.start_ns
        if begin < visit.at_ns:
            path.append(Stretch(visit.node, begin, visit.at_ns))
        if child:
            visit.at_ns = child[0]
            open_.append(_Visit(child[2], child[0], child[1]))
        else:
            open_.pop()
    return path[::-1]


class _Visit:
    """A span on the way back through it. children: those that are left, the last to end first, cut to the time of the span."""

    def __init__(self, node: Node, start_ns: int, end_ns: int):
        self.node, self.start_ns, self.at_ns = node, start_ns, end_ns
        cut = ((max(child.start_ns, start_ns), min(child.end_ns, end_ns), child) for child in node.children)
        self.children = iter(sorted((one for one in cut if one[0] < one[1]), key=lambda one: (-one[1], one[0])))
