"""`distviz maelstrom --go` against the native build of the same Go program in real time, which is how Maelstrom runs it."""

import os
import shutil
import subprocess
import tempfile
import time
from pathlib import Path

from simulator.maelstrom.config import Config
from simulator.programs.command import DEFAULT_MEMORY_MB, Command, find_command
from simulator.programs.replay import replay
from simulator.programs.runner import Trial, run_test
from simulator.programs.wasi.commands import go_command

PROGRAM = Path(__file__).parents[1] / "maelstrom/go/gossip"
CASES = ((5, 10, 0), (25, 100, 100))
"""Nodes, requests a second and latency in ms. The second is Gossip Glomers' challenge 3e."""


def measured(command: Command, nodes: int, rate_per_s: float, latency_ms: float) -> tuple[float, float, int]:
    """Wall time, CPU time with the nodes', and messages of one run."""
    is_virtual = bool(command.module)
    config = Config.model_validate(
        {
            "workload": "broadcast",
            "nodes": tuple(f"n{number}" for number in range(nodes)),
            "rate_per_s": rate_per_s,
            "time_limit_s": 20,
            "network": {"latency_ms": latency_ms, "jitter_ms": float(is_virtual)},
            "deterministic": is_virtual,
        }
    )
    began_s, used_s, runs = time.perf_counter(), sum(os.times()[:4]), 2 if is_virtual else 1
    recorded = run_test(Trial(command, config, 1))
    wall_s, cpu_s = (time.perf_counter() - began_s) / runs, (sum(os.times()[:4]) - used_s) / runs
    found = replay(recorded, with_trace=False).results
    assert found["valid"] != "no" and not recorded.problem
    return wall_s, cpu_s, found["net"]["all"]["msg_count"]


def main() -> None:
    if not shutil.which("go"):
        print("Skipped: go is not on the PATH")
        return
    with tempfile.TemporaryDirectory() as folder:
        subprocess.run(["go", "build", "-buildvcs=false", "-o", f"{folder}/node"], cwd=PROGRAM, check=True)
        commands = go_command(str(PROGRAM), (), DEFAULT_MEMORY_MB, optimize=True), find_command(f"{folder}/node", copies_files=False)
        print("Batched broadcast with a write-ahead log: one run with 20 s of load, seed 1, without compiling and checking")
        for case in CASES:
            (wall_s, cpu_s, messages), (native_wall_s, native_cpu_s, _messages) = (measured(command, *case) for command in commands)
            print(
                "{} nodes, {} requests a second, {} ms:".format(*case),
                f"{messages:,} messages in {wall_s:.1f} s ({wall_s / native_wall_s:.2f} of native),",
                f"{cpu_s:.1f} CPU-s ({cpu_s / native_cpu_s:.2f} of native)",
                flush=True,
            )
