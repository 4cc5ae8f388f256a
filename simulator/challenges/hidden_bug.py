"""Hides the planted bug that a challenge asks the player to name."""

from collections.abc import Iterable

from simulator.engine.words import N_
from simulator.reports.language import gettext
from simulator.stage.data import JsonObject, RunData

HIDDEN_BUG = "hidden"
"""Shown as the value of the option `faulty`."""

WOULD_REVEAL = N_("This would reveal the challenge's planted bug. Solve the challenge first.")


class RunWithHiddenBug(RunData):
    """Marks such a run where no database knows its challenge."""


def asks_for_bug(goal_kinds: Iterable[str], option_paths: Iterable[str]) -> bool:
    """Whether the player has to name a bug that they did not choose themselves."""
    return "bug" in goal_kinds and "faulty" not in option_paths


def without_rule(explanation: JsonObject) -> JsonObject:
    """An explanation that marks the faulty step without naming the missing rule."""
    if not isinstance(rule := explanation["broken_rule"], dict):
        return explanation
    return explanation | {"broken_rule": rule | {"sentence": gettext("The missing rule would have prevented this step.")}}
