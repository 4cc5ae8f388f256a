"""Splits traces into visits: one service's work, synchronous calls and asynchronous calls for one request."""

import re
from bisect import bisect_left
from collections import defaultdict
from collections.abc import Hashable, Iterable
from dataclasses import dataclass, field
from itertools import count
from typing import NamedTuple

from simulator.importers.diagram.kinds import ComponentKind
from simulator.importers.traces.names import EndpointKey, Names
from simulator.importers.traces.redaction import Redaction
from simulator.importers.traces.span import Origin
from simulator.importers.traces.timing import Interval, free
from simulator.importers.traces.trees import Node, subtree

_ACQUISITION = re.compile(r"(?:[\w-]+[.:])*(?:connect|get_?connection|acquire(?:_?connection)?)", re.I)
"""The names of client spans that only get a connection, such as pg-pool.connect. They are the caller's waiting, and not a query."""
_HELD = "\0holding "
_UNKNOWN_ORIGIN = Origin()


class Activity(NamedTuple):
    """A call to the endpoint `key`, or local work, whose key has an empty service.

    network_ns: the part of a call that was not spent at the server; -1 if only one side was recorded.
    callee: the index of the call's visit among those of `key`.
    """

    start_ns: int
    end_ns: int
    key: EndpointKey
    network_ns: int = -1
    callee: int = 0


def held_key(service: str) -> EndpointKey:
    """The key of the work that a request does while it keeps a connection to `service`."""
    return "", _HELD + service


def held_service(key: EndpointKey) -> str:
    """The reverse of `held_key`; empty for any other key."""
    return key[1].removeprefix(_HELD) if not key[0] and key[1].startswith(_HELD) else ""


@dataclass(slots=True, eq=False)
class Visit:
    """One request to an endpoint. is_root: no other span caused it. async_calls: the calls that it did not wait for.

    Times are on the clock of its trace's root. offset_ns: what has to be added to get those of its own process.
    is_peer: it is known only from its caller's span.
    """

    start_ns: int
    end_ns: int
    is_root: bool = False
    work: list[Activity] = field(default_factory=list)
    calls: list[Activity] = field(default_factory=list)
    async_calls: list[Activity] = field(default_factory=list)
    sampling: float = 0.0
    pending_spans: list[Node] = field(default_factory=list)
    """Asynchronous spans that have not been resolved into `async_calls` yet."""
    origin: Origin = _UNKNOWN_ORIGIN
    offset_ns: int = 0
    subject: int = 0
    is_peer: bool = False


