"""`make run` with empty caches: the first page, the CPU time until idle, memory, and a first experiment.

`python -m tests.bench.first_minute [CHECKOUT ...]` measures other checkouts, one after another. It needs Linux and the package index.
The tracked files are copied, and the packages installed anew, so the first start has no bytecode either. Each first experiment gets
another copy. SimPy's documented pattern runs beside each figure, and scales times to the reference machine.
"""

import argparse
import os
import shutil
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path

from tests.bench._meter import REFERENCE_PER_S
from tests.bench._peers import simpy_pattern
from tests.stack import ROOT, Stack, Visitor, family, wait_until

USED = ("raft-first-election", "one-slow-server", "architecture-shop-checkout")
WITH_RETRIES = "retry-storm"
STRATEGIES = ("round_robin", "random")
SEEDS = 5

TIMEOUT_S = 3600
REST_S = 300
IDLE_WINDOW_S, IDLE_CPU_S = 10, 0.5
"""The server is idle once it has used less than this CPU time in such a window."""
LATER_STARTS = 3
SIMPY_REQUESTS = 10_000


def main(checkout: Path = ROOT) -> None:
    """Measure `checkout`, and print each figure beside its target."""
    print(f"{checkout!s:<44}{'measured':>10}{'scaled':>9}{'target':>9}", flush=True)
    with tempfile.TemporaryDirectory(prefix="distviz-bench-") as name:
        first = _copy(checkout, Path(name, "first"))
        subprocess.run([sys.executable, "-I", "distviz/install.py", "requirements.txt"], cwd=first, check=True, stdout=subprocess.DEVNULL)
        _measure_starts(first)
        for measure in (_measure_served_experiment, _measure_terminal_experiment):
            folder = _copy(checkout, Path(name, measure.__name__))
            (folder / ".venv").symlink_to(first / ".venv")
            measure(folder)
        _measure_use(first)


def cpu_s(pid: int) -> float:
    """CPU-seconds used so far by a process and its descendants, including those that have exited."""
    ticks = 0
    for member in family(pid):
        with suppress(OSError):  # it has exited in the meantime
            ticks += sum(map(int, Path(f"/proc/{member}/stat").read_text().rpartition(")")[2].split()[11:15]))
    return ticks / os.sysconf("SC_CLK_TCK")


def pss_mb(pid: int) -> float:
    """The proportional set size of a process and its descendants, which counts a shared page once."""
    kilobytes = 0
    for member in family(pid):
        with suppress(OSError):  # it has exited
            lines = Path(f"/proc/{member}/smaps_rollup").read_text().splitlines()
            kilobytes += sum(int(line.split()[1]) for line in lines if line.startswith("Pss:"))
    return kilobytes / 1024


