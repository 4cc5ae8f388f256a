"""Reads traces, Compose files and Kubernetes manifests into architecture scenarios."""

from collections.abc import Mapping, Sequence
from typing import TypeAlias

from simulator.python_api.arguments import File, file_name
from simulator.python_api.errors import user_errors
from simulator.python_api.scenarios import Scenario, load_scenario
from simulator.runs.management.import_inputs import imported

Cores: TypeAlias = float | Mapping[str, float] | None
"""The cores of every service whose file states none, or cores by service."""


def read_traces(path: File | Sequence[File], *, cores: Cores = None, sampling_rate: float | None = None) -> Scenario:
    """An architecture scenario from Jaeger, Zipkin or OpenTelemetry JSON: a file, an archive, a folder or several files.

    sampling_rate: the fraction of requests that were traced.
    """
    return _architecture(path, cores, None if sampling_rate is None else str(sampling_rate), None)


def read_compose(path: File | Sequence[File], *, cores: Cores = None, rate_per_s: float | None = None) -> Scenario:
    """An architecture scenario from a Compose file or Kubernetes manifests, under a load of `rate_per_s` requests per second."""
    return _architecture(path, cores, None, rate_per_s)


def _architecture(path: File | Sequence[File], cores: Cores, sampling_rate: str | None, rate_per_s: float | None) -> Scenario:
    names = [file_name(file) for file in (path if isinstance(path, list | tuple) and path else [path])]
    if isinstance(cores, Mapping):
        cores_text: str | None = ",".join(f"{service}={count}" for service, count in cores.items()) or None
    else:
        cores_text = None if cores is None else str(cores)
    with user_errors():
        return load_scenario(imported(names, cores_text, sampling_rate, rate_per_s))
