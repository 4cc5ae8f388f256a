"""Summarises a latency experiment in one or two sentences: first the load that is served, then the lowest latency."""

from collections.abc import Callable, Sequence

from simulator.engine.words import N_
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.experiments.axes import amount, name_of, value_at
from simulator.scenarios.experiments.current import is_current_strategy
from simulator.scenarios.experiments.results import LatencyAnswer, LatencyCell, LatencyFacts, LatencyMetric, LatencyPoint, LoadLimit, Plan
from simulator.scenarios.mistake import Phrase

MEASURES: dict[LatencyMetric, str] = {"p99_ms": N_("p99 latency"), "mean_ms": N_("mean latency")}
"""The metrics that a headline can be about. The chart starts with the first."""

MAX_NAMED = 3

THEN, AND = N_("{this} {that}"), N_("{this}, {that}")
"""Templates that join two sentences, and two names."""

LOADS = {
    False: {
        "none": N_("Even the lowest load tested, {lowest}, is not sustained."),
        "all": N_("All tested loads are sustained, up to {highest}."),
        "same": N_("The highest sustained load is {load}."),
        "differ": N_("The highest sustained load is {most} with {best}; with {worst} it is {least}."),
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

NONE_SERVES = N_("No configuration can sustain this load.")
LOWEST_ERROR_RATE = N_("No configuration can sustain this load. {name} has the lowest error rate, {share} %.")
ONLY = N_("Only {name} can sustain this load ({measure}: {best}).")
NOT_WITH = N_("This load cannot be sustained with {names}.")
LEADS = N_("{name} has the lowest {measure} ({best}), significantly below all others; {last} has the highest ({worst}).")
TIED = N_("{names} tie for the lowest {measure} ({best} to {level}, no significant difference); {last} has the highest ({worst}).")
NO_DIFFERENCE = N_("No significant difference in {measure}: {best} with {name}, {worst} with {last}.")
LEADS_SERVED = N_(
    "{name} has the lowest {measure} ({best}), significantly below all others that sustain the load; {last} has the highest ({worst})."
)
WINS = N_(
    "{name} has a significantly lower {measure} than all others that sustain the load, "
    "for {count} of the {points} settings of the other options."
)
SHARED_WINS = N_(
    "{names} each have a significantly lower {measure} than all others that sustain the load, "
    "for {count} of the {points} settings of the other options."
)
NO_WINS = N_(
    "No configuration has a significantly lower {measure} than all others that sustain the load, "
    "for any of the {points} settings of the other options."
)
NO_WINS_WHERE_CONTESTED = N_(
    "Where several configurations sustain the load ({count} of the {points} settings of the other options), "
    "none has a significantly lower {measure} than all others."
)
UNSTABLE = N_("The system is unstable with {names}, so there is no latency to compare.")
ALWAYS_ONLY = N_("Only {name} can sustain this load.")
SOMETIMES_ONLY = N_("Only {name} can sustain the load for {count} of the {points} settings of the other options.")
SUSTAINED = N_("The load is sustained in {served} of {count} configurations.")

TODAY, OWN_LOAD = N_("today's load"), N_("the scenario's load")
NEAREST_LOAD = N_("{load} (the tested load nearest to the scenario's)")
BEATS_CURRENT = N_("At {load}, {name} has a significantly lower {measure} than {current}: {best} against {baseline}.")
ALSO_BEAT_CURRENT = N_("Also significantly lower: {names}.")
NONE_BEATS_CURRENT = N_("At {load}, no other strategy has a significantly lower {measure} than {current}, which has {baseline}.")
LOWER_BY_CHANCE = N_("{name} has {best}, but that difference may be random variation.")
CURRENT_OVERLOADED = N_("{current} does not sustain {load}. It is sustained with {names}.")
ALL_OVERLOADED = N_("None of the strategies sustains {load}.")


def headline(document: ScenarioDocument, plan: Plan, answer: LatencyAnswer, cells: Sequence[LatencyCell], measure: LatencyMetric) -> Phrase:
    """The headline of a result, comparing latencies by `measure`, a key of MEASURES."""
    against_current = _against_current(document, plan, answer, cells, measure)
    sentences = list(against_current)
    if answer["loads"]:
        sentences.append(_highest_load(document, plan, answer["loads"]))
    if answer["points"] and answer["compared"] is not None and not against_current:
        name = _names(document, plan, answer["compared"])
        points = answer["points"]
        if len(points) == 1:
            sentences += _one_point(points[0], cells, measure, name)
        else:  # the sentence about the highest load already says what is not sustained
            sentences += [*([] if answer["loads"] else _not_sustained(points, cells, name)), *_many_points(points, measure, name)]
    if not sentences:
        sentences.append(Phrase(SUSTAINED, served=answer["served"], count=len(cells)))
    return joined(sentences)


def joined(phrases: Sequence[Phrase], between: str = THEN) -> Phrase:
    """Join phrases into one with the template `between`."""
    combined = phrases[0]
    for phrase in phrases[1:]:
        combined = Phrase(between, this=combined, that=phrase)
    return combined


def listed(names: Sequence[Phrase]) -> Phrase:
    """Format names as "A, B and C". A long list is cut off with a count of the rest."""
    if len(names) == 1:
        return names[0]
    shown, more = names[:MAX_NAMED], len(names) - MAX_NAMED
    if more > 0:
        return Phrase(N_("{names} and {count} more"), names=joined(shown, AND), count=more)
    return Phrase(N_("{names} and {last}"), names=joined(shown[:-1], AND), last=shown[-1])


def _names(document: ScenarioDocument, plan: Plan, compared: int) -> Callable[[int], Phrase]:
    axis = plan["axes"][compared]
    return lambda index: name_of(document, axis["path"], axis["values"][index])


# Against the current strategy


def _against_current(
    document: ScenarioDocument, plan: Plan, answer: LatencyAnswer, cells: Sequence[LatencyCell], measure: LatencyMetric
) -> list[Phrase]:
    """Whether another strategy beats that of the proxy configuration. Empty if the grid does not compare them on the scenario's setup."""
    if not answer["points"] or answer["compared"] is None:
        return []
    axis, name = plan["axes"][answer["compared"]], _names(document, plan, answer["compared"])
    current = next((index for index, value in enumerate(axis["values"]) if is_current_strategy(document, axis["path"], value)), None)
    if current is None or (found := _current_point(document, plan, answer)) is None:
        return []
    point, load = found
    latencies = {
        index: latency[measure.removesuffix("_ms")]["mean"]
        for index in point["served"]
        if (latency := cells[point["cells"][index]]["facts"]["latency_ms"])
    }
    ranked = sorted(latencies, key=latencies.__getitem__)
    if not ranked:
        return [Phrase(ALL_OVERLOADED, load=load)]
    if current not in latencies:
        return [Phrase(CURRENT_OVERLOADED, current=name(current), load=load, names=listed([name(index) for index in ranked]))]
    values = {"load": load, "measure": Phrase(MEASURES[measure]), "current": name(current), "baseline": _format_latency(latencies[current])}
    tested = {(pair["a"], pair["b"]) for pair in point["pairs"]}
    better = [index for index in ranked if tuple(sorted((index, current))) in tested and _leads(point, index, current, measure)]
    if not better:
        lowest = Phrase(LOWER_BY_CHANCE, name=name(ranked[0]), best=_format_latency(latencies[ranked[0]]))
        return [Phrase(NONE_BEATS_CURRENT, **values), *([lowest] if latencies[ranked[0]] < latencies[current] else [])]
    also = [Phrase(ALSO_BEAT_CURRENT, names=listed([name(index) for index in better[1:]]))] if better[1:] else []
    return [Phrase(BEATS_CURRENT, name=name(better[0]), best=_format_latency(latencies[better[0]]), **values), *also]


def _current_point(document: ScenarioDocument, plan: Plan, answer: LatencyAnswer) -> tuple[LatencyPoint, Phrase] | None:
    """The point where the other axes have the scenario's values, or the nearest load, and the name of that load."""
    replays = document.replays().values()
    is_as_recorded = bool(replays) and all(replay.get("growth", 1) == replay.get("speed_up", 1) == 1 for replay in replays)
    load = Phrase(TODAY if is_as_recorded else OWN_LOAD)
    at: list[int | None] = []
    for number, axis in enumerate(plan["axes"]):
        own, values = value_at(document, axis["path"]), axis["values"]
        if number == answer["compared"]:
            at.append(None)
        elif own in values:
            at.append(values.index(own))
        elif document.facts.is_load(axis["path"]) and (loads := [value for value in values if isinstance(value, int | float)]):
            nearest = min(loads, key=lambda value: abs(value - own)) if own is not None else loads[0]
            at.append(values.index(nearest))
            load = Phrase(NEAREST_LOAD, load=amount(document, axis["path"], nearest))
        else:
            return None
    return next(((point, load) for point in answer["points"] if point["at"] == at), None)


# Highest load


def _highest_load(document: ScenarioDocument, plan: Plan, limits: Sequence[LoadLimit]) -> Phrase:
    """The highest load of the best and the worst configurations. Tied configurations are all named."""
    axis = plan["axes"][limits[0]["axis"]]
    has_slo = "met_open" in limits[0]
    templates = LOADS[has_slo]
    lowest, highest = (name_of(document, axis["path"], axis["values"][index]) for index in (0, -1))
    loads = [limit["largest_met"] if has_slo else limit["largest_served"] for limit in limits]
    if all(load is None for load in loads):
        return Phrase(templates["none"], lowest=lowest)
    if all(limit["met_open"] if has_slo else limit["served_open"] for limit in limits):
        return Phrase(templates["all"], highest=highest)

    def describe(load: float | None) -> Phrase:
        if load is None:
            return Phrase(BELOW, lowest=lowest)
        text = amount(document, axis["path"], load)
        return Phrase(OR_MORE, load=text) if load == axis["values"][-1] else text

    def names_with(load: float | None) -> Phrase:
        return listed([_point_name(document, plan, limit["at"]) for limit, other in zip(limits, loads, strict=True) if other == load])

    ranked = sorted(set(loads), key=lambda load: -1.0 if load is None else load)
    least, most = ranked[0], ranked[-1]
    if least == most:
        return Phrase(templates["same"], load=describe(most))
    return Phrase(templates["differ"], most=describe(most), best=names_with(most), least=describe(least), worst=names_with(least))


def _point_name(document: ScenarioDocument, plan: Plan, at: Sequence[int | None]) -> Phrase:
    labels = [
        name_of(document, axis["path"], axis["values"][index]) for axis, index in zip(plan["axes"], at, strict=True) if index is not None
    ]
    return joined(labels, AND)


# Lowest latency


def _one_point(point: LatencyPoint, cells: Sequence[LatencyCell], measure: LatencyMetric, name: Callable[[int], Phrase]) -> list[Phrase]:
    """Sentences for a grid with one point: the configurations that cannot serve the load, then the latencies of the others."""
    facts = [cells[number]["facts"] for number in point["cells"]]
    latencies = {
        index: latency[measure.removesuffix("_ms")]["mean"] for index in point["served"] if (latency := facts[index]["latency_ms"])
    }
    if not latencies:
        return [_lowest_error_rate(facts, name)]
    first, last = min(latencies, key=latencies.__getitem__), max(latencies, key=latencies.__getitem__)
    values = {"measure": Phrase(MEASURES[measure]), "name": name(first), "best": _format_latency(latencies[first])}
    if len(latencies) == 1:
        return [Phrase(ONLY, **values)]
    overloaded = [name(index) for index in range(len(facts)) if index not in point["served"]]
    sentences = [Phrase(NOT_WITH, names=listed(overloaded))] if overloaded else []
    values |= {"last": name(last), "worst": _format_latency(latencies[last])}
    tied = [index for index in sorted(latencies, key=latencies.__getitem__) if index == first or not _leads(point, first, index, measure)]
    if len(tied) == 1:
        return [*sentences, Phrase(LEADS_SERVED if overloaded else LEADS, **values)]
    if last in tied:
        return [*sentences, Phrase(NO_DIFFERENCE, **values)]
    del values["name"]
    names, slowest = listed([name(index) for index in tied]), max(latencies[index] for index in tied)
    return [*sentences, Phrase(TIED, names=names, level=_format_latency(slowest), **values)]


def _lowest_error_rate(facts: Sequence[LatencyFacts], name: Callable[[int], Phrase]) -> Phrase:
    """The configuration with the lowest error rate, for a load that none can serve."""
    error_rates = {index: cell["failure_share"]["mean"] for index, cell in enumerate(facts) if cell["stable"] and cell["failure_share"]}
    if not error_rates:
        return Phrase(NONE_SERVES)
    least = min(error_rates, key=error_rates.__getitem__)
    return Phrase(LOWEST_ERROR_RATE, name=name(least), share=f"{100 * error_rates[least]:.3g}")


def _leads(point: LatencyPoint, first: int, other: int, measure: LatencyMetric) -> bool:
    """Whether `first` is significantly below `other`."""
    a, b = sorted((first, other))
    pair = next(pair for pair in point["pairs"] if (pair["a"], pair["b"]) == (a, b))
    difference = pair[measure]
    return difference is not None and difference["lower"] == ("a" if first == a else "b")


def _not_sustained(points: Sequence[LatencyPoint], cells: Sequence[LatencyCell], name: Callable[[int], Phrase]) -> list[Phrase]:
    """Sentences about the compared values that do not sustain the load, and about those that are left without a rival."""
    indices = range(len(points[0]["cells"]))
    never = [index for index in indices if not any(index in point["served"] for point in points)]
    unstable = [index for index in never if not any(cells[point["cells"][index]]["facts"]["stable"] for point in points)]
    sentences = [Phrase(UNSTABLE, names=listed([name(index) for index in unstable]))] if unstable else []
    if len(never) == len(indices):
        return [Phrase(NONE_SERVES), *sentences]
    if failing := [name(index) for index in never if index not in unstable]:
        sentences.append(Phrase(NOT_WITH, names=listed(failing)))
    alone = [point["served"][0] for point in points if len(point["served"]) == 1]
    if alone:
        most = max(alone, key=alone.count)
        if alone.count(most) == len(points):
            return [Phrase(ALWAYS_ONLY, name=name(most)), *sentences]
        sentences.append(Phrase(SOMETIMES_ONLY, name=name(most), count=alone.count(most), points=len(points)))
    served = sum(len(point["served"]) for point in points)
    if served < len(points) * (len(indices) - len(never)):
        sentences.append(Phrase(SUSTAINED, served=served, count=len(cells)))
    return sentences


def _many_points(points: Sequence[LatencyPoint], measure: LatencyMetric, name: Callable[[int], Phrase]) -> list[Phrase]:
    """The value that most often has the lowest latency. A difference can be significant only where two values sustain the load."""
    contested = [point for point in points if len(point["served"]) > 1]
    wins = [best for point in contested if (best := point["bests"][measure]) is not None]
    values = {"measure": Phrase(MEASURES[measure]), "points": len(points)}
    if not wins and 0 < len(contested) < len(points):
        return [Phrase(NO_WINS_WHERE_CONTESTED, count=len(contested), **values)]
    if not wins:
        return [Phrase(NO_WINS, **values)] if contested else []
    most = max(map(wins.count, wins))
    names = [name(index) for index in sorted(set(wins)) if wins.count(index) == most]
    if len(names) == 1:
        return [Phrase(WINS, name=names[0], count=most, **values)]
    return [Phrase(SHARED_WINS, names=listed(names), count=most, **values)]


def _format_latency(ms: float) -> str:
    """Format a latency to three significant digits: "0.123 ms", "120 ms", "24.3 s"."""
    number, unit = (ms, "ms") if ms < 10_000 else (ms / 1000, "s")
    return f"{float(f'{number:.3g}'):,.10g} {unit}"
