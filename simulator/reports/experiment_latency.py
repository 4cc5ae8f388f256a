"""The claims about a latency grid: growing queues, errors, the SLO, the highest load and the lowest latency."""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import Literal, cast

from simulator.engine.words import N_
from simulator.judges.objective import Objective
from simulator.judges.service import MAX_ERROR_RATE
from simulator.reports.columns import FAILURE_REASONS, LATENCIES
from simulator.reports.experiment_grid import Claim, Configuration, Grid, at_place, shortlist, trade_off
from simulator.reports.model import Severity
from simulator.reports.sentences import clauses, joined
from simulator.reports.units import duration, number, percent
from simulator.scenarios.experiments import verdicts
from simulator.scenarios.experiments.axes import amount, value_at
from simulator.scenarios.experiments.current import is_current_strategy
from simulator.scenarios.experiments.findings import ranked
from simulator.scenarios.experiments.results import LatencyAnswer, LatencyFacts, LatencyPoint, PairedDifference
from simulator.scenarios.mistake import Phrase

State = Literal["growing", "errors", "undecided", "slo", "keeps_up"]
MEASURES = {"p99_ms": LATENCIES["p99"].title, "mean_ms": Phrase(N_("mean latency"))}
"""The metrics that a headline can be about. That of the report is about the first."""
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
    """In the order of the headline. Every load sweep is meant to reach overload, so its headline names the highest load instead."""
    answer = cast(LatencyAnswer, grid.answer)
    by_state: dict[State, list[Configuration]] = {}
    for cell in grid.cells:
        by_state.setdefault(state_of(cell.latency, grid.slo), []).append(cell)
    has_limit = bool(answer["loads"] and by_state.keys() & {"slo", "keeps_up"})
    for claim in _problems(grid, by_state):
        fails_at_once = has_limit and any(not cell.at[answer["loads"][0]["axis"]] for cell in by_state.get("errors", ()))
        yield replace(claim, leads=not has_limit or (claim.kind == "errors" and fails_at_once))
    current = _current_point(grid, answer)
    if current:
        yield from (_against_current(grid, *current, measure) for measure in MEASURES)
    if has_limit:
        yield _highest_load(grid, answer, "slo" if grid.slo else "errors" if "errors" in by_state else "growing")
    elif by_state.keys() == {"keeps_up"}:
        passed = N_("every configuration meets the SLO") if grid.slo else N_("every configuration keeps up and is within the error limit")
        yield Claim("keeps_up", Severity.OK, Phrase(passed), leads=not answer["points"])
    points = [current[0]] if current else answer["points"]
    others = Phrase(N_("all others within the error limit") if "errors" in by_state else N_("all others"))
    for measure in () if current else MEASURES:
        if text := _ranking(grid, points, measure, others):
            yield Claim("ranking", Severity.NOTE, text, metric=measure, evidence={"figure": measure})
    if texts := [text for point in points if (text := next(_trade_offs(grid, point), ""))]:
        several = Phrase(N_("{claim} (trade-offs occur in {count} settings)"), claim=texts[0], count=number(len(texts)))
        text = several if texts[1:] else texts[0]
        yield Claim("trade_off", Severity.NOTE, text, metric="p99_ms")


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


def _highest_load(grid: Grid, answer: LatencyAnswer, goal: str) -> Claim:
    """The highest load of the best and the worst configurations. Tied configurations are all named."""
    limits = answer["loads"]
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


def _ranking(grid: Grid, points: Sequence[LatencyPoint], measure: str, others: str) -> str:
    """The value that most often has the lowest latency. Only points with two ranked values count."""
    contested = [point for point in points if len(_latencies(grid, point, measure)) > 1]
    if len(contested) == 1:
        return at_place(grid.place(contested[0]["at"]), _at_point(grid, contested[0], measure, others))
    wins = [best for point in contested if (best := point["bests"][measure]) is not None]
    most = max(map(wins.count, wins), default=0)
    winners = [index for index in sorted(set(wins)) if wins.count(index) == most]
    if not winners:
        template = N_("no configuration has a significantly lower {measure} than {others} in any of {points} comparable settings")
    elif winners[1:]:
        template = N_("{names} each have a significantly lower {measure} than {others} in {count} of {points} comparable settings")
    else:
        template = N_("{names} has a significantly lower {measure} than {others} in {count} of {points} comparable settings")
    values = {"names": grid.compared(*winners), "count": number(most), "points": number(len(contested))}
    return Phrase(template, measure=MEASURES[measure], others=others, **values) if contested else ""


