"""Runs scenarios to completion through the REST API, on a live stack with the default limits, and measures its processes."""

import tempfile
import time
from collections.abc import Iterable
from pathlib import Path

from simulator.scenarios.kernels import compile_kernels
from tests.runs.jobs.watching import FINAL, Peaks, response, small_run_finishes
from tests.stack import Stack, Visitor, forget_peak, wait_until

END_WITHIN_S = 600
OTHER_USER_AFTER_S = 5


def report(cases: Iterable[tuple[str, Iterable[dict]]]) -> None:
    """For each (label, documents), run the first document that is admitted for a visitor and print a line. Runs execute one at a time."""
    compile_kernels(numba=True)
    with tempfile.TemporaryDirectory() as folder:
        stack = Stack(Path(folder) / "var", DISTVIZ_WORKERS="1").start()
        try:
            visitor = Visitor(stack)
            assert small_run_finishes(visitor)
            for label, documents in cases:
                for document in documents:
                    if not (line := _measure(stack, visitor, document)).startswith("refused"):
                        break
                print(f"  {document['system']:19}{label:48}{document['duration_s']:8g} s: {line}", flush=True)
        finally:
            stack.stop()


def _measure(stack: Stack, visitor: Visitor, document: dict) -> str:
    for pid in (stack.pids()["web"], *stack.jobs()):
        forget_peak(pid)
    with Peaks(stack) as peaks:
        since = time.monotonic()
        status, run = response(visitor.post, "/api/runs/", {"document": document})
        if status != 200:
            return f"refused in {time.monotonic() - since:.1f} s ({status}): {run['error']}"
        path, other_s = f"/api/runs/{run['id']}/", None
        while not _ends_within(visitor, path, END_WITHIN_S if other_s else OTHER_USER_AFTER_S):
            assert other_s is None, "the run did not finish"
            other_s = _small_run_s(stack)
        seconds, run = time.monotonic() - since, visitor.json(path)
        visitor.get(path.removeprefix("/api"))
        largest = max((len(visitor.get(f"{path}segments/{number}/?v=2")) for number in range(run["segments"])), default=0)
    other = f", another user's run took {other_s:.1f} s" if other_s else ""
    return (
        f"{run['state']} after {seconds:.0f} s with {run['segments']} segments of up to {largest / 1e6:.1f} MB; "
        f"peak memory: job {peaks.jobs_mb:,.0f} MB, "
        f"web server {peaks.web_mb:.0f} MB{other}. {run['error'] or ''}"
    )


def _ends_within(visitor: Visitor, path: str, seconds: float) -> bool:
    deadline = time.monotonic() + seconds
    wait_until(lambda: time.monotonic() > deadline or visitor.json(path)["state"] in FINAL, seconds + 60, every_s=1)
    return visitor.json(path)["state"] in FINAL


def _small_run_s(stack: Stack) -> float:
    since = time.monotonic()
    assert small_run_finishes(Visitor(stack))
    return time.monotonic() - since
