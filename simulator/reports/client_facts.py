"""Facts about what clients got: failures, periods without a success, operations that hang, and wrong results."""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from math import ceil, floor, inf, log10

from simulator.engine.findings import OPERATION, Noun
from simulator.engine.metrics.timeline import BURST_GAP_WINDOWS, Burst, Stall
from simulator.engine.words import N_
from simulator.judges.thresholds import LONG_SHARE, MIN_FAILURES, NOTICEABLE_NS, SERIOUS_OPERATIONS, SERIOUS_REQUESTS, USUAL_LATENCIES
from simulator.reports import quantities
from simulator.reports.assumptions import WORKLOAD
from simulator.reports.columns import FAILURE_REASONS, POD_FAILURE_REASONS, column, value_at
from simulator.reports.facts import LASTING, Fact
from simulator.reports.model import Severity
from simulator.reports.result import Result
from simulator.reports.sentences import counted, joined, listed
from simulator.reports.units import interval, number, percent, time
from simulator.scenarios.mistake import Phrase

CRASH_REASONS = {"crashed", "refused", "lost", "no_server", "no_instance"}
REQUEST = Noun(N_("request"), (N_("{count} request"), N_("{count} requests")))
ANOMALIES = {
    "lost": (Severity.FAILURE, N_("Lost writes"), (N_("at least {count} lost write"), N_("at least {count} lost writes"))),
    "duplicated": (Severity.FAILURE, N_("Duplicated writes"), (N_("{count} duplicated write"), N_("{count} duplicated writes"))),
    "stale": (Severity.WARNING, N_("Stale reads"), (N_("{count} stale read"), N_("{count} stale reads"))),
}
THERE_WERE = (N_("there was {what}"), N_("there were {what}"))


def units(result: Result, count: int | None = None) -> Phrase:
    """What the clients of the system send, in the singular or with a count."""
    own = result.declared.noun if result.timeline else OPERATION  # without one, polls are counted too
    single, forms = REQUEST if result.is_load else own
    return Phrase(single) if count is None else counted(count, forms)


def client_facts(result: Result) -> Iterator[Fact]:
    """The facts, most telling first."""
    yield from _anomalies(result)
    failed = int(quantities.failures([result]).value(result) or 0)
    if result.declared.operations == "incidental":
        yield from [replace(_failures(result, failed, False), severity=Severity.NOTE)] if failed else ()
        return
    stalls = _stalls(result)
    is_down = any(not stall["ended"] for stall in stalls)
    passed = [stall for stall in stalls if stall["ended"]]
    is_longest_over = bool(passed) and stalls[0] in passed
    yield from (_outage(result, stall, () if is_longest_over else passed) for stall in stalls if not stall["ended"])
    longest = [_outage(result, passed[0], passed[1:], is_down)] if is_longest_over else []
    failures = [_rollout_losses(result, failed) or _crash_losses(result, failed) or _failures(result, failed, is_down)] if failed else []
    is_mostly_then = longest and (is_down or 2 * sum(stall["failed"] for stall in passed) >= failed)
    yield from [*longest, *failures] if is_mostly_then else [*failures, *longest]
    if not is_down:
        yield from _hanging(result)


def has_client_fault(result: Result) -> bool:
    """Whether something was done to a client, which may be why it stopped sending."""
    faults = (action for action in result.actions if action.kind not in WORKLOAD)
    return any(fault.target.startswith(("client-", "producer-")) for fault in faults)


def _stalls(result: Result) -> list[Stall]:
    """The outages, longest first. The rule reads only what clients got, so an action that changes none of it cannot cause one."""

    def is_outage(stall: Stall) -> bool:
        if stall.get("is_idle"):
            return False
        earlier_ns = max(NOTICEABLE_NS, USUAL_LATENCIES * stall.get("usual_ns", inf))  # what follows an outage may raise the median
        limit_ns = min(result.latency_limit_ns, earlier_ns)
        has_waited = stall["pending_ns"] >= limit_ns and (result.declared.operations == "short" or _is_stuck(result, stall))
        return stall["until_ns"] - stall["from_ns"] >= limit_ns and (has_waited or stall["failed"] >= MIN_FAILURES)

    stalls = [stall for stall in (result.timeline["stalls"] if result.timeline else ()) if stall["until_ns"] > result.start_ns]
    return sorted(filter(is_outage, stalls), key=lambda stall: stall["from_ns"] - stall["until_ns"])


