"""The claims about a latency grid: growing queues, errors, the SLO and the highest load."""

from collections.abc import Iterator, Sequence
from typing import Literal

from simulator.engine.words import N_
from simulator.judges.objective import Objective
from simulator.judges.service import MAX_ERROR_RATE
from simulator.reports.columns import FAILURE_REASONS
from simulator.reports.model import Severity
from simulator.reports.sentences import joined, shortlist
from simulator.reports.units import number, percent
from simulator.scenarios.mistake import Phrase
from simulator.studies.experiment.axes import amount
from simulator.studies.experiment.results import LatencyFacts
from simulator.studies.experiment.verdict import verdicts
from simulator.studies.experiment.verdict.grid import Claim, Configuration, Grid
from simulator.studies.experiment.verdict.readings import (
    baselines_in,
    compared_in,
    loads_in,
)

State = Literal["growing", "errors", "undecided", "slo", "keeps_up"]
GOALS = {
    "slo": (N_("meets the SLO"), N_("misses the SLO")),
    "errors": (N_("is stable and within the error limit"), N_("is unstable or exceeds the error limit")),
    "growing": (N_("keeps up with the load"), N_("does not keep up")),
}
"""What the system does up to its highest load and beyond it, by what sets that limit."""


def state_of(facts: LatencyFacts, slo: Objective | None) -> State:
    """The worst that can be said of a cell."""
    if not facts["stable"]:
        return "growing"
    if not (verdict := verdicts.served(facts, slo)) or not verdict.served:
        return "errors"
    if not facts["latency_ms"]:
        return "undecided"
    return "slo" if (result := verdicts.check_slo(facts, slo)) and not result.met else "keeps_up"


def latency_claims(grid: Grid) -> Iterator[Claim]:
    """Every load sweep is meant to reach overload, so its highest load comes before the problems beyond that."""
    by_state: dict[State, list[Configuration]] = {}
    for cell in grid.cells:
        by_state.setdefault(state_of(cell.latency, grid.slo), []).append(cell)
    if loads_in(grid.answer) and by_state.keys() & {"slo", "keeps_up"}:
        yield _highest_load(grid, "slo" if grid.slo else "errors" if "errors" in by_state else "growing")
    elif by_state.keys() == {"keeps_up"}:
        passed = N_("every configuration meets the SLO") if grid.slo else N_("every configuration keeps up and is within the error limit")
        yield Claim("keeps_up", Severity.OK, Phrase(passed))
    yield from _problems(grid, by_state)


def _problems(grid: Grid, by_state: dict[State, list[Configuration]]) -> Iterator[Claim]:
    templates: dict[State, tuple[Severity, str]] = {
        "growing": (Severity.FAILURE, N_("a queue keeps growing {where}")),
        "errors": (Severity.FAILURE, N_("the error limit of {limit} % is exceeded {where}")),
        "slo": (Severity.FAILURE, N_("the SLO is missed {where}")),
        "undecided": (Severity.UNDECIDED, N_("there are no requests to measure {where}")),
    }
    limit = number(100 * (grid.slo.failure_share if grid.slo else MAX_ERROR_RATE))
    for state, (severity, template) in templates.items():
        if cells := by_state.get(state):
            text = Phrase(template, where=grid.where(cells), limit=limit)
            detail = _errors(grid, cells) if state == "errors" else ""
            yield Claim(state, severity, text, detail=detail, evidence={"configurations": len(cells)})


def _errors(grid: Grid, cells: Sequence[Configuration]) -> str:
    """Stuck users and failed messages also exceed the limit. Only the checker's sentence tells of those."""
    rates = [((cell.latency["failure_share"] or {"mean": 0.0})["mean"], cell) for cell in cells]
    (least, best), (_most, worst) = min(rates, key=lambda rate: rate[0]), max(rates, key=lambda rate: rate[0])
    verdict, outcomes = verdicts.served(worst.latency, grid.slo), worst.latency.get("outcomes", {})
    assert verdict is not None, "the cell has seeds"
    cause = max((name for name in outcomes if outcomes[name] and name in FAILURE_REASONS), key=outcomes.__getitem__, default="")
    lowest = Phrase(N_("The lowest error rate among them is {share} ({name})."), share=percent(least, 2), name=grid.place(best.at))
    return joined(
        Phrase(N_("{lanes}: {warning}"), lanes=grid.place(worst.at), warning=Phrase(verdict.template, **verdict.params))
        if grid.cells[1:]
        else Phrase(verdict.template, **verdict.params),
        cause and Phrase(N_("Most frequent failure: {cause}."), cause=Phrase(FAILURE_REASONS[cause])),
        lowest if best is not worst else "",
    )


def _highest_load(grid: Grid, goal: str) -> Claim:
    """The highest load of the best and the worst configurations. Tied configurations are all named, except ideal baselines."""
    compared, baselines = compared_in(grid.answer), baselines_in(grid.answer)
    all_limits = loads_in(grid.answer)
    limits = [limit for limit in all_limits if compared is None or limit["at"][compared] not in baselines] or all_limits
    axis = grid.plan["axes"][limits[0]["axis"]]
    loads = [limit.get("largest_met") if goal == "slo" else limit["largest_served"] for limit in limits]
    least, most = (pick(loads, key=lambda load: -1 if load is None else load) for pick in (min, max))
    if most is None:
        template = N_("the system {fails} even at the lowest load tested, {lowest}")
    elif least == most:
        template = N_("the system {passes} up to {most}")
    elif least is None:
        template = N_("the system {passes} up to {most} with {best}, but {fails} even at {lowest} with {worst}")
    else:
        template = N_("the system {passes} up to {most} with {best}, but only up to {least} with {worst}")
    values: dict[str, str] = {"passes": Phrase(GOALS[goal][0]), "fails": Phrase(GOALS[goal][1]), "lowest": grid.name(limits[0]["axis"], 0)}
    for bound, names, load in (("most", "best", most), ("least", "worst", least)):
        text = "" if load is None else amount(grid.document, axis["path"], load)
        values[bound] = Phrase(N_("{load} (the highest load tested)"), load=text) if load == axis["values"][-1] else text
        values[names] = shortlist([grid.place(limit["at"]) for limit, own in zip(limits, loads, strict=True) if own == load])
    severity = Severity.OK if least == axis["values"][-1] else Severity.NOTE
    return Claim("highest_load", severity, Phrase(template, **values), evidence={"best": most, "worst": least})
