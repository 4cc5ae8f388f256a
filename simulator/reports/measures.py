"""The values of several runs in the measures that their system declares, each with the noise of a single seed."""

from bisect import bisect_left
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import replace
from math import hypot, inf, isinf, sqrt
from statistics import fmean
from typing import NamedTuple

from simulator.engine import client_measure as common
from simulator.engine.client_measure import ClientMeasure
from simulator.engine.clock import S
from simulator.engine.measure import OF_SYSTEM
from simulator.engine.metrics.timeline import Timeline
from simulator.engine.system import System
from simulator.engine.words import N_
from simulator.judges.objective import Objective
from simulator.judges.ordering import Scores
from simulator.reports.columns import LATENCIES, value_at
from simulator.reports.model import Column
from simulator.reports.result import Result
from simulator.reports.tables import latency_of
from simulator.reports.units import duration, quantity
from simulator.scenarios.mistake import Phrase

VIOLATION = ClientMeasure("violation", N_("a violated invariant"), tier=0, title=N_("Invariant violated"), unit="yes")
"""Every system has this measure, and it outranks all others."""
FAILED_SHARE = replace(common.FAILED_OR_LATE, at="failed_share", phrase=N_("{value} of requests failed"), title=N_("Failed"))
SUCCESSES = ClientMeasure("ok", (N_("{count} success"), N_("{count} successes")), better=1, noise="count", title=N_("Succeeded"))
MEAN_QUEUE = ClientMeasure("mean_queue", N_("a mean queue length of {value}"), tier=2, title=N_("Mean queue length"))
SPREADS = {common.P99_LATENCY.at: 4.3, common.MEAN_LATENCY.at: 2.0}
"""The relative half-width of the 95 % interval of a latency, times the root of the number of requests, for exponential latencies."""


class Measured(NamedTuple):
    """A measure with the values of all setups."""

    measure: ClientMeasure
    column: Column
    scores: Scores

    def text(self, *setups: int) -> str:
        """The value of these setups, or the range of their values."""
        values = sorted(value for setup in setups if (value := self.scores.values[setup]) is not None)
        least, most = (self._text(value) for value in ((values[0], values[-1]) if values else (None, None)))
        return least if least == most else Phrase(N_("{least} to {most}"), least=least, most=most)

    def figure(self, *setups: int) -> str:
        """The same as a noun phrase, such as "6 lost writes"."""
        values, phrase = {self.scores.values[setup] for setup in setups}, self.measure.phrase
        if all(value is not None and isinf(value) for value in values):
            return Phrase(self.measure.never)
        text = self.text(*setups)
        return Phrase(phrase, value=text) if isinstance(phrase, str) else Phrase(phrase[values != {1}], count=text)

    def cost(self, setup: int) -> float:
        """A key that sorts setups from best to worst. One without a value comes first."""
        value = self.scores.values[setup]
        return -inf if value is None else -self.scores.better * value

    def _text(self, value: float | None) -> str:
        return Phrase(self.measure.never) if value is not None and isinf(value) else quantity(value, self.column.unit)


class _Reading(NamedTuple):
    """half: the half-width of its 95 % interval."""

    value: float | None
    half: float = 0.0


def measures_of(system: System) -> tuple[ClientMeasure, ...]:
    """Those that it declares. Otherwise its counts of wrong results, those of any protocol, and then its metrics that have a direction."""
    if system.reporting.client_measures:
        return system.reporting.client_measures
    wrong = [ClientMeasure(OF_SYSTEM + key, "", noise="defect") for key in system.reporting.error_metrics]
    directed = {measure.at.removeprefix(OF_SYSTEM): measure for measure in system.reporting.measures if measure.at.startswith(OF_SYSTEM)}
    others = [
        ClientMeasure(measure.at, "", measure.better, tier=1 if key in system.experiments.experiment_metrics else 2)
        for key, measure in directed.items()
        if measure.better and key not in system.reporting.error_metrics
    ]
    return (*wrong, *common.OF_PROTOCOLS, *others)


def tabulate(measure: ClientMeasure, column: Column, values: Sequence[float | None], noise: Callable[[int, int], float]) -> Measured:
    """The values of a measure, ready to be compared. noise: see Scores."""
    return Measured(measure, column, Scores(values, noise, measure.better, measure.tier, measure.smallest, column.unit == "share"))