class Visits:
    """The visits to each endpoint. `kinds` classifies the components that appear only in their callers' spans."""

    def __init__(self, roots: Iterable[Node]):
        self.of: dict[EndpointKey, list[Visit]] = {}
        self.kinds: dict[str, ComponentKind] = {}
        nodes = [node for root in roots for node in subtree(root)]
        self._redaction = Redaction([node.span for node in nodes])
        self._names = Names()
        self._inferred: dict[EndpointKey, list[Visit]] = {}
        self._unresolved: list[Visit] = []
        self._keys: dict[Node, EndpointKey] = {}
        self._endpoints: dict[Hashable, EndpointKey] = {}
        entries = [node for node in nodes if node.parent is None or node.remote or (node.detached and not self._is_async_call(node))]
        self._instrumented = {node.span.service for node in entries}
        numbers: defaultdict[EndpointKey, count[int]] = defaultdict(count)
        self._numbers = {node: next(numbers[self._key(node)]) for node in entries}
        for node in entries:
            self.of.setdefault(self._key(node), []).append(self._visit(node))
        while self._unresolved:
            self._name(self._unresolved.pop())
        for key, visits in self._inferred.items():
            self.of.setdefault(key, []).extend(reversed(visits))  # their calls index them from the end
        self.kinds = {service: kind for service, kind in self.kinds.items() if service not in self._instrumented}

    def _key(self, node: Node) -> EndpointKey:
        if node not in self._keys:
            self._keys[node] = self._name_endpoint(node.span.service, "service", node)
        return self._keys[node]

    def _name_endpoint(self, service: str, kind: ComponentKind, node: Node) -> EndpointKey:
        """The operations of a database, cache or broker tell reads from writes, and appear in no scenario."""
        span, is_external = node.span, self._is_external(node)
        signs = service, kind, is_external, span.operation, span.route, span.template, span.peer
        if signs not in self._endpoints:
            _service, name = self._names.key(service, span._replace(operation=self._redaction.hide_peer(span)), is_external)
            has_endpoints = kind in ("service", "proxy") or service in self._instrumented
            self._endpoints[signs] = service, self._redaction.hide_data(name) if has_endpoints else name
        return self._endpoints[signs]

    def _is_external(self, node: Node) -> bool:
        """Whether the span is a call to an unknown host, or to a service without spans."""
        peer = node.span.peer
        if node.span.kind not in ("client", "producer") or node.calls_remote:
            return False
        if peer is None:
            return node.span.kind == "client"
        return peer.kind in ("service", "proxy") and peer.name not in self._instrumented

    def _is_call(self, node: Node) -> bool:
        """Whether the span is a call with a known callee."""
        span = node.span
        if span.peer and span.peer.kind in ("store", "cache") and not node.calls_remote and _ACQUISITION.fullmatch(span.operation):
            return False
        return span.kind in ("client", "producer") and (node.calls_remote or span.peer is not None)

    def _is_async_call(self, node: Node) -> bool:
        """Whether the span is an asynchronous call, as opposed to local background work."""
        return node.detached and not node.remote and self._is_call(node)

    def _visit(self, entry: Node) -> Visit:
        """The visit that starts at `entry`, covering all of its descendants in the same service."""
        visit = Visit(entry.start_ns, entry.end_ns, entry.parent is None and not entry.linked, sampling=entry.span.sampling)
        visit.origin, visit.offset_ns, visit.subject = entry.span.origin, entry.span.start_ns - entry.start_ns, entry.span.subject
        self._unresolved.append(visit)
        pending = [(entry, entry.start_ns, entry.end_ns)]
        while pending:
            node, start, end = pending.pop()
            if self._is_call(node):
                self._call(node, start, end, visit)
            else:
                pending += self._within(node, start, end, visit)
        return visit

    def _within(self, node: Node, start: int, end: int, visit: Visit) -> list[tuple[Node, int, int]]:
        """Record the self time and remote calls of `node` within [start, end]. Returns its local children, clipped to that interval."""
        visit.pending_spans += node.followers
        inner, taken = [], []
        for child in node.children:
            if child.detached:
                visit.pending_spans.append(child)
                continue
            begin, stop = _inside(child, start, end)
            taken.append((begin, stop))
            if child.remote:
                visit.calls.append(Activity(begin, stop, self._key(child), callee=self._numbers[child]))
            else:
                inner.append((child, begin, stop))
        name = self._names.key("", node.span)
        for begin, stop in free(start, end, taken):
            visit.work.append(Activity(begin, stop, name))
        return inner

    def _call(self, node: Node, start: int, end: int, visit: Visit) -> None:
        """Record the calls that a client span represents."""
        inside, pending = Visit(start, end), [(node, start, end)]
        while pending:
            pending += self._within(*pending.pop(), inside)
        if inside.calls:
            visit.calls += _with_network(inside)
            visit.pending_spans += inside.pending_spans
        elif node.span.peer:
            name, kind = self._redaction.name_peer(node.span.peer), node.span.peer.kind
            if name == node.span.service and kind in ("store", "cache"):  # a database or keyspace is often named after its service
                name = f"{name}-{'db' if kind == 'store' else kind}"
            self.kinds[name] = kind
            key = self._name_endpoint(name, kind, node)
            peer_visit = Visit(start, end, work=[Activity(start, end, ("", key[1]))], pending_spans=inside.pending_spans)
            peer_visit.offset_ns, peer_visit.subject = node.span.start_ns - node.start_ns, node.span.subject
            peer_visit.is_peer = True
            self._inferred.setdefault(key, []).append(peer_visit)
            self._unresolved.append(peer_visit)
            visit.calls.append(Activity(start, end, key, callee=-len(self._inferred[key])))

    def _name(self, visit: Visit) -> None:
        """Resolve the asynchronous spans of `visit` to endpoints."""
        while visit.pending_spans:
            node = visit.pending_spans.pop()
            if self._is_async_call(node):
                sent = Visit(node.start_ns, node.end_ns)
                self._call(node, node.start_ns, node.end_ns, sent)
                visit.async_calls += sent.calls
                visit.pending_spans += sent.pending_spans
            else:
                visit.async_calls.append(Activity(node.start_ns, node.end_ns, self._key(node), callee=self._numbers[node]))


def _inside(child: Node, start: int, end: int) -> Interval:
    """The interval of `child`, clipped to its parent's. A remote child is shifted instead if it fits."""
    duration = child.end_ns - child.start_ns
    if child.remote and duration <= end - start:
        begin = min(max(child.start_ns, start), end - duration)
        return begin, begin + duration
    begin = min(max(child.start_ns, start), end)
    return begin, max(begin, min(child.end_ns, end))


def _with_network(client: Visit) -> list[Activity]:
    """The calls of a client span. Client self time counts as network time of the next call, or of the last call if none follows."""
    calls = sorted(client.calls)
    starts, ends = [call.start_ns for call in calls], [call.end_ns for call in calls]
    last = ends.index(max(ends))
    sent, networks = starts.copy(), [0] * len(calls)
    for idle in client.work:
        at = bisect_left(starts, idle.start_ns)
        at = at if at < len(calls) else last
        networks[at] += idle.end_ns - idle.start_ns
        sent[at], ends[at] = min(sent[at], idle.start_ns), max(ends[at], idle.end_ns)
    return [Activity(sent[at], ends[at], call.key, networks[at], call.callee) for at, call in enumerate(calls)]
