"""Summarises a latency experiment in one or two sentences: first the load that is served, then the lowest latency."""

from collections.abc import Callable, Mapping, Sequence
from typing import Any

from simulator.engine.words import N_
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.experiments.axes import amount, name_of
from simulator.scenarios.mistake import Phrase

Plan = Mapping[str, Any]
Point = Mapping[str, Any]
Cells = Sequence[Mapping[str, Any]]

MEASURES = {"p99_ms": N_("p99 latency"), "mean_ms": N_("mean latency")}
"""The metrics that a headline can be about. The chart starts with the first."""

NAMED_AT_MOST = 3

THEN, AND = N_("{this} {that}"), N_("{this}, {that}")
"""Templates that join two sentences, and two names."""

LOADS = {
    False: {
        "none": N_("Even the lowest load tested, {lowest}, is not served."),
        "all": N_("All tested loads are served, up to {highest}."),
        "same": N_("The highest load served is {load}."),
        "differ": N_("The highest load served is {most} with {best}; with {worst} it is {least}."),
    },
    True: {
        "none": N_("The SLO is missed even at the lowest load tested, {lowest}."),
        "all": N_("The SLO is met at all tested loads, up to {highest}."),
        "same": N_("The highest load that meets the SLO is {load}."),
        "differ": N_("The highest load that meets the SLO is {most} with {best}; with {worst} it is {least}."),
    },
}
"""Sentences about the highest load, by whether there is an SLO."""

BELOW = N_("below {lowest}, the lowest load tested")
OR_MORE = N_("{load} or more")

NOBODY = N_("No configuration can serve this load.")
FEWEST = N_("No configuration can serve this load. {name} has the lowest error rate, {share} %.")
ONLY = N_("Only {name} can serve this load ({measure}: {best}).")
NOT_WITH = N_("This load cannot be served with {names}.")
LEADS = N_("{name} has the lowest {measure} ({best}), significantly below all others; {last} has the highest ({worst}).")
TIED = N_("{names} tie for the lowest {measure} ({best} to {level}, no significant difference); {last} has the highest ({worst}).")
LEVEL = N_("No significant difference in {measure}: {best} with {name}, {worst} with {last}.")
WINS = N_("{name} has a significantly lower {measure} than all others at {count} of {points} points.")
SHARED_WINS = N_("{names} each have a significantly lower {measure} than all others at {count} of {points} points.")
NO_WINS = N_("No configuration has a significantly lower {measure} than all others at any of the {points} points.")


def headline(document: ScenarioDocument, plan: Plan, found: Mapping[str, Any], cells: Cells, measure: str) -> Phrase:
    """The headline of a result, comparing latencies by `measure`, a key of MEASURES."""
    said = []
    if found["loads"]:
        said.append(_borne(document, plan, found["loads"]))
    if found["points"]:
        name = _names(document, plan, found["compared"])
        points = found["points"]
        said += _single(points[0], cells, measure, name) if len(points) == 1 else [_several(points, measure, name)]
    if not said:
        said.append(Phrase(N_("The load is served in {served} of {count} cells."), served=found["served"], count=len(cells)))
    return joined(said)


def joined(said: Sequence[Phrase], between: str = THEN) -> Phrase:
    """Join phrases into one with the template `between`."""
    whole = said[0]
    for phrase in said[1:]:
        whole = Phrase(between, this=whole, that=phrase)
    return whole


def listed(names: Sequence[Phrase]) -> Phrase:
    """Format names as "A, B and C". A long list is cut off with a count of the rest."""
    if len(names) == 1:
        return names[0]
    shown, more = names[:NAMED_AT_MOST], len(names) - NAMED_AT_MOST
    if more > 0:
        return Phrase(N_("{names} and {count} more"), names=joined(shown, AND), count=more)
    return Phrase(N_("{names} and {last}"), names=joined(shown[:-1], AND), last=shown[-1])


def _names(document: ScenarioDocument, plan: Plan, compared: int) -> Callable[[int], Phrase]:
    axis = plan["axes"][compared]
    return lambda place: name_of(document, axis["path"], axis["values"][place])


# Highest load


