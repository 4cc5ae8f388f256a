"""Sends messages through the engine's network, and counts them as Maelstrom does."""

from collections.abc import Callable
from typing import cast

from simulator.engine.actor import Node
from simulator.engine.clock import S
from simulator.engine.cluster import Cluster
from simulator.maelstrom.config import SERVER, SERVICES, Config
from simulator.maelstrom.endpoints import Endpoint
from simulator.maelstrom.messages import MAX_KINDS, Message, classify, envelope, message_class, shown
from simulator.maelstrom.values import EXACT_IN_JAVASCRIPT, Json


class Post:
    """`kinds` lists the message classes in the order in which they appeared. It is the `messages` of the run's own System."""

    def __init__(self, cluster: Cluster[Config], keep: bool) -> None:
        self.cluster, self._keep = cluster, keep
        self.kinds = cast(list[type[Message]], cluster.facts.actors.messages)
        self.client_messages = self.server_messages = self.peer_messages = 0
        self.received = {"clients": 0, "servers": 0}
        self._classes: dict[tuple[str, tuple[str, ...]], tuple[type[Message], tuple[str, ...]]] = {}
        self._other = self._declare(message_class("message", ("body",)))
        for node in cluster.of(SERVER):  # in Maelstrom, a node's messages to itself have latency too
            link = cluster.link(node, node.id)
            link.delay, link.fixed_ns = link.network.delay, None

    def send(self, sender: Node[Config], src: str, dest: str, body: Json, wire: bytes = b"") -> None:
        """Send `body` from `sender`, which may claim to be another `src`."""
        if src[0] == "c" or dest[0] == "c":
            self.client_messages += 1
        else:
            self.server_messages += 1
            self.peer_messages += src != dest and src not in SERVICES and dest not in SERVICES
        kind, values = self._described(body) if self._keep else (self._other, ())
        Node.send(sender, dest, envelope(src, dest, body, wire, kind, values))

    def at(self, at_ns: int, run: Callable[[], None]) -> None:
        """Call `run` at `at_ns`, as an event without a cause.

        The engine keeps every row from the oldest pending one on, so a long wait is split up.
        """
        cluster = self.cluster
        cause, cluster.event = cluster.event, -1
        if at_ns - cluster.now_ns > S:
            cluster.later(cluster.now_ns + S, lambda: self.at(at_ns, run))
        else:
            cluster.later(at_ns, run)
        cluster.event = cause

    def _deliver(self, node: Endpoint, message: Message, sender: str) -> None:
        self.received["clients" if message.src[0] == "c" or message.dest[0] == "c" else "servers"] += 1
        node.on_message(message, sender)

    def _described(self, body: Json) -> tuple[type[Message], tuple[object, ...]]:
        form = classify(body)
        if form is not None and form not in self._classes and len(self.kinds) < MAX_KINDS:
            self._classes[form] = self._declare(message_class(*form)), form[1]
        if form is None or form not in self._classes or not isinstance(body, dict):
            return self._other, (shown(body),)
        kind, fields = self._classes[form]
        values = map(body.__getitem__, fields)
        return kind, tuple([value if type(value) is int and abs(value) <= EXACT_IN_JAVASCRIPT else shown(value) for value in values])

    def _declare(self, kind: type[Message]) -> type[Message]:
        number = self.cluster.message_kinds[kind] = len(self.kinds)
        self.kinds.append(kind)
        for handlers in self.cluster.kinds_of.values():
            handlers[kind] = number, self._deliver
        return kind