def _at_point(grid: Grid, point: LatencyPoint, measure: str, others: str) -> Phrase:
    latencies = _latencies(grid, point, measure)
    first, *_between, last = latencies
    tied = [index for index in latencies if not _beats(point, first, index, measure)]
    if len(tied) == 1:
        template = N_("{names} has the lowest {measure} ({best}), significantly below {others} (up to {worst} with {last})")
    elif last in tied:
        template = N_("there is no significant difference in {measure} between {first} ({best}) and {last} ({worst})")
    else:
        template = N_("{names} tie for the lowest {measure} ({best} to {level}), against up to {worst} with {last}")
    times = {name: duration(latencies[index]) for name, index in (("best", first), ("level", tied[-1]), ("worst", last))}
    names = {"names": grid.compared(*tied), "first": grid.compared(first), "last": grid.compared(last)}
    return Phrase(template, measure=MEASURES[measure], others=others, **names, **times)


def _trade_offs(grid: Grid, point: LatencyPoint) -> Iterator[str]:
    """Between the value with the lowest p99 and any other, also one whose latency is low because its slow requests fail."""
    titles = MEASURES | {"failure_share": Phrase(N_("error rate"))}
    for leader in [*_latencies(grid, point, "p99_ms")][:1]:
        for other in range(len(point["cells"])):
            for first, second in ((leader, other), (other, leader)):
                for measure in ("failure_share", "mean_ms") if _beats(point, first, second, "p99_ms") else ():
                    if _beats(point, second, first, measure):
                        text = trade_off(grid.compared(first), titles["p99_ms"], grid.compared(second), titles[measure])
                        yield at_place(grid.place(point["at"]), text)


def _latencies(grid: Grid, point: LatencyPoint, measure: str) -> dict[int, float]:
    return ranked([grid.cells[number].latency for number in point["cells"]], point["served"], measure)


def _beats(point: LatencyPoint, first: int, other: int, measure: str) -> bool:
    """Whether `first` is significantly below `other`."""
    a, b = sorted((first, other))
    pair = next((pair for pair in point["pairs"] if pair["a"] == a and pair["b"] == b), None)
    difference = cast(PairedDifference | None, pair and pair.get(measure))
    return difference is not None and difference["lower"] == ("a" if first == a else "b")


def _current_point(grid: Grid, answer: LatencyAnswer) -> tuple[LatencyPoint, int, Phrase] | None:
    """For a proxy configuration: the point with the scenario's values or the nearest load, the current strategy, and that load's name."""
    document, current = grid.document, None
    replays = document.replays().values()
    is_as_recorded = bool(replays) and all(replay.get("growth", 1) == replay.get("speed_up", 1) == 1 for replay in replays)
    load = Phrase(N_("today's load") if is_as_recorded else N_("the scenario's load"))
    at: list[int | None] = []
    for place, axis in enumerate(grid.plan["axes"]):
        own, values = value_at(document, axis["path"]), axis["values"]
        if place == answer["compared"]:
            at.append(None)
            current = next((index for index, value in enumerate(values) if is_current_strategy(document, axis["path"], value)), None)
        elif own in values:
            at.append(values.index(own))
        elif document.facts.is_load(axis["path"]) and (loads := [value for value in values if isinstance(value, int | float)]):
            nearest = min(loads, key=lambda value: abs(value - own)) if own is not None else loads[0]
            at.append(values.index(nearest))
            load = Phrase(N_("{load} (the tested load nearest to the scenario's)"), load=amount(document, axis["path"], nearest))
    return next(((point, current, load) for point in answer["points"] if point["at"] == at and current is not None), None)


def _against_current(grid: Grid, point: LatencyPoint, current: int, load: Phrase, measure: str) -> Claim:
    """Whether another strategy beats that of the proxy configuration."""
    latencies = _latencies(grid, point, measure)
    lower = [*latencies][: [*latencies].index(current)] if current in latencies else [*latencies]
    better = [index for index in lower if _beats(point, index, current, measure)]
    first = next(iter(better or lower), current)
    values = {"current": grid.compared(current), "name": grid.compared(first), "measure": MEASURES[measure]}
    values |= {"best": duration(latencies.get(first)), "baseline": duration(latencies.get(current))}
    if current not in latencies:
        fails = GOALS["growing"][1] if not grid.cells[point["cells"][current]].latency["stable"] else N_("exceeds the error limit")
        template = N_("{current} {fails}, unlike {names}") if lower else N_("{current} {fails}, and no other strategy is suitable")
        text: str = Phrase(template, fails=Phrase(fails), names=grid.compared(*lower), **values)
    elif better:
        also = Phrase(N_("the same holds for {names}"), names=grid.compared(*better[1:])) if better[1:] else ""
        text = clauses(Phrase(N_("{name} has a significantly lower {measure} than {current}: {best} against {baseline}"), **values), also)
    else:
        text = Phrase(N_("no other strategy has a significantly lower {measure} than {current}, which has {baseline}"), **values)
    by_chance = current in latencies and lower and not better
    detail = Phrase(N_("{name} has {best}, but that difference may be random variation."), **values) if by_chance else ""
    return Claim("current", Severity.NOTE, Phrase(N_("at {load}, {claim}"), load=load, claim=text), metric=measure, detail=detail)
