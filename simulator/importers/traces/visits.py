"""Splits traces into visits: one service's work, synchronous calls and asynchronous calls for one request."""

from bisect import bisect_left
from collections.abc import Iterable
from dataclasses import dataclass, field
from typing import NamedTuple

from simulator.importers.diagram.kinds import PartKind
from simulator.importers.traces.names import Names, Place
from simulator.importers.traces.timing import Interval, free
from simulator.importers.traces.trees import Node, below


class Doing(NamedTuple):
    """A call to the endpoint `key`, or local work, whose key has an empty service.

    network_ns: the part of a call that was not spent at the server; -1 if only one side was recorded.
    """

    start_ns: int
    end_ns: int
    place: Place
    network_ns: int = -1


@dataclass(slots=True)
class Visit:
    """One request to an endpoint. is_root: no other span caused it. async_calls: the endpoints that it triggered without waiting."""

    start_ns: int
    end_ns: int
    began: bool = False
    failed: bool = False
    work: list[Doing] = field(default_factory=list)
    calls: list[Doing] = field(default_factory=list)
    later: list[Place] = field(default_factory=list)
    left: list[Node] = field(default_factory=list)
    """Asynchronous spans that have not been resolved into `async_calls` yet."""


class Visits:
    """The visits to each endpoint. `kinds` classifies the components that appear only in their callers' spans."""

    def __init__(self, roots: Iterable[Node], peers: bool):
        self.of: dict[Place, list[Visit]] = {}
        self.kinds: dict[str, PartKind] = {}
        self._names, self._peers = Names(), peers
        self._guessed: dict[Place, list[Visit]] = {}
        self._unnamed: list[Visit] = []
        self._places: dict[Node, Place] = {}
        for root in roots:
            for node in below(root):
                if node is root or node.remote or (node.detached and not self._is_sent(node)):
                    self.of.setdefault(self._place(node), []).append(self._visit(node))
        while self._unnamed:
            self._name(self._unnamed.pop())
        measured = {service for service, _name in self.of}
        for place, visits in self._guessed.items():
            self.of.setdefault(place, visits)
        self.kinds = {service: kind for service, kind in self.kinds.items() if service not in measured}

    def _place(self, node: Node) -> Place:
        if node not in self._places:
            self._places[node] = self._names.place(node.span.service, node.span)
        return self._places[node]

    def _calls(self, node: Node) -> bool:
        """Whether the span is a call with a known callee."""
        return node.span.kind in ("client", "producer") and (node.reaches or (self._peers and node.span.peer is not None))

    def _is_sent(self, node: Node) -> bool:
        """Whether the span is an asynchronous call, as opposed to local background work."""
        return node.detached and not node.remote and self._calls(node)

    def _visit(self, entry: Node) -> Visit:
        """The visit that starts at `entry`, covering all of its descendants in the same service."""
        visit = Visit(entry.start_ns, entry.end_ns, entry.parent is None and not entry.linked, entry.span.failed)
        self._unnamed.append(visit)
        ahead = [(entry, entry.start_ns, entry.end_ns)]
        while ahead:
            node, start, end = ahead.pop()
            if self._calls(node):
                self._call(node, start, end, visit)
            else:
                ahead += self._within(node, start, end, visit)
        return visit

    def _within(self, node: Node, start: int, end: int, visit: Visit) -> list[tuple[Node, int, int]]:
        """Record the self time and remote calls of `node` within [start, end]. Returns its local children, clipped to that interval."""
        visit.left += node.followers
        inner, taken = [], []
        for child in node.children:
            if child.detached:
                visit.left.append(child)
                continue
            begin, stop = _inside(child, start, end)
            taken.append((begin, stop))
            if child.remote:
                visit.calls.append(Doing(begin, stop, self._place(child)))
            else:
                inner.append((child, begin, stop))
        name = self._names.place("", node.span)
        visit.work += [Doing(*own, name) for own in free(start, end, taken)]
        return inner

    def _call(self, node: Node, start: int, end: int, visit: Visit) -> None:
        """Record the calls that a client span represents."""
        inside, ahead = Visit(start, end), [(node, start, end)]
        while ahead:
            ahead += self._within(*ahead.pop(), inside)
        if inside.calls:
            visit.calls += _with_network(inside)
            visit.left += inside.left
        elif node.span.peer:
            self.kinds[node.span.peer.name] = node.span.peer.kind
            place = self._names.place(node.span.peer.name, node.span)
            visit.calls.append(Doing(start, end, place))
            there = Visit(start, end, failed=node.span.failed, work=[Doing(start, end, ("", place[1]))], left=inside.left)
            self._guessed.setdefault(place, []).append(there)
            self._unnamed.append(there)

    def _name(self, visit: Visit) -> None:
        """Resolve the asynchronous spans of `visit` to endpoints."""
        while visit.left:
            node = visit.left.pop()
            if self._is_sent(node):
                sent = Visit(node.start_ns, node.end_ns)
                self._call(node, node.start_ns, node.end_ns, sent)
                visit.later += [call.place for call in sent.calls]
                visit.left += sent.left
            else:
                visit.later.append(self._place(node))


def _inside(child: Node, start: int, end: int) -> Interval:
    """The interval of `child`, clipped to its parent's. A remote child is shifted instead if it fits."""
    lasted = child.end_ns - child.start_ns
    if child.remote and lasted <= end - start:
        begin = min(max(child.start_ns, start), end - lasted)
        return begin, begin + lasted
    begin = min(max(child.start_ns, start), end)
    return begin, max(begin, min(child.end_ns, end))


def _with_network(client: Visit) -> list[Doing]:
    """The calls of a client span. Client self time counts as network time of the next call, or of the last call if none follows."""
    calls = sorted(client.calls)
    starts, networks = [call.start_ns for call in calls], [0] * len(calls)
    last = max(range(len(calls)), key=lambda at: calls[at].end_ns)
    for idle in client.work:
        at = bisect_left(starts, idle.start_ns)
        at = at if at < len(calls) else last
        networks[at] += idle.end_ns - idle.start_ns
        calls[at] = Doing(min(calls[at].start_ns, idle.start_ns), max(calls[at].end_ns, idle.end_ns), calls[at].place)
    return [Doing(call.start_ns, call.end_ns, call.place, network) for call, network in zip(calls, networks, strict=True)]
