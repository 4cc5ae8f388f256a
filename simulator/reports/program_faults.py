"""The faults of a program's test: how many there were, and which were active during a counterexample."""

from bisect import bisect
from collections.abc import Mapping, Sequence

from simulator.engine.action import Action
from simulator.engine.words import N_
from simulator.maelstrom.coverage import Exercised, can_take_effect
from simulator.reports.assumptions import EVENTS, STATES, Fault, faults_of
from simulator.reports.model import ReportFinding, Severity
from simulator.reports.result import Result
from simulator.reports.sentences import capitalised, joined, listed
from simulator.reports.units import number, percent, time
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.mistake import Phrase
from simulator.scenarios.summary import Step

NEARBY_ACTIONS = 500
"""Pairing faults with their repairs takes quadratic time, so only this many on each side of an operation are read."""
MAX_LISTED = 8


def exercised_faults(figures: Exercised) -> str:
    """What the faults of a test amounted to."""
    if not figures["faults"]:
        return ""
    template = N_("Faults ({kinds}) were active for {faulty} of {load}, and {count} of the successful operations overlapped one.")
    times = {"faulty": time(figures["faulty_s"] * 1e9), "load": time(figures["load_s"] * 1e9)}
    active = Phrase(template, kinds=fault_counts(figures["faults"]), count=number(figures["ok_under_faults"]), **times)
    return joined(active, fault_effects(figures["faults"], figures["restarts"], figures["restarts_served"], figures["peer_messages"]))


def fault_counts(faults: Mapping[str, int]) -> str:
    """Such as "3 × partition, 1 × kill", with the names of --nemesis."""
    return ", ".join(f"{number(count)} × {kind}" for kind, count in faults.items())


def fault_effects(faults: Mapping[str, int], restarts: int, served: int, peer_messages: int) -> str:
    """Whether the faults reached the program."""
    restarted = Phrase(
        N_("Restarts after which the node served an operation: {count} of {all}."), count=number(served), all=number(restarts)
    )
    unaffected = Phrase(N_("The nodes sent each other no messages, so network faults had no effect."))
    return joined(restarted if restarts else "", unaffected if not peer_messages and set(faults) - {"kill", "pause"} else "")


def active_faults(document: ScenarioDocument, applied: Sequence[Step], spans_ns: Sequence[Sequence[int]], is_crash: bool) -> ReportFinding:
    """The faults during a counterexample's operations or at a crash, and others from its start on, or else the latest."""
    applied = [step for step in applied if can_take_effect(step["kind"], len(document.config["nodes"]))]
    since_ns, until_ns = min(span[0] for span in spans_ns), max(span[1] for span in spans_ns)
    faults = _faults_before(document, applied, until_ns, since_ns)
    faults += [fault for fault in _faults_before(document, applied, until_ns, until_ns) if fault not in faults]
    active = [fault for fault in faults if any(fault.action.at_ns <= to_ns and _lasts_until(fault, from_ns) for from_ns, to_ns in spans_ns)]
    earlier = [fault for fault in faults if fault not in active]
    first = next((index for index, fault in enumerate(earlier) if _lasts_until(fault, since_ns)), len(earlier))
    nearby = earlier[max(0, min(first, len(earlier) - MAX_LISTED)) :]
    kept = sorted(nearby, key=lambda fault: fault.kind != "crash")[:MAX_LISTED]  # the loss of state outlasts a kill
    shown = [fault for fault in nearby if fault in kept]
    template = (
        N_("Faults active when the test ended at {time}: {faults}")
        if is_crash
        else N_("Faults active during the counterexample's operations: {faults}")
    )
    texts = [*map(_text, active[:MAX_LISTED]), *["…"] * (len(active) > MAX_LISTED)]
    title = Phrase(template, time=time(until_ns), faults=listed(texts) or Phrase(N_("none")))
    detail = N_("Other faults up to then:") if len(shown) == len(earlier) else N_("Some of the other faults up to then:")
    steps = tuple(capitalised(_text(fault)) for fault in shown)
    return ReportFinding("faults", Severity.NOTE, title, Phrase(detail) if shown else "", {"active": len(active)}, steps=steps)


def _faults_before(document: ScenarioDocument, applied: Sequence[Step], until_ns: int, near_ns: int) -> list[Fault]:
    middle = bisect(applied, near_ns, key=lambda step: step["at_ns"])
    journal = [Action(**step) for step in applied[max(0, middle - NEARBY_ACTIONS) : middle + NEARBY_ACTIONS]]
    # The list is complete, so the ends of faults are known although a nemesis chose them.
    scheduled = document.model_copy(update={"actions": [], "config": document.config | {"nemesis": {}}})
    faults = faults_of(Result(scheduled, {}, journal=journal))
    return [fault for fault in faults if fault.action.at_ns <= until_ns and fault.kind in {*STATES, *EVENTS} - {"restart"}]


def _lasts_until(fault: Fault, at_ns: int) -> bool:
    return (fault.until_ns is None or fault.until_ns > at_ns) if fault.kind in STATES else fault.action.at_ns >= at_ns


def _text(fault: Fault) -> Phrase:
    params = fault.action.params
    details = [str(params["groups"]).replace("|", " | ").replace(",", ", ")] if "groups" in params else []
    details += [target.replace("->", " → ") for target in fault.targets if "->" in target and fault.count > 1]
    details += [percent(params["share"])] if "share" in params else [time(params["ms"] * 1e6)] if "ms" in params else []
    return Phrase(N_("{action} ({values})"), action=fault.text, values=", ".join(details)) if details else fault.text
