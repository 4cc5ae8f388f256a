"""Requeues a run that is too large for the interpreter until its kernel is compiled, and reports the compiler's progress."""

from collections.abc import Iterator
from contextlib import contextmanager

from simulator.engine.runtime.compiled import NotCompiled
from simulator.runs.models import Run, State
from simulator.runs.runs.requeue import requeue
from simulator.runs.scheduling import compiler
from simulator.runs.scheduling.workers import unattended

MARK = "compiler"
"""Stored in the `runner` column, followed by the percentage compiled."""


@contextmanager
def requeue_while_compiling(run: Run) -> Iterator[None]:
    """Requeue `run` if the block needs a kernel that is still being compiled."""
    try:
        yield
    except NotCompiled:
        requeue(run, f"{MARK} {int(100 * compiler.done())}")


def status_key(run: Run) -> str:
    """The state of `run` with the reason it is waiting. Subscribers are notified when this string changes."""
    if unattended(run):
        return f"{run.state} unattended"
    return f"{run.state} {run.runner}" if compiled_share(run) is not None else str(run.state)


def compiled_share(run: Run) -> float | None:
    """The compiler's progress from 0 to 1, or None if `run` is not waiting for it."""
    mark, _blank, percent = run.runner.partition(" ")
    return int(percent) / 100 if run.state == State.QUEUED and mark == MARK else None
