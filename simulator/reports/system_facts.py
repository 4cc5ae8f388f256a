"""The facts that a system declares (engine/findings.py): its counts, its own observations and its states."""

from collections.abc import Iterator

from simulator.engine.findings import Count, Observation, State, find_episode, list_rises
from simulator.engine.words import N_
from simulator.reports import quantities
from simulator.reports.client_facts import THERE_WERE
from simulator.reports.declared import phrase_of
from simulator.reports.facts import LASTING, Fact
from simulator.reports.model import Column, Severity, Value
from simulator.reports.quantities import Quantity
from simulator.reports.result import Result
from simulator.reports.sentences import counted, joined
from simulator.reports.units import interval, time
from simulator.scenarios.mistake import Phrase


def system_facts(result: Result) -> Iterator[Fact]:
    """The system's problems, most telling first, and what it achieved."""
    declared = result.declared
    yield from (_count(result, count) for count in declared.counts if result.metric(count.metric))
    yield from _observe(result)
    for state in declared.states:
        yield from _state(result, state)


def metric_column(result: Result, key: str) -> Column:
    """The column of a metric, as the system declares it."""
    row = next((row for row in result.summary.get("metrics", ()) if row["key"] == key), None)
    better = next((measure.better for measure in result.document.facts.reporting.measures if measure.at == f"metrics.{key}"), 0)
    better = -1 if key in result.document.facts.reporting.error_metrics else better
    return Column(key, Phrase(row["title"] or key) if row else key, row["unit"] if row else "", better)


def _quantity(result: Result, metric: str, gauge: str = "") -> Quantity:
    return quantities.metric(metric_column(result, metric), gauge, result)


def _observe(result: Result) -> list[Fact]:
    """An error in a custom system's function must not cost the rest of the report."""
    observe = result.declared.observe
    try:
        return [_observed(result, observation) for observation in observe(result)] if observe else []
    except Exception as error:
        if not result.document.facts.actors.check_nodes:
            raise
        claim, detail = Phrase(N_("the system's own findings could not be computed")), f"{type(error).__name__}: {error}"
        return [Fact("undecided", Severity.UNDECIDED, claim, quantities.successes(False), detail=detail)]


def _observed(result: Result, seen: Observation) -> Fact:
    is_charted = seen.metric or seen.gauge
    return Fact(
        seen.kind,
        Severity(seen.severity),
        phrase_of(seen.claim),
        _quantity(result, seen.metric or seen.gauge, seen.gauge) if is_charted else quantities.successes(result.is_load),
        phrase_of(seen.label or seen.claim),
        seen.amount * (LASTING if seen.lasts else 1),
        joined(*map(phrase_of, seen.details)),
        seen.evidence,
        seen.window,
        seen.at_ns,
        extends_headline=seen.extends_headline,
    )


def _count(result: Result, count: Count) -> Fact:
    value, rises = result.metric(count.metric) or 0, list_rises(result.gauge(count.gauge))
    label = counted(value, count.forms)
    window = (max(0, rises[0] - result.window_ns), rises[-1]) if rises else None
    return Fact(
        "count",
        Severity(count.severity),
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
    source = Phrase(state.detail) if state.detail else ""
    if final := values[-1][1] if values and values[-1][0] == result.end_ns else result.metric(state.gauge):
        label = counted(final, state.forms)
        since_ns = max((at_ns for at_ns, value in values if not value), default=0)
        claim, detail = Phrase(N_("the run ended with {what}"), what=label), N_("There were none at {time}.")
        evidence: dict[str, Value] = {"gauge": state.gauge, "count": final}
        window = since_ns, result.end_ns
        said = joined(Phrase(detail, time=time(since_ns)) if since_ns else "", source)
        severity, topic = Severity(state.severity), f"state {state.gauge}"
        yield Fact("final_state", severity, claim, quantity, label, LASTING * final, said, evidence, window, topic=topic)
    elif not state.only_at_end and (period := find_episode(values, 1)):
        first_ns, last_ns, peak_ns, peak = period
        over_ns = next((at_ns for at_ns, _value in values if at_ns > last_ns), None)  # unknown while the node that counts is down
        label, window = counted(peak, state.forms), (max(0, first_ns - result.window_ns), over_ns or result.end_ns)
        claim = Phrase(N_("{fact} at {time}"), fact=Phrase(THERE_WERE[peak != 1], what=label), time=time(peak_ns))
        course = Phrase(N_("That began after {start} and was over by {end}."), **interval(*window)) if over_ns else ""
        said = joined(course, Phrase(N_("The count is sampled, so it may have been higher in between.")), source)
        label, evidence = Phrase(N_("{what} for a while"), what=label), {"gauge": state.gauge, "count": peak}
        severity, topic = Severity(state.passed), f"state {state.gauge}"
        yield Fact("passed_state", severity, claim, quantity, label, peak, said, evidence, window, peak_ns, topic)
