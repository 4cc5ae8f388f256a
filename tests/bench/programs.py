"""`distviz maelstrom` against Maelstrom's published broadcast figures, and virtual against real time."""

import tempfile
import time
from pathlib import Path

from simulator.maelstrom.config import Config
from simulator.programs.command import find_command
from simulator.programs.replay import replay
from simulator.programs.runner import Trial, run_test
from simulator.scenarios.exercises.starter_kit import write_kit

PUBLISHED = (("grid", 100, 27.8, 452, 791), ("tree4", 100, 12.0, 386, 505), ("line", 0, 12.0, None, None), ("total", 0, 290.6, None, None))
"""Topology, latency in ms, messages per operation, median and maximum stable latency: Maelstrom's doc/03-broadcast/02-performance.md."""


def measured(program: Path, topology: str, latency_ms: float, deterministic: bool) -> tuple[dict, float]:
    config = Config.model_validate(
        {
            "workload": "broadcast",
            "nodes": tuple(f"n{number}" for number in range(25)),
            "rate_per_s": 100,
            "time_limit_s": 20,
            "topology": topology,
            "network": {"latency_ms": latency_ms, "jitter_ms": float(deterministic)},
            "deterministic": deterministic,
        }
    )
    began = time.perf_counter()
    recorded = run_test(Trial(find_command(str(program), copies_files=False), config, 1))
    seconds = (time.perf_counter() - began) / (2 if deterministic else 1)  # a deterministic test runs twice
    return replay(recorded, with_trace=False).results, seconds


def beside(value: float, published: float | None) -> str:
    return f"{value:.1f} ({value / published:.2f} of {published:g})" if published else f"{value:.1f}"


def main() -> None:
    with tempfile.TemporaryDirectory() as folder:
        write_kit(Path(folder), "python")
        program = Path(folder) / "solutions/broadcast_flood.py"
        print("Flooding that skips the sender: 25 Python nodes, 100 requests a second for 20 s, seed 1")
        for topology, latency_ms, *published in PUBLISHED:
            for deterministic in (False, True) if latency_ms else (False,):
                found, seconds = measured(program, topology, latency_ms, deterministic)
                stable = found["stable_latency_ms"]
                figures = map(beside, (found["net"]["servers"]["msgs_per_op"], stable["0.5"], stable["1"]), published)
                print(
                    f"{topology}, {latency_ms} ms, {'virtual' if deterministic else 'real'} time: valid {found['valid']};",
                    "msgs/op {}, median {}, maximum {};".format(*figures),
                    f"{seconds:.1f} s; lag {found.get('host_lag_ms')}",
                    flush=True,
                )
