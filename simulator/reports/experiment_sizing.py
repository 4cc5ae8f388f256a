"""The claims about a sizing: the fewest servers, or the highest load, that meet the SLO."""

from collections.abc import Iterator

from simulator.engine.words import N_
from simulator.reports.experiment_grid import Claim, Grid, at_place, shortlist
from simulator.reports.model import Severity
from simulator.reports.sentences import counted, joined, sentence
from simulator.reports.units import number
from simulator.scenarios.experiments.axes import amount, called
from simulator.scenarios.experiments.results import Size, SizingTarget
from simulator.scenarios.mistake import Phrase

SEARCHING = N_("the search is still running; the goal is to {goal}")
NONE_PROVEN = N_("no tested value was shown to meet the SLO: the result for {value} is inconclusive")
TOTAL = N_("This counts only server group {group}. With the other groups, the total is {total} (now: {today}).")


def lost_servers(grid: Grid) -> list[str]:
    """The assumption of a sizing with failed servers."""
    target = grid.plan["sizing"]
    forms = N_("one of the {what} down"), N_("{count} of the {what} down")
    return [counted(target["lost"], forms, what=_sized(grid, target))] if target and target["lost"] else []


def sizing_claims(grid: Grid, target: SizingTarget) -> Iterator[Claim]:
    """The best result, then that of each combination of the axes' values."""
    found = [size for size in grid.sizes if size["servers"] is not None]
    best = (max if target.get("largest") else min)(found, key=lambda size: size["servers"] or 0, default=None)
    severity, text = _overall(grid, target, best)
    yield Claim("sizing", severity, text, leads=True, evidence={"servers": best["servers"] if best else None})
    for size in grid.sizes:
        if size["over"] and (grid.sizes[1:] or best):  # otherwise it repeats the overall result
            text = at_place(grid.place(size["at"]), _result(target, size))
            yield Claim("size", Severity.NOTE, text, detail=_notes(size), evidence={"servers": size["servers"]})


def size_sentence(target: SizingTarget, size: Size) -> str:
    """What has been found for one combination of the axes' values."""
    return joined(sentence(_result(target, size)), _notes(size))


def _overall(grid: Grid, target: SizingTarget, best: Size | None) -> tuple[Severity, str]:
    goal = Phrase(
        N_("serve {share} % of requests within {below} ms"),
        share=number(100 * target["percentile"], 6),
        below=number(target["below_ms"], 6),
    )
    what, is_load = _sized(grid, target), target.get("largest")
    if not all(size["over"] for size in grid.sizes):
        return Severity.UNDECIDED, Phrase(SEARCHING if grid.unfinished else N_("the search ended without a result"), goal=goal)
    if best is None or best["servers"] is None:
        if values := [value for size in grid.sizes if (value := _inconclusive(target, size)) is not None]:
            return Severity.UNDECIDED, Phrase(NONE_PROVEN, value=values[0])
        if is_load:
            lowest = amount(grid.document, target["servers"], target["low"])
            return Severity.FAILURE, Phrase(N_("the system cannot {goal} even at {load}"), goal=goal, load=lowest)
        template = N_("the system cannot {goal} even with the maximum number of {what} ({high})")
        return Severity.FAILURE, Phrase(template, goal=goal, what=what, high=target["high"])
    text: str
    if is_load:
        load = amount(grid.document, target["servers"], best["servers"])
        load = Phrase(N_("{load} or more"), load=load) if best["servers"] == target["high"] else load
        text = Phrase(N_("the maximum load at which the system can {goal} is {load}"), goal=goal, load=load)
    else:
        text = Phrase(N_("the minimum number of {what} needed to {goal} is {servers}"), what=what, goal=goal, servers=best["servers"])
    if pool := best.get("pool"):
        text = Phrase(N_("{claim} in group {group}, or {total} in total (now: {today})"), claim=text, **pool)
    if "cost_per_h" in best and len(grid.sizes) == 1:
        text = Phrase(N_("{claim}, at a total cost of {cost} per hour"), claim=text, cost=number(best["cost_per_h"], 4))
    names = shortlist([grid.place(size["at"]) for size in grid.sizes if size["servers"] == best["servers"]])
    return Severity.OK, Phrase(N_("{claim}, with {names}"), claim=text, names=names) if names else text


def _result(target: SizingTarget, size: Size) -> Phrase:
    found, unknown = size["servers"], _inconclusive(target, size)
    if not size["over"]:
        template = N_("the search has not finished")
    elif found is None and unknown is not None:
        template = NONE_PROVEN
    elif found is None:
        template = N_("even the minimum load of {low} is too high") if target.get("largest") else N_("even {high} is not enough")
    elif target.get("largest") and found == target["high"]:
        template = N_("a load of {found} meets the SLO (the top of the search range)")
    elif target.get("largest"):
        template = N_("a load of {found} meets the SLO, and {more} may not")
    elif unknown is not None:
        template = N_("{found} is enough, and the result for {value} is inconclusive")
    else:
        template = (
            N_("{found} is enough (the bottom of the search range)")
            if found == target["low"]
            else N_("{found} is enough, and {fewer} is not")
        )
    return Phrase(
        template, found=found, value=unknown, fewer=(found or 0) - 1, more=(found or 0) + 1, low=target["low"], high=target["high"]
    )


def _notes(size: Size) -> str:
    cost = Phrase(N_("The total cost is {cost} per hour."), cost=number(size["cost_per_h"], 4)) if "cost_per_h" in size else ""
    return joined(cost, Phrase(TOTAL, **size["pool"]) if "pool" in size else "")


def _inconclusive(target: SizingTarget, size: Size) -> int | None:
    """The value just beyond the answer, or the end of the range if there is no answer, if its test was inconclusive."""
    if size["servers"] is None:
        value = target["low"] if target.get("largest") else target["high"]
    else:
        value = size["servers"] + (1 if target.get("largest") else -1)
    return value if any(probe["servers"] == value and probe["undecided"] for probe in size["probes"]) else None


def _sized(grid: Grid, target: SizingTarget) -> Phrase:
    name = called(grid.document, target["servers"])
    return Phrase(N_("instances of {part}"), part=name) if name else Phrase(N_("servers"))
