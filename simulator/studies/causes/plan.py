"""The alternatives that can show what caused a run's problem: the run without each fault, and with each suspect changed."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Literal

from simulator.engine.action import Action
from simulator.engine.words import N_
from simulator.reports.assumptions import ADDITIONS, Fault, faults_of
from simulator.reports.result import Result
from simulator.reports.sentences import quoted
from simulator.reports.units import number
from simulator.scenarios.document import ScenarioDocument, bare, merged, parse
from simulator.scenarios.mistake import Mistake, Phrase

ALL_FAULTS = "all_faults"
WITHOUT = N_("Without {fault}")


@dataclass(frozen=True, slots=True)
class Alternative:
    """The run with one change. title: such as "Without retries". config: the options that change. actions: all that it has.

    brief: replaces the title on a lane.
    """

    key: str
    kind: Literal["fault", "mechanism"]
    title: Phrase
    actions: Sequence[Action]
    config: Mapping[str, object] = field(default_factory=dict)
    brief: Phrase | None = None

    def apply(self, document: ScenarioDocument) -> ScenarioDocument:
        """The scenario to run, which needs no journal. Raises Mistake if it is invalid."""
        changed = {"config": merged(document.config, dict(self.config)), "actions": [action.document() for action in self.actions]}
        return parse(bare(document.document()) | changed)


def list_single_faults(result: Result) -> list[Alternative]:
    """The run without each of its faults. Those that the user injected come first, and otherwise those that last longest."""
    faults, alternatives = faults_of(result), []

    def order(fault: Fault) -> tuple[bool, int]:
        return not fault.by_user, fault.action.at_ns - (result.end_ns if fault.until_ns is None else fault.until_ns)

    for index, fault in sorted(enumerate(faults), key=lambda entry: order(entry[1])):
        title = Phrase(WITHOUT, fault=fault.text if fault.name.startswith("“") else quoted(fault.text))
        brief = Phrase(WITHOUT, fault=fault.name)
        alternatives.append(Alternative(f"fault_{index}", "fault", title, _remove([fault], faults, result), brief=brief))
    return alternatives


def list_other_changes(result: Result) -> Iterator[Alternative]:
    """The run without its planted bug or random faults, without all faults at once, and with each suspect changed."""
    config, system, actions = result.document.config, result.document.facts, result.actions
    has_bug = config.get("faulty", "none") != "none"
    if has_bug:
        yield Alternative("planted_bug", "fault", Phrase(N_("Without the planted bug")), actions, {"faulty": "none"})
    if result.has_nemesis:
        yield Alternative("random_faults", "fault", Phrase(N_("Without random faults")), actions, {"nemesis": {"rate_per_s": 0}})
    faults = faults_of(result)
    harmful = [fault for fault in faults if fault.kind not in ADDITIONS]
    if harmful[1:]:  # each of them may be enough by itself
        title = Phrase(N_("Without any of the {count} faults") if harmful[2:] else N_("Without either fault"), count=number(len(harmful)))
        yield Alternative(ALL_FAULTS, "fault", title, _remove(harmful, faults, result))
    # Any change shifts the timing that a bug needs, and would pass for the cause of its violation.
    if not (has_bug and result.summary.get("breaches")):
        for suspect in system.reporting.suspects(result.document.options):
            brief = Phrase(suspect.lane) if suspect.lane else None
            yield Alternative(suspect.key, "mechanism", Phrase(suspect.phrase, **suspect.values), actions, suspect.config, brief)


def list_lanes(result: Result, key: str) -> list[tuple[Phrase, ScenarioDocument]]:
    """The title and scenario of the run and of its alternative `key`, to compare them. Raises Mistake."""
    alternatives = [*list_single_faults(result), *list_other_changes(result)]
    alternative = next((alternative for alternative in alternatives if alternative.key == key), None)
    if alternative is None:
        raise Mistake("key", N_("key must be the key of one of this run's alternatives."))
    original = Alternative("", alternative.kind, Phrase(N_("Original setup")), result.actions)
    return [(lane.brief or lane.title, lane.apply(result.document)) for lane in (original, alternative)]


def _remove(removed: Sequence[Fault], faults: Sequence[Fault], result: Result) -> list[Action]:
    """The run's actions without these faults. The action that ends one goes with it, unless a remaining fault needs that."""
    kept = [fault for fault in faults if fault not in removed]
    needed = {index for fault in kept for index in (*fault.begun_by, *fault.ended_by)}
    for fault in removed:
        if needed.intersection(fault.begun_by):  # it replaced an earlier fault, which now lasts until this one's end
            needed.update(fault.ended_by)
    begun = {index for fault in removed for index in fault.begun_by}
    ended = {index for fault in removed for index in fault.ended_by} - needed
    actions = []
    for index, action in enumerate(result.actions):
        if index in begun and index in needed and action.kind == "restart_wiped":
            actions.append(Action(action.at_ns, "restart", action.target))
        elif index not in begun and index not in ended:
            actions.append(action)
    return actions
