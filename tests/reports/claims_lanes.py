"""Checks sentences that compare lanes. In them, each list of lane titles has been replaced by the lanes' numbers, as in <0,2>."""

import re
from collections.abc import Callable
from dataclasses import dataclass, field
from math import inf, isnan

from simulator.engine.clock import S
from tests.reports import claims_clients, claims_counts, claims_queues, claims_systems
from tests.reports.claims_text import Checkers, Shown, claim, require, series
from tests.reports.claims_totals import metric_value
from tests.reports.claims_trace import EVERYWHERE, Reading, Trace

SIMILAR = 1.25
"""The greatest ratio between two values that are called similar. "Much like" allows a factor of 2."""

Range = tuple[float, float]
Measure = Callable[[Trace], Range]
"""The least and the greatest amount of a problem that a trace allows. Less is better."""

lane_claim, has = Checkers(), Checkers()


@dataclass
class Lanes:
    """The traces of a comparison, and the lanes that the last sentence was about."""

    traces: list[Trace]
    readings: list[Reading] = field(default_factory=list)
    subject: str = ""

    def about(self, lanes: list[int] | None = None) -> list[Reading]:
        """Begin statements about these lanes, by default all."""
        self.readings = [Reading(trace) for number, trace in enumerate(self.traces) if lanes is None or number in lanes]
        return self.readings


@dataclass
class Problem:
    """What a lane "has". absent_below: a lane that "does not" has less than this share of it; 0 for none at all.

    is_minimum: the sentence says "at least".
    """

    measure: Measure
    shown: Shown
    absent_below: float = 0
    is_minimum: bool = False

    def fits(self, trace: Trace, factor: float = 1) -> bool:
        """Whether the trace has the amount that is shown, give or take a factor."""
        least, most = self.measure(trace)
        return self.shown.within(0 if self.is_minimum else least / factor, most * factor)


def numbered(text: str, titles: tuple[str, ...]) -> str:
    """`text` with numbers for lane titles."""
    for number, title in sorted(enumerate(titles), key=lambda item: -len(item[1])):
        text = re.sub(rf"“{re.escape(title)}”|(?<![“\w]){re.escape(title)}(?![”\w])(?![^“]*”)", f"<{number}>", text)
    return re.sub(r">(?:, | and )<", ",", text)


def _exactly(value: Callable[[Trace], float]) -> Measure:
    return lambda trace: (value(trace), value(trace))


def _yes(condition: Callable[[Trace], object]) -> Problem:
    return Problem(_exactly(lambda trace: float(bool(condition(trace)))), Shown(1, 0))


def _longest_outage(trace: Trace) -> Range:
    """It is measured from when a client first waited in it, or from the last success before that."""
    start, stop = max(trace.outages, key=lambda span: min(span[1], trace.end_ns) - span[0], default=(0, 0))
    stop, before = min(stop, trace.end_ns), trace.all_requests.ok.ended(0, start).done.max(initial=0)
    return stop - start - 2 * trace.step_ns, stop - before + 2 * trace.step_ns


def _backlog(trace: Trace, length: str) -> Range:
    """The sentence does not say whether at one server or at all together."""
    lengths = {name: getattr(queue, length) for name, queue in trace.queues.items()}
    total = lengths.pop(EVERYWHERE)
    return max(lengths.values()), total


def _age(gauge: str) -> Measure:
    return lambda trace: (trace.gauge(gauge).peak * S - trace.window_ns, trace.gauge(gauge).peak * S)


@has("{N} failed (?:or timed-out )?{OPS}")
def _failed(_context: None, count: int) -> Problem:
    return Problem(_exactly(lambda trace: len(trace.requests.failed)), Shown(count, 0))


@has("an outage of {T}")
def _outage(_context: None, span: Shown) -> Problem:
    return Problem(_longest_outage, span, 0.5)


@has("an outage that does not end")
def _endless_outage(_context: None) -> Problem:
    return _yes(lambda trace: trace.outages and trace.outages[-1][1] == inf and trace.outages[-1][0] < 0.97 * trace.end_ns)


@has("an? {OPS} that hangs")
def _hanging(_context: None) -> Problem:
    """One that has waited longer than the p99 latency may hang. One that has waited far longer, and for a fifth of the run, does."""

    def hangs(trace: Trace) -> Range:
        age_ns, usual_ns = claims_clients.oldest_pending_ns(trace), trace.requests.latency_ns("p99") if trace.requests.ok else 0
        return float(age_ns > max(10 * usual_ns, trace.end_ns / 5)), float(age_ns > usual_ns)

    return Problem(hangs, Shown(1, 0))


