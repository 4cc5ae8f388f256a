"""Facts about the queues of a system under load: those that keep growing, overloads that pass, and backlogs at the end."""

from bisect import bisect_left
from collections.abc import Iterator
from typing import NamedTuple

from simulator.engine.clock import S
from simulator.engine.metrics.timeline import Backlog, Queue
from simulator.engine.words import N_
from simulator.judges.thresholds import SERIOUS_REQUESTS
from simulator.reports import quantities
from simulator.reports.columns import value_at
from simulator.reports.facts import LASTING, Fact
from simulator.reports.model import Severity
from simulator.reports.quantities import Quantity
from simulator.reports.result import Result
from simulator.reports.sentences import counted, joined
from simulator.reports.units import interval, number, time
from simulator.scenarios.mistake import Phrase

MIN_TREND = 0.15
"""The share of a run over which a queue's growth is measured at least."""
STALLS = ("paused", "unreachable", "down", "deadlock", "slow", "errors", "network", "single_flight")
"""Causes of a queue other than a lack of capacity."""
NETWORK_FAULTS = ("isolate", "partition", "cut", "lose", "delay_link")
REQUESTS = (N_("{count} request"), N_("{count} requests"))
MESSAGES = (N_("{count} message"), N_("{count} messages"))


class Growth(NamedTuple):
    """A queue from one window, `first`, to the end of the run."""

    queue: Queue
    first: int
    from_ns: int
    until_ns: int

    def per_s(self, totals: list[int]) -> float:
        """The mean increase of a series of the queue."""
        return (totals[-1] - totals[self.first]) * S / (self.until_ns - self.from_ns)


def load_facts(result: Result) -> Iterator[Fact]:
    """The facts that come before those about clients, most telling first."""
    backlogs = [(queue, backlog) for queue in result.queues for backlog in queue["backlogs"] if backlog["peak_ns"] > result.start_ns]
    ongoing = [pair for pair in backlogs if pair[1]["until_ns"] is None]
    growing = None if result.summary["stable"] else growth(result)
    if not result.summary["stable"] and (growing or not (result.actions and result.queues)):
        yield _growing(result, growing)
    elif ongoing:
        yield _still_queued(result, *_worst(ongoing))
    elif not result.summary["stable"]:  # it grew until a fault stopped it
        yield _still_queued(result, max(reversed(result.queues), key=lambda queue: queue["lengths"][-1]), None)
    if passed := [pair for pair in backlogs if pair not in ongoing and not any(_is_part_of(pair[1], other) for _queue, other in ongoing)]:
        queue, _largest = _worst(passed)
        yield _overload(result, queue, [backlog for other, backlog in passed if other is queue])


def growth(result: Result) -> Growth | None:
    """The queue that the checker found to grow, since it last was short or since the last action; None if no growth is visible."""
    values, details = result.summary.get("stability_values", {}), result.summary.get("bottleneck_details")
    name = details["queued_at"] if details else values.get("server", "") if "count" not in values else ""
    longest = max(result.queues, key=lambda queue: queue["lengths"][-1] / queue["long"], default=None)
    queue = result.queue(name or "") or longest
    if queue is None or result.timeline is None:
        return None
    times, lengths = result.timeline["t_ns"], queue["lengths"]
    latest = bisect_left(times, (1 - MIN_TREND) * result.end_ns)
    first = max((index for index, length in enumerate(lengths) if length <= lengths[-1] / 50), default=0)
    first = max([first, *(index for action in result.actions if (index := bisect_left(times, action.at_ns)) <= latest)])
    is_visible = first < len(times) - 1 and lengths[-1] > max(lengths[first], min(lengths[latest:]), queue["long"] / 2)
    return Growth(queue, first, times[first], times[-1]) if is_visible else None


def failed_during(result: Result, from_ns: int, until_ns: int) -> int:
    """The requests that failed in the windows that overlap a period; all of them, if that is not known."""
    if result.timeline is None:
        return result.totals.failed
    times, totals = result.timeline["t_ns"], [0, *result.timeline["failed"]]
    return totals[min(len(times), bisect_left(times, until_ns) + 1)] - totals[bisect_left(times, from_ns)]