def measure_runs(results: Sequence[Result]) -> list[Measured]:
    """The measures in which at least one of these runs of one system has a value, VIOLATION first. All cover `common_period`."""
    period = common_period(results)
    if period is None:
        return []
    readings = _read_whole_runs(results) if have_equal_periods(results) else _read_until(results, period[1])
    measured = [_combine(measure, results, lanes) for measure, lanes in readings]
    return [entry for entry in measured if any(value is not None for value in entry.scores.values)]


def read_measure(measure: ClientMeasure, result: Result, limit_ms: float | None) -> float | None:
    """The value of one whole run. limit_ms: see `late_limit_ms`."""
    return _read(measure, result, limit_ms).value


def common_period(results: Sequence[Result]) -> tuple[int, int] | None:
    """(from_ns, until_ns) of what all runs measured, although a limit may have stopped one early. None if their samples share none."""
    starts, ends = {result.start_ns for result in results}, {result.end_ns for result in results}
    if len(ends) > 1:
        ends = set.intersection(*({*result.timeline["t_ns"]} if result.timeline else set() for result in results))
    return (min(starts), max(ends)) if len(starts) == 1 and max(ends, default=0) > min(starts) else None


def have_equal_periods(results: Sequence[Result]) -> bool:
    """Whether all runs measured the same time."""
    return len({(result.start_ns, result.end_ns) for result in results}) == 1


def late_limit_ms(results: Sequence[Result]) -> float | None:
    """The limit for all of these runs: the highest of their own. None if lateness was not counted at that limit in each."""
    limit_ms = max((result.timeline.get("late_limit_ms", 0) if result.timeline else 0 for result in results), default=0)
    return limit_ms if limit_ms and all(_count_late(result, limit_ms) for result in results) else None


def define_late(limit_ms: float | None, slos: Iterable[Objective | None]) -> str:
    """The sentence that states the limit, and whether one of these SLOs set it. Empty without a limit."""
    if not limit_ms:
        return ""
    has_slo = any(slo and slo.below_ms == limit_ms for slo in slos)
    template = N_("Late means over {time}, as in the SLO.") if has_slo else N_("Late means over {time}, unless an SLO sets another limit.")
    return Phrase(template, time=duration(limit_ms))


def late_share(result: Result) -> float | None:
    """The part of FAILED_OR_LATE that did not fail, at the run's own limit. None if it is unknown."""
    limit_ms = late_limit_ms([result])
    if limit_ms is None:
        return None
    late, overdue = _count_late(result, limit_ms) or (0, 0)
    return _share(late + overdue, result.totals.ok + result.totals.failed + overdue).value


def _read_whole_runs(results: Sequence[Result]) -> Iterator[tuple[ClientMeasure, list[_Reading]]]:
    yield VIOLATION, [_Reading(bool(result.summary.get("breaches"))) for result in results]
    limit_ms = late_limit_ms(results)
    for measure in measures_of(results[0].document.facts):
        is_uncounted = measure == common.FAILED_OR_LATE and limit_ms is None  # an earlier release stored the run
        known = FAILED_SHARE if is_uncounted else measure
        yield known, [_read(known, result, limit_ms) for result in results]


def _read_until(results: Sequence[Result], until_ns: int) -> Iterator[tuple[ClientMeasure, list[_Reading]]]:
    """Only the timeline has values before the end of a run. By Little's law, the queue length stands in for latency."""
    violations = [[row for row in result.summary.get("breaches", ()) if row["at_ns"] <= until_ns] for result in results]
    yield VIOLATION, [_Reading(bool(rows)) for rows in violations]
    timelines = [(result.timeline, bisect_left(result.timeline["t_ns"], until_ns)) for result in results if result.timeline]
    counts = [(timeline["ok"][index], timeline["failed"][index]) for timeline, index in timelines]
    if results[0].is_load:
        yield FAILED_SHARE, [_share(failed, ok + failed) for ok, failed in counts]
    else:
        yield common.FAILED_OPERATIONS, [_count(failed) for _ok, failed in counts]
    yield SUCCESSES, [_count(ok) for ok, _failed in counts]
    yield MEAN_QUEUE, [_read_mean_queue(timeline, index) for timeline, index in timelines]


def _read_mean_queue(timeline: Timeline, last: int) -> _Reading:
    queues = [queue for queue in timeline.get("queues", ()) if not queue.get("holds_messages")]
    counted = [queue for queue in queues if not queue["name"]] or queues  # the one without a name is the sum of the others
    return _count(sum(fmean(queue["lengths"][: last + 1]) for queue in counted)) if counted else _Reading(None)


