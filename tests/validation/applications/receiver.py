"""Receives OTLP over HTTP, and converts it to the JSON lines of a Collector's file exporter."""

import base64
import json
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from threading import Thread

from google.protobuf.json_format import MessageToDict
from opentelemetry.proto.trace.v1.trace_pb2 import TracesData

from tests.validation.setups import HOST

LOCAL = ("process.command", "process.executable", "process.owner", "host.id", "exception.stacktrace")
"""Attributes that describe the measuring machine. Its host name is replaced."""


class _Handler(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"

    def do_POST(self) -> None:
        length = self.headers["Content-Length"]
        self.server.bodies.append(self.rfile.read(int(length)) if length else b"".join(iter(self._chunk, b"")))
        self.send_response(200)
        self.send_header("Content-Length", "0")
        self.end_headers()

    def _chunk(self) -> bytes:
        return self.rfile.read(int(self.rfile.readline(), 16) + 2)[:-2]

    def log_message(self, *_arguments: object) -> None:
        pass


@contextmanager
def receiving(port: int) -> Iterator[list[bytes]]:
    """The list to which the body of each export is appended."""
    with ThreadingHTTPServer((HOST, port), _Handler) as server:
        server.bodies, server.block_on_close = [], False
        Thread(target=server.serve_forever, daemon=True).start()
        try:
            yield server.bodies
        finally:
            server.shutdown()


def json_lines(bodies: Sequence[bytes], from_ns: int, until_ns: int) -> Iterator[str]:
    """The spans that started in this interval, with numbers as trace IDs, because random ones do not compress."""
    traces: dict[str, int] = {}
    for body in bodies:
        batch = MessageToDict(TracesData.FromString(body), use_integers_for_enums=True)
        for resource in batch["resourceSpans"]:
            resource["resource"]["attributes"] = [*_anonymised(resource["resource"]["attributes"])]
            for scope in resource["scopeSpans"]:
                scope["spans"] = [span for span in scope["spans"] if from_ns <= int(span["startTimeUnixNano"]) < until_ns]
                for span in scope["spans"]:
                    span |= {key: base64.b64decode(span[key]).hex() for key in ("spanId", "parentSpanId") if key in span}
                    span["traceId"] = f"{traces.setdefault(span['traceId'], len(traces) + 1):032x}"
                    for event in span.get("events", ()):
                        event["attributes"] = [*_anonymised(event.get("attributes", []))]
        if any(scope["spans"] for resource in batch["resourceSpans"] for scope in resource["scopeSpans"]):
            yield json.dumps(batch)


def _anonymised(attributes: list[dict]) -> Iterator[dict]:
    for attribute in attributes:
        if attribute["key"] == "host.name":
            yield {"key": "host.name", "value": {"stringValue": "host"}}
        elif not attribute["key"].startswith(LOCAL):
            yield attribute
