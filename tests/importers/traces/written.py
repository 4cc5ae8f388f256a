"""Serializes the same spans in each tracing tool's export format."""

import base64
import json
from dataclasses import dataclass, field
from datetime import UTC, datetime
from io import BytesIO
from statistics import fmean

from simulator.importers.traces import call_graph, read_traces
from simulator.importers.traces.steps import Call, Parallel, Work

EPOCH_US = 1_760_000_000_123_457
KINDS = {"internal": 1, "server": 2, "client": 3, "producer": 4, "consumer": 5}


@dataclass
class Piece:
    """A span. Times are in microseconds from the start of its trace."""

    service: str
    name: str
    start: int
    end: int
    kind: str = "internal"
    failed: bool = False
    children: list["Piece"] = field(default_factory=list)
    id: int = 0
    trace: int = 0
    parent: "Piece | None" = None


def numbered(*roots: Piece) -> list[Piece]:
    """Flatten the span trees and assign ids. Each root is one trace."""
    found = []
    for trace, root in enumerate(roots, 1):
        ahead = [(root, None)]
        while ahead:
            piece, parent = ahead.pop()
            found.append(piece)
            piece.id, piece.trace, piece.parent = 0xABC0 + len(found), trace << 64, parent
            ahead += [(child, piece) for child in piece.children]
    return found


def jaeger(pieces: list[Piece]) -> str:
    """The format of Jaeger's "Download results" button."""
    traces = {}
    for piece in pieces:
        trace = traces.setdefault(piece.trace, {"traceID": f"{piece.trace:x}", "spans": [], "processes": {}, "warnings": None})
        trace["processes"][f"p-{piece.service}"] = {"serviceName": piece.service, "tags": []}
        parent = [{"refType": "CHILD_OF", "traceID": f"{piece.trace:x}", "spanID": f"{piece.parent.id:016x}"}] if piece.parent else []
        tags = [{"key": "span.kind", "type": "string", "value": piece.kind}, {"key": "hostname", "type": "string", "value": "h"}]
        trace["spans"].append(
            {
                "traceID": f"{piece.trace:x}",
                "spanID": f"{piece.id:016x}",
                "flags": 1,
                "operationName": piece.name,
                "references": parent,
                "startTime": EPOCH_US + piece.start,
                "duration": piece.end - piece.start,
                "processID": f"p-{piece.service}",
                "warnings": None,
                "tags": tags + [{"key": "error", "type": "bool", "value": True}] * piece.failed,
                "logs": [{"timestamp": 1, "fields": []}],
            }
        )
    return json.dumps({"data": list(traces.values()), "total": 0, "limit": 0, "offset": 0, "errors": None})


