"""Fuzz target: trace exports of Jaeger, Zipkin and OpenTelemetry."""

import gzip
import json
import random

from simulator.importers.traces.attributes import READ
from tests.fuzz._mutations import mutate_tree
from tests.importers.importing import outcome
from tests.importers.traces.written import FORMATS, Piece, numbered, zipkin

TRACED = (
    "importers/traces",
    "importers/compose",
    "importers/diagram",
    "importers/uploads.py",
    "importers/decoding.py",
    "importers/compression.py",
)


def _request() -> Piece:
    return Piece(
        "shop",
        "GET /",
        0,
        900,
        "server",
        children=[
            Piece("shop", "get", 100, 500, "client", children=[Piece("cart", "get", 150, 450, "server", True)]),
            Piece("shop", "send", 200, 600, "producer", children=[Piece("mail", "take", 700, 1500, "consumer")]),
        ],
    )


def _with_peers() -> bytes:
    spans = json.loads(zipkin(numbered(_request())))[0]
    peers = [{"db.system": "redis"}, {"db.system": "mysql"}, {"messaging.system": "kafka"}, {"http.url": "http://bank/pay/12"}]
    client = next(span for span in spans if span["kind"] == "CLIENT")
    return json.dumps(spans + [client | {"id": f"{at}", "tags": tags} for at, tags in enumerate(peers, 1)]).encode()


SEEDS = [
    *(write(numbered(_request())).encode() for write in FORMATS),
    _with_peers(),
    gzip.compress(_with_peers(), mtime=0),
    zipkin(numbered(*(Piece("shop", "GET", at, at + 50, "server") for at in range(10)))).encode(),
]
_KEYS = [
    "traceId",
    "id",
    "parentId",
    "spanId",
    "spanID",
    "parentSpanId",
    "kind",
    "name",
    "timestamp",
    "duration",
    "tags",
    "attributes",
    "links",
    "references",
    "refType",
    "process",
    "processes",
    "remoteEndpoint",
    "serviceName",
    "annotations",
    "key",
    "value",
    "vStr",
    *sorted(READ),
]
_VALUES = [
    None,
    True,
    0,
    1,
    -1,
    2**62 - 1,
    2**62 // 1000,
    10**30,
    1e-9,
    float("nan"),
    "1e999",
    "9" * 5000,
    "",
    " ",
    "\0",
    "\ud800",
    "服务",
    "shop",
    "cart",
    "redis",
    "mysql",
    "kafka",
    "nginx",
    "clients",
    "CLIENT",
    "SERVER",
    "PRODUCER",
    "CONSUMER",
    "GET",
    "FOLLOWS_FROM",
    "cs",
    "sr",
    "ms",
    "abc1",
    "abc2",
    "abc3",
    "abc4",
    [],
    {},
    [[1]],
    {"serviceName": "redis"},
    {"serviceName": "kafka"},
    {"db.system": "cart"},
    [{"traceId": f"{1 << 64:x}", "spanId": "abc2"}],
]
TOKENS = [
    *(f'"{key}":'.encode() for key in _KEYS),
    b"{",
    b"}",
    b"[",
    b"]",
    b",",
    b'"',
    b"\n",
    b"{},",
    b"0",
    b"9",
    b"-",
    b".",
    b"e9",
    b"NaN",
    b"null",
    b"\\u0000",
    b"\\ud800",
    b"/",
    b"?",
    b"=",
    b"//",
    b"```",
    b"\xff\xfe",
    b"\x1f\x8b",
    b"0001-01-01T00:00:00+23:59",
]


def read(data: bytes) -> None:
    outcome(data, "traces.json")


def mutate(data: bytes, rng: random.Random) -> bytes:
    """Change one value of the JSON, or of one of its lines."""
    try:
        tree = [json.loads(line) for line in data.splitlines()]
        mutate_tree(tree, rng, _KEYS, _VALUES)
        return "\n".join(map(json.dumps, tree)).encode()
    except (ValueError, RecursionError):
        return data
