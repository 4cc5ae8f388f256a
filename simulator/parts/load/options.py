"""Workload options: arrival process, request sources, service time distribution and network delay."""

from itertools import pairwise
from typing import Annotated, Any, Literal, Self

from pydantic import Field, field_validator, model_validator

from simulator.engine.words import N_
from simulator.parts.load.rate_curve import cumulated
from simulator.parts.options import CHOSEN, Option, not_below, quantity

POINTS_AT_MOST = 400
LONGEST_S = 90 * 86_400
KLEINROCK = "L. Kleinrock, Queueing Systems, volume 2, 1976, section 4.11 (closed systems)"

Point = Annotated[list[float], Field(min_length=2, max_length=2)]


def _rate(default: float, title: str) -> Any:
    return quantity(default, title, "1/s", ge=0.001, le=10_000_000)


def _mean_service(default: float = 10.0) -> Any:
    return quantity(
        default,
        N_("Mean service time"),
        "ms",
        ge=0.000_1,
        le=86_400_000,
        about=N_("Mean time to process one request on a server with a speed of 1, excluding queueing."),
    )


class Poisson(Option, title=N_("Poisson")):
    __doc__ = N_("Independent arrivals with exponential inter-arrival times: the standard model for many independent users.")

    law: Literal["poisson"] = "poisson"
    rate_per_s: float = _rate(800.0, N_("Rate"))


class Deterministic(Option, title=N_("Evenly spaced")):
    __doc__ = N_("Requests arrive at a fixed interval of 1 / rate seconds.")

    law: Literal["deterministic"] = "deterministic"
    rate_per_s: float = _rate(800.0, N_("Rate"))


class Bursty(Option, title=N_("Bursty")):
    __doc__ = N_("Poisson arrivals that switch between a low and a high rate (a two-state Markov-modulated Poisson process).")

    law: Literal["bursty"] = "bursty"
    low_rate_per_s: float = quantity(400.0, N_("Low rate"), "1/s", ge=0, le=10_000_000)
    high_rate_per_s: float = _rate(1600.0, N_("High rate"))
    low_mean_s: float = quantity(4.0, N_("Mean quiet period"), "s", ge=0.000_1, le=86_400)
    high_mean_s: float = quantity(1.0, N_("Mean burst duration"), "s", ge=0.000_1, le=86_400)

    _check_high_rate = not_below("high_rate_per_s", "low_rate_per_s", N_("The high rate must not be below the low rate."))


class RecordedArrivals(Option, title=N_("Recorded")):
    __doc__ = N_("Replays the arrival times of an imported recording exactly, unless you scale up its traffic.")

    law: Literal["recorded"] = "recorded"
    recording: str = Field(
        ...,
        title=N_("Recording"),
        pattern="^[0-9a-f]{16}$",
        description=N_("The key of an imported recording: 16 hexadecimal digits."),
        json_schema_extra={"unit": "", "source": "", "input": "recording"},
    )
    speed_up: float = quantity(
        1.0,
        N_("Speed-up"),
        ge=0.001,
        le=1000,
        about=N_("A value of 2 replays the recording in half the time; service times are unchanged."),
    )
    part: Literal["all", "peak_hour"] = quantity(
        "all",
        N_("Time range"),
        about=N_("Replay the whole recording, or only its busiest hour."),
        labels={"all": N_("Whole recording"), "peak_hour": N_("Peak hour")},
    )
    growth: float = quantity(
        1.0, N_("Traffic multiplier"), ge=0.01, le=100, about=N_("A value of 1.5 adds 50 % more requests, resampled from the recording.")
    )
    repeated: bool = quantity(False, N_("Loop"), about=N_("Restarts the recording when it ends, like a repeating daily cycle."))
    resampled: bool = quantity(
        False,
        N_("Resample the day"),
        about=N_(
            "Builds a different day of traffic for each seed by resampling blocks of the recording. "
            "Experiments always resample, regardless of this setting."
        ),
    )


