"""Checks the sentences that say which lane is better. Shares, latencies and stalls are recounted; a system's metrics are its summary's."""

import re
from collections.abc import Callable
from dataclasses import dataclass
from math import inf, isnan, nan, sqrt

from simulator.engine.client_measure import ClientMeasure
from simulator.engine.clock import MS
from simulator.reports.measures import measures_of
from tests.reports import claims_clients, claims_queues, claims_systems
from tests.reports.claims_lanes import Lanes, lane_claim
from tests.reports.claims_text import PLACES, Shown, claim, require
from tests.reports.claims_totals import metric_value
from tests.reports.claims_trace import Reading, Trace

Range = tuple[float, float]
SOME = r"{LANES}(?: and \d+ more)?"
VALUE = rf"{PLACES['Q']}(?: to .+?)?"


@dataclass
class Figure:
    """A measure, with the least and the greatest value that each lane's trace allows. What never happened is infinite."""

    measure: ClientMeasure
    ranges: list[Range]

    def fits(self, lane: int, text: str) -> bool:
        least, most = self.ranges[lane]
        return most == inf if text == self.measure.never else Shown.read(text).within(least, most)

    def require_values(self, lanes: list[int], text: str) -> None:
        """`text` is one value that all of these lanes have, or a range with a lane at each end."""
        if text == self.measure.never or " to " not in text:
            known = [lane for lane in lanes if not isnan(self.ranges[lane][0])]
            require(known and all(self.fits(lane, text) for lane in known), f"the lanes have {self.ranges}")
        for end in [] if text == self.measure.never else text.split(" to "):
            require(any(self.fits(lane, end) for lane in lanes), f"the lanes have {self.ranges}")

    def require_better(self, winner: int, loser: int) -> None:
        (best, _), (_, worst) = (sorted(-self.measure.better * value for value in self.ranges[lane]) for lane in (winner, loser))
        require(winner != loser and best < worst, f"the lanes have {self.ranges}")


def _share_failed_or_late(lanes: Lanes, trace: Trace) -> Range:
    """A latency in the histogram's bucket around the limit may count either way."""
    requests = trace.requests
    overdue = int((trace.end_ns - requests.pending.sent > lanes.late_ns).sum())
    total, latencies = len(requests.ok) + len(requests.failed) + overdue, requests.ok.done - requests.ok.sent
    limits = (lanes.late_ns * (1 + sign * claims_clients.BUCKET) for sign in (1, -1))
    return tuple((len(requests.failed) + overdue + (latencies > limit).sum()) / total if total else nan for limit in limits)


def _latency(statistic: str) -> Callable[[Lanes, Trace], Range]:
    def read(_lanes: Lanes, trace: Trace) -> Range:
        if trace.under_load and not trace.branch.summary["stable"]:
            return inf, inf
        return tuple(trace.requests.latency_ns(statistic) * (1 + sign * claims_clients.BUCKET) for sign in (-1, 1))

    return read


def _longest_stall(_lanes: Lanes, trace: Trace) -> Range:
    """Within a period without a success, only the time in which an operation was pending counts."""
    requests, longest = trace.all_requests, 0.0
    for start, stop in trace.outages:
        during = requests.where((requests.sent < stop) & (requests.done > start))
        covered, pending = start, 0.0
        for sent, done in sorted(zip(during.sent, during.done, strict=True)):
            until = min(done, stop, trace.end_ns)
            pending, covered = pending + max(0, until - max(sent, covered)), max(covered, until)
        longest = max(longest, pending)
    return longest, longest


def _hanging(_lanes: Lanes, trace: Trace) -> Range:
    requests = trace.requests
    limit_ns = (requests.ok.done - requests.ok.sent).max(initial=1000 * MS)
    return (int((trace.end_ns - requests.pending.sent > limit_ns).sum()),) * 2


def _unprocessed(_lanes: Lanes, trace: Trace) -> Range:
    count = sum(queue["accepted"] - queue["processed"] for queue in trace.branch.summary.get("queues", ()))
    return count, count


RECOUNTS = {
    "failed_or_late": ("Failed or late", _share_failed_or_late),
    "latency_ms.p99": ("p99 latency", _latency("p99")),
    "latency_ms.p50": ("p50 latency", _latency("p50")),
    "latency_ms.mean": ("Mean latency", _latency("mean")),
    "failed": ("Failed or timed-out operations", lambda _lanes, trace: (len(trace.requests.failed),) * 2),
    "longest_stall_s": ("Longest wait without a success", _longest_stall),
    "hanging": ("Hanging operations", _hanging),
    "unprocessed": ("Unprocessed messages", _unprocessed),
}


