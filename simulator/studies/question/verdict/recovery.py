"""What a recovery map says about the diagram's own load, and how its cells were obtained."""

from collections.abc import Iterator, Sequence
from math import ceil
from typing import NamedTuple

from simulator.engine.action import Action
from simulator.engine.clock import S
from simulator.engine.words import N_
from simulator.reports.assumptions import NO_FAULTS, fault_names, with_doubts
from simulator.reports.model import ReportFinding, Severity, worst_first
from simulator.reports.sentences import Statement, joined, listed
from simulator.reports.units import number, percent, time
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.mistake import Phrase
from simulator.studies.question import faults, mitigations
from simulator.studies.question.answers import Result
from simulator.studies.question.recovery import Cell, During
from simulator.studies.question.recovery_setup import Setup, fault_of, lasting_of
from simulator.studies.question.trials import get_diagram
from simulator.studies.question.verdict import doubts
from simulator.studies.question.wording import load_text
from simulator.systems.architecture.config import Config
from simulator.systems.architecture.remedies.calls import LINK
from simulator.systems.architecture.remedies.links import TOKEN_RATIO, TOKENS

Cells = list[Cell]
Rows = list[Cells | None]
"""By load: the cells, or None while they are being computed."""

SERIOUS = 0.01
"""The share of requests from which failures matter more than a backlog."""
RECOVERED = N_("Recovery counts from the end of the disturbance until queues are normal and goodput stays above {share} of normal.")
WORDS = {
    "recovers": Phrase(N_("Yes.")),
    "needs_repair": Phrase(N_("Only after a repair.")),
    "slow": Phrase(N_("Slowly.")),
    **dict.fromkeys(("never", "unstable"), Phrase(N_("No."))),
    **dict.fromkeys((doubts.UNKNOWN, doubts.PENDING), Phrase(doubts.CANNOT_TELL)),
    doubts.RANGE: Phrase(N_("Cannot tell how fast.")),
    doubts.MARGINAL: Phrase(doubts.TOO_CLOSE),
}
"""The short answer, by the outcome of the report."""
DISTURBANCES = {
    "slower": (N_("if {name} slows to {share} for {length} at {load}, {claim}"), N_("the capacity of {name} falls to {share}.")),
    "pause": (N_("if {name} stalls for {length} at {load}, {claim}"), N_("{name} stalls.")),
    "crash": (N_("if {name} is down for {length} at {load}, {claim}"), N_("{name} crashes and restarts empty.")),
}
"""The hypothetical ones: in a headline, and in the definitions."""
CAUSES = {
    True: N_("Retries keep the load on {name} at {factor}× its normal level."),
    False: N_("The load on {name} stays at {factor}× its normal level."),
}
"""By whether retries are a large part of the load."""
EFFECTS = {
    mitigations.RETRY_BUDGET: (N_("With a retry budget it recovers within {time}."), N_("A retry budget does not prevent this.")),
    mitigations.LOAD_SHEDDING: (N_("With load shedding it recovers within {time}."), N_("Load shedding does not prevent this.")),
}


class Verdict(NamedTuple):
    """What one row says. `state` is that of a cell, or "needs_repair"."""

    state: str
    severity: Severity
    assumed: list[str]
    claim: str


def list_findings(document: ScenarioDocument, setup: Setup, drawn: Rows, mitigated: Rows, ample: Sequence[str]) -> list[ReportFinding]:
    """Of the diagram as drawn, once the row of its own load is known. ample: what its capacity assumes."""
    base = with_doubts(_lasting(document, setup) or [Phrase(NO_FAULTS)], ample)
    return list(worst_first([*_findings(get_diagram(document), setup, drawn, mitigated), *_capacity(setup, base)]))


def _lasting(document: ScenarioDocument, setup: Setup) -> list[str]:
    lasting = fault_names(document, lasting_of(document, setup))
    if leaves_out(document, lasting_of(document, setup)) and not fault_of(setup):
        lasting.append(Phrase(N_("your other faults left out") if lasting else N_("your faults left out")))
    return lasting