def diagnosis_of(result: Result) -> str:
    """That of a fault is left out: the assumptions name the fault, and its count of waiting calls is not the length of a queue."""
    details = result.summary.get("bottleneck_details")
    if details and details["resource"] in ("paused", "unreachable", "down"):
        return ""
    diagnosis, since_ns = result.sentence("bottleneck_sentence"), details.get("since_ns", 0) if details else 0
    has_share = diagnosis and since_ns and "{share}" in diagnosis.template
    return joined(diagnosis, Phrase(N_("That share is measured from {start} on."), start=time(since_ns)) if has_share else "")


def queue_quantity(result: Result, queue: Queue, at_peak: bool = False) -> Quantity:
    """The length of the queue, at the end or at its peak."""
    return quantities.queue_length(queue["name"], result.end_ns, queue.get("holds_messages", False), at_peak)


def _growing(result: Result, found: Growth | None) -> Fact:
    if found is None:
        from simulator.judges.stability import ONE_SERVER, OVERLOAD  # loads NumPy, which the report of a protocol does not need

        exceeds = result.timeline and result.summary.get("stability_template") in (OVERLOAD, ONE_SERVER) and not _extra_attempts(result)
        claim = Phrase(N_("the load exceeds the capacity") if exceeds else N_("a queue keeps growing"))
        quantity = quantities.queue_length(result.queues[0]["name"], result.end_ns) if result.queues else quantities.successes(True)
        return Fact("growing", Severity.FAILURE, claim, quantity, Phrase(N_("a growing queue")), detail=_explain_growth(result))
    queue, name = found.queue, found.queue["name"]
    rate, length = found.per_s(queue["lengths"]), queue["lengths"][-1]
    template = N_("the queue at {place} grows by about {rate} a second") if name else N_("the queues grow by about {rate} a second")
    is_general = not name and "server" not in result.summary.get("stability_values", {})
    served = _measure_service_rate(result, found)
    return Fact(
        "growing",
        Severity.FAILURE,
        Phrase(template, place=name, rate=number(rate, 2 if rate < 5 else 1)),
        queue_quantity(result, queue),
        Phrase(N_("a growing queue at {place}") if name else N_("a growing queue"), place=name),
        detail=joined(
            Phrase(N_("That is the mean from {start} to {end}."), **interval(found.from_ns, found.until_ns)),
            _began_earlier(result, queue),
            Phrase(N_("At the end, {held} queued."), held=_held(queue, length, True)),
            Phrase(N_("Serving them would take about {time}."), time=time(length / served * S, 2))
            if _is_steady(result, found) and served
            else "",
            _what_is_counted(result, queue, length),
            diagnosis_of(result) or (_explain_growth(result) if is_general else ""),
        ),
        evidence={"place": name, "per_s": rate, "queued": length},
        window=(found.from_ns, found.until_ns),
    )


def _measure_service_rate(result: Result, found: Growth) -> float:
    """Per second; 0 if it is unknown. Requests of the warm-up are not counted, so it is measured from the first one that is."""
    totals = found.queue.get("ok", [])
    first = max(found.first, bisect_left(totals, 1) if result.start_ns else 0)
    if not result.timeline or first >= len(totals) - 1:
        return 0
    return found._replace(first=first, from_ns=result.timeline["t_ns"][first]).per_s(totals)


def name_extra_attempts(result: Result) -> str:
    """The checker's sentence about an overload, if retries or hedged requests are enough to explain it; otherwise empty."""
    if result.summary.get("stable") is not False:
        return ""
    from simulator.judges.stability import OVERLOAD  # loads NumPy, which the report of a protocol does not need

    attempts = _extra_attempts(result)
    if not attempts or result.summary.get("stability_template") != OVERLOAD:
        return ""
    hedged = N_("Unstable: with its retries and hedged requests, the load exceeds what the servers can handle.")
    retried = N_("Unstable: with its retries, the load exceeds what the servers can handle.")
    is_hedged = value_at(result.document.config, "hedging.after_ms") is not None
    return joined(Phrase(hedged if is_hedged else retried), attempts)


