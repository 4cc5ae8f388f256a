"""Describes each kind of goal and checks whether a run meets it."""

from functools import singledispatch
from math import isnan

from simulator.engine.measure import MeasureChange, compared
from simulator.engine.system import System
from simulator.engine.words import N_
from simulator.judges.consistency.evidence import Evidence as HistoryEvidence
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
    InvariantGoal,
    MeasureGoal,
    ObjectiveGoal,
    ServersGoal,
)
from simulator.scenarios.mistake import Phrase
from simulator.scenarios.summary import RunSummary


def describe_goal(goal: Goal, system: System) -> Phrase:
    """The description of `goal` that the player reads."""
    match goal:
        case InvariantGoal(property=""):
            return Phrase(N_("Violate one of the system's invariants.") if goal.broken else N_("Do not violate any invariant."))
        case InvariantGoal():
            template = N_("Violate this invariant: {promise}") if goal.broken else N_("Preserve this invariant: {promise}")
            return Phrase(template, promise=_property_text(system, goal.property))
        case EventGoal():
            template = N_("Make this happen: {event}") if goal.happens else N_("Prevent this: {event}")
            return Phrase(template, event=_property_text(system, goal.property))
        case GaugeGoal():
            title = Phrase(system.reporting.gauges[goal.gauge][0])
            if goal.at_least is not None:
                return Phrase(N_("{title}: at least {least} at the same time"), title=title, least=figure(goal.at_least))
            return Phrase(N_("{title}: never more than {most}"), title=title, most=figure(goal.at_most or 0))
        case ConsistencyGoal(broken=True):
            return Phrase(N_("The client history must violate this consistency model: {model}"), model=Phrase(TITLES[goal.model]))
        case ConsistencyGoal():
            return Phrase(N_("The client history must satisfy this consistency model: {model}"), model=Phrase(TITLES[goal.model]))
        case MeasureGoal():
            return _describe_metric(goal, system)
        case FailuresGoal():
            return Phrase(N_("Unsuccessful requests: at most {most}"), most=figure(goal.at_most, "share"))
        case ObjectiveGoal():
            return Phrase(N_("Meet the SLO."))
        case ServersGoal():
            return Phrase(N_("Servers: at most {most}"), most=goal.at_most)
        case BugGoal():
            return Phrase(N_("Identify the protocol rule that the planted bug omits."))


def _describe_metric(goal: MeasureGoal, system: System) -> Phrase:
    metric = next((measure for measure in system.reporting.measures if measure.at == goal.measure), None)
    title, unit = Phrase(goal.title or (metric and metric.title) or goal.measure), metric.unit if metric else ""
    if goal.at_most is not None:
        return Phrase(N_("{title}: at most {most}"), title=title, most=figure(goal.at_most, unit))
    return Phrase(N_("{title}: at least {least}"), title=title, least=figure(goal.at_least or 0, unit))


def check_goal(goal: Goal, evidence: Evidence) -> Finding:
    """Check whether the run meets `goal`."""
    met, sentence = _check(goal, evidence)
    return Finding("goal", met, sentence)


@singledispatch
def _check(goal: Goal, evidence: Evidence) -> tuple[bool, Phrase]:
    raise NotImplementedError(goal.kind)


def _property_text(system: System, key: str) -> Phrase:
    """The description of the property with this key."""
    return Phrase(next((prop.sentence for prop in system.actors.properties if prop.key == key), key))


# Invariants and events


@_check.register
def _check_invariant(goal: InvariantGoal, evidence: Evidence) -> tuple[bool, Phrase]:
    violations = [row for row in evidence.results.get("breaches", ()) if goal.property in ("", row["property"])]
    if violations:
        first = min(violations, key=lambda row: row["at_ns"])
        invariant = _property_text(evidence.document.facts, first["property"])
        return goal.broken, Phrase(N_("Violated at {time}: {promise}"), time=at(first["at_ns"]), promise=invariant)
    if not goal.property:
        return not goal.broken, Phrase(N_("No invariant was violated."))
    return not goal.broken, Phrase(N_("Holds: {promise}"), promise=_property_text(evidence.document.facts, goal.property))