def _measure_starts(folder: Path) -> None:
    with _running(folder) as stack:
        used_s = _cpu_s_until_idle(stack)
        _report_time("first page", stack.started_s, 15)
        _report_time("CPU time until idle", used_s, 40)
        _report_memory("idle memory (PSS)", stack, 450)
    later_s = []
    for _start in range(LATER_STARTS):
        with _running(folder) as stack:
            later_s.append(stack.started_s)
    _report_time("first page of later starts (median)", sorted(later_s)[LATER_STARTS // 2], 4)


def _measure_served_experiment(folder: Path) -> None:
    with _running(folder) as stack:
        visitor = Visitor(stack)
        began = time.monotonic()
        _run_experiment(visitor)
        took_s = time.monotonic() - began
    _report_time("first experiment, from the first page", took_s, 10)


def _measure_terminal_experiment(folder: Path) -> None:
    options = ["--vary", f"strategy={','.join(STRATEGIES)}", "--seeds", str(SEEDS)]
    command = [".venv/bin/python", "-m", "distviz", "experiment", WITH_RETRIES, *options]
    began = time.monotonic()
    subprocess.run(command, cwd=folder, env=_environment(folder), check=True, stdout=subprocess.DEVNULL)
    _report_time("first experiment, in the terminal", time.monotonic() - began, 10)


def _measure_use(folder: Path) -> None:
    """Use means a run of each kernel with its export, an experiment and a lesson."""
    with _running(folder) as stack:
        visitor = Visitor(stack)
        for key in USED:
            path = _complete(visitor, "/api/runs/", {"document": _document(visitor, key)})
            visitor.get(path.removeprefix("/api"))
            visitor.get(f"{path}document.json")
        _run_experiment(visitor)
        visitor.get("/learn/lessons/basics/")
        _report_memory("memory right after use", stack, None)
        time.sleep(REST_S)
        _report_memory("memory five minutes after use", stack, 600)


def _run_experiment(visitor: Visitor) -> None:
    axis = {"path": "strategy", "values": [{"name": name} for name in STRATEGIES]}
    _complete(visitor, "/api/experiments/", {"document": _document(visitor, WITH_RETRIES), "axes": [axis], "seeds": SEEDS})


def _document(visitor: Visitor, key: str) -> dict:
    return visitor.json(f"/api/scenarios/{key}/")["document"]


def _complete(visitor: Visitor, route: str, body: dict) -> str:
    """Create a run or an experiment, wait until it is done, and return its path."""
    path = f"{route}{visitor.post(route, body)['id']}/"
    wait_until(lambda: visitor.json(path)["state"] not in ("queued", "running"), TIMEOUT_S, path, every_s=0.25)
    assert visitor.json(path)["state"] == "done", visitor.json(path)["error"]
    return path


def _cpu_s_until_idle(stack: Stack) -> float:
    for _window in range(TIMEOUT_S // IDLE_WINDOW_S):
        before_s = cpu_s(stack.process.pid)
        time.sleep(IDLE_WINDOW_S)
        if abs(cpu_s(stack.process.pid) - before_s) < IDLE_CPU_S:
            return before_s
    raise AssertionError(f"the server was not idle within {TIMEOUT_S} s")


def _report_time(label: str, seconds: float, target_s: float) -> None:
    simpy_per_s = SIMPY_REQUESTS / simpy_pattern(16, SIMPY_REQUESTS)[0]
    scaled_s = seconds * simpy_per_s / REFERENCE_PER_S
    print(f"  {label:<42}{seconds:8.1f} s{scaled_s:7.1f} s{target_s:7} s  {_verdict(scaled_s, target_s)}", flush=True)


def _report_memory(label: str, stack: Stack, target_mb: int | None) -> None:
    used_mb = pss_mb(stack.process.pid)
    target = f"{target_mb:15} MB  {_verdict(used_mb, target_mb)}" if target_mb else ""
    print(f"  {label:<42}{used_mb:7.0f} MB{target}", flush=True)


def _verdict(value: float, target: float) -> str:
    return "met" if value <= target else "MISSED"


def _copy(checkout: Path, folder: Path) -> Path:
    tracked = subprocess.run(["git", "ls-files", "-z"], cwd=checkout, capture_output=True, check=True, text=True).stdout
    for name in filter(None, tracked.split("\0")):
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        shutil.copy(checkout / name, folder / name)
    return folder


def _environment(folder: Path) -> dict[str, str]:
    """The default settings, with all caches inside `folder`."""
    settings = ("DISTVIZ_", "MAKE", "NUMBA_", "DJANGO_", "PYTHON", "OPENBLAS_", "REDIS_URL", "DATABASE_URL")
    inherited = {name: value for name, value in os.environ.items() if not name.startswith(settings)}
    return inherited | {"XDG_CACHE_HOME": str(folder / "cache")}


@contextmanager
def _running(folder: Path) -> Iterator[Stack]:
    stack = Stack(folder / "var")
    stack.command = ["make", "run", f"PORT={stack.port}"]
    stack.folder = folder
    stack.environment = _environment(folder)
    stack.start()
    try:
        yield stack
    finally:
        stack.process.terminate()  # make passes on SIGTERM, but not SIGINT
        stack.process.wait(60)


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("checkouts", nargs="*", type=Path, default=[ROOT], metavar="CHECKOUT")
    for path in parser.parse_args().checkouts:
        main(path.resolve())
