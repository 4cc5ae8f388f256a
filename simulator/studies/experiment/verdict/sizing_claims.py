"""The claims about a sizing: the fewest servers, or the highest load, that meet the SLO."""

from collections.abc import Iterator, Sequence

from simulator.engine.words import N_
from simulator.reports.model import Severity
from simulator.reports.sentences import counted, joined, sentence, shortlist
from simulator.reports.units import number
from simulator.scenarios.mistake import Phrase
from simulator.studies.experiment.axes import amount, called
from simulator.studies.experiment.results import Size, SizingTarget
from simulator.studies.experiment.verdict.grid import Claim, Grid, at_place

SEARCHING = N_("the search is still running; the goal is to {goal}")
NONE_PROVEN = N_("no tested value was shown to meet the SLO: the result for {value} is inconclusive")
TOTAL = N_("This counts only server group {group}. With the other groups, the total is {total} (now: {today}).")


def list_sizing_assumptions(grid: Grid) -> list[str]:
    """The load that a number of servers is sized for, and those of them that are down."""
    target = grid.plan["sizing"]
    if not target or target.get("largest"):
        return []
    forms = N_("one of the {what} down"), N_("{count} of the {what} down")
    return [*_describe_load(grid), *([counted(target["lost"], forms, what=_sized(grid, target))] if target["lost"] else [])]


def sizing_claims(grid: Grid, target: SizingTarget) -> Iterator[Claim]:
    """The best result that can be deployed, then that of each combination of the axes' values."""
    candidates = [size for size in grid.sizes if not size.get("baseline")] or grid.sizes
    found = [size for size in candidates if size["servers"] is not None]
    best = (max if target.get("largest") else min)(found, key=lambda size: size["servers"] or 0, default=None)
    if best and all(size["over"] for size in grid.sizes):
        winners = [size for size in found if size["servers"] == best["servers"]]
        text, *shorter = _describe_best(grid, target, winners, candidates)
        yield Claim("sizing", Severity.OK, text, leads=True, shorter=shorter, evidence={"servers": best["servers"]})
    else:
        severity, text = _describe_failure(grid, target, candidates)
        yield Claim("sizing", severity, text, leads=True, evidence={"servers": best["servers"] if best else None})
    for size in grid.sizes:
        if size["over"] and (grid.sizes[1:] or best):  # otherwise it repeats the overall result
            text = at_place(grid.place(size["at"]), _result(target, size))
            yield Claim("size", Severity.NOTE, text, detail=_notes(target, size), evidence={"servers": size["servers"]})


def size_sentence(target: SizingTarget, size: Size) -> str:
    """What has been found for one combination of the axes' values."""
    return joined(sentence(_result(target, size)), _notes(target, size))


def _describe_load(grid: Grid) -> Iterator[str]:
    """As it was measured at the answers, or else at every tested size. A recording or a closed loop states no rate."""
    answers = [(list(size["at"]), size["servers"]) for size in grid.sizes]
    cells = [cell for cell in grid.cells if (list(cell.at), cell.servers) in answers] or grid.cells
    if rates := [offered["mean"] for cell in cells if (offered := cell.latency.get("offered_per_s"))]:
        least, most = number(min(rates), 2), number(max(rates), 2)
        rate = least if least == most else Phrase(N_("{least} to {most}"), least=least, most=most)
        yield Phrase(N_("a mean load of about {rate} requests per second"), rate=rate)


def _describe_goal(target: SizingTarget) -> Phrase:
    percentile = f"p{number(100 * target['percentile'], 6)}"
    return Phrase(N_("keep {percentile} below {below} ms"), percentile=percentile, below=number(target["below_ms"], 6))


