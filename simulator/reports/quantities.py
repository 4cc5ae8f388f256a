"""What a finding is about, in a form that can be read from any lane: as a chart, and as one figure."""

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from itertools import pairwise
from typing import Literal

from simulator.engine.clock import S
from simulator.engine.metrics.timeline import MAX_FAILURE_TIMES
from simulator.engine.words import N_
from simulator.reports.model import Chart, Column, Series
from simulator.reports.result import Result
from simulator.reports.units import time
from simulator.scenarios.mistake import Phrase

Points = Sequence[tuple[int, float | None]]


@dataclass(frozen=True, slots=True)
class Quantity:
    """column, value: the figure of a run. points: its course over time, or None if that is not known; the chart then shows the figure.

    window: the time axis, if it is not the whole run.
    """

    column: Column
    value: Callable[[Result], float | None]
    title: str = ""
    unit: str = ""
    points: Callable[[Result], Points | None] = lambda _result: None
    kind: Literal["line", "events"] = "line"
    window: tuple[int, int] | None = None
    limit: tuple[float, str] | None = None

    def chart(self, results: Sequence[Result]) -> Chart:
        """The chart with a series for each lane."""
        limit, limit_title = self.limit or (None, "")
        lanes = [self.points(result) for result in results]
        if None in lanes:
            bars = tuple(Series(lane, (), (self.value(result),)) for lane, result in enumerate(results))
            return Chart("bars", self.column.title, self.column.unit, bars, limit=limit, limit_title=limit_title)
        series = tuple(
            Series(lane, tuple(at_ns for at_ns, _value in points or ()), tuple(v for _at, v in points or () if self.kind == "line"))
            for lane, points in enumerate(lanes)
        )
        from_ns, until_ns = self.window or (0, max(result.end_ns for result in results))
        return Chart(self.kind, self.title, self.unit, series, from_ns, until_ns, limit, limit_title)


def queue_length(name: str, end_ns: int, holds_messages: bool = False, at_peak: bool = False) -> Quantity:
    """The queue at a server or component, or with the name "" all queues together. Its figure is the final or the greatest length."""

    def points(result: Result) -> Points | None:
        queue = result.queue(name)
        return [(0, 0), *zip(result.timeline["t_ns"], queue["lengths"], strict=True)] if queue and result.timeline else None

    def value(result: Result) -> float | None:
        if not (queue := result.queue(name)):
            return None
        return max(queue["lengths"] + [backlog["peak"] for backlog in queue["backlogs"]]) if at_peak else queue["lengths"][-1]

    at_one = N_("Messages queued in {place}") if holds_messages else N_("Requests queued at {place}")
    title = Phrase(at_one, place=name) if name else Phrase(N_("Requests queued"))
    figure = Phrase(N_("{what}, peak"), what=title) if at_peak else Phrase(N_("{what}, at {time}"), what=title, time=time(end_ns))
    return Quantity(Column("queue", figure, "", -1), value, title, "", points)


def failures(results: Sequence[Result]) -> Quantity:
    """The failed requests or operations: one cross each if there are few in these lanes, else their running total."""
    is_load, timelines = results[0].is_load, [result.timeline for result in results if result.timeline]
    column = Column("failed", Phrase(N_("Failed requests") if is_load else N_("Failed or timed-out operations")), "", -1)

    def count(result: Result) -> float:
        return result.totals.failed + result.totals.unknown

    bursts = [burst for timeline in timelines for burst in timeline["bursts"]]
    if not bursts or any(timeline["failed"][-1] > MAX_FAILURE_TIMES for timeline in timelines):
        return Quantity(column, count, Phrase(N_("{what} so far"), what=column.title), "", lambda result: _series(result, "failed"))
    first, last = min(burst["from_ns"] for burst in bursts), max(burst["until_ns"] for burst in bursts)
    margin = max((last - first) // 3, results[0].window_ns // 4)
    return Quantity(
        column,
        count,
        Phrase(N_("{what}, one cross each"), what=column.title),
        points=lambda result: result.timeline and [(at_ns, None) for at_ns in result.timeline["failure_times_ns"]],
        kind="events",
        window=(max(0, first - margin), min(results[0].end_ns, last + margin)),
    )


def successes(is_load: bool) -> Quantity:
    """The requests that succeed each second. A protocol has few operations, so their running total is shown."""

    def rates(result: Result) -> Points | None:
        totals = _series(result, "ok")
        if totals is None or not is_load:
            return totals if result.totals.sent else None
        return [(at_ns, round((ok - before) * S / (at_ns - since), 3)) for (since, before), (at_ns, ok) in pairwise(totals)]

    title = Phrase(N_("Successful requests") if is_load else N_("Successful operations"))
    over_time = Phrase(N_("{what} per second") if is_load else N_("{what} so far"), what=title)
    return Quantity(Column("ok", title, "", 1), lambda result: result.totals.ok, over_time, "1/s" if is_load else "", rates)


def metric(column: Column, gauge: str, result: Result) -> Quantity:
    """A metric of the system, with the gauge that shows how it came about, if there is one."""
    title, unit, _read = result.document.facts.reporting.gauges.get(gauge, ("", "", None))

    def points(lane: Result) -> Points | None:
        return (lane.gauge(gauge) or [(0, 0), (lane.end_ns, 0)]) if lane.timeline and title else None

    return Quantity(column, lambda lane: lane.metric(column.key), Phrase(title), unit, points)


def moments(column: Column, times_ns: Callable[[Result], Sequence[int]], count: Callable[[Result], float]) -> Quantity:
    """Something that happens at single moments."""
    title = Phrase(N_("{what}, one cross each"), what=column.title)
    return Quantity(column, count, title, points=lambda result: [(at_ns, None) for at_ns in times_ns(result)], kind="events")


def _series(result: Result, name: Literal["ok", "failed"]) -> list[tuple[int, int]] | None:
    return result.timeline and [(0, 0), *zip(result.timeline["t_ns"], result.timeline[name], strict=True)]
