"""Time to stop cancelled and abandoned jobs, and the web server's memory use for a run over a large log."""

import json
import tempfile
import time
from pathlib import Path

from tests.runs.jobs.watching import Peaks, cpu_s, ended, impatient, small_run_finishes
from tests.stack import Stack, Visitor, alive, children, forget_peak, resident_mb, wait_until

ROWS = 3_200_000
REPEATS = 3
LONG = {
    "format": "distviz-scenario/1",
    "system": "federated_learning",
    "title": "Long",
    "duration_s": 2_592_000,
    "config": {"clients": 200, "rounds": 140, "training": {"batch": 4, "epochs": 2}},
}
"""One sample of this run takes longer than a lease."""


def main() -> None:
    with tempfile.TemporaryDirectory() as folder:
        stack = Stack(Path(folder) / "var").start()
        try:
            visitor = Visitor(stack).become_administrator()
            small_run_finishes(visitor)
            _stopping(stack, visitor)
            _large_log(stack, visitor)
        finally:
            stack.stop()


def _busy(pids) -> int:
    """Wait for a process to use two more CPU-seconds, and return its pid."""
    before = {pid: cpu_s(pid) for pid in pids()}
    return wait_until(lambda: next((pid for pid in pids() if cpu_s(pid) - before.get(pid, 0) > 2), None))


def _seconds_until_exit(pid: int, since: float) -> float:
    wait_until(lambda: not alive(pid))
    return time.monotonic() - since


def _stopping(stack: Stack, visitor: Visitor) -> None:
    cancelled, abandoned = [], []
    for seed in range(REPEATS):
        path = f"/api/runs/{visitor.post('/api/runs/', {'document': LONG, 'seed': seed})['id']}/"
        worker = _busy(stack.jobs)
        with impatient(visitor, f"{path}why/?event=100000000"):
            web = _busy(lambda: children(stack.pids()["web"]))
        abandoned.append(_seconds_until_exit(web, time.monotonic()))
        since = time.monotonic()
        visitor.post(f"{path}cancel/", {})
        cancelled.append(_seconds_until_exit(worker, since))
    print(f"  the job process exits at most {max(cancelled):.2f} s after a cancellation, {max(abandoned):.2f} s after a client disconnect")
    for state in ("a new", "an idle"):
        since = time.monotonic()
        visitor.post("/api/judge/", {"history": "{:process 0, :type :invoke, :f :read, :value nil}"})
        print(f"  a small request in {state} job process: {time.monotonic() - since:.2f} s")


def _large_log(stack: Stack, visitor: Visitor) -> None:
    head = b'--x\r\nContent-Disposition: form-data; name="file"; filename="log.csv"\r\n\r\ntime,work_ms\n'
    body = head + b"".join(b"%d.%02d,%d\n" % (*divmod(row, 100), 1 + row * 7919 % 40) for row in range(ROWS)) + b"\r\n--x--\r\n"
    forget_peak(stack.pids()["web"])
    with Peaks(stack) as peaks:
        key = json.loads(
            visitor.send("/api/recordings/", iter([body]), "multipart/form-data; boundary=x", **{"Content-Length": str(len(body))})
        )["key"]
        visitor.get(f"/api/recordings/{key}/")
        document = {
            "format": "distviz-scenario/1",
            "system": "load_balancer",
            "title": "Log",
            "duration_s": 1,
            "config": {"arrivals": {"law": "recorded", "recording": key}},
        }
        run = ended(visitor, f"/api/runs/{visitor.post('/api/runs/', {'document': document})['id']}/")
        exported = visitor.get(f"/api/runs/{run['id']}/document.json")
        imported = ended(visitor, f"/api/runs/{json.loads(visitor.send('/api/runs/import/', exported, 'application/json'))['id']}/")
    same = "the same" if imported["digest"] == run["digest"] is not None else "A DIFFERENT"
    print(
        f"  {ROWS:,} rows uploaded, run, exported ({len(exported) / 1e6:.0f} MB) and imported with {same} digest; "
        f"peak memory: web server {peaks.web_mb:.0f} MB, largest job {peaks.jobs_mb:.0f} MB, "
        f"largest job afterwards {max(map(resident_mb, [*stack.jobs(), *children(stack.pids()['web'])])):.0f} MB"
    )