def _is_stuck(result: Result, stall: Stall) -> bool:
    """Where some operations are long by design, a wait counts only if it does not end, and outlasts all that did."""
    return not stall["ended"] and stall["pending_ns"] > result.slowest_ns


def _period(result: Result, from_ns: int, until_ns: int) -> dict[str, str]:
    """{start} and {end} of an outage. Its start is not rounded down to the time of a fault, since requests succeeded in between."""
    values = interval(from_ns, until_ns)
    fault_ns = max((action.at_ns for action in result.actions if action.at_ns < from_ns), default=None)
    if fault_ns is not None and time(fault_ns) == values["start"]:
        values["start"] = interval(fault_ns, from_ns)["end"]
    return values


def _outage(result: Result, stall: Stall, others: Sequence[Stall] = (), is_down: bool = False) -> Fact:
    """others: shorter outages that ended. is_down: a later one did not."""
    from_ns, until_ns = stall["from_ns"], stall["until_ns"] if stall["ended"] else result.end_ns
    from_ns = from_ns if stall["ended"] else stall.get("last_ok_ns") or from_ns
    values = {"unit": units(result), **_period(result, from_ns, until_ns)}
    exactly, about = N_("In that time, {units} failed or timed out."), N_("In that time, about {units} failed or timed out.")
    failed = Phrase(about if result.is_load else exactly, units=units(result, stall["failed"])) if stall["failed"] else ""
    in_order, also = sorted(others, key=lambda other: other["from_ns"]), N_("No {unit} succeeded from {start} to {end} either.")
    more = [Phrase(also, unit=units(result), **_period(result, other["from_ns"], other["until_ns"])) for other in in_order]
    if stall["ended"]:
        claim = Phrase(N_("no {unit} succeeded from {start} to {end}"), **values)
        detail = joined(failed, "" if is_down else Phrase(N_("Service resumed after that.")), *more)
    elif result.timeline and result.timeline["ok"][-1]:
        claim = Phrase(N_("no {unit} succeeded after {start}"), **values)
        is_untried = not result.totals.pending and stall["until_ns"] < result.end_ns - result.latency_limit_ns
        untried = N_("None was sent after {time}, so the run does not show whether service resumed.")
        end = Phrase(untried, time=time(stall["until_ns"])) if is_untried else Phrase(N_("Service had not resumed when the run ended."))
        detail = joined(failed, end, *more)
    else:
        claim, detail = Phrase(N_("no {unit} succeeded"), **values), ""
    is_brief = stall["ended"] and not result.is_load and until_ns - from_ns < LONG_SHARE * result.end_ns
    return Fact(
        "outage",
        Severity.WARNING if is_brief else Severity.FAILURE,
        claim,
        quantities.successes(result.is_load),
        Phrase(N_("an outage of {time}") if stall["ended"] else N_("an outage that does not end"), time=time(until_ns - from_ns)),
        (until_ns - from_ns) * (1 if stall["ended"] else LASTING),
        detail,
        {"failed": stall["failed"], "ended": stall["ended"]},
        (from_ns, until_ns),
        (from_ns + stall["until_ns"]) // 2 if stall["ended"] else stall["until_ns"],
    )


def _rollout_losses(result: Result, failed: int) -> Fact | None:
    """Failures that only a deploy can have caused."""
    reasons = {reason for reason, count in result.summary.get("outcomes", {}).items() if count}
    deploys = [action for action in result.actions if action.kind == "deploy"]
    if not (result.has_pods and result.timeline and deploys) or len(deploys) < len(result.actions) or not reasons <= CRASH_REASONS:
        return None
    is_first = all(burst["until_ns"] >= deploys[0].at_ns for burst in result.timeline["bursts"])
    if not is_first or value_at(result.raw, "deployment.kills") or result.timeline.get("scale_downs"):
        return None
    fact = _failures(result, failed, False)
    template = N_("the rollouts dropped {count} of {units}") if deploys[1:] else N_("the rollout dropped {count} of {units}")
    return replace(fact, claim=Phrase(template, count=number(failed), units=units(result, result.totals.sent)), briefs=())


