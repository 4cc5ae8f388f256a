from collections.abc import Mapping
from typing import TypedDict

from simulator.scenarios.document import ScenarioDocument
from simulator.stage.data import JsonObject

LANES_AT_MOST: int
TITLE_AT_MOST: int

class _Trial(TypedDict):
    lanes: list[JsonObject]  # {"title", "config": the overrides}
    suggested: bool  # whether the scenario itself names them

def trial_lanes(document: ScenarioDocument, system: Mapping[str, object]) -> _Trial: ...
def resolved(node: Mapping[str, object], root: Mapping[str, object]) -> JsonObject: ...
