"""Refuses absurd work of a command or a Python program before it starts. Work that is only large is allowed."""

import os
from collections.abc import Iterable, Mapping, Sequence
from math import inf

from simulator.engine.action import Action
from simulator.engine.cost import MB
from simulator.engine.words import N_
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.limits import Limits, check_limits
from simulator.scenarios.loads import Load, find_load
from simulator.scenarios.mistake import Phrase, TooMuchWork
from simulator.scenarios.size import find_hard_limit, naming_fields

LARGEST_RUNS = 1000
"""All runs together may be this many times as large as the largest single one. That takes days."""

MAX_OVERLOAD = 100
OVERLOADED_WORK = 100_000_000
"""Less work than this is quick, so it may have any overload."""

TOO_MUCH_WORK = N_(
    "All runs together need about {count:,} requests or events, but the simulator's hard limit is {most:,}. "
    "Use fewer seeds, less load or shorter runs."
)
TOO_MUCH_OVERLOAD = N_(
    "The load is about {count:,} times the system's capacity. Above {most} times, at most {work:,} requests or events are simulated, "
    "but this needs about {needed:,}. Reduce the load, or add capacity."
)


def check_run(document: ScenarioDocument, journal: Sequence[Action], inputs: Mapping[str, object]) -> None:
    """Raises TooMuchWork if one run is absurd, or cannot fit into this machine's memory."""
    check_loads([find_load(document, inputs, journal=journal)], inputs)
    check_limits(document, inputs, Limits(_measure_memory_mb(), inf), varied=bool(journal))


def check_loads(loads: Iterable[Load], inputs: Mapping[str, object]) -> None:
    """Raises TooMuchWork if these runs together are absurd."""
    total = 0.0
    for load in loads:
        if load.requests > OVERLOADED_WORK:
            _check_overload(load, inputs)
        total, most = total + load.requests, LARGEST_RUNS * find_hard_limit(load.document)
        if total > most:
            raise TooMuchWork("seeds", Phrase(TOO_MUCH_WORK, count=round(total), most=most))


def _measure_memory_mb() -> int:
    return os.sysconf("SC_PHYS_PAGES") * os.sysconf("SC_PAGE_SIZE") // MB


def _check_overload(load: Load, inputs: Mapping[str, object]) -> None:
    document = load.document
    with naming_fields():
        overload = load.factor * document.facts.admission.overload(document.options, document.duration_ns, inputs)
    if overload > MAX_OVERLOAD:
        figures = {"count": round(overload), "most": MAX_OVERLOAD, "work": OVERLOADED_WORK, "needed": round(load.requests)}
        raise TooMuchWork("config", Phrase(TOO_MUCH_OVERLOAD, **figures))
