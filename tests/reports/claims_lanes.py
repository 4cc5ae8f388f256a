"""Checks sentences that compare lanes. In them, each list of lane titles has been replaced by the lanes' numbers, as in <0,2>."""

import re
from collections.abc import Callable
from dataclasses import dataclass, field
from math import inf

from simulator.engine.clock import S
from tests.reports import claims_clients, claims_counts, claims_queues, claims_systems
from tests.reports.claims_text import Checkers, Shown, claim, require
from tests.reports.claims_trace import EVERYWHERE, Reading, Trace

Range = tuple[float, float]
Measure = Callable[[Trace], Range]
"""The least and the greatest amount of a problem that a trace allows. Less is better."""

lane_claim, has = Checkers(), Checkers()


@dataclass
class Lanes:
    """The traces of a comparison, and the lanes that the last sentence was about. late_ns: the limit that its report states."""

    traces: list[Trace]
    late_ns: float = S
    readings: list[Reading] = field(default_factory=list)
    subject: str = ""

    def about(self, lanes: list[int] | None = None) -> list[Reading]:
        """Begin statements about these lanes, by default all."""
        self.readings = [Reading(trace) for number, trace in enumerate(self.traces) if lanes is None or number in lanes]
        return self.readings


@dataclass
class Problem:
    """What a lane "has". is_minimum: the sentence says "at least"."""

    measure: Measure
    shown: Shown
    is_minimum: bool = False

    def fits(self, trace: Trace) -> bool:
        """Whether the trace has the amount that is shown."""
        least, most = self.measure(trace)
        return self.shown.within(0 if self.is_minimum else least, most)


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
    return Problem(_longest_outage, span)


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
    return Problem(lambda trace: _backlog(trace, "peak"), Shown(count, 0))


@has("a backlog of {N} (?:request|message)s at the end")
def _final_backlog(_context: None, count: int) -> Problem:
    return Problem(lambda trace: _backlog(trace, "final"), Shown(count, 0))


@has("a growing queue at {NAME}", "growing queues")
def _growing(_context: None, place: str = EVERYWHERE) -> Problem:
    return _yes(lambda trace: place in claims_queues.growing_queues(trace))


@has("a growing queue")
def _any_growing(_context: None) -> Problem:
    return _yes(claims_queues.growing_queues)


@has("a violation of “{TEXT}”")
def _violation(_context: None, sentence: str) -> Problem:
    return _yes(lambda trace: claims_systems.violated(trace, sentence))


@has("a planted bug that this run did not expose")
def _hidden_bug(_context: None) -> Problem:
    return _yes(lambda trace: trace.document.config.get("faulty", "none") != "none" and not trace.rows("breaches"))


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

    return Problem(_exactly(longest), span)


@has("a transaction that stays blocked")
def _still_blocked(_context: None) -> Problem:
    return _yes(lambda trace: any(stop == inf and start < 0.9 * trace.end_ns for start, stop in claims_systems.doubts(trace)))


@has("data up to {T} old")
def _stale_data(_context: None, age: Shown) -> Problem:
    return Problem(_age("oldest"), age)


@has("a peak consumer lag of at least {T}")
def _peak_lag(_context: None, age: Shown) -> Problem:
    return Problem(_age("lag_age"), age, is_minimum=True)


@has("a consumer lag of {T} at the end")
def _final_lag(_context: None, age: Shown) -> Problem:
    return Problem(_exactly(lambda trace: trace.gauge("lag_age").final * S), age)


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
    joints = r"(?<=does not keep up): |; (?=otherwise)|(?<=keeps up) and |, (?:and|but) (?=[\d.]+ % of requests took)"
    joints += r"|, and (?=no |the |a value|accuracy |[\d,]+ \w+ failed)(?![^“]*”)"
    joints += r"|; (?=a competing proposer|a polling learner)"
    for clause in re.split(joints, text):
        claim.check(reading, clause)


@lane_claim("no lane keeps up")
def none_keeps_up(lanes: Lanes) -> None:
    """In every lane a queue grows."""
    in_lanes(lanes, None, "the system does not keep up")


@lane_claim("the crash(?:es)? cost {TEXT} requests?(?: per lane)?, all within {T}")
def crash_costs(lanes: Lanes, counts: str, span: Shown) -> None:
    """The least and the most of any lane, or one count for all."""
    stated = [int(count.replace(",", "")) for count in counts.split(" to ")]
    failed = [len(claims_clients.crash_losses(reading.trace)) for reading in lanes.about()]
    require((stated[0], stated[-1]) == (min(failed), max(failed)), f"the lanes lost {failed}")
    for trace, count in zip(lanes.traces, failed, strict=True):
        claims_clients.require_crash_cost(trace, count, span)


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


@lane_claim("(?=<[\\d,]+> (?:each )?ha){TEXT}")
def have_problems(lanes: Lanes, text: str) -> None:
    """A series of "A has X"."""
    for clause in re.split(r"(?:, | and )(?=<)", text):
        match = re.fullmatch(r"<([\d,]+)> (?:has|each have) (.+)", clause)
        require(match, f"no checker recognises “{clause}”")
        problem = has.check(lanes.traces, match[2])
        for trace in (lanes.traces[int(number)] for number in match[1].split(",")):
            require(problem.fits(trace), f"“{clause}”, but one has {problem.measure(trace)}")


def about_same_lanes(lanes: Lanes, sentence: str) -> None:
    """Any other sentence continues the previous one, or is about all lanes. claims.py registers it last."""
    for reading in lanes.readings or lanes.about():
        check_clauses(reading, sentence)
