"""One row of a recovery map: how long the system takes to recover at one load from disturbances of each length.

A run has recovered once its queues are back at their usual length and its goodput then stays at the usual level. Both are needed: deadlines
and bounded queues keep a queue finite while goodput has collapsed. Source: N. Bronson et al., Metastable Failures in Distributed Systems,
HotOS 2021.
"""

from __future__ import annotations

from bisect import bisect_right
from collections.abc import Callable
from dataclasses import replace
from math import inf, sqrt
from typing import TYPE_CHECKING, Literal, NamedTuple, NotRequired, TypedDict

from simulator.scenarios.document import MAX_SEED
from simulator.studies.question import edits
from simulator.studies.question.recovery_setup import TREND_REQUESTS, Setup, cell_trial
from simulator.studies.question.trials import Lab, Trial

if TYPE_CHECKING:
    from simulator.systems.architecture.probe import Sample

GOODPUT = 0.95
"""The share of the usual goodput that counts as recovered."""
HOLD_UNITS, HOLD_REQUESTS = 5, 200
"""Goodput must be normal for this many time units and requests."""
TREND_UNITS = 20
"""A trend of the queue is observed for this many time units and TREND_REQUESTS."""
MAX_CHART_POINTS = 60

State = Literal["recovers", "slow", "never", "unstable"]
"""slow: the backlog is still shrinking at the horizon. unstable: the load is not sustained even without a disturbance."""


class During(TypedDict):
    """The effect of a disturbance while it lasts. failed, failed_late: the share of requests in all of it, and in its last quarter.

    backlog: the requests or messages that are waiting at its end, or 0 if these are about as many as usual.
    """

    failed: float
    failed_late: float
    backlog: int
    dead_letters: int


class Cell(TypedDict):
    """The seed with the median outcome. Times count from the end of the disturbance, but in `queue` from its start.

    observed_s: how long the run went on. never_seeds: how many seeds did not recover. amplified: the component whose load is the highest
    multiple of its usual one at the end, and that multiple. retrying: retries are a large part of the load then.
    """

    state: State
    recovery_s: float | None
    observed_s: float
    seed: int
    never_seeds: int
    queue: list[tuple[float, int]]
    amplified: tuple[str, float] | None
    retrying: bool
    during: NotRequired[During]
    uncertain: NotRequired[bool]  # not stored: the report marks the cells that rest on guesses or unknown limits


class Normal(NamedTuple):
    """The run without a disturbance. queued: a length that the queues rarely exceed. success: the share of requests that succeed."""

    queued: int
    success: float
    calls_per_s: list[float]


class Pace(NamedTuple):
    """How a recovery is observed. unit_s: about one timeout. rate: requests per second."""

    unit_s: float
    horizon_s: float
    rate: float

    @property
    def trend_s(self) -> float:
        """For how long a trend of the queue is observed."""
        return min(self.horizon_s / 2, max(TREND_UNITS * self.unit_s, TREND_REQUESTS / self.rate))


