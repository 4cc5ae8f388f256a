"""Names endpoints, so that GET /orders/123 and GET /orders/124 are one."""

import re
from functools import lru_cache

from simulator.importers.logs.endpoints import OTHER, without_ids
from simulator.importers.traces.span import Span

Place = tuple[str, str]
"""A service and one of its endpoints."""

ENDPOINTS_AT_MOST = 100
"""So many endpoints of a service are told apart, in the order in which they come; all others are OTHER."""

_BARE = re.compile(r"(?:HTTP[\d\W]*)?(GET|HEAD|POST|PUT|PATCH|DELETE|OPTIONS)(?: HTTP)?", re.I)
_HOST = re.compile(r"https?://[^/\s?]*")
_QUERY = re.compile(r"(?<!\S)([^\s/]*+/[^\s?#;]*+)[?#;]\S*")
_WORD = re.compile(r"(?<![\w{./-])(?:\d{2,}|[0-9a-f]{8}-[0-9a-f-]{27}|(?=[a-f]*\d)[0-9a-f]{8,})(?![\w./-])", re.I)
"""An id that is a word of its own, not a part of a path."""


class Names:
    """The endpoints met so far."""

    def __init__(self) -> None:
        self._known: dict[str, set[str]] = {}

    def place(self, service: str, span: Span) -> Place:
        """Where a request arrives that is written down as `span`."""
        name, known = endpoint(span.operation, span.route), self._known.setdefault(service, set())
        if len(known) < ENDPOINTS_AT_MOST:
            known.add(name)
        return service, name if name in known else OTHER


@lru_cache(maxsize=10_000)
def endpoint(operation: str, route: str = "") -> str:
    """`operation` without ids; where it is no more than a method, with the path that was asked for."""
    method = _BARE.fullmatch(operation.strip())
    shown = f"{method[1].upper()} {route}" if method else operation
    shown = shown[:1000] if shown.isprintable() else "".join(filter(str.isprintable, shown[:1000]))
    path = _QUERY.sub(r"\1", _HOST.sub("", shown))
    return without_ids(_WORD.sub("{id}", path))[:200].strip() or "-"