@has("a backlog of (?:up to )?{N} (?:request|message)s")
def _peak_backlog(_context: None, count: int) -> Problem:
    return Problem(lambda trace: _backlog(trace, "peak"), Shown(count, 0), 0.5)


@has("a backlog of {N} (?:request|message)s at the end")
def _final_backlog(_context: None, count: int) -> Problem:
    return Problem(lambda trace: _backlog(trace, "final"), Shown(count, 0), 0.5)


@has("a growing queue at {NAME}", "growing queues")
def _growing(_context: None, place: str = EVERYWHERE) -> Problem:
    return _yes(lambda trace: place in claims_queues.growing_queues(trace))


@has("a growing queue")
def _any_growing(_context: None) -> Problem:
    return _yes(claims_queues.growing_queues)


@has("a violation of “{TEXT}”")
def _violation(_context: None, sentence: str) -> Problem:
    return _yes(lambda trace: claims_systems.violated(trace, sentence))


@has("a missing leader at the end")
def _no_leader(_context: None) -> Problem:
    return _yes(lambda trace: all(stop < inf for _start, stop in claims_systems.leaderships(trace)))


@has("no running {TEXT} at the end")
def _no_metadata_server(_context: None, server: str) -> Problem:
    return _yes(lambda trace: claims_systems.has_no_running(trace, server))


@has("an undecided value")
def _no_value(_context: None) -> Problem:
    return _yes(lambda trace: claims_systems.chosen_ns(trace) is None)


@has("a transaction blocked for {T}")
def _blocked(_context: None, span: Shown) -> Problem:
    def longest(trace: Trace) -> float:
        return max((min(stop, trace.end_ns) - start for start, stop in claims_systems.doubts(trace)), default=0)

    return Problem(_exactly(longest), span, 0.5)


@has("a transaction that stays blocked")
def _still_blocked(_context: None) -> Problem:
    return _yes(lambda trace: any(stop == inf and start < 0.9 * trace.end_ns for start, stop in claims_systems.doubts(trace)))


@has("data up to {T} old")
def _stale_data(_context: None, age: Shown) -> Problem:
    return Problem(_age("oldest"), age, 0.5)


@has("a peak consumer lag of at least {T}")
def _peak_lag(_context: None, age: Shown) -> Problem:
    return Problem(_age("lag_age"), age, 0.5, is_minimum=True)


@has("a consumer lag of {T} at the end")
def _final_lag(_context: None, age: Shown) -> Problem:
    return Problem(_exactly(lambda trace: trace.gauge("lag_age").final * S), age, 0.5)


@has("a higher p99 latency \\({T} against {T}\\)")
def _higher_latency(traces: list[Trace], own: Shown, other: Shown) -> Problem:
    def p99(trace: Trace) -> Range:
        return tuple(trace.requests.latency_ns("p99") * (1 + sign * claims_clients.BUCKET) for sign in (-1, 1))

    require(own.value > other.value and any(other.within(*p99(trace)) for trace in traces), "no lane has the lower latency")
    return Problem(p99, own, 1)


@has("{N} unfinished rounds?")
def _unfinished_rounds(_context: None, count: int) -> Problem:
    def left(trace: Trace) -> int:
        return trace.document.options.rounds - len({row["value"] for row in trace.operations if row["outcome"] == "ok"})

    return Problem(_exactly(left), Shown(count, 0))


@has("{N} {TEXT} for a while")
def _passed_count(_context: None, count: int, noun: str) -> Problem:
    return Problem(_exactly(lambda trace: claims_counts.levels_of(trace, noun).peak), Shown(count, 0))


@has("{N} {TEXT}")
def _count(_context: None, count: int, noun: str) -> Problem:
    return Problem(lambda trace: claims_counts.recount(trace, noun), Shown(count, 0))


@has("at least {N} {TEXT}")
def _least_count(_context: None, count: int, noun: str) -> Problem:
    return Problem(lambda trace: claims_counts.recount(trace, noun), Shown(count, 0), is_minimum=True)


@lane_claim("in (?:every lane|{LANES}), {TEXT}")
def in_lanes(lanes: Lanes, numbers: list[int] | None, sentence: str) -> None:
    """A sentence about one run holds for each of them, and so do those that follow it."""
    for reading in lanes.about(numbers):
        check_clauses(reading, sentence)


