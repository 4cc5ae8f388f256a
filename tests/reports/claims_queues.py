"""Checks sentences about queues and bottlenecks under load.

Queue lengths are those of the segments' samples, and the utilisation of a component is that of their `figures`. The systems' own recount
tests compare both with the exported requests.
"""

from math import inf, sqrt

import numpy as np

from simulator.engine.clock import S
from tests.reports.claims_text import Shown, claim, require, seconds
from tests.reports.claims_trace import EVERYWHERE, Levels, Reading, Trace, spans

ITEMS = "(?:request|message)s?"
REFUSALS = ("rejected", "limited")
FIGURE_SPAN_NS = 2 * S
"""A figure of a component describes at most this much time before its sample."""
STANDARD_ERRORS = 4
"""How far a service time that is estimated from the requests may be off."""


def growing_queues(trace: Trace) -> list[str]:
    """The queues that clearly keep growing: in each fifth of the last 30 % of the run, by 30 or more and by a fifth in all."""
    found = []
    for name, queue in trace.queues.items():
        means = [part.mean() for part in np.array_split(queue.last[queue.t >= 0.7 * trace.end_ns], 5)]
        if min(np.diff(means)) > 0 and means[-1] >= max(means[0] + 30, 1.2 * means[0]) and queue.final >= means[-1]:
            found.append(name)
    return found


@claim("(?:otherwise )?the system keeps up(?: with the replayed requests)?")
def keeps_up(reading: Reading) -> None:
    """No queue keeps growing, and it is not because most requests fail."""
    trace = reading.trace
    no_queue_grows(reading)
    last = trace.requests.ended(0.9 * trace.end_ns, trace.end_ns)
    require(len(last.failed) <= len(last.ok), f"{len(last.failed)} of the last {len(last)} requests failed")


@claim("the system does not keep up")
def does_not_keep_up(reading: Reading) -> None:
    """Some queue is still growing in the last tenth of the run."""
    trace = reading.trace
    rising = [queue for queue in trace.queues.values() if queue.final > max(5, queue.between(0.9 * trace.end_ns, inf).min())]
    require(rising, "no queue grows at the end")


@claim("No queue keeps growing")
def no_queue_grows(reading: Reading) -> None:
    """Only clear growth contradicts it."""
    growing = {name: reading.trace.queues[name].final for name in growing_queues(reading.trace)}
    require(not growing, f"these queues keep growing, to: {growing}")


@claim("the queue at {TEXT} grows by about {X} a second")
def queue_grows(reading: Reading, place: str, rate: Shown) -> None:
    """At that mean rate since some moment, which the next sentence names. It has not stopped growing in the last fifth of the run."""
    queue, end_ns = _queue(reading, place), reading.trace.end_ns
    reading.amount = rate
    rates = (queue.final - queue.last[:-1]) * S / (end_ns - queue.t[:-1])
    require(any(rate.fits(actual) for actual in rates), "it grows at that rate over no period")
    require(queue.final > queue.between(0.8 * end_ns, inf).min(), f"it has stopped growing, at {queue.final}")


@claim("the queues grow by about {X} a second")
def queues_grow(reading: Reading, rate: Shown) -> None:
    """All together."""
    queue_grows(reading, EVERYWHERE, rate)


@claim("That is the mean from {T} to {T}")
def mean_growth(reading: Reading, start: Shown, stop: Shown) -> None:
    """The difference in length over the difference in time."""
    reading.period = start, stop
    before, after = (reading.levels.near(moment, reading.trace.step_ns) for moment in (start, stop))
    least, most = (after.min() - before.max()) * S / (stop.high - start.low), (after.max() - before.min()) * S / (stop.low - start.high)
    require(reading.amount.within(least, most), f"it grew from {before[-1]} to {after[-1]}, by {least:.3g} to {most:.3g} a second")


@claim(f"At the end, {{N}} {ITEMS} (?:was|were) queued")
def final_length(reading: Reading, count: int) -> None:
    """In the queue that the finding is about."""
    require(count == reading.levels.final, f"{reading.levels.final} were queued at {reading.place}")