def _list_figures(lanes: Lanes) -> list[tuple[str, Callable[[], Figure], ClientMeasure]]:
    """(title, a function that recounts it, measure) of each of the system's measures."""

    def describe(measure: ClientMeasure) -> tuple[str, Callable[[], Figure], ClientMeasure]:
        key = measure.at.removeprefix("metrics.")

        def read_metric(_lanes: Lanes, trace: Trace) -> Range:
            is_known = trace.metrics.get(key, {}).get("value") is not None
            missing = inf if measure.never else nan if measure.noise == "none" else 0
            return (metric_value(trace.metrics[key]) if is_known else missing,) * 2

        title = next((trace.metrics[key]["title"] for trace in lanes.traces if key in trace.metrics), "")
        title, read = RECOUNTS.get(measure.at, (title, read_metric))
        return title, lambda: Figure(measure, [read(lanes, trace) for trace in lanes.traces]), measure

    return [describe(measure) for measure in measures_of(lanes.traces[0].document.facts)]


def _read_figure(lanes: Lanes, text: str) -> tuple[Figure, str | None]:
    """The figure that a noun phrase is about, and its value; None for a phrase such as "higher latency"."""
    for _title, recount, measure in _list_figures(lanes):
        if text in (measure.never, measure.worse):
            return recount(), text if text == measure.never else None
        for phrase in [measure.phrase] if isinstance(measure.phrase, str) else measure.phrase:
            pattern = re.sub(r"\\\{(?:value|count)\\\}", lambda _place: f"({VALUE})", re.escape(phrase))
            if match := re.fullmatch(pattern, text):
                return recount(), match[1]
    require(False, f"no checker recognises “{text}”")


def _require_figure(lanes: Lanes, numbers: list[int], text: str) -> Figure:
    figure, value = _read_figure(lanes, text)
    if value is not None:
        figure.require_values(numbers, value)
    return figure


def _has_lasting_outage(trace: Trace) -> bool:
    return bool(trace.outages) and trace.outages[-1][1] == inf and trace.outages[-1][0] < 0.97 * trace.end_ns


@lane_claim("{LANES} is ahead in a lesser measure: {TEXT} instead of {TEXT}")
def concession(lanes: Lanes, rival: list[int], text: str, other: str) -> None:
    """It has that value, and another lane has the other, which is worse."""
    figure = _require_figure(lanes, rival, text)
    leaders = [lane for lane in range(len(lanes.traces)) if lane != rival[0] and figure.fits(lane, other)]
    require(leaders, f"the lanes have {figure.ranges}")
    figure.require_better(rival[0], leaders[0])


@lane_claim(SOME + " (?=ends? the outage|keeps? up|is be|are be|leads?){TEXT}: {TEXT}(?: instead of {TEXT}|, against {TEXT} for {LANES})?")
def wins(
    lanes: Lanes, winners: list[int], verb: str, text: str, instead: str | None, against: str | None, losers: list[int] | None
) -> None:
    """The winners have that value, another lane has the other, and it is worse."""
    figure, value = _read_figure(lanes, text)
    figure.require_values([*range(len(lanes.traces))] if " to " in value else winners, value)
    if named := re.search(r"unlike <(\d)>", verb):
        losers = [int(named[1])]
    other = instead or against
    losers = [lane for lane in losers or range(len(lanes.traces)) if lane not in winners and (not other or figure.fits(lane, other))]
    require(losers, f"the lanes have {figure.ranges}")
    figure.require_better(winners[0], max(losers, key=lambda lane: -figure.measure.better * figure.ranges[lane][0]))
    if "outage" in verb:
        require(any(_has_lasting_outage(lanes.traces[lane]) for lane in losers), "the other lane does not end in an outage")
    if "up" in verb:
        require(not any(claims_queues.growing_queues(lanes.traces[lane]) for lane in winners), "a winner's queue keeps growing")
        require(any(not lanes.traces[lane].branch.summary["stable"] for lane in losers), "the other lane keeps up too")


@lane_claim("none keeps up")
def all_unstable(lanes: Lanes) -> None:
    """By their summaries; the finding beside it is recounted."""
    require(not any(trace.branch.summary.get("stable", True) for trace in lanes.traces), "a lane is stable")


@lane_claim(
    "(?:(?:(?:both|all) are about the same|too noisy to tell which is better|none keeps up with the load):(?: all have)?|all have) {TEXT}"
)
def level(lanes: Lanes, text: str) -> None:
    """The values are those of all lanes."""
    _require_figure(lanes, [*range(len(lanes.traces))], text)


@lane_claim(r"(?=[\d.]+ %(?: to [\d.]+ %)? failed or late$){TEXT} failed or late")
def common_harm(lanes: Lanes, share: str) -> None:
    """The same as "all have …"."""
    level(lanes, f"{share} of requests failed or late")


@lane_claim("trade-off: {LANES} has {TEXT} instead of {TEXT}, but {TEXT}")
def one_sided_trade_off(lanes: Lanes, own: list[int], gain: str, other: str, price: str) -> None:
    """Some lane has that other value, and is better in the price."""
    won, lost = _require_figure(lanes, own, gain), _require_figure(lanes, own, price)
    rivals = [lane for lane in range(len(lanes.traces)) if lane != own[0] and won.fits(lane, other)]
    require(rivals, f"the lanes have {won.ranges}")
    won.require_better(own[0], rivals[0])
    lost.require_better(min(rivals, key=lambda lane: -lost.measure.better * lost.ranges[lane][0]), own[0])


