"""Shrinks a fault schedule on several cores, with exactly the result and the attempt count of studies/hunt/minimization.py.

Delta debugging is sequential, but most of its attempts do not reproduce the violation. Idle workers therefore run the attempts that
would follow if the running ones do not. An outcome is used only when the sequential algorithm asks for that very schedule.
"""

from collections.abc import Callable, Hashable, Iterator
from copy import copy
from typing import TypeVar, cast

from simulator.python_api.forked_workers import ForkedWorkers
from simulator.scenarios.summary import Step
from simulator.studies.hunt import minimization
from simulator.studies.hunt.results import Reproduction, ShrinkingProgress
from simulator.studies.hunt.results import Shrinking as Shrinking

Resumable = TypeVar("Resumable", bound=ShrinkingProgress)
Schedule = list[Step]
Reproduced = Reproduction | None
"""The result of `minimization.attempt`."""


def finish(
    shrinking: Resumable,
    attempt: Callable[[Schedule], Reproduced],
    workers: ForkedWorkers,
    attempted: Callable[[int], None] | None = None,
    max_attempts: int | None = None,
) -> Resumable:
    """`shrinking` at its end. `attempt` must be picklable. If it fails in a worker, it is repeated here in its turn."""
    results: dict[Hashable, Reproduced] = {}
    failed: set[Hashable] = set()  # until their turn, they count as not reproducing the violation
    while shrinking["state"] not in minimization.OVER:
        schedule = minimization.next_schedule(shrinking)
        if schedule is None:
            shrinking = minimization.advanced(shrinking, None)
            continue
        if shrinking["tried"] == max_attempts:
            exhausted = copy(shrinking)
            exhausted["state"] = "exhausted"
            return exhausted
        key = repr(schedule)
        while key not in results:
            _start_attempts(_likely_schedules(shrinking, results), attempt, workers)
            if not workers.running:  # there is no worker
                break
            finished, outcome = workers.finished()
            results[finished] = cast(Reproduced, outcome.result)
            if outcome.failure:
                failed.add(finished)
        if key not in results or key in failed:
            results[key] = attempt(schedule)
            failed.discard(key)
        shrinking = minimization.advanced(shrinking, results[key])
        if attempted:
            attempted(shrinking["tried"])
    return shrinking


def _start_attempts(schedules: Iterator[Schedule], attempt: Callable[[Schedule], Reproduced], workers: ForkedWorkers) -> None:
    for schedule in schedules:
        if repr(schedule) not in workers.running:
            if not workers.has_room():
                return
            workers.start(repr(schedule), attempt, (schedule,))


def _likely_schedules(shrinking: ShrinkingProgress, results: dict[Hashable, Reproduced]) -> Iterator[Schedule]:
    """The schedules without a result, in the order in which they are needed if none of them reproduces the violation."""
    while shrinking["state"] not in minimization.OVER:
        schedule = minimization.next_schedule(shrinking)
        key = repr(schedule)
        if schedule is not None and key not in results:
            yield schedule
        shrinking = minimization.advanced(shrinking, results.get(key))