@claim(f"{{N}} {ITEMS} (?:was|were) still queued(?: at {{TEXT}})? when the run ended(?:, down from {{N}})?")
def still_queued(reading: Reading, count: int, place: str | None, earlier: int | None) -> None:
    """The last sample, and an earlier one that no later one exceeds."""
    queue = _queue(reading, place or EVERYWHERE)
    final_length(reading, count)
    peaks = np.maximum.accumulate(queue.last[::-1])
    require(earlier is None or (count < earlier and earlier in peaks), f"it came down from {np.unique(peaks)}")


@claim("The backlog began at {T}")
def backlog_began(reading: Reading, start: Shown) -> None:
    """And lasted to the end."""
    _require_backlog(reading, start, None)


@claim("The backlog began at {T}, before the first action")
def backlog_began_earlier(reading: Reading, start: Shown) -> None:
    """By the trace's actions. An autoscaler's are neither."""
    backlog_began(reading, start)
    trace = reading.trace
    first_ns = min((action.at_ns for action in (*trace.document.deeds(), *trace.branch.journal)), default=-inf)
    require(start.low < first_ns, f"the first action was at {seconds(first_ns)}")


@claim("{TEXT} was overloaded from {T} to {T}", "a backlog built up(?: at {TEXT})? at {T} and lasted until {T}")
def overloaded(reading: Reading, place: str | None, start: Shown, stop: Shown) -> None:
    """There was a backlog in that time."""
    _queue(reading, place or EVERYWHERE)
    _require_backlog(reading, start, stop)


@claim("a backlog built up at {NAME} at {T}")
def backlog_built_up(reading: Reading, place: str, start: Shown) -> None:
    """A headline's short form: the queue was at most half as long then as it became."""
    queue = _queue(reading, place)
    later = queue.between(start.high, reading.trace.end_ns).max()
    require(later >= 10 and queue.near(start, reading.trace.step_ns).min() <= later / 2, f"at most {later} were queued from then on")


@claim("a backlog at {TEXT} lasted from {T} until it crashed, by {T}")
def backlog_until_crash(reading: Reading, place: str, start: Shown, stop: Shown) -> None:
    """One of its instances went down in the last window of the backlog."""
    overloaded(reading, place, start, stop)
    trace = reading.trace
    crashes = [
        row["at_ns"] for node, rows in trace.health.items() if node.startswith(f"{place}-") for row in rows if row["state"] == "down"
    ]
    require(any(stop.low - trace.window_ns <= at_ns <= stop.high for at_ns in crashes), f"it crashed at {crashes} ns")


@claim("There was another backlog from {T} to {T}")
def further_backlog(reading: Reading, start: Shown, stop: Shown) -> None:
    """In the same queue."""
    _require_backlog(reading, start, stop)


@claim("Its sampled peak was {N}, at {T}")
def peak(reading: Reading, count: int, moment: Shown) -> None:
    """The greatest length in the period."""
    start, stop = reading.period
    least, most = reading.levels.between(start.high, stop.low).max(), reading.levels.between(start.low, stop.high).max()
    require(least <= count <= most, f"the peak was {most}")
    require(count in reading.levels.near(moment, reading.trace.step_ns), "the queue had another length then")


@claim(f"At the peak, at {{T}}, {{N}} {ITEMS} (?:was|were) queued at {{TEXT}}")
def peak_at(reading: Reading, moment: Shown, count: int, place: str) -> None:
    """The same as `peak`."""
    _queue(reading, place)
    peak(reading, count, moment)


@claim(f"At {{T}}, {{N}} {ITEMS} (?:was|were) queued at {{TEXT}}")
def length_at(reading: Reading, moment: Shown, count: int, place: str) -> None:
    """By the nearest samples."""
    lengths = _queue(reading, place).near(moment, reading.trace.step_ns)
    require(count in lengths, f"{lengths.min()} to {lengths.max()} were")


