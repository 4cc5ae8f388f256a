"""Counts how often a mechanism was exercised, for a run's report. No node reads the counts, and they outlive crashes."""

from collections.abc import Callable, Hashable, Iterator
from functools import partial

from simulator.engine.findings import FinishedRun, Forms, Level, Observation, plural
from simulator.engine.world import World

OCCURRENCES = "occurrences"
"""The key in `world.ghost`."""


def record_occurrence(world: World[object], kind: str, which: Hashable) -> None:
    """Count `which` once, however many nodes report it."""
    world.ghost.setdefault(OCCURRENCES, {}).setdefault(kind, set()).add(which)


def make_gauges(*kinds: str) -> dict[str, Callable[[World[object]], float]]:
    """For `Findings.gauges`: the count of each kind so far."""
    return {kind: partial(_count, kind) for kind in kinds}


def read_final(run: FinishedRun[object], gauge: str) -> float:
    """The last reading; 0 if the run has none."""
    readings = run.gauge(gauge)
    return readings[-1][1] if readings else 0


def find_reached_ns(run: FinishedRun[object], check: str) -> int | None:
    """When a coverage check was first reached."""
    reached = run.raw.get("reached")
    return reached.get(check) if isinstance(reached, dict) else None


def observe_occurrences(
    run: FinishedRun[object], kind: str, severity: Level, forms: Forms, chart: str = "", extends_headline: bool = True
) -> Iterator[Observation]:
    """A finding of this kind, if there was an occurrence. chart: the gauge to show with it."""
    if count := read_final(run, kind):
        first_ns = next(at_ns for at_ns, so_far in run.gauge(kind) if so_far)
        claim, evidence = plural(count, forms), {"count": count}
        yield Observation(kind, severity, claim, gauge=chart, evidence=evidence, at_ns=first_ns, extends_headline=extends_headline)


def _count(kind: str, world: World[object]) -> float:
    return len(world.ghost.get(OCCURRENCES, {}).get(kind, ()))