def _crash_losses(result: Result, failed: int) -> Fact | None:
    """Failures that are all due to one crash, and stop soon after it."""
    bursts = result.timeline["bursts"] if result.timeline and result.is_load else []
    reasons = {reason for reason, count in result.summary.get("outcomes", {}).items() if count}
    if _replaces_pods(result) or len(bursts) != 1 or not reasons <= CRASH_REASONS or _is_ongoing(result, bursts[0]):
        return None
    first_ns, last_ns = bursts[0]["from_ns"], bursts[0]["until_ns"]
    crashes = {action.at_ns for action in result.actions if action.kind in ("crash", "zone_fails") and action.at_ns <= last_ns}
    if len(crashes) != 1 or not -result.window_ns <= first_ns - (at_ns := crashes.pop()) <= BURST_GAP_WINDOWS * result.window_ns:
        return None
    within_ns = _rounded_up(max(1, last_ns - at_ns))
    return Fact(
        "crash_losses",
        _severity(result, failed),
        Phrase(N_("the crash cost {units}, all within {time}"), units=units(result, failed), time=time(within_ns)),
        quantities.failures,
        _label(result, failed),
        failed,
        joined(_reasons(result), Phrase(N_("No request failed after that."))),
        {"failed": failed, "within_ns": within_ns},
        (at_ns, last_ns),
        last_ns,
        topic="failures",
    )


