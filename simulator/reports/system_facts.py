"""Facts that only one system has, from its metrics and gauges."""

from collections.abc import Callable, Iterator
from typing import NamedTuple

from simulator.engine.clock import MS, S
from simulator.engine.words import N_
from simulator.reports import quantities
from simulator.reports.assumptions import faults_of, lasting
from simulator.reports.client_facts import LONG_OUTAGE, THERE_WERE
from simulator.reports.facts import LASTING, Fact
from simulator.reports.model import Column, Severity, Value
from simulator.reports.quantities import Quantity
from simulator.reports.result import Result
from simulator.reports.sentences import Forms, counted, joined
from simulator.reports.units import interval, number, percent, time
from simulator.scenarios.mistake import Phrase

FAILURE, WARNING = Severity.FAILURE, Severity.WARNING
BEHIND_S = 8
"""Consumers are behind once their oldest unprocessed record is this old. The first rebalance of a healthy group takes about 6 s."""
GUESSING, LEARNED, BLIND, FALLEN = 0.2, 0.6, 0.25, 0.15
"""Accuracies: twice that of chance; a model that has learned; a digit's share of the overall one; a loss that is more than noise."""
UNDELIVERED = 0.1
"""The share of all readings from which those that are still queued at the end are reported."""
STALE_FACTOR = 6
"""Data is stale at this multiple of its usual greatest age."""


class Count(NamedTuple):
    """A metric that should stay at 0. gauge: its course over time."""

    metric: str
    severity: Severity
    forms: Forms
    gauge: str = ""


class State(NamedTuple):
    """A gauge that should be 0. severity: if it is not at the end. Otherwise it is a warning, or with `only_at_end` nothing."""

    gauge: str
    severity: Severity
    forms: Forms
    only_at_end: bool = False


COUNTS = {
    "replicated_store": (  # a transaction is counted for one anomaly, even if it is part of several
        Count("lost", FAILURE, (N_("{count} lost write"), N_("{count} lost writes"))),
        Count("lost_updates", FAILURE, (N_("at least {count} lost update"), N_("at least {count} lost updates"))),
        Count("write_skews", FAILURE, (N_("at least {count} write skew"), N_("at least {count} write skews"))),
        Count("stale", WARNING, (N_("{count} stale read"), N_("{count} stale reads")), "stale"),
        Count("missed", WARNING, (N_("{count} read that violates causality"), N_("{count} reads that violate causality"))),
    ),
    "replicated_log": (
        Count("lost", FAILURE, (N_("{count} acknowledged record lost"), N_("{count} acknowledged records lost"))),
        Count("deleted_unread", FAILURE, (N_("{count} record deleted unread"), N_("{count} records deleted unread")), "deleted_unread"),
        Count("passed_over", FAILURE, (N_("{count} record skipped by consumers"), N_("{count} records skipped by consumers"))),
        Count("skipped", WARNING, (N_("{count} record skipped by an offset reset"), N_("{count} records skipped by an offset reset"))),
        Count("stored_twice", WARNING, (N_("{count} record stored twice"), N_("{count} records stored twice"))),
        Count("read_again", WARNING, (N_("{count} record read more than once"), N_("{count} records read more than once"))),
        Count(
            "skipped_at_start",
            Severity.NOTE,
            (N_("{count} record before the consumers' starting offset"), N_("{count} records before the consumers' starting offset")),
        ),
    ),
    "sharded_files": (
        Count("unavailable", FAILURE, (N_("{count} unavailable block at the end"), N_("{count} unavailable blocks at the end"))),
        Count("twice", WARNING, (N_("{count} record appended twice"), N_("{count} records appended twice"))),
    ),
    "edge": (
        Count("ever_broken", FAILURE, (N_("{count} device broken by an update"), N_("{count} devices broken by an update")), "broken"),
        Count("dropped", FAILURE, (N_("{count} dropped reading"), N_("{count} dropped readings")), "dropped"),
        Count("changes_lost", FAILURE, (N_("{count} lost write"), N_("{count} lost writes"))),
        Count("lost", WARNING, (N_("{count} reading lost in transit"), N_("{count} readings lost in transit")), "lost"),
        Count("twice", WARNING, (N_("{count} duplicate reading"), N_("{count} duplicate readings")), "twice"),
        Count("false_wills", WARNING, (N_("{count} will message for a live device"), N_("{count} will messages for live devices"))),
    ),
    "map_reduce": (
        Count("skipped", WARNING, (N_("{count} skipped record"), N_("{count} skipped records"))),
        Count("failed", WARNING, (N_("{count} failed task attempt"), N_("{count} failed task attempts"))),
        Count("again", WARNING, (N_("{count} re-executed map task"), N_("{count} re-executed map tasks"))),
    ),
    "architecture": (
        Count("forged", FAILURE, (N_("{count} spoofed response accepted"), N_("{count} spoofed responses accepted"))),
        Count("changed", FAILURE, (N_("{count} tampered message accepted"), N_("{count} tampered messages accepted"))),
        Count("lying", FAILURE, (N_("{count} forged value read"), N_("{count} forged values read"))),
        Count("stolen", FAILURE, (N_("{count} request served with a stolen token"), N_("{count} requests served with stolen tokens"))),
        Count("twice", FAILURE, (N_("{count} duplicate side effect"), N_("{count} duplicate side effects"))),
    ),
}
STATES = {
    "replicated_log": (
        State("offline", FAILURE, (N_("{count} offline partition"), N_("{count} offline partitions"))),
        State(
            "under_min_isr",
            WARNING,
            (N_("{count} partition below min.insync.replicas"), N_("{count} partitions below min.insync.replicas")),
        ),
        State("under_replicated", WARNING, (N_("{count} under-replicated partition"), N_("{count} under-replicated partitions")), True),
    ),
    "sharded_files": (
        State("lost", FAILURE, (N_("{count} block reported missing"), N_("{count} blocks reported missing"))),
        State("under_replicated", WARNING, (N_("{count} block reported under-replicated"), N_("{count} blocks reported under-replicated"))),
    ),
}

