"""What every Python service needs: its settings from the rig, random work, and the OpenTelemetry SDK."""

import base64
import json
import os
import random
from collections.abc import Sequence
from pathlib import Path

from google.protobuf.json_format import MessageToDict
from opentelemetry import trace
from opentelemetry.exporter.otlp.proto.common.trace_encoder import encode_spans
from opentelemetry.sdk.trace import ReadableSpan, TracerProvider
from opentelemetry.sdk.trace.export import BatchSpanProcessor, SpanExporter, SpanExportResult

HOST = "127.0.0.1"
SETTINGS = json.loads(os.environ["SETTINGS"])
FOLDER, PORTS, POOLS = Path(SETTINGS["folder"]), SETTINGS["ports"], SETTINGS["pools"]
DATABASE_URL = f"postgresql://postgres@{HOST}:{PORTS['postgresql']}/postgres"
TTL_S = 300


class FileExporter(SpanExporter):
    """Writes OTLP JSON lines. Unlike protobuf's own JSON, that format has ids in hexadecimal."""

    def export(self, spans: Sequence[ReadableSpan]) -> SpanExportResult:
        batch = MessageToDict(encode_spans(spans), use_integers_for_enums=True)
        for scope in (scope for resource in batch["resourceSpans"] for scope in resource["scopeSpans"]):
            for span in scope["spans"]:
                span |= {key: base64.b64decode(value).hex() for key, value in span.items() if key.endswith("Id")}
        with (FOLDER / f"spans-{os.getpid()}.jsonl").open("a") as file:
            print(json.dumps(batch), file=file)
        return SpanExportResult.SUCCESS


def start_tracing() -> None:
    """Every case pays for its spans, but only the baseline exports them, in batches too small to stall a request."""
    provider = TracerProvider()
    if SETTINGS["exports"]:
        provider.add_span_processor(BatchSpanProcessor(FileExporter(), max_export_batch_size=16, schedule_delay_millis=1000))
    trace.set_tracer_provider(provider)


def url(service: str, path: str) -> str:
    return f"http://{HOST}:{PORTS[service]}{path}"


def retries(callee: str) -> dict[str, float]:
    return SETTINGS["retries"].get(callee, {"timeout_s": 30, "attempts": 1, "budget": 0})


def erlang_s(mean_ms: float) -> float:
    return random.gammavariate(4, mean_ms / 4000)


def lognormal_s(mean_ms: float, sigma: float = 0.5) -> float:
    return mean_ms / 1000 * random.lognormvariate(-(sigma**2) / 2, sigma)


def slowdown() -> float:
    """The factor by which the rig currently multiplies this service's work. The database's is in its table `speed`."""
    return float((FOLDER / f"{SETTINGS['service']}.factor").read_text())
