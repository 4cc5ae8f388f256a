"""The JSON representation of a challenge's draft. Texts are in the active language."""

from typing import TypedDict

from simulator.challenges.types import AnswerJson, ChoiceJson


class DraftGoal(TypedDict):
    """A candidate goal. `value` is the goal as JSON text."""

    value: str
    sentence: str


class DraftAction(TypedDict):
    """An action that players could be allowed. `chosen` preselects it."""

    kind: str
    title: str
    chosen: bool


class Draft(TypedDict):
    """The choices on the form that creates a challenge from a run. The `value` of an option is JSON text."""

    goals: list[DraftGoal]
    actions: list[DraftAction]
    faults: int
    options: list[ChoiceJson]
    answers: list[AnswerJson]
