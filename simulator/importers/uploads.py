"""Files that show an architecture: tells traces and compose files from logs of requests, and makes a Scenario of them."""

import re
from collections.abc import Callable
from typing import Any, BinaryIO, Literal

from simulator.engine.words import N_
from simulator.importers.compose import read_compose, scenario_of_compose
from simulator.importers.logs.lines import Limits, decoded
from simulator.importers.traces import call_graph, read_traces, scenario_of_traces
from simulator.scenarios.document import parse
from simulator.scenarios.mistake import Mistake, Phrase

Kind = Literal["traces", "compose"]

_LOOKED_AT = 65536
_SPANS = ({"resourceSpans"}, {"instrumentationLibrarySpans"}, {"startTimeUnixNano"}, {"traceID", "operationName", "startTime"},
          {"traceId", "operationName", "startTime"}, {"traceId", "localEndpoint"}, {"traceId", "binaryAnnotations"})
"""Names that stand together in the spans of OpenTelemetry, Jaeger and Zipkin, and not in a log with the ids of traces."""

_ENDINGS = re.compile(r"(?:\.(?:json|jsonl|ndjson|txt|ya?ml|gz))+$", re.I)
_SERVICES = re.compile(r"^services[ \t]*:[ \t]*(?:\{.*|#.*)?$", re.M)


def kind_of_file(file: BinaryIO, filename: str) -> Kind | None:
    """What the file is by its beginning, or None: a log, or nothing that can be read. It stands at its beginning again afterwards."""
    try:
        head = next(decoded(file, Limits()))[:_LOOKED_AT]
    except Mistake:
        return None
    finally:
        file.seek(0)
    if re.search(r"\.ya?ml(?:\.gz)?$", filename, re.I) or _SERVICES.search(head):
        return "compose"
    names = set(re.findall(r'"(\w+)"\s*:', head))
    return "traces" if any(together <= names for together in _SPANS) else None


def scenario_of_file(file: BinaryIO, filename: str) -> tuple[dict[str, Any], tuple[Phrase, ...]]:
    """The Scenario document of the architecture that the file shows, and what to know before relying on it. Mistake says what is wrong."""
    name = _ENDINGS.sub("", "".join(letter for letter in filename if letter.isprintable())).strip() or "file"
    document, remarks = _MAKERS[kind_of_file(file, filename) or "traces"](file, name)
    try:
        parse(document)
    except Mistake as invalid:
        sentence = N_("The scenario generated from this file exceeds a limit. {reason}")
        raise Mistake("file", Phrase(sentence, reason=invalid.sentence), invalid.status) from invalid
    return document, remarks


def _of_traces(file: BinaryIO, name: str) -> tuple[dict[str, Any], tuple[Phrase, ...]]:
    traces = read_traces(file)
    graph = call_graph(traces.spans)
    return scenario_of_traces(graph, name), (*traces.remarks, *graph.remarks)


def _of_compose(file: BinaryIO, name: str) -> tuple[dict[str, Any], tuple[Phrase, ...]]:
    composition = read_compose(file)
    return scenario_of_compose(composition, name), composition.remarks


_MAKERS: dict[Kind, Callable[[BinaryIO, str], tuple[dict[str, Any], tuple[Phrase, ...]]]] = {"traces": _of_traces, "compose": _of_compose}
