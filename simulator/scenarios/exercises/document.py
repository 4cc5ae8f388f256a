"""The page of an exercise. docs/guides/extend-the-course.md says how to add one."""

from typing import Literal

from pydantic import Field, JsonValue

from simulator.scenarios.content import Lines, Part, Sentences
from simulator.scenarios.course.document import Choice, Key, MultipleChoice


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


class BugQuestion(MultipleChoice):
    """A question about the planted bug."""

    choices: tuple[Diagnosis, ...] = Field(min_length=2, max_length=4)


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