COUNTED_BY = {
    "replicated_log": N_("The controller counts these, including internal partitions, and notices a crash only after a timeout."),
    "sharded_files": N_("The metadata server counts these, and notices a crash only after a timeout."),
}


def system_facts(result: Result) -> Iterator[Fact]:
    """The system's problems, most telling first, and what it achieved."""
    system = result.document.system
    yield from (_count(result, count) for count in COUNTS.get(system, ()) if result.metric(count.metric))
    yield from OWN[system](result) if system in OWN else ()
    for state in STATES.get(system, ()):
        yield from _state(result, state)


def metric_column(result: Result, key: str) -> Column:
    """The column of a metric, as the system declares it."""
    row = next((row for row in result.summary.get("metrics", ()) if row["key"] == key), None)
    better = next((measure.better for measure in result.document.facts.measures if measure.at == f"metrics.{key}"), 0)
    better = -1 if key in result.document.facts.error_metrics else better
    return Column(key, Phrase(row["title"] or key) if row else key, row["unit"] if row else "", better)


def _quantity(result: Result, metric: str, gauge: str = "") -> Quantity:
    return quantities.metric(metric_column(result, metric), gauge, result)


def _period(values: list[tuple[int, float]], least: float) -> tuple[int, int, int, float] | None:
    """(first, last, time of the peak, peak) of the consecutive readings of at least `least` around the highest one."""
    peak = max(range(len(values)), key=lambda index: values[index][1], default=None)
    if peak is None or values[peak][1] < least:
        return None
    first = last = peak
    while first and values[first - 1][1] >= least:
        first -= 1
    while last + 1 < len(values) and values[last + 1][1] >= least:
        last += 1
    return values[first][0], values[last][0], *values[peak]


