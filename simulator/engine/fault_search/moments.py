"""Watches a running cluster for moments at which a fault is likely to matter, without knowing the protocol.

It reads only what is the same with and without a trace, however the run is cut into windows: a seed must replay.
"""

from collections import Counter, deque
from collections.abc import Callable, Iterable

from simulator.engine.actor import Node, clock_of
from simulator.engine.cluster import Cluster
from simulator.engine.rows import ACTION, MESSAGE, ROW, SIZE, START

RECENT_MESSAGES = 32

Transition = tuple[type[Node], tuple[str, ...], int, int]
"""The node's class, the fields that changed, and the kind and type of the event that changed them."""


class Observer:
    """Calls `notify(node, rare, unsaved)` after an event that changed a node, if either flag is set or `countdown` is 1.

    rare: this transition is new, or less frequent than the average one. An election is rare; a heartbeat is not.
    unsaved: a durable field has changed and is not on the disk, and no message is held back for it.
    countdown: falls by one with each change until it is 1. 0 turns it off.
    deliveries: the number of messages that have changed their receiver.
    """

    def __init__(self, cluster: Cluster, notify: Callable[[Node, bool, bool], None]) -> None:
        self.countdown = self.deliveries = 0
        self._cluster, self._notify = cluster, notify
        self._counts: dict[Transition, int] = {}
        self._durable: dict[Transition, list[str]] = {}
        self._total = self._operations = 0
        self._client_roles: set[str] = set()
        self._recent: deque[tuple[int, int]] = deque(maxlen=RECENT_MESSAGES)
        cluster.telling.observer = self._changed

    def stop(self) -> None:
        """Observe no more."""
        self._cluster.telling.observer = None

    def peers(self, node: Node) -> list[str]:
        """During `notify`: the sender of the message that `node` has handled, and the receivers of those that it has sent."""
        cluster = self._cluster
        own = (cluster.event - cluster.base) * SIZE
        *_, src, _dst, _kind, _fate, what = ROW.unpack_from(cluster.rows, own)
        indexes = [src] if what == MESSAGE else []
        for place in range(len(cluster.rows) - SIZE, own, -SIZE):
            _sent_ns, _at_ns, cause, _src, dst, _kind, _fate, what = ROW.unpack_from(cluster.rows, place)
            if cause != cluster.event:
                break
            if what == MESSAGE:
                indexes.append(dst)
        return [cluster.ordered[index].id for index in indexes if index != node.index]

    def receivers(self, node: str) -> set[str]:
        """The nodes that `node` has sent a message to. That a link exists says nothing: a gauge may have created it."""
        return {dst for dst, link in self._cluster.nodes[node].links.items() if link.ways}

    def servers(self, nodes: list[str]) -> list[str]:
        """`nodes` without the clients of a replicated service. Clients are the nodes of a role that has invoked an operation.

        The only node of its role is not a client, since it may be a coordinator. And if no other role has several nodes, the clients
        are what is distributed, as with a lock, so none is left out.
        """
        cluster = self._cluster
        if len(cluster.operations) > self._operations:
            ids = dict.fromkeys(operation.client for operation in cluster.operations[self._operations :])
            callers = [cluster.nodes[id] for id in ids]
            self._client_roles.update(node.role for node in callers if len(cluster.playing[node.role]) > 1)
            self._operations = len(cluster.operations)
        if not any(len(members) > 1 for role, members in cluster.playing.items() if role not in self._client_roles):
            return nodes
        return [id for id in nodes if cluster.nodes[id].role not in self._client_roles]

    def timeouts_ns(self, nodes: Iterable[str]) -> list[int]:
        """For each name of a timer that is pending at one of `nodes`, the time until the last such timer expires."""
        latest: dict[str, int] = {}
        for node in (self._cluster.nodes[id] for id in nodes):
            now_ns = clock_of(node)
            for key, timer in node.timers.items():
                latest[key[0]] = max(latest.get(key[0], 0), timer.due_ns - now_ns)
        return [left_ns for left_ns in latest.values() if left_ns > 0]

    def hubs(self) -> list[str]:
        """The nodes that have recently used the most links. In most protocols that is the leader or the coordinator."""
        links = Counter(index for link in dict.fromkeys(self._recent) for index in link)
        most = max(links.values(), default=0)
        return [self._cluster.ordered[index].id for index, count in links.items() if count == most]

    def _changed(self, node: Node, names: tuple[str, ...]) -> None:
        cluster, counts = self._cluster, self._counts
        _sent_ns, _at_ns, _cause, src, dst, kind, _fate, what = ROW.unpack_from(cluster.rows, (cluster.event - cluster.base) * SIZE)
        if what == MESSAGE:
            self.deliveries += 1
            self._recent.append((src, dst))
        elif what == ACTION:
            return
        transition = (node.__class__, names, kind, what)
        count = counts[transition] = counts.get(transition, 0) + 1
        self._total += 1
        if count == 1:
            self._durable[transition] = [name for name in names if name in type(node).durable and what != START]
        rare = count == 1 or count * len(counts) <= self._total
        unsaved = False
        for name in self._durable[transition]:
            try:
                differs = bool(node.disk.holds.get(name) != node.__dict__[name])
            except Exception:  # a custom node's __eq__ may not expect None, and an array has no truth value
                differs = node.disk.holds.get(name) is not node.__dict__[name]
            if differs and not node.disk.outbox:
                unsaved = True
        if rare or unsaved or self.countdown == 1:
            self._notify(node, rare, unsaved)
        if self.countdown > 1:
            self.countdown -= 1