def _count_late(result: Result, limit_ms: float) -> tuple[int, int] | None:
    """(late successes, overdue open requests). The counts end with the first limit at which both are 0."""
    for at_ms, late, overdue in result.timeline.get("late", ()) if result.timeline else ():
        if at_ms == limit_ms or (at_ms < limit_ms and late == overdue == 0):
            return late, overdue
    return None


def _read_failed_or_late(result: Result, limit_ms: float) -> _Reading:
    """An open request counts once it is overdue. Whether a younger one will be in time is not known."""
    late, overdue = _count_late(result, limit_ms) or (0, 0)
    return _share(result.totals.failed + late + overdue, result.totals.ok + result.totals.failed + overdue)


def _read(measure: ClientMeasure, result: Result, limit_ms: float | None) -> _Reading:
    if measure == common.FAILED_OR_LATE:
        return _read_failed_or_late(result, limit_ms) if limit_ms else _Reading(None)
    if measure == FAILED_SHARE:
        return _share(result.totals.failed, result.totals.ok + result.totals.failed)
    value = _look_up(measure.at, result)
    if measure.noise != "none":
        return _count(value or 0)  # a design in which it cannot happen has no such metric
    if value is None:
        is_never = measure.never and (measure.at not in SPREADS or result.summary.get("stable") is False)
        return _Reading(-measure.better * inf if is_never else None)
    spread = SPREADS.get(measure.at, 0) if result.is_load else 0
    return _Reading(value, value * spread / sqrt(result.totals.ok or 1))


def _look_up(path: str, result: Result) -> float | None:
    if path.startswith(OF_SYSTEM):
        return result.metric(path.removeprefix(OF_SYSTEM))
    if path == common.FAILED_OPERATIONS.at:
        return result.totals.failed + result.totals.unknown
    if path == common.LONGEST_STALL.at:
        return max((stall["pending_ns"] for stall in result.timeline["stalls"]), default=0) / S if result.timeline else None
    if path == common.HANGING_OPERATIONS.at:
        return result.timeline.get("hanging") if result.timeline else None
    if path == common.UNPROCESSED_MESSAGES.at:
        return sum(queue["dead_letters"] + queue["lost"] + queue["pending"] for queue in result.summary.get("queues", ()))
    if path.startswith("latency_ms."):  # in a stall the slowest requests have not finished, so the others would flatter it
        return None if _ends_stalled(result) else latency_of(result, Column(path, "", "ms"))
    value = value_at(result.raw, path)
    return value if isinstance(value, int | float) else None


def _ends_stalled(result: Result) -> bool:
    stalls = result.timeline["stalls"] if result.timeline else []
    longest = max(stalls, key=lambda stall: stall["pending_ns"], default=None)
    return longest is not None and not longest["ended"] and longest["pending_ns"] > common.LONGEST_STALL.smallest * S


def _count(count: float) -> _Reading:
    return _Reading(count, 2 * sqrt(abs(count)))


def _share(part: int, whole: int) -> _Reading:
    return _Reading(part / whole, 2 * sqrt(part * (1 - part / whole)) / whole) if whole else _Reading(None)


def _combine(measure: ClientMeasure, results: Sequence[Result], readings: Sequence[_Reading]) -> Measured:
    def noise(first: int, second: int) -> float:
        is_proof = measure.noise == "defect" and not (readings[first].value and readings[second].value)
        return 0.0 if is_proof or readings[first].value == readings[second].value else hypot(readings[first].half, readings[second].half)

    column = _column(measure, results)
    if not measure.phrase:
        measure = with_plain_phrase(measure, column)
    return tabulate(measure, column, [reading.value for reading in readings], noise)


def _column(measure: ClientMeasure, results: Sequence[Result]) -> Column:
    rows = (row for result in results for row in result.summary.get("metrics", ()) if OF_SYSTEM + row["key"] == measure.at)
    if row := next(rows, None):
        return Column(measure.at, Phrase(measure.title or row["title"] or row["key"]), measure.unit or row["unit"], measure.better)
    latency = next((column for column in LATENCIES.values() if column.key == measure.at), None)
    return latency or Column(measure.at, Phrase(measure.title or measure.at), measure.unit, measure.better)


def with_plain_phrase(measure: ClientMeasure, column: Column) -> ClientMeasure:
    """A custom system's title is not a template, so its braces are escaped."""
    title = column.title.replace("{", "{{").replace("}", "}}")
    return replace(measure, phrase=f"“{title}” {{value}}")
