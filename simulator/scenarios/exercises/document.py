"""The page of an exercise. docs/guides/extend-the-course.md says how to add one."""

from typing import Literal, Self

from pydantic import Field, JsonValue, model_validator

from simulator.scenarios.content import Lines, Part, Sentences
from simulator.scenarios.course.document import Choice, Key


class Exchange(Part):
    """The bodies of a request and its reply, without `msg_id` and `in_reply_to`."""

    request: dict[str, JsonValue]
    reply: dict[str, JsonValue]
    meaning: Lines


class Benchmark(Part):
    """A further test with a setup and targets of its own."""

    title: Lines
    flags: str


class Credit(Part):
    """The source of the benchmarks' targets."""

    text: Lines
    url: str = Field(pattern=r"^https://\S+$")


class Diagnosis(Choice):
    """A possible cause of the failure. `code` is the part of the buggy node that it blames, and occurs there once."""

    code: str = Field(min_length=1)


class BugQuestion(Part):
    """A question about the planted bug."""

    ask: Lines
    choices: tuple[Diagnosis, ...] = Field(min_length=2, max_length=4)
    answer: Key
    explanation: Sentences

    @model_validator(mode="after")
    def _consistent(self) -> Self:
        keys = [choice.key for choice in self.choices]
        if len(set(keys)) < len(keys) or self.answer not in keys:
            raise ValueError("the choices need distinct keys, and the answer must be one of them")
        return self


class ExercisePage(Part):
    """What the course adds to a step of the kit. In texts, backticks mark code."""

    title: Lines
    idea: tuple[Sentences, ...] = Field(min_length=1)
    concepts: tuple[Key, ...] = Field(min_length=1)
    scenario: Key
    messages: tuple[Exchange, ...] = Field(min_length=1)
    service: Literal["seq-kv", "lin-kv"] | None = None
    task: Sentences
    requirement: Lines
    """What the workload's checker verifies."""
    targets: str
    """Flags that are added to those of the step."""
    benchmarks: tuple[Benchmark, ...] = ()
    credit: Credit | None = None
    question: BugQuestion