def _borne(document: ScenarioDocument, plan: Plan, loads: Sequence[Mapping[str, Any]]) -> Phrase:
    """The highest load of the best and the worst configurations. Tied configurations are all named."""
    axis = plan["axes"][loads[0]["axis"]]
    promised = "met_open" in loads[0]
    words, key, is_open = LOADS[promised], *(("largest_met", "met_open") if promised else ("largest_served", "served_open"))
    lowest, highest = (amount(document, axis["path"], axis["values"][place]) for place in (0, -1))
    values = [limit[key] for limit in loads]
    if not any(value is not None for value in values):
        return Phrase(words["none"], lowest=lowest)
    if all(limit[is_open] for limit in loads):
        return Phrase(words["all"], highest=highest)

    def said(value: float | None) -> Phrase:
        if value is None:
            return Phrase(BELOW, lowest=lowest)
        load = amount(document, axis["path"], value)
        return Phrase(OR_MORE, load=load) if value == axis["values"][-1] else load

    ranked = sorted({-1.0 if value is None else value for value in values})
    if len(ranked) == 1:
        return Phrase(words["same"], load=said(values[0]))
    best, worst = ([limit for limit in loads if (-1.0 if limit[key] is None else limit[key]) == rank] for rank in (ranked[-1], ranked[0]))
    return Phrase(words["differ"], most=said(best[0][key]), best=listed([_place(document, plan, limit["at"]) for limit in best]),
                  least=said(worst[0][key]), worst=listed([_place(document, plan, limit["at"]) for limit in worst]))


def _place(document: ScenarioDocument, plan: Plan, at: Sequence[int | None]) -> Phrase:
    labels = [name_of(document, axis["path"], axis["values"][place])
              for axis, place in zip(plan["axes"], at, strict=True) if place is not None]
    return joined(labels, AND)


# Lowest latency


def _single(point: Point, cells: Cells, measure: str, name: Callable[[int], Phrase]) -> list[Phrase]:
    """Sentences for a grid with one point: the configurations that cannot serve the load, then the latencies of the others."""
    facts = [cells[number]["facts"] for number in point["cells"]]
    able = [place for place in point["served"] if facts[place]["latency_ms"]]
    if not able:
        return [_fewest(facts, name)]
    known = {place: facts[place]["latency_ms"][measure.removesuffix("_ms")]["mean"] for place in able}
    first, last = min(known, key=known.__getitem__), max(known, key=known.__getitem__)
    values = {"measure": Phrase(MEASURES[measure]), "name": name(first), "best": _time(known[first])}
    if len(able) == 1:
        return [Phrase(ONLY, **values)]
    unable = [name(place) for place in range(len(facts)) if place not in point["served"]]
    said = [Phrase(NOT_WITH, names=listed(unable))] if unable else []
    values |= {"last": name(last), "worst": _time(known[last])}
    level = [place for place in sorted(able, key=known.__getitem__) if place == first or not _leads(point, first, place, measure)]
    if len(level) == 1:
        return [*said, Phrase(LEADS, **values)]
    if last in level:
        return [*said, Phrase(LEVEL, **values)]
    del values["name"]
    names, slowest = listed([name(place) for place in level]), max(known[place] for place in level)
    return [*said, Phrase(TIED, names=names, level=_time(slowest), **values)]


def _fewest(facts: Sequence[Mapping[str, Any]], name: Callable[[int], Phrase]) -> Phrase:
    """The configuration with the lowest error rate, for a load that none can serve."""
    failing = {place: cell["failure_share"]["mean"] for place, cell in enumerate(facts) if cell["stable"] and cell["failure_share"]}
    if not failing:
        return Phrase(NOBODY)
    least = min(failing, key=failing.__getitem__)
    return Phrase(FEWEST, name=name(least), share=f"{100 * failing[least]:.3g}")


def _leads(point: Point, first: int, other: int, measure: str) -> bool:
    """Whether `first` is significantly below `other`."""
    a, b = sorted((first, other))
    pair = next(pair for pair in point["pairs"] if (pair["a"], pair["b"]) == (a, b))
    return bool(pair[measure]) and pair[measure]["lower"] == ("a" if first == a else "b")


def _several(points: Sequence[Point], measure: str, name: Callable[[int], Phrase]) -> Phrase:
    wins = [point["bests"][measure] for point in points if point["bests"][measure] is not None]
    values = {"measure": Phrase(MEASURES[measure]), "points": len(points)}
    if not wins:
        return Phrase(NO_WINS, **values)
    most = max(map(wins.count, wins))
    names = [name(place) for place in sorted(set(wins)) if wins.count(place) == most]
    if len(names) == 1:
        return Phrase(WINS, name=names[0], count=most, **values)
    return Phrase(SHARED_WINS, names=listed(names), count=most, **values)


def _time(ms: float) -> str:
    """Format a latency to three significant digits: "0.123 ms", "120 ms", "24.3 s"."""
    number, unit = (ms, "ms") if ms < 10_000 else (ms / 1000, "s")
    return f"{float(f'{number:.3g}'):,.10g} {unit}"