def jaeger_messages(pieces: list[Piece]) -> str:
    """The format Jaeger writes to a queue: its own messages as JSON, one per line."""
    lines = []
    for piece in pieces:
        moment = datetime.fromtimestamp((EPOCH_US + piece.start) // 10**6, UTC)
        ids = {"traceId": _base64(piece.trace, 16), "spanId": _base64(piece.id, 8)}
        tags = [{"key": "span.kind", "vStr": piece.kind}] + [{"key": "error", "vType": "BOOL", "vBool": True}] * piece.failed
        lines.append(
            json.dumps(
                ids
                | {
                    "operationName": piece.name,
                    "process": {"serviceName": piece.service},
                    "tags": tags,
                    "references": [{"traceId": ids["traceId"], "spanId": _base64(piece.parent.id, 8)}] if piece.parent else [],
                    "startTime": f"{moment:%Y-%m-%dT%H:%M:%S}.{(EPOCH_US + piece.start) % 10**6:06}Z",
                    "duration": f"{(piece.end - piece.start) / 1e6:.6f}s",
                }
            )
        )
    return "\n".join(lines)


def _base64(number: int, length: int) -> str:
    return base64.b64encode(number.to_bytes(length, "big")).decode()


def zipkin(pieces: list[Piece]) -> str:
    """Zipkin v2: a list of traces, as in the API's search response."""
    traces = {}
    for piece in pieces:
        span = {
            "traceId": f"{piece.trace:032x}",
            "id": f"{piece.id:016x}",
            "name": piece.name,
            "timestamp": EPOCH_US + piece.start,
            "duration": piece.end - piece.start,
            "localEndpoint": {"serviceName": piece.service},
        }
        span |= {"kind": piece.kind.upper()} if piece.kind != "internal" else {}
        span |= {"parentId": f"{piece.parent.id:016x}"} if piece.parent else {}
        span |= {"tags": {"error": "", "http.method": "GET"}} if piece.failed else {}
        traces.setdefault(piece.trace, []).append(span)
    return json.dumps(list(traces.values()))


def zipkin_shared(pieces: list[Piece]) -> str:
    """Zipkin v2 with shared spans: client and server use the same span id."""
    twins = {piece.id: piece.parent.id for piece in pieces if piece.kind == "server" and piece.parent and piece.parent.kind == "client"}
    traces = json.loads(zipkin(pieces))
    for span in (span for trace in traces for span in trace):
        own = int(span["id"], 16)
        if own in twins:
            span |= {"id": f"{twins[own]:016x}", "shared": True}
            span["parentId"] = next((other.get("parentId") for trace in traces for other in trace if other["id"] == span["id"]), None)
        elif "parentId" in span and int(span["parentId"], 16) in twins:
            span["parentId"] = f"{twins[int(span['parentId'], 16)]:016x}"
    return json.dumps(traces)


def zipkin_1(pieces: list[Piece]) -> str:
    """Zipkin v1: events are recorded as annotations."""
    marks = {"client": ("cs", "cr"), "server": ("sr", "ss"), "producer": ("ms",), "consumer": ("mr",)}
    spans = []
    for piece in pieces:
        endpoint = {"serviceName": piece.service, "ipv4": "10.0.0.1", "port": 80}
        moments = zip(marks.get(piece.kind, ()), (piece.start, piece.end), strict=False)
        spans.append(
            {
                "traceId": f"{piece.trace:032x}",
                "id": f"{piece.id:016x}",
                "name": piece.name,
                "timestamp": EPOCH_US + piece.start,
                "duration": piece.end - piece.start,
                "parentId": f"{piece.parent.id:016x}" if piece.parent else None,
                "annotations": [{"timestamp": EPOCH_US + moment, "value": mark, "endpoint": endpoint} for mark, moment in moments],
                "binaryAnnotations": [{"key": "lc", "value": "", "endpoint": endpoint}] * (piece.kind == "internal")
                + [{"key": "error", "value": "500", "endpoint": endpoint}] * piece.failed,
            }
        )
    return json.dumps(spans)


def otlp(pieces: list[Piece]) -> str:
    """One collector request per line, as the collector's file exporter writes them."""
    lines = []
    for service in dict.fromkeys(piece.service for piece in pieces):
        spans = [
            {
                "traceId": f"{piece.trace:032x}",
                "spanId": f"{piece.id:016x}",
                "parentSpanId": f"{piece.parent.id:016x}" if piece.parent else "",
                "name": piece.name,
                "kind": KINDS[piece.kind],
                "startTimeUnixNano": f"{EPOCH_US + piece.start}000",
                "endTimeUnixNano": f"{EPOCH_US + piece.end}000",
                "status": {"code": 2} if piece.failed else {},
            }
            for piece in pieces
            if piece.service == service
        ]
        resource = {"attributes": [{"key": "service.name", "value": {"stringValue": service}}]}
        lines.append(json.dumps({"resourceSpans": [{"resource": resource, "scopeSpans": [{"scope": {}, "spans": spans}]}]}))
    return "\n".join(lines) + "\n"


FORMATS = [jaeger, jaeger_messages, zipkin, zipkin_shared, zipkin_1, otlp]


def read(text: str | bytes):
    """The spans in `text`."""
    return read_traces(BytesIO(text.encode() if isinstance(text, str) else text))


def graph(*roots: Piece, write=otlp, **how):
    """The call graph of the traces with root spans `roots`."""
    return call_graph(read(write(numbered(*roots))).spans, **how)


def plain(step) -> tuple:
    """A comparable form of a step or a tuple of steps."""
    if isinstance(step, tuple):
        return tuple(map(plain, step))
    if isinstance(step, Parallel):
        return "together", plain(step.branches)
    if isinstance(step, Call):
        return "call", step.service, step.endpoint, step.share, step.times, step.concurrency, _network_ns(step)
    return type(step).__name__.lower(), tuple(step.samples_ns.tolist())


def _network_ns(call: Call) -> tuple[int, ...]:
    return tuple(sent.network_ns for made in call.made.values() for sent in made if sent.network_ns >= 0)


def told(found) -> dict:
    """A comparable form of the whole call graph."""
    return {
        place: (
            endpoint.requests,
            endpoint.root_requests,
            plain(endpoint.steps),
            plain(endpoint.async_calls),
            endpoint.latency_ns.tolist(),
        )
        for place, endpoint in found.endpoints.items()
    } | {"kinds": found.kinds}


def played_ns(found, place) -> float:
    """The endpoint's latency if every step takes its mean time."""
    return sum(_played_ns(found, step) for step in found.endpoints[place].steps)


def _played_ns(found, step) -> float:
    if isinstance(step, Work):
        return step.samples_ns.mean()
    if isinstance(step, Parallel):
        return max(sum(_played_ns(found, step) for step in branch) for branch in step.branches)
    network = fmean(_network_ns(step) or [0])
    return step.share * step.times / step.concurrency * (network + played_ns(found, (step.service, step.endpoint)))