def recovery_row(lab: Lab, trial: Trial, setup: Setup, load: float, is_mitigated: bool) -> list[Cell]:
    """A cell for each length of the disturbance."""
    calm, rate = cell_trial(trial, setup, load, None, is_mitigated), load * setup["requests_per_load"]
    normal, cell = _undisturbed(lab, calm, setup, rate)
    if normal is None:
        return [cell for _length in setup["lengths_s"]]
    row = []
    for length_s in setup["lengths_s"]:
        disturbed, cells = cell_trial(trial, setup, load, length_s, is_mitigated), list[Cell]()
        for number in range(setup["seeds"]):
            cells.append(_disturbed(lab, replace(disturbed, seed=(trial.seed + number) % (MAX_SEED + 1)), setup, length_s, rate, normal))
        cells.sort(key=lambda cell: (inf if cell["recovery_s"] is None else cell["recovery_s"], cell["state"] == "never"))
        median = cells[len(cells) // 2]
        median["never_seeds"] = sum(cell["state"] == "never" for cell in cells)
        row.append(median)
    return row


def _read_pace(setup: Setup, rate: float) -> Pace:
    return Pace(setup["time_unit_s"], setup["horizon_s"], rate)


def _success(before: Sample, after: Sample) -> float:
    """The share of requests that succeeded between two samples. Requests that pile up without an outcome count against it."""
    ended = after.ok - before.ok + after.failed - before.failed
    return (after.ok - before.ok) / max(1, ended, 0.9 * (after.sent - before.sent))


def _undisturbed(lab: Lab, trial: Trial, setup: Setup, rate: float) -> tuple[Normal | None, Cell]:
    """(what is normal, or None if the load is not sustained; the cell to show in that case)."""
    start_s, span_s = setup["start_s"], _read_pace(setup, rate).trend_s
    probe = lab.start(trial)
    samples = [probe.sample(start_s + span_s * step / 50) for step in range(51)]
    lab.count(probe)
    cell = Cell(
        state="unstable",
        recovery_s=None,
        observed_s=span_s,
        seed=trial.seed,
        never_seeds=0,
        queue=_chart(samples, start_s),
        amplified=None,
        retrying=False,
    )
    return find_normal(samples, span_s, setup["error_share"]), cell


def find_normal(samples: list[Sample], span_s: float, error_share: float) -> Normal | None:
    """What is normal, from 51 samples over `span_s` of a run without a disturbance. None if it does not sustain its load."""
    first, middle, last = samples[0], samples[25], samples[-1]
    lengths = sorted(sample.queued for sample in samples)
    grows = min(sample.queued for sample in samples[40:]) - first.queued > 2 * sqrt(1 + last.sent - first.sent)
    if grows or _success(middle, last) < GOODPUT - error_share:
        return None
    calls = [(now - before) / span_s for before, now in zip(first.calls, last.calls, strict=True)]
    return Normal(lengths[45] + 1, _success(first, last), calls)


def follow_recovery(
    sample: Callable[[float], Sample], trial: Trial, end_s: float, pace: Pace, normal: Normal
) -> tuple[State, float | None, list[Sample]]:
    """Run on from the end of a disturbance until the outcome is known: (the outcome, the time to recover, the samples taken)."""
    unit_s, trend_s = pace.unit_s, pace.trend_s
    hold_s = min(trend_s, max(HOLD_UNITS * unit_s, HOLD_REQUESTS / pace.rate))
    last_s, adapts = end_s + pace.horizon_s, edits.autoscales(trial.config) or _has_breakers(trial)
    after, candidate = [sample(end_s)], 0
    state: State | None = None
    while state is None:
        now = sample(min(last_s, after[-1].at_s + max(unit_s / 4, (after[-1].at_s - end_s) / 20)))
        after.append(now)
        while after[candidate].at_s + hold_s <= now.at_s and not _is_normal(after[candidate], now, normal):
            candidate += 1
        if after[candidate].at_s + hold_s <= now.at_s:
            state = "recovers"
        elif now.at_s >= last_s:
            half = _before(after, pace.horizon_s / 2)
            state = "slow" if half.queued - now.queued > 2 * sqrt(2 * (now.sent - half.sent)) or _is_normal(now, now, normal) else "never"
        elif now.at_s >= end_s + trend_s + 2 * unit_s and _is_stuck(after, trend_s, normal, adapts):
            state = "never"
    return state, round(after[candidate].at_s - end_s, 2) if state == "recovers" else None, after


def _disturbed(lab: Lab, trial: Trial, setup: Setup, length_s: float, rate: float, normal: Normal) -> Cell:
    start_s, pace = setup["start_s"], _read_pace(setup, rate)
    end_s = start_s + length_s
    probe = lab.start(trial)
    during = [probe.sample(at_s) for at_s in (start_s - 2 * pace.unit_s, *(start_s + length_s * step / 8 for step in range(8)))]
    state, recovery_s, after = follow_recovery(probe.sample, trial, end_s, pace, normal)
    lab.count(probe)
    cell = Cell(
        state=state,
        recovery_s=recovery_s,
        seed=trial.seed,
        observed_s=after[-1].at_s - end_s,
        never_seeds=0,
        queue=_chart([*during, *after], start_s),
        amplified=None,
        retrying=False,
        during=_during(during[1], during[7], after[0], normal),
    )
    return _with_cause(cell, trial, _before(after, pace.trend_s / 2), after[-1], normal) if state == "never" else cell


def _during(start: Sample, late: Sample, end: Sample, normal: Normal) -> During:
    def failed(since: Sample) -> float:
        count = end.failed - end.dead_letters - since.failed + since.dead_letters
        return count / max(1, count + end.ok - since.ok)

    usual, waiting = (max(at.queued, at.sent - at.ok - at.failed + at.dead_letters) for at in (start, end))
    backlog = waiting if waiting > 3 * max(usual, normal.queued) + 10 else 0
    return During(failed=failed(start), failed_late=failed(late), backlog=backlog, dead_letters=end.dead_letters - start.dead_letters)


def _has_breakers(trial: Trial) -> bool:
    return any(link.circuit_breaker for link in trial.config.links)


def _before(samples: list[Sample], span_s: float) -> Sample:
    """The last sample that is at least `span_s` older than the newest."""
    return samples[max(0, bisect_right(samples, samples[-1].at_s - span_s, key=lambda sample: sample.at_s) - 1)]


def _is_normal(since: Sample, now: Sample, normal: Normal) -> bool:
    """Whether the queues were short at `since`, and goodput has been normal from then on."""
    return since.queued <= normal.queued and (now.sent == since.sent or _success(since, now) >= GOODPUT * normal.success)


def _is_stuck(samples: list[Sample], trend_s: float, normal: Normal, adapts: bool) -> bool:
    """Whether the run can stop early: goodput has collapsed and is not rising, and the queues are not shrinking.

    An autoscaler or a circuit breaker may act later than that, so a diagram that `adapts` runs to the horizon.
    """
    first, middle, now = _before(samples, trend_s), _before(samples, trend_s / 2), samples[-1]
    earlier, later = _success(first, middle), _success(middle, now)
    return not adapts and now.queued >= max(first.queued, middle.queued) and later < normal.success / 2 and later <= earlier + 0.005


def _with_cause(cell: Cell, trial: Trial, before: Sample, now: Sample, normal: Normal) -> Cell:
    span_s = now.at_s - before.at_s
    rates = [(after - earlier) / span_s for earlier, after in zip(before.calls, now.calls, strict=True)]
    ratios = [
        (part.name, round(rate / usual, 1))
        for part, rate, usual in zip(trial.config.parts, rates, normal.calls_per_s, strict=True)
        if usual > 0.01 * max(normal.calls_per_s)
    ]
    cell["amplified"] = max(ratios, key=lambda ratio: ratio[1], default=None)
    cell["retrying"] = now.retries - before.retries > 0.2 * (now.sent - before.sent)
    return cell


def _chart(samples: list[Sample], start_s: float) -> list[tuple[float, int]]:
    """The first samples show the disturbance and are all kept."""
    stride = 1 + len(samples) // MAX_CHART_POINTS
    return [(round(sample.at_s - start_s, 2), sample.queued) for sample in (*samples[:10], *samples[10:-1:stride], samples[-1])]
