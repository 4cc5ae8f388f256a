"""Describes each kind of goal and checks whether a run meets it."""

from collections.abc import Callable
from math import isnan
from typing import Any

from simulator.engine.measure import compared
from simulator.engine.properties import Property
from simulator.engine.system import System
from simulator.engine.words import N_
from simulator.judges.consistency.judging import judge as judge_history
from simulator.judges.consistency.verdict import NO, TITLES, UNKNOWN
from simulator.scenarios.challenges.evidence import Evidence
from simulator.scenarios.challenges.finding import Finding, at, figure
from simulator.scenarios.challenges.goals import (
    BugGoal,
    ConsistencyGoal,
    EventGoal,
    FailuresGoal,
    GaugeGoal,
    Goal,
    MeasureGoal,
    ObjectiveGoal,
    PromiseGoal,
    ServersGoal,
)
from simulator.scenarios.mistake import Phrase


def wanted(goal: Goal, facts: System) -> Phrase:
    """The description of `goal` that the player reads."""
    return _WANTED[type(goal)](goal, facts)


def found(goal: Goal, evidence: Evidence) -> Finding:
    """Check whether the run meets `goal`."""
    met, sentence = _FOUND[type(goal)](goal, evidence)
    return Finding("goal", met, sentence)


def property_of(facts: System, key: str) -> Property | None:
    """The system's property with this key, or None."""
    return next((prop for prop in facts.properties if prop.key == key), None)


def sentence_of(facts: System, key: str) -> Phrase:
    """The description of the property with this key."""
    prop = property_of(facts, key)
    return Phrase(prop.sentence if prop else key)


# Invariants and events


def _promise_wanted(goal: PromiseGoal, facts: System) -> Phrase:
    if not goal.property:
        return Phrase(N_("Violate one of the system's invariants.") if goal.broken else N_("Do not violate any invariant."))
    template = N_("Violate this invariant: {promise}") if goal.broken else N_("Preserve this invariant: {promise}")
    return Phrase(template, promise=sentence_of(facts, goal.property))


def _promise_found(goal: PromiseGoal, evidence: Evidence) -> tuple[bool, Phrase]:
    breaches = [row for row in evidence.summary.get("breaches", ()) if goal.property in ("", row["property"])]
    if breaches:
        first = min(breaches, key=lambda row: row["at_ns"])
        broken = sentence_of(evidence.document.facts, first["property"])
        return goal.broken, Phrase(N_("Violated at {time}: {promise}"), time=at(first["at_ns"]), promise=broken)
    if not goal.property:
        return not goal.broken, Phrase(N_("No invariant was violated."))
    return not goal.broken, Phrase(N_("Holds: {promise}"), promise=sentence_of(evidence.document.facts, goal.property))


def _event_wanted(goal: EventGoal, facts: System) -> Phrase:
    template = N_("Make this happen: {event}") if goal.happens else N_("Prevent this: {event}")
    return Phrase(template, event=sentence_of(facts, goal.property))


def _event_found(goal: EventGoal, evidence: Evidence) -> tuple[bool, Phrase]:
    event, reached_ns = sentence_of(evidence.document.facts, goal.property), evidence.summary.get("reached", {}).get(goal.property)
    if reached_ns is None:
        return not goal.happens, Phrase(N_("Did not happen: {event}"), event=event)
    return goal.happens, Phrase(N_("Happened at {time}: {event}"), time=at(reached_ns), event=event)


# Gauges and histories


def _gauge_wanted(goal: GaugeGoal, facts: System) -> Phrase:
    title = Phrase(facts.gauges[goal.gauge][0])
    if goal.at_least is not None:
        return Phrase(N_("{title}: at least {least} at the same time"), title=title, least=figure(goal.at_least))
    return Phrase(N_("{title}: never more than {most}"), title=title, most=figure(goal.at_most or 0))


def _gauge_found(goal: GaugeGoal, evidence: Evidence) -> tuple[bool, Phrase]:
    samples = [sample for sample in evidence.samples(goal.gauge) if not isnan(sample[1])]
    title = Phrase(evidence.document.facts.gauges[goal.gauge][0])
    if not samples:
        return False, Phrase(N_("{title}: no data in this run"), title=title)
    at_ns, most = max(samples, key=lambda sample: (sample[1], -sample[0]))
    enough = goal.at_least is None or most >= goal.at_least
    sentence = Phrase(N_("{title}: peaked at {value} at {time}"), title=title, value=figure(most), time=at(at_ns))
    return enough and (goal.at_most is None or most <= goal.at_most), sentence


def _consistency_wanted(goal: ConsistencyGoal, _facts: System) -> Phrase:
    template = N_("The client history must violate this consistency model: {model}") if goal.broken else N_(
        "The client history must satisfy this consistency model: {model}")
    return Phrase(template, model=Phrase(TITLES[goal.model]))


