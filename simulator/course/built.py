"""A lesson with the results of its runs, as JSON. Only the fields that end in `_html` are markup; all others are plain text."""

from typing import TypedDict


class BuiltControl(TypedDict):
    """`labels` and `tones` have an item for each value, and `start` is an index into them."""

    name: str
    label: str
    kind: str
    labels: list[str]
    tones: list[str]
    start: int


class BuiltChoice(TypedDict):
    """A possible answer."""

    key: str
    text: str
    feedback: str


class BuiltQuestion(TypedDict):
    """A question about the step's `start` run, which is hidden after `pause_ms` until the learner answers or skips."""

    text: str
    pause_ms: float
    choices: list[BuiltChoice]
    answer: str


class BuiltRun(TypedDict):
    """The run of one combination of control values. `facts` has the text of each placeholder in the step's prose."""

    scenario: dict[str, object]
    digest: str
    time: dict[str, float]
    description: str
    scenes: list[dict[str, object]]
    captions: list[dict[str, object]]
    outcome: dict[str, str]
    facts: dict[str, str]


class BuiltStep(TypedDict):
    """`runs` has every combination of the controls' values, with the last control changing fastest; `start` is an index into it."""

    key: str
    title: str
    before_html: str
    after_html: str
    controls: list[BuiltControl]
    question: BuiltQuestion | None
    start: int
    runs: list[BuiltRun]


class Introduction(TypedDict):
    """The fields of a lesson that need no run."""

    chapter: str
    language: str
    title: str
    lead_html: str
    minutes: int
    papers: list[dict[str, object]]


class BuiltLesson(Introduction):
    """All that a lesson's page shows."""

    steps: list[BuiltStep]
    playground: BuiltStep
