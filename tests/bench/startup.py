"""Whole-process time of `distviz simulate`, beside the release fccde2f: small protocol scenarios, and runs with no compiled kernel.

Each figure is the median of several starts, alternating between the two versions. A first start, which writes the .pyc files, is not
counted. Runs without a kernel get an empty cache folder each time. SimPy's documented pattern runs before and after each start of the
current version, and scales its wall time to the reference machine. The verdict is that of the scaled time.
"""

import os
import pty
import resource
import shutil
import subprocess
import sys
import tempfile
import time
from contextlib import suppress
from pathlib import Path
from statistics import median
from typing import NamedTuple

from tests.bench import _release
from tests.bench._meter import REFERENCE_PER_S
from tests.bench._peers import simpy_pattern

STARTS = 5
SIMPY_REQUESTS = 10_000
WARM_TARGET_S, COLD_TARGET_S = 0.7, 5.0


class Timing(NamedTuple):
    wall_s: float
    cpu_s: float
    simpy_per_s: float = 0.0
    scaled_s: float = 0.0


def main() -> None:
    with _release.unpacked() as release, tempfile.TemporaryDirectory() as temporary:
        if release is None:
            return
        scratch = Path(temporary)
        file = scratch / "scenario.json"
        file.write_text('{"format": "distviz-scenario/1", "system": "raft", "duration_s": 5}', encoding="utf-8")
        print(f"{'wall seconds (CPU seconds)':<46}{_release.RELEASE:>14}{'now':>14}{'ratio':>8}{'SimPy/s':>9}{'scaled':>8}  target")
        for label, scenario, terminal in (
            ("paxos-duel, piped", "paxos-duel", False),
            ("paxos-duel, on a terminal", "paxos-duel", True),
            ("raft-first-election, piped", "raft-first-election", False),
            ("raft-first-election, on a terminal", "raft-first-election", True),
            ("a scenario file, piped", str(file), False),
            ("a scenario file, on a terminal", str(file), True),
        ):
            pairs = [(timed(release, scenario, scratch, terminal), scaled(scenario, scratch, terminal)) for _ in range(STARTS + 1)]
            before, now = zip(*pairs[1:], strict=True)
            report(label, typical(before), typical(now), WARM_TARGET_S)
        for folder in (release, _release.CURRENT):
            _release.run(folder, "-c", "import simulator.systems.load_balancer.simulation")  # writes the .pyc files
        now = typical([scaled("calm", scratch) for _ in range(3)])
        report("calm, no compiled kernel", timed(release, "calm", scratch), now, COLD_TARGET_S)
        now = typical([scaled("architecture-account-limit", scratch) for _ in range(3)])
        report("architecture-account-limit, no compiled kernel", None, now, COLD_TARGET_S)  # the release compiles for minutes


def scaled(scenario: str, scratch: Path, terminal: bool = False) -> Timing:
    """One start of the current version, with the time that it would take on the reference machine."""
    before_s = simpy_pattern(16, SIMPY_REQUESTS)[0]
    timing = timed(_release.CURRENT, scenario, scratch, terminal)
    simpy_per_s = 2 * SIMPY_REQUESTS / (before_s + simpy_pattern(16, SIMPY_REQUESTS)[0])
    return timing._replace(simpy_per_s=simpy_per_s, scaled_s=timing.wall_s * simpy_per_s / REFERENCE_PER_S)


def timed(folder: Path, scenario: str, scratch: Path, terminal: bool = False) -> Timing:
    """One `distviz simulate` with the code in `folder` and an empty kernel cache."""
    shutil.rmtree(scratch / "kernels", ignore_errors=True)
    variables = {"DISTVIZ_VAR": str(scratch / "var"), "NUMBA_CACHE_DIR": str(scratch / "kernels"), "TERM": "xterm-256color"}
    variables["XDG_CACHE_HOME"] = str(scratch / "kernels")
    reader, writer = pty.openpty() if terminal else os.pipe()
    began = Timing(time.perf_counter(), children_cpu_s())
    process = subprocess.Popen(
        [sys.executable, "-m", "distviz", "simulate", scenario],
        cwd=folder,
        stdout=writer,
        stderr=writer,
        env=_release.environment(folder, variables),
    )
    os.close(writer)
    output = b""
    with open(reader, "rb", buffering=0) as stream, suppress(OSError):  # Linux reports the end of a terminal's output as an error
        while chunk := stream.read(65536):
            output += chunk
    assert process.wait() == 0, output.decode(errors="replace")
    return Timing(time.perf_counter() - began.wall_s, children_cpu_s() - began.cpu_s)


def children_cpu_s() -> float:
    usage = resource.getrusage(resource.RUSAGE_CHILDREN)
    return usage.ru_utime + usage.ru_stime


def typical(timings) -> Timing:
    return Timing(*map(median, zip(*timings, strict=True)))


def report(label: str, before: Timing | None, now: Timing, target_s: float) -> None:
    cells = [f"{timing.wall_s:.2f} ({timing.cpu_s:.2f})" if timing else "-" for timing in (before, now)]
    ratio = f"{before.wall_s / now.wall_s:.1f}x" if before else "-"
    verdict = "met" if now.scaled_s < target_s else "MISSED"
    print(
        f"{label:<46}{cells[0]:>14}{cells[1]:>14}{ratio:>8}{now.simpy_per_s:>9,.0f}{now.scaled_s:>8.2f}  under {target_s:g} s: {verdict}",
        flush=True,
    )
