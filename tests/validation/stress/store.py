"""The stored real runs: one line of JSON for each cell."""

import json
import zlib
from collections.abc import Mapping
from pathlib import Path
from typing import TypedDict

from tests.validation.stress import cases
from tests.validation.stress.cases import Table
from tests.validation.stress.trial import Trial, draw_requests

FILE = Path(__file__).with_name("recorded.json")


class Measurement(TypedDict):
    """runs: the Counts of each seed. late_ms: the client's p99 lateness in each. repeated: runs that were discarded for it."""

    version: str
    fingerprint: str
    runs: list[list[int]]
    late_ms: list[float]
    repeated: int


def name_cell(table: Table, row: str, test: str) -> str:
    return f"{table.name}/{row}/{test}"


def take_fingerprint(table: Table, row: str, trial: Trial) -> str:
    """Changes with anything that makes the cell's runs obsolete."""
    actions = [(action.at_s, action.kind, action.server, _normalise(action.params)) for action in trial.actions]
    requests = [(round(request.at_s, 6), request.work_s, request.client) for request in draw_requests(trial, 1)]
    facts = [table.write_config(row, 0), cases.WORKERS, cases.SLO["below_ms"], trial.duration_s, trial.warm_up_s, actions, requests]
    return f"{zlib.crc32(json.dumps(facts).encode()):08x}"


def load(file: Path = FILE) -> dict[str, Measurement]:
    return json.loads(file.read_text()) if file.exists() else {}


def save(measurements: Mapping[str, Measurement]) -> None:
    """Other cells keep their runs."""
    lines = (f"{json.dumps(name)}:{json.dumps(cell, separators=(',', ':'))}" for name, cell in sorted((load() | measurements).items()))
    FILE.write_text("{\n" + ",\n".join(lines) + "\n}\n")


def _normalise(params: Mapping[str, float | str]) -> list[tuple[str, float | str]]:
    return sorted((name, value if isinstance(value, str) else float(value)) for name, value in params.items())
