"""Finds the built-in scenario whose form configures a playground's run on an interactive site."""

from simulator.browser_engine.changes import changes_between
from simulator.browser_engine.links import builtin
from simulator.runs.course import content
from simulator.scenarios.document import parse


def find_nearest_builtin(scenario: str) -> str | None:
    """Its key, for a scenario given as JSON. Most playgrounds are based on none, and the most similar one gives a short link."""
    document = parse(scenario)

    def size_of_changes(key: str) -> int:
        return len(repr(changes_between(builtin(key).config, document.config)))

    return min(content.scenario_keys().get(document.system, []), key=size_of_changes, default=None)