def _count(result: Result, count: Count) -> Fact:
    value, values = result.metric(count.metric) or 0, result.gauge(count.gauge)
    label = counted(value, count.forms)
    rises = [at_ns for (at_ns, now), (_before, before) in zip(values, [(0, 0.0), *values], strict=False) if now > before]
    window = (max(0, rises[0] - result.window_ns), rises[-1]) if rises else None
    return Fact(
        "count",
        count.severity,
        Phrase(THERE_WERE[value != 1], what=label),
        _quantity(result, count.metric, count.gauge),
        label,
        value,
        Phrase(N_("The count rose between {start} and {end}."), **interval(*window)) if window else "",
        {"metric": count.metric, "count": value},
        window,
        rises[len(rises) // 2] if rises else None,
        topic=count.metric,
    )


def _state(result: Result, state: State) -> Iterator[Fact]:
    values, quantity = result.gauge(state.gauge), _quantity(result, state.gauge, state.gauge)
    source = Phrase(COUNTED_BY[result.document.system]) if result.document.system in COUNTED_BY else ""
    if final := values[-1][1] if values and values[-1][0] == result.end_ns else result.metric(state.gauge):
        label = counted(final, state.forms)
        since_ns = max((at_ns for at_ns, value in values if not value), default=0)
        claim, detail = Phrase(N_("the run ended with {what}"), what=label), N_("There were none at {time}.")
        evidence: dict[str, Value] = {"gauge": state.gauge, "count": final}
        window = since_ns, result.end_ns
        said = joined(Phrase(detail, time=time(since_ns)) if since_ns else "", source)
        yield Fact(
            "final_state", state.severity, claim, quantity, label, LASTING * final, said, evidence, window, topic=f"state {state.gauge}"
        )
    elif not state.only_at_end and (period := _period(values, 1)):
        first_ns, last_ns, peak_ns, peak = period
        over_ns = next((at_ns for at_ns, _value in values if at_ns > last_ns), None)  # unknown while the node that counts is down
        label, window = counted(peak, state.forms), (max(0, first_ns - result.window_ns), over_ns or result.end_ns)
        claim = Phrase(N_("{fact} at {time}"), fact=Phrase(THERE_WERE[peak != 1], what=label), time=time(peak_ns))
        course = Phrase(N_("That began after {start} and was over by {end}."), **interval(*window)) if over_ns else ""
        said = joined(course, Phrase(N_("The count is sampled, so it may have been higher in between.")), source)
        label, evidence = Phrase(N_("{what} for a while"), what=label), {"gauge": state.gauge, "count": peak}
        yield Fact("passed_state", WARNING, claim, quantity, label, peak, said, evidence, window, peak_ns, f"state {state.gauge}")


def _blocking(result: Result) -> Iterator[Fact]:
    """In doubt for far longer than a transaction takes."""
    limit_ms = min(result.latency_limit_ns / MS, 1.5 * result.document.config.get("doubt_timeout_ms", 1000))
    limit_ms += 0 if result.actions else result.latency_limit_ns / MS
    for metric in ("open_doubt_ms", "longest_doubt_ms"):
        if (doubt_ms := result.metric(metric) or 0) < limit_ms:
            continue
        length, is_open = time(doubt_ms * MS), metric == "open_doubt_ms"
        period = _period(result.gauge("oldest_doubt_s"), limit_ms / 2000)
        passed = (max(0, period[2] - round(period[3] * S)), min(result.end_ns, period[1] + result.window_ns)) if period else None
        claim = (
            N_("a transaction was still blocked in doubt at the end, after {time}")
            if is_open
            else N_("a transaction was blocked in doubt for {time}")
        )
        yield Fact(
            "blocked",
            FAILURE if is_open or doubt_ms * MS >= LONG_OUTAGE * result.end_ns else WARNING,
            Phrase(claim, time=length),
            _quantity(result, metric, "oldest_doubt_s"),
            Phrase(N_("a transaction that stays blocked") if is_open else N_("a transaction blocked for {time}"), time=length),
            doubt_ms * (LASTING if is_open else 1),
            Phrase(N_("A participant that has voted yes can neither commit nor abort until it learns the decision, and keeps its locks.")),
            {"ms": doubt_ms, "ended": not is_open},
            (max(0, result.end_ns - round(doubt_ms * MS)), result.end_ns) if is_open else passed,
            None if is_open or not period else period[2],
        )
        return


def _consumer_lag(result: Result) -> Iterator[Fact]:
    age_s, lag, quantity = result.metric("lag_age") or 0, result.metric("lag") or 0, _quantity(result, "lag", "lag")
    records = counted(lag, (N_("{count} unprocessed record"), N_("{count} unprocessed records")))
    if lag and (age_s >= min(BEHIND_S, max(5, result.end_ns / S / 3)) or (result.metric("unassigned") and result.actions and age_s >= 1)):
        claim = Phrase(N_("consumers were {time} behind when the run ended"), time=time(age_s * S))
        detail = Phrase(N_("That is the age of the oldest of {records}."), records=records) if lag > 1 else ""
        window = (max(0, result.end_ns - round(age_s * S)), result.end_ns)
        label = Phrase(N_("a consumer lag of {age} at the end"), age=time(age_s * S))
        yield Fact("lag", FAILURE, claim, quantity, label, LASTING * age_s, detail, {"age_s": age_s, "lag": lag, "ended": False}, window)
    elif (period := _period(result.gauge("lag_age"), BEHIND_S / 2)) and period[3] >= BEHIND_S:
        first_ns, last_ns, peak_ns, peak_s = period
        claim = Phrase(N_("consumers were {age} behind at {time}"), age=time(peak_s * S), time=time(peak_ns))
        label = Phrase(N_("a peak consumer lag of at least {age}"), age=time(peak_s * S))
        template = N_("That is the age of the oldest unprocessed record. The run ended with {records} below the high watermark.")
        detail = Phrase(template, records=records)
        yield Fact("lag", WARNING, claim, quantity, label, peak_s, detail, {"age_s": peak_s, "ended": True}, (first_ns, last_ns), peak_ns)


def _stale_data(result: Result) -> Iterator[Fact]:
    if (queued := (result.metric("queued") or 0) / (result.metric("made") or 1)) >= UNDELIVERED:
        forms = N_("{count} undelivered reading"), N_("{count} undelivered readings")
        yield from _state(result, State("readings_queued", FAILURE if queued >= 2 * UNDELIVERED else WARNING, forms, True))
    ages = result.gauge("oldest")
    usual = sorted(age for _at_ns, age in ages)[len(ages) // 10] if ages else 0
    limit_s = min(STALE_FACTOR * usual, result.end_ns / S / 3) if result.actions else STALE_FACTOR * usual
    every_s = result.document.options.model_dump(include={"readings"})["readings"]["every_s"]
    if period := _period(ages, max(10, 1.5 * every_s, limit_s)):
        first_ns, last_ns, peak_ns, peak_s = period
        has_ended, age = last_ns < result.end_ns, time(peak_s * S)
        has_fallen = any(at_ns > last_ns and age_s < peak_s / 2 for at_ns, age_s in ages)
        fresh = Phrase(N_("Fresh readings arrived again afterwards.")) if has_fallen else ""
        yield Fact(
            "stale_data",
            WARNING if has_ended else FAILURE,
            Phrase(N_("the region's data was up to {age} old at {time}"), age=age, time=time(peak_ns)),
            _quantity(result, "age_s", "oldest"),
            Phrase(N_("data up to {age} old"), age=age),
            peak_s,
            Phrase(N_("Data was still stale when the run ended.")) if not has_ended else fresh,
            {"age_s": peak_s, "ended": has_ended},
            (first_ns, last_ns),
            peak_ns,
        )


def _learning(result: Result) -> Iterator[Fact]:
    accuracy, rounds, worst = result.metric("accuracy") or 0, result.metric("rounds") or 0, result.metric("worst_label")
    quantity, share = _quantity(result, "accuracy", "accuracy"), percent(accuracy)
    after = counted(
        rounds,
        (N_("accuracy was {share} after {count} round"), N_("accuracy was {share} after {count} rounds")),
        share=share,
    )
    best_ns, best = max(result.gauge("accuracy"), key=lambda reading: reading[1], default=(0, 0))
    evidence = {"accuracy": accuracy, "rounds": rounds}
    if not rounds:
        yield Fact("learning", FAILURE, Phrase(N_("no round finished")), quantity, Phrase(N_("only unfinished rounds")), evidence=evidence)
    elif accuracy < best - FALLEN:
        claim = Phrase(N_("accuracy fell from {best} to {share}"), best=percent(best), share=share)
        label, window = Phrase(N_("an accuracy that falls to {share}"), share=share), (best_ns, result.end_ns)
        yield Fact("learning", FAILURE, claim, quantity, label, 1 - accuracy, evidence=evidence | {"best": best}, window=window)
    elif accuracy < GUESSING:
        detail, label = Phrase(N_("That is close to random guessing.")), Phrase(N_("a model that does not learn"))
        claim = Phrase(N_("accuracy was only {share} at the end"), share=share)
        yield Fact("learning", FAILURE, claim, quantity, label, 1 - accuracy, detail, evidence)
    else:
        yield Fact("learning", Severity.OK, after, quantity, evidence=evidence)
    if accuracy > LEARNED and worst is not None and worst < BLIND * accuracy:
        label = Phrase(N_("an accuracy of {share} on one digit"), share=percent(worst))
        claim, quantity = Phrase(N_("the run ended with {what}"), what=label), _quantity(result, "worst_label", "worst_label")
        yield Fact("weak_digit", WARNING, claim, quantity, label, 1 - worst, evidence={"accuracy": worst})
    if 0 < rounds < (planned := result.document.options.model_dump(include={"rounds"})["rounds"]) and result.journal:
        claim = Phrase(N_("only {count} of {all} rounds finished"), count=number(rounds), all=number(planned))
        label = counted(planned - rounds, (N_("{count} unfinished round"), N_("{count} unfinished rounds")))
        yield Fact("rounds", WARNING, claim, quantities.successes(False), label, planned - rounds, evidence={"rounds": rounds})


def _job(result: Result) -> Iterator[Fact]:
    job_s, quantity = result.metric("job_s"), _quantity(result, "job_s", "maps_done")
    done = {name: number(result.metric(name) or 0) for name in ("maps", "reduces")}
    if job_s is None:
        detail = Phrase(N_("Completed map tasks: {maps}. Completed reduce tasks: {reduces}. These are the master's counts."), **done)
        yield Fact("job", FAILURE, Phrase(N_("the job did not complete")), quantity, Phrase(N_("an incomplete job")), detail=detail)
    else:
        claim = N_("the first job completed in {time}") if result.totals.sent > 1 else N_("the job completed in {time}")
        yield Fact("job", Severity.OK, Phrase(claim, time=time(job_s * S)), quantity, evidence={"s": job_s})
    if job_s is not None and 1 < result.totals.sent > result.totals.ok:
        yield Fact("job", WARNING, Phrase(N_("a later job did not complete")), quantity, Phrase(N_("an incomplete job")))


def _choice(result: Result) -> Iterator[Fact]:
    chosen_ms, quantity = result.metric("chosen_ms"), _quantity(result, "learned", "learned")
    if not result.metric("values"):
        yield Fact("choice", FAILURE, Phrase(N_("no value was chosen")), quantity, Phrase(N_("an undecided value")))
    elif chosen_ms is not None and result.metric("values") == 1:
        claim = Phrase(N_("a value was chosen after {time}"), time=time(chosen_ms * MS))
        yield Fact("choice", Severity.OK, claim, quantity, evidence={"ms": chosen_ms})


def _leaderless(result: Result) -> Iterator[Fact]:
    """At the end, and for longer than an election takes."""
    since_ns = max((at_ns for at_ns, leaders in result.gauge("leaders") if leaders), default=0)
    if result.timeline and result.end_ns - since_ns >= max(result.latency_limit_ns, 2 * result.window_ns):
        claim, label = Phrase(N_("the run ended without a leader")), Phrase(N_("a missing leader at the end"))
        detail = Phrase(N_("The last leader was seen at {time}."), time=time(since_ns)) if since_ns else ""
        quantity = _quantity(result, "leaders", "leaders")
        yield Fact("no_leader", FAILURE, claim, quantity, label, detail=detail, window=(since_ns, result.end_ns))


def _no_metadata(result: Result) -> Iterator[Fact]:
    """Idle clients do not notice it, so there may be no outage to report."""
    design, outages = result.document.config["design"], result.timeline.get("outages", ()) if result.timeline else ()
    stopped = {node: from_ns for node, from_ns, until_ns in outages if until_ns is None}
    pauses = [fault for fault in lasting(faults_of(result)) if fault.kind == "pause" and fault.has_known_end]
    stopped |= {node: fault.action.at_ns for fault in pauses for node in fault.targets}
    down = [from_ns for node, from_ns in stopped.items() if node.startswith(("name_node-", "master-"))]
    if len(down) >= (2 if design.get("standby") else 1):
        server = Phrase(N_("master")) if design["name"] == "gfs" else "NameNode"
        claim = Phrase(N_("the run ended without a running {server}"), server=server)
        label = Phrase(N_("no running {server} at the end"), server=server)
        detail = Phrase(N_("Without one, clients cannot create files or look up where their data is."))
        yield Fact("no_metadata", FAILURE, claim, quantities.successes(False), label, detail=detail, window=(max(down), result.end_ns))


OWN: dict[str, Callable[[Result], Iterator[Fact]]] = {
    "two_phase_commit": _blocking,
    "replicated_log": _consumer_lag,
    "sharded_files": _no_metadata,
    "edge": _stale_data,
    "federated_learning": _learning,
    "map_reduce": _job,
    "paxos": _choice,
    "raft": _leaderless,
    "multi_paxos": _leaderless,
}
