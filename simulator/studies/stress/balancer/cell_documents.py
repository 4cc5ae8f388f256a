"""Validates the scenario of a cell. The cells of a row have the same options, so those are validated once."""

import json
from functools import lru_cache
from typing import TypedDict

from pydantic import JsonValue

from simulator.engine.clock import MS, S
from simulator.scenarios.document import FORMAT, ScenarioDocument, parse, rescheduled

Json = dict[str, JsonValue]
KEPT_CONFIGS = 16
"""Each test of the user's row also runs at both ends of every guess."""


class CellScenario(TypedDict):
    """The scenario document of a cell, without a seed. It leaves out the user's texts, which describe another run."""

    format: str
    system: str
    title: JsonValue
    config: Json
    objective: Json
    duration_s: float
    warm_up_s: float
    actions: list[Json]


def read_cell(scenario: CellScenario) -> ScenarioDocument:
    """What a run needs of `scenario`: its options, times and actions. Raises Mistake."""
    document = _read_config(scenario["system"], json.dumps(scenario["config"]))
    return rescheduled(document, scenario["duration_s"], scenario["warm_up_s"], scenario["actions"])


@lru_cache(KEPT_CONFIGS)
def _read_config(system: str, config: str) -> ScenarioDocument:
    """With the shortest duration, because only the cell's own decides whether the run is too large."""
    return parse({"format": FORMAT, "system": system, "config": json.loads(config), "duration_s": MS / S})
