"""Reads traces, Compose files and Kubernetes manifests into architecture scenarios."""

import os
from collections.abc import Mapping, Sequence
from numbers import Real
from typing import TypeAlias

from simulator.importers.detection import kind_of_file
from simulator.inputs.import_inputs import imported
from simulator.inputs.wrong_files import NOUNS, reject_other_kind
from simulator.python_api.arguments import File, file_name, require_type
from simulator.python_api.errors import DistvizError, user_errors
from simulator.python_api.scenarios import Scenario, load_scenario
from simulator.scenarios.kernels import compile_on_demand

Cores: TypeAlias = float | Mapping[str, float] | None
"""The cores of every service whose file states none, or cores by service."""
Counts: TypeAlias = int | Mapping[str, int] | None
"""One number for all, or numbers by name."""


def read_traces(
    path: File | Sequence[File], *, cores: Cores = None, sampling_rate: float | None = None, threads: Counts = None, pools: Counts = None
) -> Scenario:
    """An architecture scenario from Jaeger, Zipkin or OpenTelemetry traces: a file, an archive, a folder or several files.

    sampling_rate: the fraction of requests that were traced. threads: of each instance of a service. pools: the connection pool size
    of each calling instance, for all links to databases, for those of one service, or for one link: {"orders->postgresql": 4}.
    """
    return _architecture(path, True, cores, None if sampling_rate is None else str(sampling_rate), None, threads, pools)


def read_compose(path: File | Sequence[File], *, cores: Cores = None, rate_per_s: float | None = None) -> Scenario:
    """An architecture scenario from a Compose file or Kubernetes manifests, under a load of `rate_per_s` requests per second."""
    require_type("rate_per_s", rate_per_s, Real | None, "a number")
    return _architecture(path, False, cores, None, None if rate_per_s is None else float(rate_per_s))


def _architecture(
    path: File | Sequence[File],
    traces: bool,
    cores: Cores,
    sampling_rate: str | None,
    rate_per_s: float | None,
    threads: Counts = None,
    pools: Counts = None,
) -> Scenario:
    names = [file_name(file) for file in (path if isinstance(path, list | tuple) and path else [path])]
    with user_errors(), compile_on_demand():  # traces are calibrated by simulating
        if os.path.isfile(names[0]):
            _check_kind(names[0], traces)
        return load_scenario(imported(names, _as_text(cores), sampling_rate, rate_per_s, _as_text(threads), _as_text(pools)))


def _as_text(counts: Cores) -> str | None:
    """As on the command line."""
    if isinstance(counts, Mapping):
        return ",".join(f"{name}={count}" for name, count in counts.items()) or None
    return None if counts is None else str(counts)


def _check_kind(name: str, traces: bool) -> None:
    """The importer takes every kind, and treats an unrecognised file as traces."""
    reject_other_kind(name, "architecture")
    with open(name, "rb") as file:
        kind = kind_of_file(file, os.path.basename(name))
    if kind and traces != (kind == "traces"):
        raise DistvizError(f"{name} looks like {NOUNS[kind]}. Read it with {'read_compose' if traces else 'read_traces'}().", "path")
    if not kind and not traces:
        raise DistvizError(f"{name} is neither a Compose file nor a Kubernetes manifest.", "path")
