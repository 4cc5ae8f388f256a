"""Recognises the trace formats by the start of a file, including those that distviz cannot read. Loads no reader."""

import re

from simulator.engine.words import N_
from simulator.importers import otlp_wire
from simulator.scenarios.mistake import Mistake, Phrase

JSON_HEAD = 65536
"""How much of a possible request log is searched for the keys of spans."""

_SPAN_KEYS = (
    {"resourceSpans"},
    {"instrumentationLibrarySpans"},
    {"startTimeUnixNano"},
    {"traceID", "operationName", "startTime"},
    {"traceId", "operationName", "startTime"},
    {"traceId", "localEndpoint"},
    {"traceId", "binaryAnnotations"},
)
"""Key combinations that occur in OpenTelemetry, Jaeger and Zipkin spans, but not in a log that merely has trace IDs."""

_CONSOLE_SPANS = (
    re.compile(r'"kind\\?": ?\\?"SpanKind\.[A-Z]++\\?",(?=[^{}]{0,300}"parent_id)|"kind\\?": \\?"SpanKind\.[A-Z]++\\?",(?:\\n|$)', re.M),
    re.compile(r"  id: '[0-9a-f]{16}',(?=(?>.{0,300}?  kind: \d,).{0,300}?  timestamp: \d{16})", re.S),
    re.compile(r'"ChildSpanCount\\?":'),
)
"""What the console exporters of Python, Node.js and Go print once for each span. Docker's JSON log files escape the quotes."""

_USE_OTLP = N_("Send the traces as OTLP to an OpenTelemetry Collector with the file exporter, and import its file.")
_NO_TIMES = N_("This is output of Java's logging exporter, which prints neither the times nor the parents of spans. {advice}")
_OTHER_EXPORTER = N_("This is output of OpenTelemetry's {exporter} exporter, which distviz does not read. {advice}")
_DEBUG = N_("This is output of the Collector's debug exporter, which distviz does not read. Use its file exporter instead.")
_COMPRESSED = N_("Each message in this file is compressed separately. Turn off the exporter's compression, and record again.")
_OTHER_SIGNAL = {
    "metrics": N_("The file contains OpenTelemetry metrics, but no spans. Export traces instead."),
    "logs": N_("The file contains OpenTelemetry log records, but no spans. Export traces instead."),
}

_JAVA_SPAN = re.compile(r"' : [0-9a-f]{32} [0-9a-f]{16} [A-Z]++ \[tracer: ")
_COLLECTOR = re.compile(r"ResourceSpans #\d|\tTraces(?:Exporter)?\t\{.{0,2000}?\"(?:resource spans|#spans)\"")
_OTHER_CONSOLES = {
    ".NET console": re.compile(r"Activity\.TraceId: ++[0-9a-f]{32}"),
    "Ruby console": re.compile(r"#<struct OpenTelemetry::SDK::Trace::SpanData"),
    "PHP console": re.compile(r'"parent_span_id": "[0-9a-f]*+",\s++"kind": "KIND_'),
}
_CONSOLE_METRICS = re.compile(r'"resource_metrics": \[|  dataPointType: \d')


def has_json_spans(text: str) -> bool:
    """Whether the text has the keys of a span in the JSON of OTLP, Jaeger or Zipkin."""
    names = set(re.findall(r'"(\w+)"\s*:', text))
    return any(keys <= names for keys in _SPAN_KEYS)


def count_console_spans(text: str) -> int:
    """The number of spans that console exporters have printed in the text, whole or not."""
    return sum(len(sign.findall(text)) for sign in _CONSOLE_SPANS)


def other_signal_error(signal: str) -> Mistake:
    """The refusal of a file with only "metrics" or "logs"."""
    return Mistake("file", _OTHER_SIGNAL[signal], status=415)


def binary_error(head: bytes, is_whole: bool) -> Mistake | None:
    """The refusal of OTLP that is compressed message by message, or that has no spans in the whole file."""
    if head[4:8] == b"(\xb5/\xfd" or (head[:1] == b"\1" and head[5:7] == b"\x1f\x8b"):  # the Collector's zstd, and gRPC's gzip
        return Mistake("file", _COMPRESSED, status=415)
    signals = otlp_wire.sniff(head)[1] if is_whole else set()
    return other_signal_error(max(signals)) if signals and "traces" not in signals else None


def exporter_error(text: str, may_be_log: bool = False) -> Mistake | None:
    """The refusal of text from an exporter that no reader understands.

    may_be_log: the text may be meant as a request log, which a few lines from an exporter do not spoil.
    """
    advice = Phrase(_USE_OTLP)
    least_spans = max(1, text.count("\n") // 4) if may_be_log else 1
    if len(_JAVA_SPAN.findall(text)) >= least_spans:
        return Mistake("file", Phrase(_NO_TIMES, advice=advice), status=415)
    if _COLLECTOR.search(text):
        return Mistake("file", _DEBUG, status=415)
    for exporter, sign in _OTHER_CONSOLES.items():
        if len(sign.findall(text)) >= max(1, least_spans // 20):  # these print dozens of lines for a span
            return Mistake("file", Phrase(_OTHER_EXPORTER, exporter=exporter, advice=advice), status=415)
    return other_signal_error("metrics") if not may_be_log and _CONSOLE_METRICS.search(text) else None
