"""Measures all runs of the cases side by side, and keeps their failures by route."""

import json
from collections.abc import Sequence
from concurrent.futures import ProcessPoolExecutor
from pathlib import Path
from typing import TypedDict

from tests.validation.measure import PORTS_PER_CASE, prepare_worker
from tests.validation.rig import proxy
from tests.validation.rig.programs import port_blocks, require, version
from tests.validation.routes.cases import CASES

FILE = Path(__file__).with_name("recorded.json")


class Measurement(TypedDict):
    version: str
    fingerprint: str
    runs: list[proxy.Figures]


def load() -> dict[str, Measurement]:
    return json.loads(FILE.read_text()) if FILE.exists() else {}


def measure(names: Sequence[str]) -> None:
    """Run those of `names` that are cases with routes, and store the results."""
    cases = [CASES[name] for name in names if name in CASES]
    if not cases:
        return
    require({case.proxy for case in cases})
    runs = [case for case in cases for _ in range(case.runs)]
    with ProcessPoolExecutor(len(runs), initializer=prepare_worker) as pool:
        results = pool.map(proxy.run, runs, port_blocks(PORTS_PER_CASE))
        measured = {case.name: Measurement(version=version(case.proxy), fingerprint=case.fingerprint(), runs=[]) for case in cases}
        for case, (figures, _log) in zip(runs, results, strict=True):
            measured[case.name]["runs"].append(figures)
    measurements = load() | measured
    FILE.write_text("{\n" + ",\n".join(f'"{name}": {json.dumps(measurements[name])}' for name in CASES if name in measurements) + "\n}\n")
