"""Shrinks a fault schedule on several cores, with exactly the result and the attempt count of scenarios/hunts/minimization.py.

Delta debugging is sequential, but most of its attempts do not reproduce the violation. Idle workers therefore run the attempts that
would follow if the running ones do not. An outcome is used only when the sequential algorithm asks for that very schedule.
"""

from collections.abc import Callable, Hashable, Iterator
from typing import cast

from simulator.python_api.forked_workers import ForkedWorkers, Outcome
from simulator.scenarios.hunts import minimization

Shrinking = dict[str, object]
"""See scenarios/hunts/minimization.py."""
Schedule = list[dict[str, object]]
Reproduced = dict[str, object] | None
"""The result of `minimization.attempt`."""


def finish(
    shrinking: Shrinking,
    attempt: Callable[[Schedule], Reproduced],
    workers: ForkedWorkers,
    attempted: Callable[[int], None] | None = None,
    max_attempts: int | None = None,
) -> Shrinking:
    """`shrinking` at its end. `attempt` must be picklable. If it fails in a worker, it is repeated here in its turn."""
    outcomes: dict[Hashable, Outcome] = {}
    while shrinking["state"] not in minimization.OVER:
        schedule = minimization.next_schedule(shrinking)
        if schedule is None:
            shrinking = minimization.advanced(shrinking, None)
            continue
        if shrinking["tried"] == max_attempts:
            return shrinking | {"state": "exhausted"}
        key = repr(schedule)
        while key not in outcomes:
            _start_attempts(_likely_schedules(shrinking, outcomes), attempt, workers)
            if not workers.running:  # there is no worker
                break
            finished, outcome = workers.finished()
            outcomes[finished] = outcome
        if key not in outcomes or outcomes[key].failure:
            outcomes[key] = Outcome(attempt(schedule))
        shrinking = minimization.advanced(shrinking, cast(Reproduced, outcomes[key].result))
        if attempted:
            attempted(cast(int, shrinking["tried"]))
    return shrinking


def _start_attempts(schedules: Iterator[Schedule], attempt: Callable[[Schedule], Reproduced], workers: ForkedWorkers) -> None:
    for schedule in schedules:
        if repr(schedule) not in workers.running:
            if not workers.has_room():
                return
            workers.start(repr(schedule), attempt, (schedule,))


def _likely_schedules(shrinking: Shrinking, outcomes: dict[Hashable, Outcome]) -> Iterator[Schedule]:
    """The schedules without an outcome, in the order in which they are needed if none of them reproduces the violation."""
    while shrinking["state"] not in minimization.OVER:
        schedule = minimization.next_schedule(shrinking)
        outcome = outcomes.get(repr(schedule))
        if schedule is not None and outcome is None:
            yield schedule
        shrinking = minimization.advanced(shrinking, cast(Reproduced, outcome.result if outcome else None))
