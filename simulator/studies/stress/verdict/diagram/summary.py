"""The answer to "What breaks it?": the headline, the line below it, and the findings."""

from collections.abc import Callable, Iterator, Mapping, Sequence
from typing import NamedTuple

from simulator.engine.words import N_
from simulator.reports.headline import headline
from simulator.reports.model import ReportFinding, Severity, worst_first
from simulator.reports.sentences import capitalised, counted, enumerated, invariant_name, joined, listed, shortened, shortlist
from simulator.reports.units import number
from simulator.scenarios.mistake import Phrase
from simulator.studies.question.guesses import AS_DRAWN
from simulator.studies.stress.diagram.suite import ONE_DOWN
from simulator.studies.stress.verdict.diagram import causes
from simulator.studies.stress.verdict.diagram.verdicts import MOST, NOTICEABLE, Judged, Loss
from simulator.studies.stress.verdict.measures import format_share

MAX_NAMED = 5
SIZES = ((5, 3), (5, 2), (3, 2), (5, 1), (4, 1), (3, 1), (2, 1), (1, 1), (3, 0), (1, 0), (0, 1), (0, 0))
"""How many components and how many faults a headline names, in order of preference. 0: it only counts them."""
SINGLE_POINTS = (N_("{names} is a single point of failure"), N_("{names} are single points of failure"))
FAILURES = (N_("{count} of {all} tests fails"), N_("{count} of {all} tests fail"))
NO_RECOVERIES = (N_("the system never recovers from {count} fault"), N_("the system never recovers from {count} faults"))
VIOLATIONS = (N_("{count} fault violates an invariant"), N_("{count} faults violate an invariant"))
LOSSES = (N_("{count} fault dead-letters or loses messages"), N_("{count} faults dead-letter or lose messages"))
DEPENDING = (
    N_("{count} of {all} verdicts depends on guessed values or unknown limits."),
    N_("{count} of {all} verdicts depend on guessed values or unknown limits."),
)


class Doubts(NamedTuple):
    """marks: the conditions of reports.headline. describe: names the guesses, given the result of each variant and whether they differ.

    reservation: why not even agreeing variants make a pass certain.
    """

    marks: Sequence[str]
    describe: Callable[[Mapping[int, str], bool], str]
    reservation: str


class Summary(NamedTuple):
    """See StressResult and Report. focus: the cell to select first."""

    headline: str
    caveat: str
    passed: bool | None
    severity: Severity
    outcome: str
    findings: tuple[ReportFinding, ...]
    focus: Judged | None


def sum_up(healthy: Judged, cells: Sequence[Judged], doubts: Doubts, assumed: Sequence[str] = ()) -> Summary:
    """healthy: the system without a fault, whether or not that test is among the `cells`.

    assumed: the components that may or may not be single points of failure, because an import made up their instances.
    """
    failing = [cell for cell in (*cells, healthy) if not cell.passes]
    is_open = any(cell.is_uncertain for cell in (*cells, healthy)) or bool(doubts.reservation)
    passed = False if any(not cell.is_uncertain for cell in failing) else None if is_open or not cells else True
    severity = Severity.OK if passed else Severity.UNDECIDED if passed is None else Severity.FAILURE
    if any(cell.violated and not cell.is_uncertain for cell in failing):
        severity = Severity.VIOLATION
    findings = worst_first([*_list_findings(healthy, cells), *_find_doubts(healthy, cells, doubts, assumed)])
    idle = healthy.baseline["idle"]
    untested = Phrase(N_("Not tested, for lack of traffic: {names}."), names=shortlist(idle, 3)) if idle else ""
    dependence, reservation = _describe_dependence(healthy, cells), "" if failing else doubts.reservation
    caveat = joined(*_list_remarks(healthy, cells)[:2], untested, _describe_assumed(assumed), dependence, reservation)
    focus = max(cells, key=lambda cell: (cell is healthy and not cell.passes, not cell.passes, *cell.named[::-1], cell.share), default=None)
    text = headline(doubts.marks, _list_claims(healthy, cells, assumed))
    return Summary(text, caveat, passed, severity, _name_outcome(healthy, cells), findings, focus)


def _describe_assumed(names: Sequence[str]) -> str:
    template = N_("Not tested as single points of failure, because the import had to assume them or their instances: {names}.")
    return Phrase(template, names=shortlist(names, 3)) if names else ""


