"""Builds a scenario from uploaded traces, a Compose file or Kubernetes manifests."""

import re
from typing import BinaryIO

from simulator.engine.runtime.garbage import rare_collections
from simulator.engine.words import N_
from simulator.importers.detection import Kind, supported_kind
from simulator.importers.diagram.common import ImportedScenario
from simulator.importers.traces import calibrated_scenario, call_graph, read_traces
from simulator.importers.traces.import_report import import_report as trace_report
from simulator.importers.traces.options import Cores, Pools, SamplingRate, Threads, parse_cores
from simulator.importers.traces.reading import MAX_SPANS
from simulator.scenarios.document import parse
from simulator.scenarios.mistake import Mistake, Phrase

_ENDINGS = re.compile(r"(?:\.(?:json|jsonl|ndjson|pb|binpb|otlp|txt|ya?ml|gz|zip|tar|tgz))+$", re.I)
MIN_RATE_PER_S, MAX_RATE_PER_S = 0.001, 10_000_000
_OBJECTS_A_SPAN = 50
"""At most. They all stay until the import ends, so the cycle collector would find nothing."""


def scenario_of_file(
    file: BinaryIO,
    filename: str,
    *,
    cores: Cores = None,
    sampling_rate: SamplingRate = None,
    rate_per_s: float | None = None,
    threads: Threads = None,
    pools: Pools = None,
) -> tuple[ImportedScenario, tuple[Phrase, ...]]:
    """The scenario document for traces, a Compose file or manifests, and caveats for the user. Raises Mistake for an invalid file.

    `sampling_rate`, `threads` and `pools` apply only to traces, and `rate_per_s`, the load, only to the other kinds.
    """
    name = _ENDINGS.sub("", "".join(character for character in filename if character.isprintable())).strip() or "file"
    kind = supported_kind(file, filename) or "traces"
    if kind == "traces":
        with rare_collections(after=_OBJECTS_A_SPAN * MAX_SPANS):
            document, remarks = _of_traces(file, name, cores, sampling_rate, threads, pools)
    else:
        document, remarks = _of_deployment(file, kind, name, cores, rate_per_s)
    try:
        parse(dict(document))
    except Mistake as invalid:
        sentence = N_("The scenario generated from this file exceeds a limit. {reason}")
        raise Mistake("file", Phrase(sentence, reason=invalid.sentence), invalid.status) from invalid
    return document, remarks


def _of_traces(
    file: BinaryIO, name: str, cores: Cores, sampling_rate: SamplingRate, threads: Threads, pools: Pools
) -> tuple[ImportedScenario, tuple[Phrase, ...]]:
    traces = read_traces(file)
    graph = call_graph(traces.spans)
    document = calibrated_scenario(graph, name, cores=cores, sampling_rate=sampling_rate, threads=threads, pools=pools)
    document["import_report"] = trace_report(traces, graph, document, sampling_rate)
    return document, (*traces.remarks, *graph.remarks)


def _of_deployment(
    file: BinaryIO, kind: Kind, name: str, cores: Cores, rate_per_s: float | None
) -> tuple[ImportedScenario, tuple[Phrase, ...]]:
    from simulator.importers.compose import scenario_of_compose  # traces do not need these readers, or YAML
    from simulator.importers.deployments import read_deployment

    if rate_per_s is not None and not MIN_RATE_PER_S <= rate_per_s <= MAX_RATE_PER_S:
        raise Mistake("rate", N_("The load must be from 0.001 to 10,000,000 requests per second."))
    composition = read_deployment(file, kind, name)
    return scenario_of_compose(composition, name, cores=parse_cores(cores), rate_per_s=rate_per_s), composition.remarks