@claim("Serving them would take about {T}")
def time_to_serve(reading: Reading, shown: Shown) -> None:
    """At the rate at which the server has served since its speed last changed. "About" allows two significant digits."""
    trace = reading.trace
    require(trace.health[reading.place][-1]["state"] in ("up", "draining"), f"{reading.place} is not serving")
    rate, error = capacity(trace, reading.place)
    actual = reading.levels.final / rate * S
    require(shown.fits(actual, actual * (error + 0.05)), f"it would take about {seconds(actual)}")


@claim("Unstable: the offered load is {P} of the servers' capacity, so the queues grow for as long as the load lasts")
def offered_load(reading: Reading, share: Shown) -> None:
    """The requests in the period of growth, against the estimated capacity of the servers that are up at the end."""
    trace, from_ns = reading.trace, reading.period[0].value
    servers = [capacity(trace, node) for node, rows in trace.health.items() if node in trace.queues and rows[-1]["state"] == "up"]
    count, total = sum(trace.all_requests.sent >= from_ns), sum(rate for rate, _error in servers)
    actual = count * S / (trace.end_ns - from_ns) / total
    error = STANDARD_ERRORS / sqrt(count) + sqrt(sum((rate * error) ** 2 for rate, error in servers)) / total
    require(share.fits(actual, actual * error), f"the load is about {actual:.0%} of the capacity")


@claim("Unstable: the offered load exceeds the servers' capacity, so the queues grow for as long as the load lasts")
def load_exceeds_capacity(reading: Reading) -> None:
    """Retries are load too, so this goes by the queues."""
    queue = reading.trace.queues[EVERYWHERE]
    require(queue.final > queue.near(reading.period[0], 0)[-1], "the queues do not grow")


@claim("{N} of {N} messages in {NAME} are overdue(?:, dead-lettered or lost)?")
def overdue_messages(reading: Reading, count: int, of: int, queue: str) -> None:
    """The sentence sets no time limit, so the count lies between the dead letters and all that were not processed."""
    trace, calls = reading.trace, reading.trace.branch.exported
    incoming = (trace.callees == queue) & (calls["caller"] != "")
    least, most = sum(incoming & (calls["outcome"] == "ok")), sum(incoming & (calls["began_ns"] < inf))
    require(least <= of <= most, f"the queue accepted {least} to {most}")
    dead, backlog = (_column(trace, name, queue)[-1] for name in ("dead_letters", "backlog"))
    lost = next(row["lost"] for row in trace.branch.summary["queues"] if row["name"] == queue)
    require(dead + lost <= count <= dead + lost + backlog, f"{dead} are dead letters, {lost} lost and {backlog} unprocessed")


@claim("{NAME} would saturate first, with a mean (?:pool )?utilisation of {P}")
def would_saturate(reading: Reading, part: str, share: Shown) -> None:
    """Of its cores or its pool, over the run. No other component has more."""
    trace = reading.trace
    means = np.maximum(_mean(trace, "utilisation"), _mean(trace, "pool_utilisation"))
    actual, busiest = means[list(trace.parts).index(part)], list(trace.parts)[means.argmax()]
    require(share.fits(actual, actual / 100), f"its mean utilisation is {actual:.2%}")
    require(share.fits(means.max(), actual / 100), f"{busiest} has {means.max():.2%}")


@claim("{NAME} was the bottleneck between {T} and {T}")
def was_bottleneck(reading: Reading, part: str, start: Shown, stop: Shown) -> None:
    """It was under strain at both ends of the period, and for most of it."""
    trace, times = reading.trace, reading.trace.sample_times
    inside = _strained(trace, part)[(start.low <= times) & (times <= stop.high)]
    require(len(inside) and stop.low <= trace.end_ns, "that period is not in the run")
    require(inside.mean() > 0.5, f"it was under strain for {inside.mean():.0%} of that time")
    for moment in (start, stop):
        is_near = abs(times - moment.value) <= moment.rounding + trace.step_ns
        require(_strained(trace, part)[is_near].any(), f"it was not under strain at {seconds(moment.value)}")


