"""Extracts the error status, route, peer and origin from span attributes."""

import re
from collections.abc import Mapping
from contextlib import suppress
from functools import lru_cache
from typing import NamedTuple
from zlib import crc32

from simulator.importers.diagram.kinds import ComponentKind, kind_by_name, kind_of
from simulator.importers.encoding import storable
from simulator.importers.traces.fields import scalar
from simulator.importers.traces.options import MIN_SAMPLING_RATE
from simulator.importers.traces.span import Origin, Peer, SpanKind

_FAILED = ("error", "otel.status_code", "status.code")
_STATUS = ("http.status_code", "http.response.status_code")
_ROUTE = ("http.route", "http.target", "url.path", "http.path", "http.url", "url.full")
_TEMPLATE = ("url.template", "http.route")
_SERVICE = ("service.peer.name", "peer.service")
_NAMED = (*_SERVICE, "server.address", "net.peer.name", "http.url", "url.full", "peer.hostname")
_SYSTEMS: dict[str, ComponentKind] = {"db.system.name": "store", "db.system": "store", "db.type": "store", "messaging.system": "queue"}
_QUERIES = {"cassandra.query": "cassandra", "mongodb.command": "mongodb", "sql.query": "database"}
"""Zipkin's instrumentation names no system, but has a tag for each."""
_STRUCTURE = ("service.name", "span.kind", "lc", "sa", "ca", "ma")
_SAMPLING = ("sampler.type", "sampler.param", "w3c.tracestate")
_PROCESS = ("service.instance.id", "process.pid", "client-uuid")
_MACHINE = ("k8s.pod.uid", "k8s.pod.name", "container.id", "faas.instance", "host.name", "hostname", "host.id", "ip", "ipv4", "ipv6")
_LANGUAGE, _SINGLE_CORE = "telemetry.sdk.language", ("python", "ruby", "nodejs", "php")
_PORT = ("server.port", "net.host.port")
_SUBJECT = ("db.query.text", "db.statement", "http.target", "url.path", "url.query", "http.path", "http.url", "url.full")

PURPOSES = {
    **dict.fromkeys((*_FAILED, *_STATUS), "status"),
    **dict.fromkeys((*_NAMED, *_SYSTEMS, *_QUERIES), "peer"),
    **dict.fromkeys((*_ROUTE, *_TEMPLATE, *_SUBJECT), "route"),
    **dict.fromkeys((*_PROCESS, *_MACHINE, *_PORT), "instance"),
    _LANGUAGE: "language",
    **dict.fromkeys(_STRUCTURE, "structure"),
    **dict.fromkeys(_SAMPLING, "sampling"),
}
"""What each attribute is read for."""

READ = frozenset(PURPOSES)
"""The names of all attributes that any reader uses."""

_HOST = re.compile(r"(?:\w+://)?(?:[^/?#]*@)?([^/:?,]+)")
_PATH = re.compile(r"(?:\w+://[^/?]*)?([^?#]*)")
_NO_NAME = re.compile(r"[\d.]+|localhost|[^\[\]]*+[\[\]].*|", re.S)
_THRESHOLD = re.compile(r"(?:^|,)\s*ot=(?:[^,;]*;)*?(?:th:([0-9a-f]{1,14})|p:(\d\d?))\s*(?:[,;]|$)", re.I)
"""OpenTelemetry's entry of a W3C tracestate: a rejection threshold, or in its earlier form the exponent of a power of 1/2."""
_KINDS: dict[str, SpanKind] = {
    "client": "client",
    "server": "server",
    "producer": "producer",
    "consumer": "consumer",
    "2": "server",
    "3": "client",
    "4": "producer",
    "5": "consumer",
}

Stated = tuple[str, Peer | None, float, str, Origin, int]
"""The fields of a Span from `route` on."""
_Names = tuple[str, ...]


class _Present(NamedTuple):
    """The names of each group that a span has."""

    route: _Names
    template: _Names
    port: _Names
    subject: _Names
    sampling: _Names
    systems: _Names
    queries: _Names
    named: _Names