def check_clauses(reading: Reading, text: str) -> None:
    """Check a sentence about one run that may join several claims."""
    joints = r"(?<=does not keep up): |; (?=otherwise)|(?<=keeps up) and |, and (?=no |the |a value|accuracy |[\d,]+ \w+ failed)(?![^“]*”)"
    for clause in re.split(joints, text):
        claim.check(reading, clause)


@lane_claim("no lane keeps up")
def none_keeps_up(lanes: Lanes) -> None:
    """In every lane a queue grows."""
    in_lanes(lanes, None, "the system does not keep up")


@lane_claim("{LANES} keeps? up,? and {LANES} do(?:es)? not")
def some_keep_up(lanes: Lanes, good: list[int], bad: list[int]) -> None:
    """Both halves."""
    in_lanes(lanes, good, "the system keeps up")
    in_lanes(lanes, bad, "the system does not keep up")


@lane_claim("the crash(?:es)? cost {TEXT} requests?, all within {T}")
def crash_costs(lanes: Lanes, counts: str, span: Shown) -> None:
    """A count for each lane in order, or one for all."""
    numbers = [int(count.replace(",", "")) for count in series(counts)]
    require(len(numbers) in (1, len(lanes.traces)), f"there are {len(lanes.traces)} lanes")
    for number, reading in enumerate(lanes.about()):
        claims_clients.require_crash_cost(reading.trace, numbers[number % len(numbers)], span)


@lane_claim("{LANES} has the lowest {NAME} latency, {T} against {T} in {LANES}")
def lowest_latency(lanes: Lanes, best: list[int], statistic: str, own: Shown, other: Shown, worse: list[int]) -> None:
    """Of all lanes."""
    claims_clients.require_latency(lanes.traces[best[0]], statistic, own)
    claims_clients.require_latency(lanes.traces[worse[0]], statistic, other)
    values = [trace.requests.latency_ns(statistic) for trace in lanes.traces]
    require(not any(value * (1 + claims_clients.BUCKET) < own.low for value in values), f"the lanes have {values} ns")


@lane_claim("{LANES} has a lower {NAME} latency than {LANES}, {T} against {T}")
def lower_latency(lanes: Lanes, best: list[int], statistic: str, worse: list[int], own: Shown, other: Shown) -> None:
    """Of these two lanes."""
    claims_clients.require_latency(lanes.traces[best[0]], statistic, own)
    claims_clients.require_latency(lanes.traces[worse[0]], statistic, other)
    require(own.value < other.value, "it is not lower")


@lane_claim("the {NAME} latency is (?:similar in every lane, {T} to {T}|{T} in every lane)")
def similar_latency(lanes: Lanes, statistic: str, least: Shown | None, most: Shown | None, same: Shown | None) -> None:
    """The range is that of all lanes."""
    values = [trace.requests.latency_ns(statistic) for trace in lanes.traces]
    _require_similar(values, least or same, most or same, claims_clients.BUCKET)


@lane_claim("“{TEXT}” is (?:similar in every lane, {Q} to {Q}|{Q} in every lane)")
def similar_metric(lanes: Lanes, title: str, least: Shown | None, most: Shown | None, same: Shown | None) -> None:
    """By the summaries."""
    _require_similar(_metric(lanes, title), least or same, most or same, 0)


@lane_claim("{LANES} does best on “{TEXT}”, with {Q} against {Q} in {LANES}")
def best_metric(lanes: Lanes, best: list[int], title: str, own: Shown, other: Shown, worse: list[int]) -> None:
    """By the summaries. No lane goes further in the direction in which the two differ."""
    values = _metric(lanes, title)
    extreme = (min if own.value < other.value else max)(value for value in values if not isnan(value))
    require(own.fits(values[best[0]]) and own.fits(extreme) and other.fits(values[worse[0]]), f"the lanes have {values}")


@lane_claim("{LANES} keeps? {NAME} below its capacity")
def below_capacity(lanes: Lanes, numbers: list[int], server: str) -> None:
    """The server is running, and its queue does not grow."""
    lanes.subject = server
    for reading in lanes.about(numbers):
        require(reading.trace.health[server][-1]["state"] == "up", f"{server} is not running at the end")
        require(server not in claims_queues.growing_queues(reading.trace), "its queue keeps growing")


@lane_claim("When it is busy, it serves about {X}/s")
def server_capacity(lanes: Lanes, rate: Shown) -> None:
    """Estimated from the lane in which it served most."""
    actual, error = min((claims_queues.capacity(trace, lanes.subject) for trace in lanes.traces), key=lambda estimate: estimate[1])
    require(rate.fits(actual, actual * error), f"it serves about {actual:.3g}")


