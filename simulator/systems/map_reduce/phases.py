"""The timing of an attempt's map or reduce phase on a worker, including slowdowns, failures and hangs."""

from __future__ import annotations

from simulator.systems.map_reduce import elision
from simulator.systems.map_reduce.task_attempt import MAPPING, REDUCING, PendingRequest, Request, TaskAttempt
from simulator.systems.map_reduce.worker_state import WorkerState

FAILURE_POINT = 0.1
"""On a worker where all tasks fail, an attempt fails after this fraction of its duration."""


def start(worker: WorkerState, attempt: TaskAttempt, phase: str, disk_mb: float, wire_ns: int, work_ns: float) -> None:
    """Start the next phase of an attempt, and set a timer for its end."""
    now = worker.cluster.now_ns
    attempt.phase = phase
    attempt.disk_mb, attempt.wire_ns, attempt.work_ns = disk_mb, wire_ns, work_ns
    attempt.cost_ns = _cost_ns(worker, attempt)
    attempt.from_ns, attempt.until_ns = now, now + attempt.cost_ns
    if worker.ailment == "fail":
        attempt.crash, attempt.until_ns = 0, now + round(FAILURE_POINT * attempt.cost_ns)
    _arm(worker, attempt)
    if worker.ailment == "hang":
        hang(worker, attempt)


def _cost_ns(worker: WorkerState, attempt: TaskAttempt) -> int:
    return round(attempt.disk_mb * worker.mb_ns() + attempt.wire_ns + attempt.work_ns * worker.pace)


def _arm(worker: WorkerState, attempt: TaskAttempt) -> None:
    worker.set_timer("mapped" if attempt.is_map else "reduced", attempt.until_ns - worker.cluster.now_ns, attempt.id)
    update_view(worker, attempt)


def reschedule(worker: WorkerState, attempt: TaskAttempt) -> None:
    """Reschedule the remainder of the phase after a change in the worker's speed."""
    now, cost_ns = worker.cluster.now_ns, _cost_ns(worker, attempt)
    if attempt.phase in (MAPPING, REDUCING) and cost_ns != attempt.cost_ns and attempt.until_ns > now:
        left = (attempt.until_ns - now) / attempt.cost_ns
        attempt.from_ns, attempt.until_ns = now - round((1 - left) * cost_ns), now + round(left * cost_ns)
        attempt.cost_ns = cost_ns
        _arm(worker, attempt)


def hang(worker: WorkerState, attempt: TaskAttempt) -> None:
    """Stop the attempt's progress without ending it."""
    worker.cancel_timer("mapped" if attempt.is_map else "reduced", attempt.id)
    attempt.stuck_ns, attempt.until_ns = worker.cluster.now_ns, 0
    update_view(worker, attempt)


def send_request(worker: WorkerState, attempt: TaskAttempt, dst: str, m: Request) -> None:
    """Send a request, and keep it for retries until the response arrives."""
    elision.resume(worker)
    attempt.request = tuple.__new__(PendingRequest, (dst, m, worker.cluster.now_ns))
    worker.send(dst, m)


def update_view(worker: WorkerState, attempt: TaskAttempt) -> None:
    """Update the attempt in `running`. A new expected end goes into the next progress report."""
    elision.resume(worker)
    worker.running = {**worker.running, attempt.id: attempt.view()}
    if attempt.expected_end_ns() != attempt.reported_ns and ("report", attempt.id) not in worker.timers:
        every_ns = worker.options.report_ns
        worker.set_timer("report", every_ns and every_ns - (worker.cluster.now_ns - attempt.since_ns) % every_ns, attempt.id)
