"""A Run that is too large for plain Python goes back to the queue until its machine code is there, and says how far that is."""

from collections.abc import Iterator
from contextlib import contextmanager

from simulator.engine.compiled import NotCompiled
from simulator.runs.models import Run, State
from simulator.runs.runs.requeue import requeue
from simulator.runs.scheduling import compiler
from simulator.runs.scheduling.workers import unattended

MARK = "compiler"
"""What the row names as its runner, with the percentage that is done."""


@contextmanager
def patience(run: Run) -> Iterator[None]:
    """Put `run` back where what is inside asks for machine code that is still being made."""
    try:
        yield
    except NotCompiled:
        requeue(run, f"{MARK} {int(100 * compiler.done())}")


def standing(run: Run) -> str:
    """The state of `run`, and what it waits for: whoever follows it is told when that changes."""
    if unattended(run):
        return f"{run.state} unattended"
    return f"{run.state} {run.runner}" if compiled_share(run) is not None else str(run.state)


def compiled_share(run: Run) -> float | None:
    """How much is compiled of what `run` waits for, from 0 to 1; None where it waits for nothing of that kind."""
    mark, _blank, percent = run.runner.partition(" ")
    return int(percent) / 100 if run.state == State.QUEUED and mark == MARK else None