def _failures(result: Result, failed: int, is_down: bool) -> Fact:
    """is_down: nothing succeeds at the end, which is a finding of its own."""
    bursts, sent = result.timeline["bursts"] if result.timeline else [], result.totals.sent
    template = N_("{count} of {units} failed or timed out") if result.totals.unknown else N_("{count} of {units} failed")
    claim = total = Phrase(template, count=number(failed), units=units(result, sent))
    severity, detail = _severity(result, failed), _reasons(result)
    evidence: dict[str, float] = {"failed": failed, "unknown": result.totals.unknown, "sent": sent}
    window = (bursts[0]["from_ns"], bursts[-1]["until_ns"]) if bursts else None
    main = max(bursts, key=lambda burst: burst["failed"], default=None)
    if window and main and window[1] - window[0] < 0.8 * (result.end_ns - result.start_ns):
        if _is_ongoing(result, main) and main["failed"] == failed and result.is_load and result.timeline and not is_down:
            evidence["share"] = share = failed / (failed + result.timeline["ok"][-1] - main["ok_before"])
            claim = Phrase(N_("{share} of requests failed from {start} on"), share=percent(share, 0), start=time(window[0]))
            detail = joined(Phrase(N_("Over the whole run, {total}."), total=total), detail)
            severity = Severity.FAILURE if share >= SERIOUS_REQUESTS else severity
        elif window[0] == window[1]:
            claim = Phrase(N_("{total}, at {time}"), total=total, time=time(window[0]))
        else:
            template = N_("{total}, between {start} and {end}") if failed == 1 else N_("{total}, all between {start} and {end}")
            claim = Phrase(template, total=total, **interval(*window))
    at_ns = main and (main["until_ns"] if failed < MIN_FAILURES else (main["from_ns"] + main["until_ns"]) // 2)
    label, briefs = _label(result, failed), () if "share" in evidence else (total,)  # the total would hide that they go on
    return Fact("failures", severity, claim, quantities.failures, label, failed, detail, evidence, window, at_ns, briefs=briefs)


def _is_ongoing(result: Result, burst: Burst) -> bool:
    return burst["until_ns"] > result.end_ns - result.window_ns and burst["failed"] >= MIN_FAILURES


def _severity(result: Result, failed: int) -> Severity:
    share = SERIOUS_REQUESTS if result.is_load else SERIOUS_OPERATIONS
    is_serious = failed >= max(MIN_FAILURES, share * result.totals.sent) or not result.totals.ok
    return Severity.FAILURE if is_serious or _replaces_pods(result) else Severity.WARNING


def _replaces_pods(result: Result) -> bool:
    """That is routine, so it must not cost a single request."""
    return result.has_pods and any(action.kind in ("deploy", "scale") for action in result.actions)


def _label(result: Result, failed: int) -> Phrase:
    if result.is_load:
        return counted(failed, (N_("{count} failed request"), N_("{count} failed requests")))
    if result.totals.unknown:
        return counted(failed, (N_("{count} failed or timed-out operation"), N_("{count} failed or timed-out operations")))
    return counted(failed, (N_("{count} failed operation"), N_("{count} failed operations")))


def _reasons(result: Result) -> str:
    """Why they failed. The outcomes of an architecture include those of attackers, and are then left out."""
    if result.totals.unknown == 1 and not result.totals.failed:
        return Phrase(N_("Its outcome is unknown: it may have taken effect."))
    if result.totals.unknown:
        forms = (
            N_("Of these, {count} has an unknown outcome: it may have taken effect."),
            N_("Of these, {count} have an unknown outcome: they may have taken effect."),
        )
        return counted(result.totals.unknown, forms)
    outcomes = {} if "users" in result.summary else result.summary.get("outcomes", {})
    words = POD_FAILURE_REASONS if result.has_pods else FAILURE_REASONS
    parts = [
        Phrase(N_("{count} {reason}"), count=number(count), reason=Phrase(words.get(reason, reason)))
        for reason, count in sorted(outcomes.items(), key=lambda item: -item[1])
        if count
    ]
    return joined(Phrase(N_("Failures: {reasons}."), reasons=listed(parts)) if parts else "", result.sentence("failures"))


def _hanging(result: Result) -> Iterator[Fact]:
    """An operation that has waited longer than the latency limit and than any success, and is in no queue that has a finding."""
    since_ns = result.timeline.get("oldest_pending_ns") if result.timeline else None
    if since_ns is None or result.declared.operations == "long" or has_queue_at_end(result):
        return
    if result.end_ns - since_ns > max(result.latency_limit_ns, result.slowest_ns):
        values = {"unit": units(result), "time": time(result.end_ns - since_ns)}
        claim = Phrase(N_("the oldest pending {unit} had waited {time} when the run ended"), **values)
        label = Phrase(N_("a request that hangs") if result.is_load else N_("an operation that hangs"))
        yield Fact("hanging", Severity.WARNING, claim, quantities.successes(result.is_load), label, window=(since_ns, result.end_ns))


def has_queue_at_end(result: Result) -> bool:
    """Whether a queue keeps growing, or an overload has not passed."""
    is_ongoing = any(backlog["until_ns"] is None for queue in result.queues for backlog in queue["backlogs"])
    return is_ongoing or result.summary.get("stable") is False


def _anomalies(result: Result) -> Iterator[Fact]:
    """What the history proves. Where the system counts the same thing itself, system_facts.py reports its count."""
    for kind, anomaly in (result.timeline.get("anomalies", {}) if result.timeline else {}).items():
        if result.metric(kind) or (kind == "duplicated" and result.metric("stale")):  # a stale read also looks like a write that came back
            continue
        (severity, title, forms), count, first_ns = ANOMALIES[kind], anomaly["count"], anomaly["times_ns"][0]

        def times_ns(lane: Result, kind: str = kind) -> list[int]:
            found = lane.timeline.get("anomalies", {}).get(kind) if lane.timeline else None
            return found["times_ns"] if found else []

        def total(lane: Result, kind: str = kind) -> float:
            found = lane.timeline.get("anomalies", {}).get(kind) if lane.timeline else None
            return found["count"] if found else 0

        yield Fact(
            "anomaly",
            severity,
            Phrase(THERE_WERE[count != 1], what=counted(count, forms)),
            quantities.moments(column(kind, title, "", -1), times_ns, total),
            counted(count, forms),
            count,
            Phrase(N_("The clients' history shows the first at {time}."), time=time(first_ns)),
            {"anomaly": kind, "count": count},
            (first_ns, result.end_ns),
            first_ns,
            topic=kind,
        )


def _rounded_up(ns: int) -> int:
    """To two significant digits."""
    step = 10 ** max(0, floor(log10(ns)) - 1)
    return int(ceil(ns / step) * step)
