"""Default axes for a metric experiment: the options in which the scenario's lanes differ, or else the system's `default_axes`."""

from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from simulator.scenarios.document import ScenarioDocument, with_config
from simulator.scenarios.experiments.axes import cells, value_at, with_cell
from simulator.scenarios.mistake import Mistake

AXES = 2

Option = Mapping[str, Any]
Axis = dict[str, Any]


def proposed_axes(document: ScenarioDocument, options: Sequence[Option]) -> list[Axis]:
    """Up to AXES of `options` with their values, chosen so that every cell of the grid is a valid scenario."""
    axes: list[Axis] = []
    for axis in list(_of_lanes(document, options)) or _usual(document, options):
        if len(axes) < AXES and not any(_overlap(axis["path"], other["path"]) for other in axes) and _possible(document, [*axes, axis]):
            axes.append(axis)
    choices = ({"path": option["path"], "values": [choice["value"] for choice in option["choices"]]}
               for option in options if option["choices"])
    return axes or next(([axis] for axis in choices if len(axis["values"]) > 1 and _possible(document, [axis])), [])


def _of_lanes(document: ScenarioDocument, options: Sequence[Option]) -> Iterator[Axis]:
    lanes = [with_config(document, lane.config) for lane in document.compare or ()]
    for option in options:
        values = [value for value in (value_at(lane, option["path"]) for lane in lanes) if value is not None or option["nullable"]]
        different = [value for place, value in enumerate(values) if value not in values[:place]]
        if len(different) > 1:
            numbers = option["input"] in ("number", "whole") and None not in different
            yield {"path": option["path"], "values": sorted(different) if numbers else different}


def _usual(document: ScenarioDocument, options: Sequence[Option]) -> Iterator[Axis]:
    """The system's `default_axes`, in which the alternatives of a union are given by name."""
    by_path = {option["path"]: option for option in options}
    for path, values in document.facts.default_axes.items():
        if path in by_path and by_path[path]["input"] == "options":
            offered = [choice["value"] for choice in by_path[path]["choices"]]
            yield {"path": path, "values": [value for value in offered if any(name in values for name in value.values())]}
        elif path in by_path:
            yield {"path": path, "values": list(values)}


def _overlap(path: str, other: str) -> bool:
    """Whether two paths name the same option, or one contains the other."""
    return f"{path}.".startswith(f"{other}.") or f"{other}.".startswith(f"{path}.")


def _possible(document: ScenarioDocument, axes: Sequence[Axis]) -> bool:
    try:
        return bool([with_cell(document, axes, at) for at in cells(axes)])
    except Mistake:
        return False