class Curve(Option, title=N_("Custom curve")):
    __doc__ = N_("Poisson arrivals whose rate follows a curve that you draw, such as a daily cycle, a flash crowd or a ramp.")

    law: Literal["curve"] = "curve"
    points: list[Point] = Field(
        [[0, 200], [20, 200], [30, 900], [40, 200], [60, 200]],
        title=N_("Points"),
        min_length=1,
        max_length=POINTS_AT_MOST,
        description=N_("Pairs of [time in s, requests/s], sorted by time. The rate is constant before the first point and after the last."),
        json_schema_extra={"unit": "", "source": CHOSEN, "input": "curve"},
    )
    shape: Literal["linear", "steps"] = quantity(
        "linear", N_("Interpolation"), labels={"linear": N_("linear"), "steps": N_("step (hold until the next point)")}
    )
    repeat_s: float | None = quantity(
        None,
        N_("Repeat every"),
        "s",
        ge=0.001,
        le=LONGEST_S,
        about=N_("The curve restarts after this period, like a daily cycle. Empty: no repetition."),
    )

    @field_validator("points")
    @classmethod
    def _check_points(cls, points: list[list[float]]) -> list[list[float]]:
        for (before, _), (after, _) in pairwise(points):
            if after <= before:
                raise ValueError(N_("Each point must be later than the one before it."))
        if any(not 0 <= at_s <= LONGEST_S for at_s, _ in points):
            raise ValueError(N_("Each point's time must be between 0 and 7,776,000 s (90 days)."))
        if any(not 0 <= rate <= 10_000_000 for _, rate in points):
            raise ValueError(N_("The rate of a point must be from 0 to 10,000,000 requests/s."))
        return points

    @model_validator(mode="after")
    def _check_repeat(self) -> Self:
        if self.repeat_s is not None and self.points[-1][0] > self.repeat_s:
            raise ValueError(N_("The last point must lie within the repeat period."))
        if self.repeat_s is not None and cumulated(self)[2] <= 0.0:
            raise ValueError(N_("A repeating curve needs at least one rate above 0."))
        return self


CLOSED_RATE = N_("With closed-loop clients, the load is determined by the number of clients and their think time.")


class Closed(Option, title=N_("Closed-loop clients")):
    __doc__ = N_(
        "A fixed number of clients, each of which sends a request, waits for the response and pauses (the think time) before "
        "sending the next. Slow responses slow the clients down, so the queue length never exceeds the number of clients."
    )

    law: Literal["closed"] = "closed"
    clients: int = quantity(100, N_("Clients"), ge=1, le=100_000, source=KLEINROCK)
    think: Literal["exponential", "constant"] = quantity(
        "exponential", N_("Think time"), labels={"exponential": N_("Exponential"), "constant": N_("Constant")}
    )
    think_ms: float = quantity(
        1000.0,
        N_("Mean think time"),
        "ms",
        ge=0,
        le=86_400_000,
        about=N_("How long a client waits after a response, error or timeout before sending its next request."),
    )


class Exponential(Option, title=N_("Exponential")):
    __doc__ = N_("Memoryless service times; squared coefficient of variation 1.")

    law: Literal["exponential"] = "exponential"
    mean_ms: float = _mean_service()


class DeterministicService(Option, title=N_("Constant")):
    __doc__ = N_("Every request has the same service time.")

    law: Literal["deterministic"] = "deterministic"
    mean_ms: float = _mean_service()


class Erlang(Option, title=N_("Erlang")):
    __doc__ = N_(
        "The sum of several identical exponential stages. It varies less than an exponential distribution: the squared "
        "coefficient of variation is 1 divided by the number of stages."
    )

    law: Literal["erlang"] = "erlang"
    mean_ms: float = _mean_service()
    stages: int = quantity(4, N_("Stages"), ge=1, le=50)


class Hyperexponential(Option, title=N_("Hyperexponential")):
    __doc__ = N_("Many short requests and a few long ones: a mix of two exponential distributions, each contributing half of the work.")

    law: Literal["hyperexponential"] = "hyperexponential"
    mean_ms: float = _mean_service()
    scv: float = quantity(
        4.0,
        N_("Squared coefficient of variation"),
        ge=1,
        le=10_000,
        about=N_(
            "The variance divided by the square of the mean. An exponential distribution has 1; larger values "
            "mean more variable service times."
        ),
    )


class BoundedPareto(Option, title=N_("Bounded Pareto")):
    __doc__ = N_("A heavy-tailed distribution between a minimum and a maximum.")

    law: Literal["bounded_pareto"] = "bounded_pareto"
    minimum_ms: float = quantity(2.0, N_("Minimum"), "ms", ge=0.000_1, le=86_400_000)
    maximum_ms: float = quantity(2000.0, N_("Maximum"), "ms", ge=0.000_1, le=86_400_000)
    shape: float = quantity(
        1.2,
        N_("Shape"),
        ge=0.05,
        le=20,
        about=N_("Smaller values give a heavier tail."),
        source="M. Harchol-Balter, Performance Modeling and Design of Computer Systems, 2013",
    )

    _check_maximum = not_below("maximum_ms", "minimum_ms", N_("The maximum must be greater than the minimum."), may_equal=False)