def _explain_growth(result: Result) -> str:
    """The checker blames the offered load, but it counts retries as such."""
    return _extra_attempts(result) or result.sentence("stability") or ""


def _extra_attempts(result: Result) -> str:
    """A sentence, if the attempts beyond one for each request are enough to make up all queues."""
    attempts, total = sum(server["sent"] for server in result.summary.get("servers", ())), result.queue("")
    if not total or attempts - result.totals.sent < max(1, total["lengths"][-1]):
        return ""
    template = N_("The servers were sent {attempts} attempts for {requests} requests.")
    return Phrase(template, attempts=number(attempts), requests=number(result.totals.sent))


def _began_earlier(result: Result, queue: Queue) -> str:
    """The headline names the faults, which must not pass for the cause of a queue that was growing already."""
    began_ns = next((backlog["from_ns"] for backlog in queue["backlogs"] if backlog["until_ns"] is None), result.end_ns)
    is_earlier = result.actions and began_ns + result.window_ns < result.actions[0].at_ns
    return Phrase(N_("The backlog began at {start}, before the first action."), start=time(began_ns)) if is_earlier else ""


def _what_is_counted(result: Result, queue: Queue, final_length: int = 0) -> str:
    """Where a queue's length may seem to contradict the totals, or the stage."""
    if queue.get("holds_messages"):
        stored = sum(row["pending"] for row in result.summary.get("queues", ()) if row["name"] == queue["name"])
        waiting = N_("That includes messages that are still waiting to be accepted.")
        on_disk = N_("The messages that a queue keeps on disk are not counted while it is down.")
        return joined(Phrase(waiting) if final_length > stored else "", Phrase(on_disk) if _outages(result, queue) else "")
    every_call = N_("A queue counts every call, including retries, abandoned calls and those that the totals leave out.")
    is_cut = "sent" not in result.summary and any(action.kind in NETWORK_FAULTS for action in result.actions)
    on_the_way = Phrase(N_("It includes calls that are lost or delayed on the way.")) if is_cut else ""
    return joined(Phrase(every_call) if final_length > result.totals.pending or is_cut else "", on_the_way)


def _outages(result: Result, queue: Queue) -> list[tuple[int, int | None]]:
    """When an instance of a message queue was down. Its backlog then seems to end, and to begin again at the restart."""
    outages = result.timeline.get("outages", ()) if result.timeline and queue.get("holds_messages") else ()
    return [(from_ns, until_ns) for node, from_ns, until_ns in outages if node.rpartition("-")[0] == queue["name"]]


def _is_steady(result: Result, found: Growth) -> bool:
    """Whether the server's rate so far still applies."""
    return not any(action.at_ns > found.from_ns and action.target == found.queue["name"] for action in result.actions)


def _held(queue: Queue, count: int, with_verb: bool = False) -> Phrase:
    items = counted(count, MESSAGES if queue.get("holds_messages") else REQUESTS)
    return Phrase(N_("{items} was") if count == 1 else N_("{items} were"), items=items) if with_verb else items


def _worst(backlogs: list[tuple[Queue, Backlog]]) -> tuple[Queue, Backlog]:
    """The largest. All queues together count only if no single one holds more than half of their requests."""
    return max(backlogs, key=lambda pair: pair[1]["peak"] * (1 if pair[0]["name"] else 0.5))


def _is_part_of(backlog: Backlog, ongoing: Backlog) -> bool:
    """A small queue that drains must not stand for an overload that goes on elsewhere."""
    return ongoing["from_ns"] <= backlog["peak_ns"] and ongoing["peak"] >= backlog["peak"]


def _place(queue: Queue) -> str:
    return queue["name"] or Phrase(N_("the load balancer and its servers"))


def _main(result: Result, backlogs: list[Backlog]) -> Backlog:
    """By length times duration. One that peaked before the first fault must not pass for its effect."""
    acted_ns = result.actions[0].at_ns if result.actions else 0
    later = [backlog for backlog in backlogs if backlog["peak_ns"] >= acted_ns]
    return max(later or backlogs, key=lambda backlog: backlog["peak"] * ((backlog["until_ns"] or result.end_ns) - backlog["from_ns"]))