def read_attributes(kind: SpanKind, tags: Mapping[str, object], process: Origin, trace_state: object = "") -> Stated:
    """What the attributes {name: value} of a span state."""
    present = _find_present(tuple(tags))
    port = _first(tags, present.port) if kind == "server" else ""
    statement_or_url = "".join([scalar(tags[name]) for name in present.subject])
    return (
        _path_of(_first(tags, present.route)),
        _peer(tags, present) if kind in ("client", "producer") else None,
        _sampling(tags, trace_state) if trace_state or present.sampling else 0.0,
        _path_of(_first(tags, present.template)),
        _at_port(process, port) if port else process,
        crc32(statement_or_url.encode(errors="replace")),
    )


@lru_cache(maxsize=1000)
def _find_present(names: _Names) -> _Present:
    """An export has few combinations of names, and each has few of those that are known."""
    known = _ROUTE, _TEMPLATE, _PORT, _SUBJECT, _SAMPLING, _SYSTEMS, _QUERIES, _NAMED
    return _Present(*(tuple(name for name in group if name in names) for group in known))


def _sampling(tags: Mapping[str, object], trace_state: object) -> float:
    """The sampling probability in a tracestate or in Jaeger's sampler tags; 0 if there is none, as with a rate-limiting sampler."""
    probability, sampler = 0.0, scalar(tags.get("sampler.type")).lower()
    if match := _THRESHOLD.search(scalar(trace_state or tags.get("w3c.tracestate"))):
        probability = 1 - int(match[1], 16) / 16 ** len(match[1]) if match[1] else 0.5 ** int(match[2])
    elif sampler in ("const", "probabilistic"):
        with suppress(ValueError):
            probability = float(scalar(tags.get("sampler.param")).lower().replace("true", "1"))
    return probability if MIN_SAMPLING_RATE <= probability <= 1 else 0.0


def process_of(resource: Mapping[str, object]) -> Origin:
    """The process that resource attributes, Jaeger's process tags or Zipkin's local endpoint describe."""
    names = [scalar(resource[name]) for name in _PROCESS if name in resource]
    return _name_process(_first(resource, _MACHINE), scalar(resource.get(_LANGUAGE)), *names)


@lru_cache(maxsize=1000)
def _name_process(host: str, language: str, *names: str) -> Origin:
    is_single_core = any(names) and language in _SINGLE_CORE  # without a name, it may be several processes
    return Origin(" ".join(filter(None, (host, *names))), host, is_single_core=is_single_core)


@lru_cache(maxsize=10_000)
def _at_port(process: Origin, port: str) -> Origin:
    return process._replace(port=port)


def span_kind(value: object) -> SpanKind:
    """Parse a span kind: a name in any case (including SPAN_KIND_SERVER) or OpenTelemetry's number."""
    return _KINDS.get(str(value).lower().removeprefix("span_kind_").removesuffix(".0"), "internal")


def has_failed(tags: Mapping[str, object]) -> bool:
    """Whether the attributes of a span state an error."""
    for name in _FAILED:
        if name in tags and str(tags[name]).lower() not in ("false", "unset", "ok", "0", "1"):
            return True
    return "5" in [str(tags[name])[:1] for name in _STATUS if name in tags]


def _first(tags: Mapping[str, object], names: tuple[str, ...]) -> str:
    for name in names:
        if name in tags and (value := tags[name]):
            return scalar(value)
    return ""


@lru_cache(maxsize=10_000)
def _path_of(url: str) -> str:
    path = _PATH.match(url)
    return path[1] if path else ""


def _peer(tags: Mapping[str, object], present: _Present) -> Peer | None:
    """The peer, by host name or else by system: a database reached by IP address is called "postgresql"."""
    stated = [(scalar(tags[name]), _SYSTEMS[name]) for name in present.systems if tags[name]]
    system, kind = stated[0] if stated else ("", None)
    if not system and present.queries:
        system, kind = _QUERIES[present.queries[0]], "store"
    return _choose_peer(system, kind, tuple([(key, scalar(tags[key])) for key in present.named]))


@lru_cache(maxsize=1000)
def _choose_peer(system: str, kind: ComponentKind | None, names: tuple[tuple[str, str], ...]) -> Peer | None:
    hosts = ((_HOST.match(text), key not in _SERVICE) for key, text in names)
    name, is_host = next(((host[1], is_host) for host, is_host in hosts if host and not _NO_NAME.fullmatch(host[1])), (system, False))
    if not name:
        return None
    known = kind_of(system or name)
    return Peer(storable(name), known if known != "service" else kind or kind_by_name(name), is_host)