@lane_claim("trade-off: {LANES} has {TEXT}, against {TEXT} for {LANES}, but {TEXT}")
def split_trade_off(lanes: Lanes, own: list[int], gain: str, other: str, rival: list[int], price: str) -> None:
    """The rival has that other value, and is better in the price."""
    won, lost = _require_figure(lanes, own, gain), _require_figure(lanes, own, price)
    won.require_values(rival, other)
    won.require_better(own[0], rival[0])
    lost.require_better(rival[0], own[0])


@lane_claim("trade-off: {LANES} has {TEXT}, but {LANES} has {TEXT}")
def trade_off(lanes: Lanes, first: list[int], cost: str, second: list[int], price: str) -> None:
    """Each is worse than the other in what it is said to have."""
    _require_figure(lanes, first, cost).require_better(second[0], first[0])
    _require_figure(lanes, second, price).require_better(first[0], second[0])


@lane_claim("there is a trade-off between {LANES}")
def unexplained_trade_off(lanes: Lanes, pair: list[int]) -> None:
    """Each is ahead in some measure."""
    figures = [recount() for _title, recount, _measure in _list_figures(lanes)]
    leads = [figure.measure.better * (figure.ranges[pair[0]][0] - figure.ranges[pair[1]][0]) for figure in figures]
    require(any(lead > 0 for lead in leads) and any(lead < 0 for lead in leads), f"the first is ahead by {leads}")


@lane_claim(f"(?:both|all|{SOME}) violates? (?:an invariant|“{{TEXT}}”)(?:, unlike {SOME})?")
def violate(lanes: Lanes, violators: list[int] | None, invariant: str | None, sound: list[int] | None) -> None:
    """The ones do, and the others violate none."""
    for trace in (lanes.traces[lane] for lane in violators or range(len(lanes.traces))):
        require(claims_systems.violated(trace, invariant) if invariant else trace.rows("breaches"), "a lane does not violate it")
    require(not any(lanes.traces[lane].rows("breaches") for lane in sound or ()), "another lane violates one too")


@lane_claim("(?!In |Failures)(?=[^<]*: [^<]* for <\\d>){TEXT}: {TEXT}")
def values_by_lane(lanes: Lanes, title: str, text: str) -> None:
    """The value of each lane in the measure with that title."""
    recount = next((recount for own, recount, _measure in _list_figures(lanes) if own.lower() == title.lower()), None)
    require(recount, f"no measure is called “{title}”")
    figure = recount()
    for value, lane in re.findall(r"(?:^|, | and )(.+?) for <(\d)>", text):
        require(figure.fits(int(lane), value), f"the lanes have {figure.ranges}")


@lane_claim("Late means over {T}, {TEXT}")
def late_limit(lanes: Lanes, limit: Shown, source: str) -> None:
    """It is the limit of the recounts, and the SLO's if there is one."""
    slo = lanes.traces[0].document.objective
    slo_ms = slo and slo.below_ms
    require(limit.fits(lanes.late_ns) and (source == "as in the SLO") == bool(slo_ms), f"the limit is {lanes.late_ns} ns")
    require(not slo_ms or limit.fits(slo_ms * MS), f"the SLO's limit is {slo_ms} ms")


@lane_claim("(?:One seed|it) is too noisy to separate {LANES} from {LANES}")
def inseparable(lanes: Lanes, leader: list[int], others: list[int]) -> None:
    """Of load balancers, neither has far more failed or late requests than chance and the margin allow."""
    require(leader[0] not in others, "that is the same lane")
    if lanes.traces[0].system == "load_balancer":
        sent = len(lanes.traces[0].requests)
        own, *counts = (sent * _share_failed_or_late(lanes, lanes.traces[lane])[0] for lane in (*leader, *others))
        require(all(abs(count - own) <= 3 * sqrt(count + own) + 0.11 * own + 0.0011 * sent for count in counts), f"{own} against {counts}")


@claim("{P} of requests took over {T}")
def late_requests(reading: Reading, share: Shown, limit: Shown) -> None:
    """Those that succeeded late, or are still open and overdue."""
    trace = reading.trace
    least, most = _share_failed_or_late(Lanes([trace], limit.value), trace)
    overdue = int((trace.end_ns - trace.requests.pending.sent > limit.value).sum())
    failed = len(trace.requests.failed) / (len(trace.requests) - len(trace.requests.pending) + overdue)
    require(share.within(least - failed, most - failed), f"the share is {least - failed:.4f}")


@claim("p50 latency is {T} and p99 {T}")
def percentiles(reading: Reading, median: Shown, p99: Shown) -> None:
    """Of the successful requests."""
    claims_clients.require_latency(reading.trace, "p50", median)
    claims_clients.require_latency(reading.trace, "p99", p99)