class RecordedService(Option, title=N_("Recorded")):
    __doc__ = N_("Service times come from the same recording as the arrivals.")

    law: Literal["recorded"] = "recorded"


class NoDelay(Option, title=N_("None")):
    __doc__ = N_("Messages arrive instantly.")

    law: Literal["none"] = "none"


class ConstantDelay(Option, title=N_("Constant")):
    __doc__ = N_("Every message has the same delay.")

    law: Literal["constant"] = "constant"
    delay_ms: float = quantity(1.0, N_("Delay"), "ms", ge=0, le=3_600_000)


class UniformDelay(Option, title=N_("Uniform")):
    __doc__ = N_("The delay is uniformly distributed between two bounds. Messages can be reordered.")

    law: Literal["uniform"] = "uniform"
    minimum_ms: float = quantity(0.5, N_("Minimum"), "ms", ge=0, le=3_600_000)
    maximum_ms: float = quantity(1.5, N_("Maximum"), "ms", ge=0, le=3_600_000)

    _check_maximum = not_below("maximum_ms", "minimum_ms", N_("The maximum delay must not be below the minimum."))


class ExponentialDelay(Option, title=N_("Exponential")):
    __doc__ = N_("A minimum delay plus exponentially distributed jitter. Messages can be reordered.")

    law: Literal["exponential"] = "exponential"
    minimum_ms: float = quantity(0.5, N_("Minimum"), "ms", ge=0, le=3_600_000)
    mean_ms: float = quantity(0.5, N_("Mean jitter"), "ms", ge=0, le=3_600_000)


class Sources(Option, title=N_("Sources")):
    __doc__ = N_("The client addresses that requests come from. Affects hash-based strategies and sessions.")

    population: int = quantity(0, N_("Number of sources"), ge=0, le=1_000_000, about=N_("0: every request comes from a different source."))
    skew: float = quantity(
        0.0,
        N_("Skew"),
        when="population",
        ge=0.0,
        le=5.0,
        about=N_(
            "The Zipf exponent. At 0, all sources send at the same rate. At 1, the second source sends at half "
            "the rate of the first, the third at one third of that rate, and so on."
        ),
    )


class Attack(Option, title=N_("Attacks")):
    __doc__ = N_("Extra requests on top of the normal load, from separate sources.")

    name: str = Field("", title=N_("Name"), max_length=40, description=N_("Name"), json_schema_extra={"unit": "", "source": CHOSEN})
    start_s: float = quantity(20.0, N_("Start time"), "s", ge=0, le=LONGEST_S)
    length_s: float = quantity(10.0, N_("Duration"), "s", ge=0.001, le=LONGEST_S)
    rate_per_s: float = quantity(1000.0, N_("Rate"), "1/s", ge=0.001, le=10_000_000)
    sources: int = quantity(
        1,
        N_("Sources"),
        ge=1,
        le=1_000_000,
        about=N_("Use 1 for an attack from a single machine (DoS), or a large number for a botnet (DDoS)."),
    )
    demand: float = quantity(
        1.0, N_("Work multiplier"), ge=0.000_1, le=10_000, about=N_("Multiplies the sampled service time of each attack request.")
    )
    priority: int = quantity(
        0,
        N_("Priority"),
        ge=0,
        le=9,
        about=N_("Servers with a priority queue serve requests with a higher priority value first."),
        when="/servers.*.discipline=priority",
    )
    stream_s: float | None = quantity(
        None,
        N_("Stream duration"),
        "s",
        ge=0.001,
        le=LONGEST_S,
        omit_default=True,
        about=N_(
            "Each request opens a stream, such as a WebSocket or a slow upload. It holds a connection for this long, but no worker, and "
            "neither a timeout nor a crash ends it. Empty: ordinary requests."
        ),
    )
    fails: bool = quantity(
        False,
        N_("Broken URL"),
        omit_default=True,
        when="!stream_s",
        about=N_("On: every server answers these requests with HTTP 500 once it has processed them."),
    )


Arrivals = Annotated[Poisson | Deterministic | Bursty | RecordedArrivals | Curve | Closed, Field(discriminator="law")]
Service = Annotated[
    Exponential | DeterministicService | Erlang | Hyperexponential | BoundedPareto | RecordedService, Field(discriminator="law")
]
Delay = Annotated[NoDelay | ConstantDelay | UniformDelay | ExponentialDelay, Field(discriminator="law")]
