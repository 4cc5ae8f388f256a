"""Builds a scenario from traces, a Compose file or Kubernetes manifests. Needs neither a database nor Django's setup."""

from __future__ import annotations

from typing import TYPE_CHECKING, BinaryIO

from simulator.engine.words import N_
from simulator.importers.deferred import detection, uploads
from simulator.reports.language import translator
from simulator.scenarios.mistake import Mistake, Phrase

if TYPE_CHECKING:
    from simulator.importers.diagram.common import ImportedScenario
    from simulator.importers.traces.options import Cores, Pools, SamplingRate, Threads

WRONG_ENDPOINT = N_(
    "This is a proxy configuration. Send it to /api/recordings/proxy-config/ to create a scenario from it, or as "
    "proxy_config together with a request log."
)

MAX_TEXT_LENGTH = 5000
"""The maximum length of a scenario's text."""


def with_remarks(document: ImportedScenario, remarks: tuple[Phrase, ...]) -> ImportedScenario:
    """Append the remarks to the document's text, in each language."""
    for language, text in document["text"].items():
        document["text"][language] = " ".join([text, *(remark.say(translator(language)) for remark in remarks)])[:MAX_TEXT_LENGTH]
    return document


def read_architecture(
    file: BinaryIO,
    filename: str,
    cores: Cores,
    sampling_rate: SamplingRate,
    rate_per_s: float | None,
    threads: Threads = None,
    pools: Pools = None,
) -> tuple[str, ImportedScenario, tuple[Phrase, ...]]:
    """The kind of the file, its scenario and the remarks on it. Needs no database."""
    kind = detection.kind_of_file(file, filename)
    if kind != "traces" and detection.is_proxy_config(file):
        raise Mistake("file", WRONG_ENDPOINT, status=415)
    return kind or "traces", *uploads.scenario_of_file(
        file, filename, cores=cores, sampling_rate=sampling_rate, rate_per_s=rate_per_s, threads=threads, pools=pools
    )
