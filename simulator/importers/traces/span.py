"""A tool-independent span: the work of one service for one request."""

from typing import Literal, NamedTuple

from simulator.importers.diagram.kinds import ComponentKind

SpanKind = Literal["client", "server", "producer", "consumer", "internal"]


class Peer(NamedTuple):
    """The callee of a span as its caller reports it. Databases and queues have no spans of their own.

    is_host: the name comes from an address, and is not that of a service or a system.
    """

    name: str
    kind: ComponentKind
    is_host: bool = False


class Origin(NamedTuple):
    """Where a span was recorded, as far as its attributes say. port: the one at which a server span's request arrived.

    is_single_core: the process runs its code on one core at a time, because of a global interpreter lock or an event loop.
    """

    process: str = ""
    host: str = ""
    port: str = ""
    is_single_core: bool = False


class Span(NamedTuple):
    """A span. IDs are lower-case hex without leading zeros, and `parent` is empty at a root. Times are on the service's own clock.

    links: (trace, id) of the spans that caused it without waiting for it, including the parent if that is such a span.
    route: the HTTP path, for spans that are named only after their method.
    sampling: the probability with which its trace was sampled; 0 if the span does not state it.
    template: the route template, such as /users/{id}, if the span states one.
    subject: a checksum of its URL or its statement, which may identify a cache key; 0 if it has neither.
    """

    trace: str
    id: str
    parent: str
    service: str
    operation: str
    kind: SpanKind
    start_ns: int
    end_ns: int
    failed: bool = False
    links: tuple[tuple[str, str], ...] = ()
    route: str = ""
    peer: Peer | None = None
    sampling: float = 0.0
    template: str = ""
    origin: Origin = Origin()
    subject: int = 0
