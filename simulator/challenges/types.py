"""The JSON representations of challenges and verdicts. Texts are in the active language."""

from typing import Annotated, Literal, TypedDict

from simulator.engine.words import N_


class ChoiceJson(TypedDict):
    """One allowed value of an option."""

    value: object
    title: str


class OptionJson(TypedDict):
    """An option that a player may change. It has either `choices` or a range."""

    path: str
    title: str
    choices: list[ChoiceJson]
    least: float | None
    most: float | None
    value: Annotated[object, N_("The option's initial value in this challenge.")]


class AnswerJson(TypedDict):
    """A planted bug that a player may name as the missing rule."""

    key: str
    sentence: str


class ChallengeJson(TypedDict):
    """A challenge as players see it. `goals` are sentences, and `actions` are the titles of the allowed actions."""

    key: str
    title: str
    text: str
    hints: list[str]
    level: Annotated[int, N_("From 1 (beginner) to 3 (advanced).")]
    system: str
    system_title: str
    goals: Annotated[list[str], N_("All goals must be met.")]
    actions: Annotated[list[str], N_("The actions that players may apply.")]
    faults: Annotated[int, N_("Maximum number of faults that players may inject.")]
    until_s: Annotated[float | None, N_("Actions are only allowed before this simulated time.")]
    options: list[OptionJson]
    answers: list[AnswerJson]
    builtin: bool
    mine: bool


class FindingJson(TypedDict):
    """The result for one goal or rule."""

    about: Literal["goal", "rule"]
    met: bool
    sentence: str


class VerdictJson(TypedDict):
    """The result of checking a run. `lesson` is empty unless the challenge is solved."""

    met: Annotated[bool, N_("Whether the challenge is solved.")]
    faults: int
    untouched: Annotated[bool, N_("Whether the player has yet to act or give an answer.")]
    findings: list[FindingJson]
    lesson: str