@claim(
    "{NAME} is the bottleneck(?: because of a fault)?",
    "{NAME} is saturated",
    "{NAME} is (?:out of \\w+|at its concurrency limit|too slow)",
    "{NAME} (?:cannot start execution environments fast enough|has hit a rate limit)",
    "The account concurrency limit has been reached, and {NAME} is using the largest share",
    "Thread pool deadlock at {NAME}: its threads all wait for calls that need one of its threads",
)
def saturated(reading: Reading, part: str) -> None:
    """The present tense: in the last tenth of the run it is full, has a queue or a fault, or its calls fail (rule 4)."""
    trace, calls = reading.trace, reading.trace.branch.exported
    reading.place, recent = part, trace.sample_times >= 0.9 * trace.end_ns
    is_full = max(_column(trace, name, part)[recent].max() for name in ("utilisation", "pool_utilisation")) > 0.9
    has_timed_out = np.isin(calls["request"], trace.requests.having("timeout").number)  # the callee still answers, too late
    unsuccessful = (trace.callees == part) & ((calls["outcome"] != "ok") | has_timed_out) & (calls["done_ns"] < inf)
    last_ns = calls["done_ns"][unsuccessful].max(initial=0)
    is_down = any(rows[-1]["state"] != "up" for rows in _instances(trace, part))
    is_true = is_full or is_down or last_ns >= 0.9 * trace.end_ns or trace.queues[part].last[1:][recent].max() > 5
    require(is_true, f"it is neither full nor has a queue in the last tenth of the run, and its last call failed at {seconds(last_ns)}")


@claim("{NAME} is down")
def is_down(reading: Reading, part: str) -> None:
    """At the end."""
    reading.place = part
    require(any(rows[-1]["state"] in ("down", "removed") for rows in _instances(reading.trace, part)), "it is up at the end")


@claim("{NAME} is not responding")
def is_paused(reading: Reading, part: str) -> None:
    """Paused at the end."""
    reading.place = part
    require(any(rows[-1]["state"] == "paused" for rows in _instances(reading.trace, part)), "it is not paused at the end")


@claim("{NAME} is unreachable", "[\\w-]+ cannot reach {NAME}")
def is_unreachable(reading: Reading, part: str) -> None:
    """One of its links is down or lossy at the end."""
    reading.place = part
    rows = reading.trace.rows("network")
    require(rows and f"'{part}" in str([rows[-1]["cut"], rows[-1]["links"]]), "its links are healthy at the end")


@claim("{TEXT}(?: and|; as a result, {NAME}) (?:rejects|throttles) {P} of its (?:incoming )?(?:calls|invocations)")
def saturated_and_rejects(reading: Reading, cause: str, other: str | None, share: Shown) -> None:
    """Both halves."""
    claim.check(reading, cause)
    rejects(reading, share, other or reading.place)


@claim("As a result, {P} of the invocations of {NAME} are throttled")
def rejects(reading: Reading, share: Shown, part: str) -> None:
    """The sentence names no period: the whole run or any last part of it will do, with or without attack traffic."""
    trace, calls = reading.trace, reading.trace.branch.exported
    reading.place, reading.amount = part, share
    incoming = (trace.callees == part) & (calls["arrived_ns"] < inf)
    shares = [
        np.isin(calls["outcome"][mask], REFUSALS).mean()
        for senders in (incoming, incoming & np.isin(calls["request"], trace.all_requests.number))
        for from_ns in np.linspace(0, trace.end_ns, 60, endpoint=False)
        if (mask := senders & (calls["sent_ns"] >= from_ns)).any()
    ]
    require(any(share.fits(actual, 0.005) for actual in shares), f"it rejected {shares[0]:.1%} in all and {shares[-1]:.1%} at the end")


@claim(
    f"{{TEXT}}(?:; as a result,|;|, and) {{N}} {ITEMS} are (?:queued|waiting for it)(?: there|(?: upstream)? (?:at|in) {{NAME}})?"
    "(?:, whose threads are blocked on downstream calls)?"
)
def saturated_with_queue(reading: Reading, cause: str, count: int, other: str | None) -> None:
    """Both halves. Of a queue at a paused instance, those whose callers have timed out no longer wait."""
    claim.check(reading, cause)
    place = other or reading.place
    actual = reading.trace.queues[place if place in reading.trace.queues else place.rpartition("-")[0]].final
    is_fault = any(words in cause for words in ("not responding", "reach")) and not other
    require(count == actual or (is_fault and count < actual), f"{actual} are queued at {place}")