@lane_claim("{LANES} sends it {X}/s, and {LANES} {X}/s")
def server_load(lanes: Lanes, first: list[int], first_rate: Shown, second: list[int], second_rate: Shown) -> None:
    """The sentence names no period: any last part of the run will do, as long as the server's speed was the final one."""
    for number, rate in ((first[0], first_rate), (second[0], second_rate)):
        trace = lanes.traces[number]
        table = trace.branch.exported
        sent = table["sent_ns"][table["server"] == lanes.subject]
        starts = range(0, trace.end_ns * 9 // 10, trace.window_ns)
        rates = [(sent >= start).sum() * S / (trace.end_ns - start) for start in starts]
        require(rate.within(min(rates), max(rates)), f"lane {number} sends it {min(rates):.3g} to {max(rates):.3g}")


@lane_claim("(?:At least )?{N} invariants? (?:was|were) checked over {N} events in {T}")
def checked(lanes: Lanes, count: int, events: int, span: Shown) -> None:
    """The events of all lanes together, by their summaries."""
    counts = [len(claims_systems.properties(trace, True)) for trace in lanes.traces]
    require(min(counts) <= count <= max(counts), f"{counts} apply")
    require(events == sum(trace.branch.summary["events"] for trace in lanes.traces), "the lanes have another number of events")
    require(span.fits(lanes.traces[0].end_ns), "the duration differs")


@lane_claim("(?:Clients sent|The lanes received) {N} to {N} {OPS} in .*")
def sent_range(lanes: Lanes, least: int, most: int) -> None:
    """The least and the greatest count."""
    counts = [len(trace.requests) for trace in lanes.traces]
    require((least, most) == (min(counts), max(counts)), f"they sent {counts}")


@lane_claim("there is a trade-off: {TEXT}")
def trade_off(lanes: Lanes, text: str) -> None:
    """No lane is the best in all of the named respects."""
    amounts = [[problem.measure(trace) for trace in lanes.traces] for problem in have_problems(lanes, text)]
    for number in range(len(lanes.traces)):
        is_best = all(ranges[number][0] <= min(least for least, _most in ranges) for ranges in amounts)
        require(not is_best, f"lane {number} is at least as good as every other in all of them: {amounts}")


@lane_claim("(?:However, )?(?=<[\\d,]+> (?:each )?ha){TEXT}")
def have_problems(lanes: Lanes, text: str) -> list[Problem]:
    """A series of "A has X (much like B)", which may end in "C does not" or "C has none of these"."""
    problems: list[Problem] = []
    for clause in re.split(r"(?:, and |, but |, | and |; )(?=<)", text):
        match = re.fullmatch(
            r"<([\d,]+)> (?:do(?:es)? not|ha(?:s|ve) none of these|(?:has|each have) (.+?)(?: \(much like <([\d,]+)>\))?)", clause
        )
        require(match, f"no checker recognises “{clause}”")
        named, alike = ([lanes.traces[int(number)] for number in group.split(",")] if group else [] for group in match.group(1, 3))
        if not match[2]:
            for problem, trace in ((problem, trace) for problem in problems for trace in named):
                least = problem.measure(trace)[0]
                limit = problem.absent_below * max(other.shown.value for other in problems if other.absent_below == problem.absent_below)
                require(least <= 0 or least < limit, f"“{clause}”, but one has {least:.6g}")
            continue
        problem = has.check(lanes.traces, match[2])
        problems.append(problem)
        for trace in named:
            require(problem.fits(trace), f"“{clause}”, but one has {problem.measure(trace)}")
        for trace in alike:
            require(problem.fits(trace, 2), f"“{clause}”, but that has {problem.measure(trace)}")
    return problems


@lane_claim("{TEXT}")
def about_same_lanes(lanes: Lanes, sentence: str) -> None:
    """Any other sentence continues the previous one, or is about all lanes."""
    for reading in lanes.readings or lanes.about():
        check_clauses(reading, sentence)


def _metric(lanes: Lanes, title: str) -> list[float]:
    found = [
        [metric for metric in trace.metrics.values() if metric["title"] == title and metric["value"] is not None] for trace in lanes.traces
    ]
    require(any(found), f"no lane has “{title}”")
    return [metric_value(metrics[0]) if metrics else float("nan") for metrics in found]


def _require_similar(values: list[float], least: Shown, most: Shown, error: float) -> None:
    require(not any(map(isnan, values)), "a lane has no such value")
    is_range = least.fits(min(values), min(values) * error) and most.fits(max(values), max(values) * error)
    require(is_range and max(values) <= SIMILAR * min(values), f"the lanes have {values}")