def _name_outcome(healthy: Judged, cells: Sequence[Judged]) -> str:
    outcomes = {
        "unhealthy": not healthy.passes,
        "never_recovers": any(cell.never_recovers for cell in cells),
        "single_point": bool(_find_losses(cells, Loss.SINGLE_POINT)),
        "fails": not all(cell.passes for cell in cells),
    }
    return next((outcome for outcome, holds in outcomes.items() if holds), "passes")


def _find_losses(cells: Sequence[Judged], loss: Loss) -> list[Judged]:
    """The most harmful first."""
    return sorted((cell for cell in cells if cell.loss is loss), key=lambda cell: -round(cell.unserved, 1))


def _name_components(cells: Sequence[Judged], most: int = MAX_NAMED) -> str:
    return shortlist([cell.row["name"] for cell in cells], most)


def _name_faults(cells: Sequence[Judged], most: int = MAX_NAMED) -> str:
    return listed(shortened([causes.name_fault(cell) for cell in cells], most, N_("{count} more faults")))


def _list_claims(healthy: Judged, cells: Sequence[Judged], assumed: Sequence[str]) -> list[str]:
    """From the most to the least detailed."""
    if not healthy.passes:
        violated, missed = N_("an invariant is violated even without a fault"), N_("the system misses its SLO even without a fault")
        return [Phrase(violated if healthy.slo.met else missed)]
    if not cells:
        return [Phrase(N_("none of the selected tests applies to this diagram"))]
    points, never = _find_losses(cells, Loss.SINGLE_POINT), [cell for cell in cells if cell.never_recovers]
    pairs = [(_claim_points(cells, points, assumed, names), _claim_rest(cells, never, bool(points), faults)) for names, faults in SIZES]
    return [Phrase(N_("{first}; {second}"), first=first, second=second) if first else second for first, second in pairs]


def _claim_points(cells: Sequence[Judged], points: Sequence[Judged], assumed: Sequence[str], most: int) -> str:
    if points and most:
        return counted(len(points), SINGLE_POINTS, names=_name_components(points, most))
    if points:
        return counted(len(points), (N_("{count} single point of failure"), N_("{count} single points of failure")))
    crashes = [cell for cell in cells if cell.test["key"] == ONE_DOWN]
    if overloads := [cell for cell in _find_losses(cells, Loss.SHORTFALL) if cell.unserved > MOST]:
        return Phrase(N_("losing one instance of {names} overloads the system"), names=_name_components(overloads, max(1, most)))
    is_settled = crashes and not assumed and not _find_losses(crashes, Loss.UNSETTLED)
    return Phrase(N_("no single point of failure")) if is_settled else ""


def _claim_rest(cells: Sequence[Judged], never: Sequence[Judged], has_points: bool, most: int) -> Phrase:
    if never and most:
        return Phrase(N_("the system never recovers from {faults}"), faults=_name_faults(never, most))
    if never:
        return counted(len(never), NO_RECOVERIES)
    if violating := sum(bool(cell.violated) for cell in cells):
        return counted(violating, VIOLATIONS)
    if losing := sum(bool(cell.lost) for cell in cells):
        return counted(losing, LOSSES)
    followed = [run["recovery"] for cell in cells for run in cell.record["runs"] if run["recovery"]]
    is_lasting = any(cell.test["is_lasting"] for cell in cells)
    if has_points and not is_lasting and all(recovery["state"] == "recovers" for recovery in followed):
        return Phrase(N_("the system recovers from every fault tested"))
    return _count_failures(cells)


def _count_failures(cells: Sequence[Judged]) -> Phrase:
    if failing := sum(not cell.passes for cell in cells):
        return counted(failing, FAILURES, all=number(len(cells)))
    return counted(len(cells), (N_("the test passes"), N_("all {count} tests pass")))


