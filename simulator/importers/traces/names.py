"""Normalises endpoint names, so that GET /orders/123 and GET /orders/124 are the same endpoint."""

import re
from functools import lru_cache
from itertools import takewhile

from simulator.importers.path_ids import OTHER, without_ids
from simulator.importers.traces.credentials import is_rpc, without_credentials
from simulator.importers.traces.span import Span

EndpointKey = tuple[str, str]
"""(service, endpoint name)."""

MAX_ENDPOINTS = 100
"""The number of distinct endpoints per service, in order of appearance. All further ones become OTHER."""

_BARE = re.compile(r"(?:HTTP[\d\W]*)?(GET|HEAD|POST|PUT|PATCH|DELETE|OPTIONS)(?: HTTP)?", re.I)
_METHOD = re.compile(r"(?:HTTP[\d\W]*)?(GET|HEAD|POST|PUT|PATCH|DELETE|OPTIONS)[\s:]", re.I)
_HOST = re.compile(r"https?://[^/\s?]*")
_QUERY = re.compile(r"(?<!\S)([^\s/]*+/[^\s?#;]*+)[?#;]\S*")
_WORD = re.compile(r"(?<![\w{./-])(?:\d{2,}|[0-9a-f]{8}-[0-9a-f-]{27}|(?=[a-f]*\d)[0-9a-f]{8,})(?![\w./-])", re.I)
"""An ID that is a separate word rather than part of a path."""


class Names:
    """The endpoints seen so far."""

    def __init__(self) -> None:
        self._known: dict[str, set[str]] = {}

    def key(self, service: str, span: Span, is_external: bool = False) -> EndpointKey:
        """The endpoint of `service` that `span` belongs to. is_external: the span is a call to a service that has no spans."""
        name = external_endpoint(span.operation, span.template) if is_external else endpoint(span.operation, span.route)
        known = self._known.setdefault(service, set())
        if len(known) < MAX_ENDPOINTS:
            known.add(name)
        return service, name if name in known else OTHER


@lru_cache(maxsize=10_000)
def endpoint(operation: str, route: str = "") -> str:
    """`operation` without IDs and credentials. A bare HTTP method is followed by the route."""
    method = _BARE.fullmatch(operation.strip())
    shown = f"{method[1].upper()} {route}" if method else operation
    shown = shown[:1000] if shown.isprintable() else "".join(filter(str.isprintable, shown[:1000]))
    path = _QUERY.sub(r"\1", _HOST.sub("", shown))
    return without_ids(_WORD.sub("{id}", without_credentials(path)))[:200].strip() or "-"


@lru_cache(maxsize=10_000)
def external_endpoint(operation: str, template: str = "") -> str:
    """Like `endpoint`, but with the route template or no path at all: the path of a webhook is its credential."""
    name = operation.strip()
    if method := _BARE.fullmatch(name) or (("/" in name or template) and _METHOD.match(name)):
        return endpoint(method[1], template)
    if is_rpc(name):
        return endpoint(name)
    return endpoint(" ".join([*takewhile(lambda word: "/" not in word and "?" not in word, name.split()), template]))