@_check.register
def _check_event(goal: EventGoal, evidence: Evidence) -> tuple[bool, Phrase]:
    event, reached_ns = _property_text(evidence.document.facts, goal.property), evidence.results.get("reached", {}).get(goal.property)
    if reached_ns is None:
        return not goal.happens, Phrase(N_("Did not happen: {event}"), event=event)
    return goal.happens, Phrase(N_("Happened at {time}: {event}"), time=at(reached_ns), event=event)


# Gauges and histories


@_check.register
def _check_gauge(goal: GaugeGoal, evidence: Evidence) -> tuple[bool, Phrase]:
    samples = [sample for sample in evidence.samples(goal.gauge) if not isnan(sample[1])]
    title = Phrase(evidence.document.facts.reporting.gauges[goal.gauge][0])
    if not samples:
        return False, Phrase(N_("{title}: no data in this run"), title=title)
    at_ns, peak = max(samples, key=lambda sample: (sample[1], -sample[0]))
    enough = goal.at_least is None or peak >= goal.at_least
    sentence = Phrase(N_("{title}: peaked at {value} at {time}"), title=title, value=figure(peak), time=at(at_ns))
    return enough and (goal.at_most is None or peak <= goal.at_most), sentence


@_check.register
def _check_consistency(goal: ConsistencyGoal, evidence: Evidence) -> tuple[bool, Phrase]:
    history = evidence.history()
    verdicts = judge_history(history, [goal.model])
    verdict = HistoryEvidence.of(history.operations).applied(verdicts[0]).verdict if verdicts else UNKNOWN
    if verdict == UNKNOWN:
        return False, Phrase(N_("{model}: the check was inconclusive."), model=Phrase(TITLES[goal.model]))
    violated = verdict == NO
    template = N_("{model}: violated by the client history.") if violated else N_("{model}: satisfied by the client history.")
    return violated == goal.broken, Phrase(template, model=Phrase(TITLES[goal.model]))


# Metrics


def metrics_of(system: System, summary: RunSummary) -> dict[str, MeasureChange]:
    """The comparable metrics of a summary, by key. `after` is the value of each."""
    return {row["key"]: row for row in compared(system.reporting.measures, None, summary)}


@_check.register
def _check_metric(goal: MeasureGoal, evidence: Evidence) -> tuple[bool, Phrase]:
    row = metrics_of(evidence.document.facts, evidence.results).get(goal.measure)
    if row is None or row["after"] is None:
        return False, Phrase(N_("This metric is not available for this run: an overloaded system has no steady-state latency."))
    value = row["after"]
    within = (goal.at_most is None or value <= goal.at_most) and (goal.at_least is None or value >= goal.at_least)
    return within, Phrase(N_("{title}: {value}"), title=Phrase(row["title"]), value=figure(value, row["unit"]))


@_check.register
def _check_failures(goal: FailuresGoal, evidence: Evidence) -> tuple[bool, Phrase]:
    counts = evidence.results.get("operations") or {"ok": evidence.results["ok"], "failed": evidence.results["failed"]}
    total = sum(counts.values())
    share = (total - counts["ok"]) / total if total else 1.0
    return share <= goal.at_most, Phrase(N_("Unsuccessful requests: {share}"), share=figure(share, "share"))


@_check.register
def _check_slo(_goal: ObjectiveGoal, evidence: Evidence) -> tuple[bool, Phrase]:
    slo = evidence.results.get("objective")
    if not slo:
        return False, Phrase(N_("This run has no SLO."))
    return slo["met"], Phrase(slo["template"], **slo["values"])


@_check.register
def _check_servers(goal: ServersGoal, evidence: Evidence) -> tuple[bool, Phrase]:
    count = len(evidence.results["servers"])
    return count <= goal.at_most, Phrase(N_("Servers: {count}"), count=count)


# Planted bugs


@_check.register
def _check_bug(_goal: BugGoal, evidence: Evidence) -> tuple[bool, Phrase]:
    if not evidence.answer:
        return False, Phrase(N_("You have not identified the missing rule yet."))
    if evidence.answer != evidence.document.config.get("faulty"):
        return False, Phrase(N_("That is not the missing rule. Click “Why?” next to the invariant violation."))
    return True, Phrase(N_("You found it: {rule}"), rule=Phrase(evidence.document.facts.actors.twins[evidence.answer]))
