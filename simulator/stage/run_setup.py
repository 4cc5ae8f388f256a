"""What the Configure form begins with for a run or a comparison."""

from collections.abc import Sequence
from operator import itemgetter
from typing import TypedDict

from pydantic import JsonValue

from simulator.scenarios.document import is_same_kind
from simulator.stage.data import ComparisonData, JsonObject, RunData


class RunSetup(TypedDict):
    """lanes: [{"title", "config": the options in which the lanes differ}], empty for a single run."""

    document: JsonObject
    lanes: list[JsonObject]


def setup_of(lanes: Sequence[RunData], comparison: ComparisonData | None) -> RunSetup:
    """A setup that repeats `lanes` from the start: it has their seed, and the user's actions among the scheduled ones.

    The form has one list of actions. If the lanes differ in theirs, like a run and its alternative without a fault, it has only the first.
    """
    first = lanes[0]
    if any(lane.document["actions"] != first.document["actions"] for lane in lanes):
        return setup_of([first], None)
    written = (comparison or first).document
    configs = [lane.document["config"] for lane in lanes]
    names = dict.fromkeys(name for config in configs for name in config)
    varied = [name for name in names if any(config.get(name) != configs[0].get(name) for config in configs)]
    shared = _find_common(configs[0] | _only(written["config"], varied), configs)
    actions = sorted([*first.document["actions"], *first.journal], key=itemgetter("at_ns"))
    own: list[JsonObject] = [{"title": lane.lane_title, "config": _only(lane.document["config"], varied)} for lane in lanes]
    return {
        "document": {**written, "config": shared, "seed": first.seed, "actions": actions},
        "lanes": own if comparison else [],
    }


def _find_common(shared: dict[str, JsonValue], configs: Sequence[JsonValue]) -> dict[str, JsonValue]:
    """`shared` without the options that a lane omits because they have their default. The lane would inherit the shared value."""
    alike = [config for config in configs if isinstance(config, dict) and is_same_kind(shared, config)]
    return {
        name: _find_common(value, [config[name] for config in alike]) if isinstance(value, dict) else value
        for name, value in shared.items()
        if all(name in config for config in alike)
    }


def _only(config: dict[str, JsonValue], names: Sequence[str]) -> dict[str, JsonValue]:
    return {name: config[name] for name in names if name in config}
