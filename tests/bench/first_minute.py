"""`make run` on a fresh machine: time from the command to the first simulation results, on the first and the second start.

The product is copied without its virtual environment, data and compiled kernels, and packages come from the registry: nothing is cached.
"""

import os
import subprocess
import tempfile
import threading
import time
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path

from distviz.house import free_port
from simulator.scenarios.library import builtin
from tests.stack import ROOT, Visitor, family, wait_until

SCENARIOS = {"a protocol": "raft-first-election", "a load balancer": "one-slow-server"}
TIMEOUT_S = 1800


class Started:
    """One `make run` process and the time at which each startup step finished."""

    def __init__(self, folder: Path) -> None:
        self.port, self.began, self.steps = free_port(), time.monotonic(), {}
        self.url = f"http://127.0.0.1:{self.port}"
        environment = {name: value for name, value in os.environ.items() if not name.startswith(("DISTVIZ_", "MAKE", "NUMBA_", "DJANGO_"))}
        environment |= {"UV_NO_CACHE": "1", "PIP_NO_CACHE_DIR": "1"}
        self.process = subprocess.Popen(
            ["make", "run", f"PORT={self.port}"], cwd=folder, env=environment, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True
        )
        threading.Thread(target=self._read, daemon=True).start()

    def record_step(self, step: str) -> None:
        """Record and print that `step` has finished."""
        self.steps[step] = time.monotonic() - self.began
        print(f"  {step:<35} {self.steps[step]:6.1f} s {cpu_s(self.process.pid):6.1f} CPU-s", flush=True)

    def _read(self) -> None:
        for line in self.process.stdout:
            if "open http" in line:
                self.record_step("first page")
            if "Installing" not in line and "distviz:" not in line:
                print(f"  {line}", end="", flush=True)


def cpu_s(pid: int) -> float:
    """CPU-seconds used so far by a process and its descendants, including those that have exited."""
    ticks = 0
    for member in family(pid):
        with suppress(OSError):  # it has exited in the meantime
            ticks += sum(map(int, Path(f"/proc/{member}/stat").read_text().rpartition(")")[2].split()[11:15]))
    return ticks / os.sysconf("SC_CLK_TCK")


def main() -> dict[str, dict[str, float]]:
    """Run the benchmark. Print and return the seconds since the command, by start and step."""
    with tempfile.TemporaryDirectory(prefix="distviz-bench-") as name:
        folder = Path(name)
        _copy(folder)
        return {start: _measured(start, folder) for start in ("first start", "second start")}


def _copy(folder: Path) -> None:
    files = subprocess.run(["git", "ls-files", "-z"], cwd=ROOT, capture_output=True, check=True).stdout
    archive = subprocess.run(["tar", "--create", "--null", "--files-from=-"], cwd=ROOT, input=files, capture_output=True, check=True).stdout
    subprocess.run(["tar", "--extract"], cwd=folder, input=archive, check=True)


def _measured(start: str, folder: Path) -> dict[str, float]:
    print(f" {start}", flush=True)
    with _started(folder) as started:
        wait_until(lambda: any(folder.glob(".venv/installed-*")), TIMEOUT_S)
        started.record_step("installed")
        wait_until(lambda: "first page" in started.steps, TIMEOUT_S)
        visitor = Visitor(started)
        for label, scenario in SCENARIOS.items():
            run = visitor.post("/api/runs/", {"document": builtin()[scenario].document()})["id"]
            wait_until(lambda run=run: visitor.json(f"/api/runs/{run}/")["segments"], TIMEOUT_S)
            started.record_step(f"first segment of {label}")
        return started.steps


@contextmanager
def _started(folder: Path) -> Iterator[Started]:
    started = Started(folder)
    try:
        yield started
    finally:
        started.process.terminate()
        started.process.wait(60)
