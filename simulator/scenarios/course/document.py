"""The documents of the course. docs/guides/extend-the-course.md says how to add one."""

from typing import Annotated, Self

from pydantic import Field, model_validator

from simulator.engine.clock import MAX_NS
from simulator.scenarios.content import Lane, Line, Lines, Part, Sentences

Key = Annotated[str, Field(pattern=r"^[a-z0-9]+(-[a-z0-9]+)*$", max_length=60)]
Instant = Annotated[int, Field(ge=0, le=MAX_NS)]


class Choice(Part):
    """A possible answer to a question."""

    key: Key
    label: Lines


class MultipleChoice(Part):
    """A question with one right answer."""

    ask: Lines
    choices: tuple[Choice, ...] = Field(min_length=2, max_length=4)
    answer: Key
    explanation: Sentences

    @model_validator(mode="after")
    def _check_answer(self) -> Self:
        keys = [choice.key for choice in self.choices]
        if len(set(keys)) < len(keys) or self.answer not in keys:
            raise ValueError("the choices need distinct keys, and the answer must be one of them")
        return self


class Question(MultipleChoice):
    """A prediction about a run. The picture plays from `from_ns` to `pause_ns`, and on to `until_ns` once the learner has chosen."""

    scenario: Key
    lanes: tuple[int | Lane, ...] = Field(default=(), max_length=2)
    """Indices into the scenario's `compare`, or lanes of the question's own. Without any, the scenario runs as it is."""
    caption: Lines
    """Describes the setup without giving away the outcome."""
    from_ns: Instant
    pause_ns: Instant
    until_ns: Instant
    context: Sentences

    def resolved_lanes(self, compare: list[Lane] | None) -> list[Lane]:
        """The lanes, with each index replaced by that lane of the scenario's `compare`."""
        return [lane if isinstance(lane, Lane) else (compare or [])[lane] for lane in self.lanes]

    @model_validator(mode="after")
    def _check_times(self) -> Self:
        if not self.from_ns <= self.pause_ns < self.until_ns:
            raise ValueError("from_ns <= pause_ns < until_ns must hold")
        return self


class Paper(Part):
    """A publication. The first one on a page introduced the concept."""

    title: Line
    authors: Line
    year: int = Field(ge=1900, le=2100)
    url: str = Field(default="", pattern=r"^(https://\S+)?$")


class ConceptPage(Part):
    """What the course adds to a concept's glossary entry."""

    question: Question
    scenarios: tuple[Key, ...] = Field(min_length=1, max_length=4)
    challenge: Key
    related: tuple[Key, ...] = Field(min_length=2, max_length=6)
    reading: tuple[Paper, ...] = Field(min_length=1, max_length=3)


class Chapter(Part):
    """A chapter. Concepts in its folder that it does not list are optional reading.

    A chapter without a challenge lists exercises (scenarios/exercises) in place of concepts.
    """

    title: Lines
    goal: Sentences
    concepts: tuple[Key, ...] = Field(min_length=1)
    challenge: Key | None = None