def _overload(result: Result, queue: Queue, backlogs: list[Backlog]) -> Fact:
    backlog, highest = _main(result, backlogs), max(backlog["peak"] for backlog in backlogs)
    also = N_("There was another backlog from {start} to {end}.")
    others = [Phrase(also, **interval(other["from_ns"], other["until_ns"] or result.end_ns)) for other in backlogs if other is not backlog]
    from_ns, until_ns, peak = backlog["from_ns"], backlog["until_ns"] or result.end_ns, backlog["peak"]
    cause, resource = backlog.get("cause", (queue["name"], "cores" if "sent" in result.summary else "slow"))
    is_paused = queue.get("pauses") or any(action.kind == "pause" and action.at_ns <= backlog["peak_ns"] for action in result.actions)
    briefs = []
    if any(0 <= until_ns - down_ns <= result.window_ns for down_ns, _up_ns in _outages(result, queue)):
        template, cause = N_("a backlog at {place} lasted from {start} until it crashed, by {end}"), _place(queue)
    elif resource in STALLS or (is_paused and "cause" not in backlog):
        template, cause = N_("a backlog built up at {place} at {start} and lasted until {end}"), queue["name"]
        template = template if cause else N_("a backlog built up at {start} and lasted until {end}")
        briefs = [Phrase(N_("a backlog built up at {place} at {start}"), place=cause, **interval(from_ns, until_ns))] if cause else []
    else:
        template = N_("{place} was overloaded from {start} to {end}") if cause else N_("the system was overloaded from {start} to {end}")
    is_serious = failed_during(result, from_ns, until_ns) >= max(SERIOUS_REQUESTS * result.totals.sent, result.totals.failed / 2)
    values = {"held": _held(queue, peak, True), "place": _place(queue), "time": time(backlog["peak_ns"])}
    return Fact(
        "overload",
        Severity.FAILURE if is_serious else Severity.WARNING,
        Phrase(template, place=cause, **interval(from_ns, until_ns)),
        queue_quantity(result, queue, at_peak=True),
        Phrase(N_("a backlog of {held}"), held=_held(queue, highest)),
        highest,
        joined(Phrase(N_("At {time}, {held} queued at {place}."), **values), *others[:2], _what_is_counted(result, queue)),
        {"place": queue["name"], "peak": peak},
        (from_ns, until_ns),
        backlog["peak_ns"],
        topic="queue",
        briefs=briefs,
    )


def _has_own_start(result: Result, queue: Queue, backlog: Backlog) -> bool:
    return not any(up_ns is not None and 0 <= backlog["from_ns"] - up_ns <= result.window_ns for _down_ns, up_ns in _outages(result, queue))


def _still_queued(result: Result, queue: Queue, backlog: Backlog | None) -> Fact:
    """A long queue at the end that does not grow steadily."""
    length, template = queue["lengths"][-1], N_("The backlog began at {start}. Its sampled peak was {peak}, at {end}.")
    peak = backlog["peak"] if backlog else length
    course: str = ""
    if backlog and _has_own_start(result, queue, backlog):
        course = Phrase(template, peak=number(peak), **interval(backlog["from_ns"], backlog["peak_ns"]))
    is_draining = 2 * length < peak
    still, fewer = N_("{held} still queued at {place} when the run ended"), N_("{claim}, down from {peak}")
    still = still if queue["name"] else N_("{held} still queued when the run ended")
    claim = Phrase(still, held=_held(queue, length, True), place=_place(queue))
    return Fact(
        "backlog",
        Severity.WARNING if is_draining else Severity.FAILURE,
        Phrase(fewer, claim=claim, peak=number(peak)) if is_draining else claim,
        queue_quantity(result, queue),
        Phrase(N_("a backlog of {held} at the end"), held=_held(queue, length)),
        LASTING * length,
        joined(course, _what_is_counted(result, queue, length), Phrase(N_("Only a longer run can show when it drains, if ever."))),
        {"place": queue["name"], "queued": length, "peak": peak},
        (backlog["from_ns"] if backlog else result.start_ns, result.end_ns),
        topic="queue",
        briefs=[claim] if is_draining else [],
    )
