"""A lesson as its file states it, before any run. A `Template` may contain expressions and placeholders (scope.py)."""

from dataclasses import dataclass
from typing import Annotated, Literal

from pydantic import BeforeValidator, Field

from simulator.course.errors import Place
from simulator.scenarios.content import Part

PLAYGROUND = "playground"
CONDITION = "condition"
"""The place of a claim's condition, below that of its quotation. In a translated lesson, the two are in different files."""

KEY = r"[a-z0-9][a-z0-9-]{0,27}"
"""Short enough for a chapter's and a step's key to fit into a stored answer."""

Tone = Literal[
    "plain", "muted", "request", "response", "server", "queue", "ok", "unknown", "failed",
    "round_robin", "least_connections", "peak_ewma", "power_of_two", "random",
    "series-1", "series-2", "series-3", "series-4", "series-5",
]  # fmt: skip
Template = dict[str, object]
Scalar = bool | int | float | str
Key = Annotated[str, Field(pattern=f"^{KEY}$")]


def number_text(number: float) -> str:
    """With thousands separators, and at most three decimals or else two significant digits."""
    return f"{number:.2g}" if 0 < abs(number) < 0.001 else f"{number:,.3f}".rstrip("0").rstrip(".")


def _number_as_text(value: object) -> object:
    return number_text(value) if isinstance(value, int | float) and not isinstance(value, bool) else value


Text = Annotated[str, Field(max_length=600), BeforeValidator(_number_as_text)]


class Paper(Part):
    """A source. `note` says what to read in it, and how the lesson differs."""

    authors: Text
    title: Text
    year: int
    url: str = Field(pattern=r"^https?://\S+$")
    note: Text = ""


class Header(Part):
    """The front matter. `names` has the displayed names of nodes and other values; `scenarios` and `pictures` are for `from`."""

    format: Literal["distviz-lesson/1"]
    minutes: int = Field(default=10, ge=1, le=600)
    names: dict[str, Text] = {}
    scenarios: dict[str, Template] = {}
    pictures: dict[str, Template] = {}
    papers: list[Paper] = []


class Control(Part):
    """A control with discrete values. Expressions read the current one as `name`."""

    name: str = Field(pattern=r"^[a-z][a-z0-9_]*$")
    label: Text
    kind: Literal["slider", "switch", "choice"]
    values: list[Scalar] = Field(min_length=2, max_length=8)
    labels: list[Text] = []
    tones: list[Tone] = []
    unit: Text = ""
    start: Scalar | None = None

    @property
    def start_index(self) -> int:
        """The position of the value that is shown first."""
        return 0 if self.start is None else self.values.index(self.start)


class Choice(Part):
    """A possible answer, which is right in a run if `when` holds. A learner who picks it reads `feedback`."""

    key: Key
    text: Text
    when: str
    feedback: Text = ""


class Question(Part):
    """A prediction about the run of the control's `start`. `answers` has the right choice for each value, or null if none is."""

    text: Text
    pause_ms: int | float | str
    choices: list[Choice] = Field(min_length=2, max_length=4)
    answers: list[Key | None]


class Figure(Part):
    """A `figure` block."""

    scenario: Template
    controls: list[Control] = Field(min_length=1, max_length=4)
    facts: Template = {}
    time: Template = {}
    pictures: list[Template] = Field(min_length=1, max_length=2)
    description: Text
    captions: list[Template] = []
    outcomes: list[Template] = Field(min_length=1)
    question: Question | None = None
    claims: dict[str, str] = {}


@dataclass(frozen=True, slots=True)
class Prose:
    """Markdown that starts at `line` of `file`."""

    text: str
    file: str
    line: int


@dataclass(frozen=True, slots=True)
class Step:
    """A step or the playground. If it has a question, `after` stays hidden until that is answered or skipped."""

    key: str
    title: str
    before: Prose
    figure: Figure
    place: Place
    after: Prose

    @property
    def answer(self) -> str | None:
        """The key of the right choice; None without a question."""
        question = self.figure.question
        return question.answers[self.figure.controls[0].start_index] if question else None


@dataclass(frozen=True, slots=True)
class Lesson:
    """A parsed file. `digest` changes with its text. If it is a translation, that of its `original_file` counts too."""

    chapter: str
    language: str
    digest: str
    title: str
    lead: Prose
    header: Header
    place: Place
    steps: tuple[Step, ...]
    playground: Step
    original_file: str = ""

    def __hash__(self) -> int:
        return hash(self.digest)

    @property
    def sections(self) -> tuple[Step, ...]:
        """The steps, and then the playground."""
        return (*self.steps, self.playground)
