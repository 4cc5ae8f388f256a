"""The options of an endpoint's steps: work, pauses, sequential and parallel calls, sagas, and write-and-publish."""

from __future__ import annotations

from typing import Annotated, Literal

from pydantic import Field

from simulator.engine.words import N_
from simulator.parts.load.options import Exponential
from simulator.parts.options import Option, quantity
from simulator.systems.architecture.options.empirical import MAX_TEXT_LENGTH, Counts, Time, first_sample, numbers

MAX_STEPS, MAX_BRANCHES = 40, 16


class Work(Option, title=N_("Work")):
    __doc__ = N_("Occupies one CPU core of the instance for the given time.")

    do: Literal["work"] = "work"
    time: Time = quantity(Exponential(mean_ms=1.0), N_("Time"))


class Pause(Option, title=N_("Pause")):
    __doc__ = N_("Waits for the given time without occupying a CPU core.")

    do: Literal["pause"] = "pause"
    time: Time = quantity(Exponential(mean_ms=1.0), N_("Time"))


class Call(Option, title=N_("Call")):
    __doc__ = N_("Calls another component and waits for the response.")

    do: Literal["call"] = "call"
    part: str = quantity("", N_("Component"), max_length=40)
    endpoint: str = quantity("", N_("Endpoint"), max_length=80, about=N_("Empty: the first endpoint."))
    share: float = quantity(1.0, N_("Probability"), ge=0, le=1, about=N_("Probability that the call is made."))
    times: int = quantity(1, N_("Repeat count"), ge=1, le=1000, about=N_("Number of sequential calls, for example one per item."))
    needed: bool = quantity(
        True, N_("Required"), about=N_("If this call fails, the caller fails too. Off: the caller continues without the response.")
    )
    cache: str = quantity(
        "",
        N_("Cache-aside"),
        max_length=40,
        only_set=True,
        about=N_(
            "A cache without a backend. A read looks there first, and fills it after a miss. A write invalidates the entry. "
            "Empty: no cache."
        ),
    )
    wait: bool = quantity(
        True,
        N_("Wait for the response"),
        omit_default=True,
        about=N_("Off: the call is asynchronous (fire and forget). The caller continues at once, and a failure is ignored."),
    )
    held_steps: int = quantity(
        0,
        N_("Steps in the same transaction"),
        ge=0,
        le=MAX_STEPS,
        when="wait & !cache",
        omit_default=True,
        about=N_("With a connection pool, the connection stays in use for this many following steps, and their calls on this link use it."),
    )
    counts: Counts = quantity(
        "",
        N_("Calls per sample"),
        max_length=MAX_TEXT_LENGTH,
        only_set=True,
        about=N_("For each of the caller's samples, the number of calls, separated by spaces. It multiplies the repeat count."),
    )
    first_sample: int = first_sample()

    @property
    def mean_times(self) -> float:
        """The mean number of repetitions."""
        counts = numbers(self.counts) or [1.0]
        return self.times * sum(counts) / len(counts)


class Together(Option, title=N_("Parallel")):
    __doc__ = N_("Runs several branches in parallel. The next step waits for all of them.")

    do: Literal["together"] = "together"
    branches: list[list[Step]] = quantity([], N_("Branches"), max_length=MAX_BRANCHES)


class Part(Option, title=N_("Saga step")):
    __doc__ = N_("A call and its compensating call.")

    part: str = quantity("", N_("Component"), max_length=40)
    endpoint: str = quantity("", N_("Endpoint"), max_length=80, about=N_("Empty: the first endpoint."))
    undo: str = quantity(
        "",
        N_("Compensation"),
        max_length=80,
        about=N_("The endpoint of the same component that reverses this step. Empty: no compensation."),
    )


class Saga(Option, title=N_("Saga")):
    __doc__ = N_(
        "An all-or-nothing sequence of calls. If a call fails, the earlier calls are compensated, and each compensation is "
        "retried until it succeeds. Intermediate states are visible to other requests."
    )

    do: Literal["saga"] = "saga"
    steps: list[Part] = quantity([], N_("Steps"), max_length=10)


class Publish(Option, title=N_("Write and publish")):
    __doc__ = N_("Writes a row to a database and publishes a message to a queue. Eventually both must happen, or neither.")

    do: Literal["publish"] = "publish"
    part: str = quantity("", N_("Database"), max_length=40)
    queue: str = quantity("", N_("Queue"), max_length=40)
    way: Literal["write_first", "publish_first", "outbox"] = quantity(
        "write_first",
        N_("Pattern"),
        source="C. Richardson, Microservices Patterns, 2018, 3.3.7",
        labels={"write_first": N_("Write, then publish"), "publish_first": N_("Publish, then write"), "outbox": N_("Outbox")},
        about=N_(
            "With a transactional outbox, the database stores the message in the same transaction as the row. The message is then sent "
            "to the queue and retried until it is acknowledged."
        ),
    )
    within_s: float = quantity(
        5.0,
        N_("Grace period"),
        "s",
        ge=0.001,
        le=86_400,
        about=N_("Consistency is checked once the system has been healthy for this long."),
    )


Step = Annotated[Work | Pause | Call | Together | Saga | Publish, Field(discriminator="do")]
Steps = list[Step]
Together.model_rebuild()
