"""The axes that the form of a new experiment starts with."""

from bisect import bisect_left
from collections.abc import Iterator, Sequence
from typing import cast

from pydantic import JsonValue

from simulator.scenarios.document import ScenarioDocument, with_config
from simulator.scenarios.mistake import Mistake
from simulator.studies.experiment.axes import cells, value_at, with_cell
from simulator.studies.experiment.results import Axis, AxisOption

AXES = 2


def strategy_axes(options: Sequence[AxisOption]) -> list[Axis]:
    """The axis for a latency experiment: all strategies if there are any; else the first union, unless the load can be varied."""
    unions = [_all_choices(option) for option in options if option["input"] == "options" and len(option["choices"] or ()) > 1]
    candidates = [axis for axis in unions if axis["path"] == "strategy"] or [axis for axis in unions if _name(axis["values"][0])]
    if not candidates and not any(option["load"] for option in options):
        candidates = unions
    return candidates[:1]


def shortlisted(document: ScenarioDocument, axes: Sequence[Axis]) -> list[Axis]:
    """`axes` reduced to the scenario's current choice and those in the system's `default_axes`, if it lists any."""
    shortlist: list[Axis] = []
    for axis in axes:
        current = value_at(document, axis["path"])
        defaults = document.facts.experiments.default_axes.get(axis["path"].rpartition(".")[2], ())
        others = [value for value in axis["values"] if _name(value) in defaults and _name(value) != _name(current)]
        shortlist.append({"path": axis["path"], "values": [current, *others] if defaults else axis["values"]})
    return shortlist


def with_lane_choices(document: ScenarioDocument, axes: Sequence[Axis]) -> list[Axis]:
    """`axes` with the choices of the scenario's lanes added, each name once."""
    lanes = [with_config(document, lane.config) for lane in document.compare or ()]
    extended: list[Axis] = []
    for axis in axes:
        values = list(axis["values"])
        for value in (value_at(lane, axis["path"]) for lane in lanes):
            if _name(value) not in map(_name, values):
                values.append(value)
        extended.append({"path": axis["path"], "values": values})
    return extended


def proposed_axes(document: ScenarioDocument, options: Sequence[AxisOption]) -> list[Axis]:
    """Up to AXES axes for a metric experiment, such that every cell is a valid scenario.

    They are the options in which the scenario's lanes differ, or else the system's `default_axes`.
    """
    axes: list[Axis] = []
    for axis in list(_lane_axes(document, options)) or _system_axes(document, options):
        if len(axes) < AXES and not any(_overlap(axis["path"], other["path"]) for other in axes) and _is_valid(document, [*axes, axis]):
            axes.append(axis)
    choices = (_all_choices(option) for option in options if option["choices"])
    return axes or next(([axis] for axis in choices if len(axis["values"]) > 1 and _is_valid(document, [axis])), [])


def fewest_servers(document: ScenarioDocument, option: AxisOption) -> int:
    """The lowest value of a server count at which the scenario is valid: its actions need their targets."""
    counts = range(1, cast(int, option["value"]))
    return 1 + bisect_left(counts, True, key=lambda count: _is_valid(document, [{"path": option["path"], "values": [count]}]))


def _all_choices(option: AxisOption) -> Axis:
    return {"path": option["path"], "values": [choice["value"] for choice in option["choices"] or ()]}


def _name(alternative: JsonValue) -> JsonValue:
    return alternative.get("name") if isinstance(alternative, dict) else None


def _lane_axes(document: ScenarioDocument, options: Sequence[AxisOption]) -> Iterator[Axis]:
    lanes = [with_config(document, lane.config) for lane in document.compare or ()]
    for option in options:
        values = [value for value in (value_at(lane, option["path"]) for lane in lanes) if value is not None or option["nullable"]]
        different = [value for index, value in enumerate(values) if value not in values[:index]]
        if len(different) > 1:
            numbers = option["input"] in ("number", "whole") and None not in different
            yield {"path": option["path"], "values": sorted(different) if numbers else different}


def _system_axes(document: ScenarioDocument, options: Sequence[AxisOption]) -> Iterator[Axis]:
    """The system's `default_axes`, in which the alternatives of a union are given by name."""
    by_path = {option["path"]: option for option in options}
    for path, values in document.facts.experiments.default_axes.items():
        if path in by_path and by_path[path]["input"] == "options":
            offered = [value for value in _all_choices(by_path[path])["values"] if isinstance(value, dict)]
            yield {"path": path, "values": [value for value in offered if any(name in values for name in value.values())]}
        elif path in by_path:
            yield {"path": path, "values": list(values)}


def _overlap(path: str, other: str) -> bool:
    """Whether two paths name the same option, or one contains the other."""
    return f"{path}.".startswith(f"{other}.") or f"{other}.".startswith(f"{path}.")


def _is_valid(document: ScenarioDocument, axes: Sequence[Axis]) -> bool:
    plain = [dict(axis) for axis in axes]
    try:
        return bool([with_cell(document, plain, at) for at in cells(plain)])
    except Mistake:
        return False
