"""The JSON representations of challenges and verdicts. Texts are in the active language."""

from typing import TypedDict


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
    value: object


class AnswerJson(TypedDict):
    """A planted bug that a player may name as the missing rule."""

    key: str
    sentence: str


class ChallengeJson(TypedDict):
    """A challenge as players see it. `level` is 1 to 3, `goals` are sentences, and `actions` are the titles of the allowed actions."""

    key: str
    title: str
    text: str
    hints: list[str]
    level: int
    system: str
    system_title: str
    goals: list[str]
    actions: list[str]
    faults: int
    until_s: float | None
    options: list[OptionJson]
    answers: list[AnswerJson]
    builtin: bool
    mine: bool


class FindingJson(TypedDict):
    """The result for one goal or rule. `about` is "goal" or "rule"."""

    about: str
    met: bool
    sentence: str


class VerdictJson(TypedDict):
    """The result of checking a run. `lesson` is empty unless the challenge is solved."""

    met: bool
    faults: int
    untouched: bool
    findings: list[FindingJson]
    lesson: str