def _consistency_found(goal: ConsistencyGoal, evidence: Evidence) -> tuple[bool, Phrase]:
    verdicts = judge_history(evidence.history(), [goal.model])
    verdict = verdicts[0].verdict if verdicts else UNKNOWN
    if verdict == UNKNOWN:
        return False, Phrase(N_("{model}: the check was inconclusive."), model=Phrase(TITLES[goal.model]))
    broken = verdict == NO
    template = N_("{model}: violated by the client history.") if broken else N_("{model}: satisfied by the client history.")
    return broken == goal.broken, Phrase(template, model=Phrase(TITLES[goal.model]))


# Metrics


def measured(facts: System, summary: Any) -> dict[str, dict[str, Any]]:
    """The comparable metrics of a summary, by key."""
    return {row["key"]: row for row in compared(facts.measures, None, summary)}


def _measure_wanted(goal: MeasureGoal, facts: System) -> Phrase:
    metric = next((measure for measure in facts.measures if measure.at == goal.measure), None)
    title, unit = Phrase(goal.title or (metric and metric.title) or goal.measure), metric.unit if metric else ""
    if goal.at_most is not None:
        return Phrase(N_("{title}: at most {most}"), title=title, most=figure(goal.at_most, unit))
    return Phrase(N_("{title}: at least {least}"), title=title, least=figure(goal.at_least or 0, unit))


def _measure_found(goal: MeasureGoal, evidence: Evidence) -> tuple[bool, Phrase]:
    row = measured(evidence.document.facts, evidence.summary).get(goal.measure)
    if row is None or row["after"] is None:
        return False, Phrase(N_("This metric is not available for this run: latency is undefined when the system cannot serve the load."))
    value = row["after"]
    within = (goal.at_most is None or value <= goal.at_most) and (goal.at_least is None or value >= goal.at_least)
    return within, Phrase(N_("{title}: {value}"), title=Phrase(row["title"]), value=figure(value, row["unit"]))


def _failures_wanted(goal: FailuresGoal, _facts: System) -> Phrase:
    return Phrase(N_("Unsuccessful requests: at most {most}"), most=figure(goal.at_most, "share"))


def _failures_found(goal: FailuresGoal, evidence: Evidence) -> tuple[bool, Phrase]:
    counts = evidence.summary.get("operations") or {"ok": evidence.summary["ok"], "failed": evidence.summary["failed"]}
    asked = sum(counts.values())
    share = (asked - counts["ok"]) / asked if asked else 1.0
    return share <= goal.at_most, Phrase(N_("Unsuccessful requests: {share}"), share=figure(share, "share"))


def _objective_wanted(_goal: ObjectiveGoal, _facts: System) -> Phrase:
    return Phrase(N_("Meet the SLO."))


def _objective_found(_goal: ObjectiveGoal, evidence: Evidence) -> tuple[bool, Phrase]:
    held = evidence.summary.get("objective")
    if not held:
        return False, Phrase(N_("This run has no SLO."))
    return held["met"], Phrase(held["template"], **held["values"])


def _servers_wanted(goal: ServersGoal, _facts: System) -> Phrase:
    return Phrase(N_("Servers: at most {most}"), most=goal.at_most)


def _servers_found(goal: ServersGoal, evidence: Evidence) -> tuple[bool, Phrase]:
    count = len(evidence.summary["servers"])
    return count <= goal.at_most, Phrase(N_("Servers: {count}"), count=count)


# Planted bugs


def _bug_wanted(_goal: BugGoal, _facts: System) -> Phrase:
    return Phrase(N_("Identify the missing rule."))


def _bug_found(_goal: BugGoal, evidence: Evidence) -> tuple[bool, Phrase]:
    if not evidence.answer:
        return False, Phrase(N_("You have not identified the missing rule yet."))
    if evidence.answer != evidence.document.config.get("faulty"):
        return False, Phrase(N_("That is not the missing rule. Click “Why?” at the invariant violation."))
    return True, Phrase(N_("You found it: {rule}"), rule=Phrase(evidence.document.facts.twins[evidence.answer]))


_WANTED: dict[type, Callable[..., Phrase]] = {
    PromiseGoal: _promise_wanted, EventGoal: _event_wanted, GaugeGoal: _gauge_wanted, ConsistencyGoal: _consistency_wanted,
    MeasureGoal: _measure_wanted, FailuresGoal: _failures_wanted, ObjectiveGoal: _objective_wanted, ServersGoal: _servers_wanted,
    BugGoal: _bug_wanted,
}
_FOUND: dict[type, Callable[..., tuple[bool, Phrase]]] = {
    PromiseGoal: _promise_found, EventGoal: _event_found, GaugeGoal: _gauge_found, ConsistencyGoal: _consistency_found,
    MeasureGoal: _measure_found, FailuresGoal: _failures_found, ObjectiveGoal: _objective_found, ServersGoal: _servers_found,
    BugGoal: _bug_found,
}
