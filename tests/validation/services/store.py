"""The stored measurements: a compressed file for each run, and the traces of each system's baseline."""

import json
import lzma
from collections.abc import Sequence
from dataclasses import dataclass
from itertools import accumulate, pairwise
from pathlib import Path
from typing import NamedTuple

from tests.validation.services.cases import Case, System

FOLDER = Path(__file__).parent / "recorded"


class Request(NamedTuple):
    sent_ms: int
    latency_ms: float | None  # None: it failed


@dataclass(frozen=True)
class Run:
    """The requests to the case's endpoint that were sent after the warm-up, in order."""

    fingerprint: str
    late_p99_ms: float
    requests: Sequence[Request]


class ObsoleteRunError(Exception):
    """A case was changed after it was measured."""


def traces_file(system: System, folder: Path = FOLDER) -> Path:
    return folder / f"{system.name}-traces.jsonl.xz"


def run_file(system: System, case: Case, seed: int, folder: Path = FOLDER) -> Path:
    return folder / system.name / f"{case.name}.{seed}.json.xz"


def is_measured(system: System, folder: Path = FOLDER) -> bool:
    files = [run_file(system, case, seed, folder) for case in system.cases for seed in range(1, case.runs + 1)]
    return all(file.exists() for file in (traces_file(system, folder), *files))


def save(file: Path, run: Run) -> None:
    """Gaps and whole milliseconds compress to under three bytes a request."""
    document = {
        "fingerprint": run.fingerprint,
        "late_p99_ms": round(run.late_p99_ms, 1),
        "gaps_ms": [later - earlier for earlier, later in pairwise([0, *(request.sent_ms for request in run.requests)])],
        "latencies_ms": [None if request.latency_ms is None else round(request.latency_ms) for request in run.requests],
    }
    file.parent.mkdir(parents=True, exist_ok=True)
    file.write_bytes(lzma.compress(json.dumps(document, separators=(",", ":")).encode()))


def load(file: Path) -> Run:
    document = json.loads(lzma.decompress(file.read_bytes()))
    requests = list(map(Request, accumulate(document["gaps_ms"]), document["latencies_ms"]))
    return Run(document["fingerprint"], document["late_p99_ms"], requests)


def runs(system: System, case: Case, folder: Path = FOLDER) -> list[Run]:
    found = [load(run_file(system, case, seed, folder)) for seed in range(1, case.runs + 1)]
    if any(run.fingerprint != system.fingerprint(case) for run in found):
        raise ObsoleteRunError(f"{system.name}-{case.name} has changed since it was measured: make validate ONLY={system.name}-{case.name}")
    return found