def verdict(document: ScenarioDocument, setup: Setup, row: Cells, outcome: str = "") -> Verdict:
    """outcome: replaces the clause that says how the system recovers."""
    (state, focus), lasting, load = _focus(setup, row), _lasting(document, setup), load_text(setup["load"], setup["unit"])
    base = lasting or [Phrase(NO_FAULTS)]
    claim: str
    severity = {"recovers": Severity.OK, "slow": Severity.WARNING}.get(state, Severity.FAILURE)
    if state == "unstable":
        assumed, claim = base, Phrase(N_("the system is overloaded at {load} even without a disturbance"), load=load)
    elif fault := fault_of(setup):
        name, length_s, during = listed(fault_names(document, fault)), setup["lengths_s"][focus], row[focus]["during"]
        template = N_("{fault} for {length} at {load}") if length_s else N_("{fault} at {load}")
        assumed = [Phrase(template, fault=name, length=seconds(length_s), load=load)]
        assumed += [Phrase(N_("{faults} throughout"), faults=listed(lasting))] if lasting else []
        assumed += [Phrase(N_("the other faults left out"))] if leaves_out(document, [*lasting_of(document, setup), *fault]) else []
        claim = outcome or _outcome(setup, row[focus : focus + 1])
        if length_s:
            then = (
                N_("{during}; once the load is normal, {claim}")
                if fault[0].kind in faults.LOADS
                else N_("{during}; once it is repaired, {claim}")
            )
            claim = Phrase(then, during=_effect(during), claim=claim)
        if state == "recovers" and (during["failed"] or during["backlog"] or during["dead_letters"]):
            needs_repair = setup.get("own_length_s") is None and (during["failed_late"] >= SERIOUS or during["backlog"])
            state, severity = ("needs_repair", Severity.FAILURE) if needs_repair else (state, Severity.WARNING)
    else:
        assumed, claim = lasting, _hypothetical(setup, row, focus, outcome)
    return Verdict(state, severity, assumed, claim)


def leaves_out(document: ScenarioDocument, included: Sequence[Action]) -> bool:
    """Whether the scenario has faults other than these."""
    others = [action for action in document.deeds() if not any(faults.is_same(action, fault) for fault in included)]
    return any(map(faults.is_disturbance, others)) or bool(get_diagram(document).nemesis.rate_per_s)


def helps(drawn: Rows, mitigated: Rows) -> bool:
    """Whether the mitigation turns a failure somewhere on the map into a recovery."""
    return any(
        before["state"] == "never" and after["state"] == "recovers"
        for first, second in zip(drawn, mitigated, strict=True)
        for before, after in zip(first or (), second or (), strict=False)
    )


def row_result(setup: Setup, row: Cells) -> Result:
    """A row in a few words."""
    states = [cell["state"] for cell in row]
    if "unstable" in states:
        return Result(text=Phrase(N_("overloaded")), kind="unstable", value=0)
    if "never" in states:
        length_s = setup["lengths_s"][states.index("never")]
        text = Phrase(N_("no recovery after a disturbance of {length}"), length=seconds(length_s))
        return Result(text=text, kind="never", value=length_s)
    if "slow" in states:
        return Result(text=Phrase(N_("recovery may take more than {time}"), time=seconds(setup["horizon_s"])), kind="slow", value=0)
    return Result(text=Phrase(N_("recovery within {time}"), time=_longest(row)), kind="recovers", value=_longest_s(row))


def deciding_result(setup: Setup, row: Cells) -> Result:
    """The same for the cells that the headline is about."""
    if not fault_of(setup):
        return row_result(setup, row)
    _state, focus = _focus(setup, row)
    return row_result({**setup, "lengths_s": setup["lengths_s"][focus:]}, row[focus : focus + 1])


def _focus(setup: Setup, row: Cells) -> tuple[str, int]:
    """The state and index of the cell that decides: that of the fault's own length, or else the longest with the worst state."""
    states, own_s = [cell["state"] for cell in row], setup.get("own_length_s")
    index = max(range(len(row)), key=lambda at: (setup["lengths_s"][at] == own_s, states[at] == "never", states[at] == "slow", at))
    return states[index], index


