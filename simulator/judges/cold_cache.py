"""The hit rate of a system's caches over time, and the finding that it fell when they were emptied."""

from collections.abc import Iterator, Sequence
from itertools import pairwise

from simulator.engine.findings import WHILE_SERVING, Duration, FinishedRun, Observation, Share, Text
from simulator.engine.metrics.timeline import BASELINE_SUCCESSES, Timeline
from simulator.engine.words import N_
from simulator.judges.ordering import MARGIN

HIT_RATE = "hit_rate"


def add_hit_rates(timeline: Timeline, totals: Sequence[tuple[int, int]]) -> None:
    """totals: (hits, lookups) until the end of each window. A window with few lookups has no rate."""
    steps = [(now[0] - before[0], now[1] - before[1]) for before, now in pairwise([(0, 0), *totals])]
    rates = [hits / lookups if lookups >= BASELINE_SUCCESSES else None for hits, lookups in steps]
    if any(rates):
        timeline.setdefault("gauges", {})[HIT_RATE] = rates


def observe_cold_cache(run: FinishedRun[object], emptied_ns: Sequence[int], template: str) -> Iterator[Observation]:
    """The first time that the hit rate fell by a margin that matters after caches were emptied. template: with {before} and {after}."""
    rates = run.gauge(HIT_RATE)
    for at_ns in emptied_ns:
        earlier = [(end_ns, rate) for end_ns, rate in rates if end_ns <= at_ns]
        later = [(rate, end_ns) for end_ns, rate in rates if end_ns > at_ns][:2]  # the first may have begun before
        if not (earlier and later):
            continue
        (before_ns, before), (after, after_ns) = earlier[-1], min(later)
        if before > (1 + MARGIN) * after:
            detail = N_("Those are the hit rates in the windows that end at {before} and {after}.")
            yield Observation(
                "cold_cache",
                "note",
                Text(template, before=Share(before, 0), after=Share(after, 0)),
                [Text(detail, before=Duration(before_ns), after=Duration(after_ns))],
                evidence={"before": before, "after": after},
                window=(at_ns, after_ns),
                extends_headline=WHILE_SERVING,
            )
            return