def capacity(trace: Trace, server: str) -> tuple[float, float]:
    """(requests a second while busy, its relative error) of a load balancer's server, since its speed last changed."""
    table, rows = trace.branch.exported, trace.health[server]
    since_ns = max((row["at_ns"] for row in rows if row["slow"] != rows[-1]["slow"]), default=-1)
    since_ns = min(row["at_ns"] for row in rows if row["at_ns"] > since_ns)
    served = (table["server"] == server) & (table["start_ns"] >= since_ns) & (table["start_ns"] < inf) & (table["depart_ns"] < inf)
    times = (table["depart_ns"][served] - table["start_ns"][served]) / S
    if len(times) < 5:
        return 1.0, inf
    slots = next((node["slots"] for node in trace.segments[-1].keyframe["servers"] if node["id"] == server), 1)
    return slots / times.mean(), STANDARD_ERRORS * max(times.std() / times.mean(), 0.1) / sqrt(len(times))


def _queue(reading: Reading, place: str) -> Levels:
    reading.place = EVERYWHERE if place.lower() in (EVERYWHERE, "the load balancer and its servers") else place
    require(reading.place in reading.trace.queues, f"there is no queue at {place}")
    reading.levels = reading.trace.queues[reading.place]
    return reading.levels


def _require_backlog(reading: Reading, start: Shown, stop: Shown | None) -> None:
    """The queue was hardly ever empty in the period, and at most half as long as at its peak when the period began and ended."""
    queue, step_ns = reading.levels, reading.trace.step_ns
    reading.period = start, stop or reading.end
    inside = queue.between(start.high + step_ns, reading.period[1].low - step_ns)
    require(len(inside), "that period is too short for a backlog")
    require((inside > 0).mean() >= 0.95, f"the queue was empty for {(inside == 0).mean():.0%} of that time")
    for moment in filter(None, (start, stop)):
        length = queue.near(moment, step_ns).min()
        require(length <= inside.max() / 2, f"{length} were queued at {seconds(moment.value)}, and {inside.max()} at the peak")


def _mean(trace: Trace, figure: str) -> np.ndarray:
    """By component, after the warm-up. The spans of successive samples overlap, so this takes adjacent ones, from the end."""
    values, spans_ns = trace.figure(figure), trace.figure("span_ns", 1)[:, 0]
    samples, until_ns = [], trace.end_ns
    while until_ns > trace.document.warm_up_ns:
        samples.append(trace.sample_times.searchsorted(until_ns))
        until_ns -= spans_ns[samples[-1]]
    return np.average(values[samples], axis=0, weights=spans_ns[samples])


def _strained(trace: Trace, part: str) -> np.ndarray:
    """For each sample, whether the component was full, had a queue or a fault, or failed a call in the span before it."""
    calls, times = trace.branch.exported, trace.sample_times
    is_full = np.maximum(_column(trace, "utilisation", part), _column(trace, "pool_utilisation", part)) > 0.9
    signs = is_full | (trace.queues[part].last[1:] > 5)
    for rows in _instances(trace, part):
        for start, stop in spans((row["at_ns"], row["state"] != "up") for row in rows):
            signs |= (start <= times) & (times <= stop)
    moments = np.sort(np.append(times[signs], calls["done_ns"][(trace.callees == part) & (calls["outcome"] != "ok")]))
    return moments.searchsorted(times, "right") > moments.searchsorted(times - FIGURE_SPAN_NS - trace.step_ns)


def _column(trace: Trace, figure: str, part: str) -> np.ndarray:
    return trace.figure(figure)[:, list(trace.parts).index(part)]


def _instances(trace: Trace, name: str) -> list[list[dict]]:
    return [rows for node, rows in trace.health.items() if name in (node, node.rpartition("-")[0])]