def seconds(value: float) -> str:
    """A time with its unit."""
    return time(value * S)


def _longest_s(cells: Cells) -> int:
    return max(1, ceil(max(cell["recovery_s"] or 0 for cell in cells)))


def _longest(cells: Cells) -> str:
    return seconds(_longest_s(cells))


def _is_storm(cells: Cells) -> bool:
    return all(cell["state"] == "never" and cell["retrying"] for cell in cells)


def _outcome(setup: Setup, cells: Cells) -> Phrase:
    """What follows the disturbances of these cells. If one never recovers, it is the first."""
    if cells[0]["state"] == "never":
        return Phrase(N_("a retry storm keeps the system from ever recovering") if _is_storm(cells) else N_("the system never recovers"))
    if any(cell["state"] == "slow" for cell in cells):
        return Phrase(N_("the backlog shrinks, but may take more than {time} to drain"), time=seconds(setup["horizon_s"]))
    return Phrase(N_("the system recovers within {time}"), time=_longest(cells))


def _hypothetical(setup: Setup, row: Cells, focus: int, outcome: str) -> Phrase:
    if row[focus]["state"] == "never":
        first = [cell["state"] for cell in row].index("never")
        row, length = row[first:], seconds(setup["lengths_s"][first])
        length = Phrase(N_("{time} or longer"), time=length) if _is_storm(row) else length
    else:
        length = Phrase(N_("up to {time}"), time=seconds(setup["lengths_s"][-1]))
    values = {"name": setup["component"], "share": percent(1 / setup["slowdown"], 0), "load": load_text(setup["load"], setup["unit"])}
    return Phrase(DISTURBANCES[setup["disturbance"]][0], **values, length=length, claim=outcome or _outcome(setup, row))


def _effect(during: During) -> Phrase:
    """The worst that happens while a fault lasts."""
    if during["failed"] < SERIOUS and during["dead_letters"]:
        return Phrase(N_("messages are dead-lettered ({count} in all)"), count=number(during["dead_letters"]))
    if during["failed"] < SERIOUS and during["backlog"]:
        return Phrase(N_("a backlog of {count} builds up"), count=number(during["backlog"]))
    if not during["failed"]:
        return Phrase(N_("no request fails while it lasts"))
    is_steady = during["failed_late"] >= during["failed"] / 2
    template = N_("{share} of requests fail for as long as it lasts") if is_steady else N_("{share} of requests fail, mostly at first")
    return Phrase(template, share=percent(during["failed"], 0))


def _finding(kind: str, severity: Severity, template: str, **values: object) -> ReportFinding:
    return ReportFinding(kind, severity, Statement(template, **values))


def _findings(config: Config, setup: Setup, drawn: Rows, mitigated: Rows) -> Iterator[ReportFinding]:
    own = setup["loads"].index(setup["load"])
    row, other = drawn[own] or [], mitigated[own]
    result, (state, _index) = row_result(setup, row), _focus(setup, row)
    failing = [load for load, cells in zip(setup["loads"], drawn, strict=True) if any(cell["state"] == "never" for cell in cells or ())]
    if result["kind"] == "never":
        cell, severity = row[setup["lengths_s"].index(result["value"])], Severity.FAILURE if state == "never" else Severity.NOTE
        if fault_of(setup) and result["value"]:
            template = N_("If the fault lasts {length}, the outage can go on for ever.")
            yield _finding("threshold", severity, template, length=seconds(result["value"]))
        name, factor = cell["amplified"] or ("", 1.0)
        cause = CAUSES[cell["retrying"]] if factor >= 1.2 else N_("Goodput stays low although the load is back to normal.")
        yield _finding("cause", severity, cause, name=name, factor=number(factor))
        if other:
            fails = any(cell["state"] != "recovers" for cell in other)
            yield _finding("mitigation", Severity.NOTE, EFFECTS[setup["mitigation"]][fails], time=_longest(other))
    elif failing and state != "unstable":
        template = N_("At {load}, a disturbance can cause an outage that never ends.")
        yield _finding("other_load", Severity.NOTE, template, load=load_text(failing[0], setup["unit"]))
    elif state != "unstable" and all(link.tries == 1 for link in config.links) and not _redelivers(config):
        yield _finding("no_retries", Severity.NOTE, N_("No call is retried, so there can be no retry storm."))


