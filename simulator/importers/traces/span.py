"""A span: what one service did for one request, whatever tool wrote it down."""

from typing import Literal, NamedTuple

from simulator.importers.diagram.kinds import PartKind

SpanKind = Literal["client", "server", "producer", "consumer", "internal"]


class Peer(NamedTuple):
    """Whom a span called, as its own service tells it: a store or a queue has no spans of its own."""

    name: str
    kind: PartKind


class Span(NamedTuple):
    """Ids are in lower-case hex, without zeros before; `parent` is empty at a root. Times are those of the service's own clock.

    links: (trace, id) of the spans that it follows without being waited for; its parent among them if it only follows that.
    route: the path of an HTTP request, for spans that are called by their method alone.
    """

    trace: str
    id: str
    parent: str
    service: str
    operation: str
    kind: SpanKind
    start_ns: int
    end_ns: int
    failed: bool
    links: tuple[tuple[str, str], ...] = ()
    route: str = ""
    peer: Peer | None = None
