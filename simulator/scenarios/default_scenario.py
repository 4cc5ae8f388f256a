"""The scenario that every system has without a file: its default options, and no actions."""

from simulator.engine.system import System
from simulator.scenarios.document import FORMAT, ScenarioDocument, parse

DURATION_S = 10


def default_scenario(system: System) -> ScenarioDocument:
    """Raises Mistake if the system's title or summary does not fit into a scenario."""
    return parse({"format": FORMAT, "system": system.key, "title": system.title, "text": system.summary, "duration_s": DURATION_S})