def _list_remarks(healthy: Judged, cells: Sequence[Judged]) -> list[str]:
    """What the headline leaves out, the most important first."""
    points = _find_losses(cells, Loss.SINGLE_POINT)
    if not healthy.passes:
        named = Phrase(N_("Single points of failure: {names}."), names=_name_components(points)) if points else ""
        return [causes.describe_violation(healthy) if healthy.slo.met else causes.explain(healthy), named]
    backlogs = [cell for cell in cells if cell.overdue or cell.hides_backlog]
    by_fault = {
        N_("Messages are dead-lettered or lost with {names}."): [cell for cell in cells if cell.lost],
        N_("A backlog builds up with {names}."): [cell for cell in backlogs if not (cell.lost or cell.never_recovers)],
    }
    by_component = {
        N_("Some requests still get a response in crashes of {names}."): [cell for cell in points if NOTICEABLE < cell.unserved <= MOST],
        N_("Too little capacity is left without one instance of {names}."): _find_losses(cells, Loss.SHORTFALL),
        N_("Requests still fail at the end of crashes in {names}."): _find_losses(cells, Loss.UNSETTLED),
    }
    remarks = _list_violations(cells)
    remarks += [Phrase(template, names=_name_faults(found, 2)) for template, found in by_fault.items() if found]
    remarks += [Phrase(template, names=_name_components(found, 3)) for template, found in by_component.items() if found]
    others = [
        cell
        for cell in cells
        if not (cell.passes or cell.violated or cell.lost or cell.overdue or any(cell.named)) and cell.loss is Loss.HARMLESS
    ]
    if others:
        worst = max(others, key=lambda cell: cell.share)
        template = N_("With {fault}, {share} of the requests fail or are late.")
        remarks.append(Phrase(template, fault=causes.name_fault(worst), share=format_share(worst.share)))
    if blips := _find_losses(cells, Loss.BLIP):
        template = N_("Crashes in {names} miss the SLO only briefly, until detection or failover.")
        remarks.append(Phrase(template, names=_name_components(blips, 3)))
    return remarks


def _list_violations(cells: Sequence[Judged]) -> list[str]:
    remarks: list[str] = []
    for statement in dict.fromkeys(statement for cell in cells for statement in cell.violated):
        names = _name_faults([cell for cell in cells if statement in cell.violated], 2)
        remarks.append(Phrase(N_("The invariant {name} is violated by {names}."), name=invariant_name(statement), names=names))
    return remarks


def _describe_dependence(healthy: Judged, cells: Sequence[Judged]) -> str:
    if healthy.is_uncertain and not healthy.passes:
        return Phrase(N_("This verdict depends on guessed values or unknown limits."))
    uncertain = [cell for cell in cells if cell.is_uncertain]
    if not uncertain:
        return ""
    named = [cell for cell in uncertain if any(cell.named) or any(any(other.named) for other in cell.variants.values())]
    changes = Phrase(N_("Other values would change the headline.")) if named and healthy.passes else ""
    return joined(counted(len(uncertain), DEPENDING, all=number(len(cells))), changes)


def _list_findings(healthy: Judged, cells: Sequence[Judged]) -> Iterator[ReportFinding]:
    """One for each failure that is worse than a missed SLO. The tables have the others."""
    grave = [
        cell for cell in cells if cell is not healthy and (any(cell.named) or cell.violated or cell.lost or cell.loss is Loss.SHORTFALL)
    ]
    for cell in grave if healthy.passes else (healthy, *grave):
        kind = "unhealthy" if cell is healthy else "never_recovers" if cell.never_recovers else str(cell.loss)
        if kind in (Loss.HARMLESS, Loss.BLIP, Loss.UNSETTLED):
            kind = "violation" if cell.violated else "messages"
        severity = Severity.UNDECIDED if cell.is_uncertain else Severity.VIOLATION if cell.violated else Severity.FAILURE
        title = causes.state_cause(cell)
        if cell is not healthy:
            title = Phrase(N_("{fault}: {cause}"), fault=capitalised(causes.name_fault(cell)), cause=title)
        evidence = {"row": cell.row["name"], "test": cell.test["key"]}
        yield ReportFinding(kind, severity, title, causes.explain(cell), {**evidence, "failed_or_late": cell.share})


def _sum_up_variant(healthy: Judged, cells: Sequence[Judged], assumed: Sequence[str]) -> str:
    if not healthy.passes or not cells:
        return _list_claims(healthy, cells, assumed)[0]
    points = _claim_points(cells, _find_losses(cells, Loss.SINGLE_POINT), assumed, 0)
    never = sum(cell.never_recovers for cell in cells)
    return enumerated([claim for claim in (points, counted(never, NO_RECOVERIES) if never else "", _count_failures(cells)) if claim])


def _find_doubts(healthy: Judged, cells: Sequence[Judged], doubts: Doubts, assumed: Sequence[str]) -> Iterator[ReportFinding]:
    results: dict[int, str] = {AS_DRAWN: _sum_up_variant(healthy, cells, assumed)}
    for variant, other in healthy.variants.items():
        results[variant] = _sum_up_variant(other, [cell.variants[variant] for cell in cells], assumed)
    is_open = any(cell.is_uncertain for cell in (healthy, *cells))
    if detail := joined(doubts.describe(results, is_open), doubts.reservation):
        yield ReportFinding("guesses", Severity.UNDECIDED if is_open else Severity.NOTE, Phrase(N_("Guesses and unknown limits")), detail)
