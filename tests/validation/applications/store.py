"""The stored measurements of an application: its runs, and its traces at two loads."""

import json
import lzma
from collections.abc import Sequence
from pathlib import Path
from typing import NamedTuple

FOLDER = Path(__file__).parent / "recorded"
TRACED_LOADS = {"half": 0.5, "light": 0.15}
"""As shares of the highest throughput."""


class Run(NamedTuple):
    """A request that failed has the latency of the timeout."""

    rate_per_s: float
    late_p99_ms: float
    latencies_ms: Sequence[int]


def traces_file(name: str, load: str, folder: Path = FOLDER) -> Path:
    return folder / f"{name}-{load}.jsonl.xz"


def runs_file(name: str, folder: Path = FOLDER) -> Path:
    return folder / f"{name}-runs.json.xz"


def save_rounds(name: str, rounds: Sequence[Sequence[Run]], folder: Path = FOLDER) -> None:
    runs_file(name, folder).write_bytes(lzma.compress(json.dumps(rounds, separators=(",", ":")).encode()))


def load_rounds(name: str, folder: Path = FOLDER) -> list[list[Run]]:
    """Each round has one run for each load, the lowest first."""
    return [[Run(*run) for run in runs] for runs in json.loads(lzma.decompress(runs_file(name, folder).read_bytes()))]