def _describe_failure(grid: Grid, target: SizingTarget, candidates: Sequence[Size]) -> tuple[Severity, str]:
    if not all(size["over"] for size in grid.sizes):
        template = SEARCHING if grid.unfinished else N_("the search ended without a result")
        return Severity.UNDECIDED, Phrase(template, goal=_describe_goal(target))
    if values := [value for size in candidates if (value := _inconclusive(target, size)) is not None]:
        return Severity.UNDECIDED, Phrase(NONE_PROVEN, value=values[0])
    if target.get("largest"):
        lowest = amount(grid.document, target["servers"], target["low"])
        return Severity.FAILURE, Phrase(N_("the SLO is missed even at {load}"), load=lowest)
    template = N_("the SLO is missed even with the maximum number of {what} ({high})")
    return Severity.FAILURE, Phrase(template, what=_sized(grid, target), high=target["high"])


def _describe_best(grid: Grid, target: SizingTarget, winners: Sequence[Size], candidates: Sequence[Size]) -> Iterator[str]:
    """The alternatives for the headline, the fullest first."""
    best, servers = winners[0], winners[0]["servers"] or 0
    if target.get("largest"):
        load = amount(grid.document, target["servers"], servers)
        load = Phrase(N_("{load} or more"), load=load) if servers == target["high"] else load
        values: dict[str, object] = {"load": load}
        templates = N_("the system can {goal} up to {load}"), N_("the SLO is met up to {load}")
    else:
        is_bottom = servers == target["low"] > target["lost"] + 1
        values = {"what": _sized(grid, target), "servers": Phrase(N_("at most {count}"), count=servers) if is_bottom else servers}
        templates = N_("the minimum number of {what} to {goal} is {servers}"), N_("the minimum number of {what} is {servers}")
    texts = [Phrase(template, goal=_describe_goal(target), **values) for template in templates]
    if pool := best.get("pool"):
        texts = [Phrase(N_("{claim} in group {group}, or {total} in total (now: {today})"), claim=text, **pool) for text in texts]
    if "cost_per_h" in best and len(grid.sizes) == 1:
        cost = number(best["cost_per_h"], 4)
        texts = [*(Phrase(N_("{claim}, at a total cost of {cost} per hour"), claim=text, cost=cost) for text in texts), *texts]
    places = [place for size in winners if (place := grid.place(size["at"]))]
    if winners[1:] and len(winners) == len(candidates):  # no choice needs fewer than another
        places = []
    brief = [Phrase(N_("{name} and {count} more"), name=places[0], count=number(len(places) - 1))] if places[1:] else []
    for text in texts:
        yield from (Phrase(N_("{claim}, with {names}"), claim=text, names=names) for names in (shortlist(places), *brief) if names)
    yield from texts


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


def _notes(target: SizingTarget, size: Size) -> str:
    cost = Phrase(N_("The total cost is {cost} per hour."), cost=number(size["cost_per_h"], 4)) if "cost_per_h" in size else ""
    return joined(_blame_errors(target, size), cost, Phrase(TOTAL, **size["pool"]) if "pool" in size else "")


def _blame_errors(target: SizingTarget, size: Size) -> str:
    """The chart shows only latency, so it cannot explain why a value that is clearly fast enough was rejected."""
    value = _find_rejected(target, size)
    share = next((probe.get("share") for probe in size["probes"] if probe["servers"] == value and probe["holds"] is False), None)
    is_timely = share and share["mean"] - (share["half"] or 0) >= target["percentile"]
    most = target.get("failure_share")
    if not is_timely or most is None:
        return ""
    template = N_("At {value}, the latency meets the SLO, but the error rate was not shown to be within {limit} %.")
    return Phrase(template, value=value, limit=number(100 * most, 6))


def _find_rejected(target: SizingTarget, size: Size) -> int:
    """The value just beyond the answer, or the end of the range if there is no answer."""
    if size["servers"] is None:
        return target["low"] if target.get("largest") else target["high"]
    return size["servers"] + (1 if target.get("largest") else -1)


def _inconclusive(target: SizingTarget, size: Size) -> int | None:
    """That value, if its test was inconclusive."""
    value = _find_rejected(target, size)
    return value if any(probe["servers"] == value and probe["undecided"] for probe in size["probes"]) else None


def _sized(grid: Grid, target: SizingTarget) -> Phrase:
    name = called(grid.document, target["servers"])
    return Phrase(N_("instances of {part}"), part=name) if name else Phrase(N_("servers"))
