"""Distinguishes uploaded traces and Compose files from request logs, and builds a scenario from them."""

import re
from collections.abc import Callable
from typing import BinaryIO, Literal

from simulator.engine.words import N_
from simulator.importers.compose import read_compose, scenario_of_compose
from simulator.importers.diagram.common import ImportedScenario
from simulator.importers.logs.lines import Limits, decoded
from simulator.importers.traces import call_graph, read_traces, scenario_of_traces
from simulator.importers.traces.options import Cores, SamplingRate
from simulator.scenarios.document import parse
from simulator.scenarios.mistake import Mistake, Phrase

Kind = Literal["traces", "compose"]

_HEAD_LENGTH = 65536
_SPANS = ({"resourceSpans"}, {"instrumentationLibrarySpans"}, {"startTimeUnixNano"}, {"traceID", "operationName", "startTime"},
          {"traceId", "operationName", "startTime"}, {"traceId", "localEndpoint"}, {"traceId", "binaryAnnotations"})
"""Key combinations that occur in OpenTelemetry, Jaeger and Zipkin spans, but not in a log that merely has trace IDs."""

_ENDINGS = re.compile(r"(?:\.(?:json|jsonl|ndjson|txt|ya?ml|gz))+$", re.I)
_SERVICES = re.compile(r"^services[ \t]*:[ \t]*(?:\{.*|#.*)?$", re.M)


def kind_of_file(file: BinaryIO, filename: str) -> Kind | None:
    """Classify a file by its first bytes and rewind it. None means a request log or an unreadable file."""
    try:
        head = next(decoded(file, Limits()))[:_HEAD_LENGTH]
    except Mistake:
        return None
    finally:
        file.seek(0)
    if re.search(r"\.ya?ml(?:\.gz)?$", filename, re.I) or _SERVICES.search(head):
        return "compose"
    names = set(re.findall(r'"(\w+)"\s*:', head))
    return "traces" if any(keys <= names for keys in _SPANS) else None


def scenario_of_file(file: BinaryIO, filename: str, *, cores: Cores = None,
                     sampling_rate: SamplingRate = None) -> tuple[ImportedScenario, tuple[Phrase, ...]]:
    """The scenario document for a trace export or Compose file, and caveats for the user. Raises Mistake for an invalid file.

    `cores` and `sampling_rate` apply to traces only.
    """
    name = _ENDINGS.sub("", "".join(character for character in filename if character.isprintable())).strip() or "file"
    kind = kind_of_file(file, filename) or "traces"
    document, remarks = _of_traces(file, name, cores, sampling_rate) if kind == "traces" else _BUILDERS[kind](file, name)
    try:
        parse(dict(document))
    except Mistake as invalid:
        sentence = N_("The scenario generated from this file exceeds a limit. {reason}")
        raise Mistake("file", Phrase(sentence, reason=invalid.sentence), invalid.status) from invalid
    return document, remarks


def _of_traces(file: BinaryIO, name: str, cores: Cores, sampling_rate: SamplingRate) -> tuple[ImportedScenario, tuple[Phrase, ...]]:
    traces = read_traces(file)
    graph = call_graph(traces.spans)
    return scenario_of_traces(graph, name, cores=cores, sampling_rate=sampling_rate), (*traces.remarks, *graph.remarks)


def _of_compose(file: BinaryIO, name: str) -> tuple[ImportedScenario, tuple[Phrase, ...]]:
    composition = read_compose(file, name=name)
    return scenario_of_compose(composition, name), composition.remarks


_BUILDERS: dict[Kind, Callable[[BinaryIO, str], tuple[ImportedScenario, tuple[Phrase, ...]]]] = {"compose": _of_compose}