def _redelivers(config: Config) -> bool:
    return any(part.kind == "queue" and part.tries > 1 for part in config.parts)


def _capacity(setup: Setup, assumed: Sequence[str]) -> Iterator[ReportFinding]:
    """It is measured without the disturbance, and mostly without the SLO, unlike the answer to “How much load can it take?”."""
    if capacity := setup["capacity"]:
        template = (
            N_("With {assumptions}, the system saturates at about {load}, regardless of the SLO.")
            if setup.get("saturates", setup["unit"] == "requests")
            else N_("With {assumptions}, the system can take about {load} within an assumed SLO.")
        )
        yield _finding("capacity", Severity.NOTE, template, assumptions=listed(assumed), load=load_text(capacity, setup["unit"]))


def titles(config: Config, setup: Setup) -> tuple[Phrase, Phrase]:
    """The headings of the two maps."""
    attempts = max((link.tries for link in config.links), default=1)
    once = N_("As drawn: only messages are retried") if _redelivers(config) else N_("As drawn: no retries")
    drawn = Phrase(N_("As drawn: up to {count} attempts per call") if attempts > 1 else once, count=attempts)
    if setup["mitigation"] == mitigations.RETRY_BUDGET:
        return drawn, Phrase(N_("With a retry budget of {share}"), share=percent(TOKEN_RATIO, 0))
    return drawn, Phrase(N_("With load shedding"))


def definitions(document: ScenarioDocument, setup: Setup) -> list[tuple[str, str]]:
    """(term, explanation) of everything that a reader needs to interpret the map."""
    if fault := fault_of(setup):
        is_alone = not leaves_out(document, [*fault, *lasting_of(document, setup)])
        template = N_("{fault}, as in your scenario.") if is_alone else N_("{fault}; your other temporary faults are left out.")
        disturbance = Phrase(template, fault=listed(fault_names(document, fault)))
    else:
        disturbance = Phrase(DISTURBANCES[setup["disturbance"]][1], name=setup["component"], share=percent(1 / setup["slowdown"], 0))
    load = N_("constant, at the mean of your varying load.") if setup["rates"] else N_("constant.")
    seeds = N_("the median of {count} seeds.") if setup["seeds"] > 1 else N_("one seed.")
    return [
        (Phrase(N_("Disturbance:")), disturbance),
        (Phrase(N_("Load:")), Phrase(load)),
        (
            Phrase(N_("Never:")),
            Phrase(
                N_(
                    "not within {horizon}, and the backlog is not shrinking; a run stops early once goodput has "
                    "collapsed with no sign of improvement."
                ),
                horizon=seconds(setup["horizon_s"]),
            ),
        ),
        _mitigation(setup),
        (Phrase(N_("Each cell:")), Phrase(seeds, count=setup["seeds"])),
    ]


def _mitigation(setup: Setup) -> tuple[str, str]:
    if setup["mitigation"] == mitigations.RETRY_BUDGET:
        text = N_("as in gRPC, {tokens} tokens and {ratio} per success on every link that retries.")
        return Phrase(N_("Retry budget:")), Phrase(text, tokens=TOKENS, ratio=number(TOKEN_RATIO))
    limits = [f"{name} {sum(options.values()):,}" for name, options in setup["limits"].items() if LINK not in name]
    waits = [f"{name} {options['pool_timeout_ms']:,} ms" for name, options in setup["limits"].items() if LINK in name]
    text = joined(
        Phrase(N_("an instance rejects calls beyond a limit ({limits})."), limits=listed(limits)) if limits else "",
        Phrase(N_("Connection pools get an acquisition timeout ({limits})."), limits=listed(waits)) if waits else "",
    )
    return Phrase(N_("Load shedding:")), text or Phrase(N_("no service or database needs a lower limit than it has."))
