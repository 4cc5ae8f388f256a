"""The options of a serverless function."""

from typing import Literal

from pydantic import ValidationInfo, field_validator

from simulator.engine.words import N_
from simulator.parts.load.options import DeterministicService, Service
from simulator.parts.options import Option, quantity
from simulator.systems.architecture.options.common_options import guessed_option, name_option
from simulator.systems.architecture.options.steps import MAX_STEPS, Steps

LAMBDA = "AWS Lambda Developer Guide"


class FunctionPart(Option, title=N_("Function")):
    __doc__ = N_(
        "A serverless function: each invocation reuses an idle execution environment or waits for a new one to start (a cold start)."
    )

    kind: Literal["function"] = "function"
    name: str = name_option("function")
    steps: Steps = quantity([], N_("Steps"), max_length=MAX_STEPS, about=N_("An endpoint with no steps responds immediately."))
    start: Service = quantity(DeterministicService(mean_ms=250.0), N_("Cold start time"))
    keep_alive_s: float = quantity(
        600.0,
        N_("Keep-alive time"),
        "s",
        ge=0,
        le=86_400,
        about=N_("Idle timeout: an execution environment is shut down after being idle for this long."),
    )
    each_thing: bool = quantity(
        False,
        N_("One function per key"),
        only_set=True,
        about=N_(
            "Models a separate function for each key. Each function has its own execution environments, but all of them share the same "
            "limits."
        ),
    )
    learns: bool = quantity(
        False,
        N_("Adaptive keep-alive"),
        only_set=True,
        source="M. Shahrad et al., USENIX ATC 2020",
        about=N_(
            "Uses a histogram of the function's idle times, instead of a fixed keep-alive time, to decide when to shut down and pre-warm "
            "execution environments."
        ),
    )
    concurrency: int | None = quantity(
        None,
        N_("Concurrency per environment"),
        ge=1,
        le=1000,
        only_set=True,
        about=N_(
            "Number of invocations that one execution environment handles concurrently. Invocations that arrive during its cold start wait "
            "until it is ready. Empty: 1."
        ),
    )
    first: Literal["latest", "youngest"] = quantity(
        "latest", N_("Environment reuse order"), labels={"latest": N_("Most recently used"), "youngest": N_("Most recently started")}
    )
    limit: int = quantity(
        1000,
        N_("Concurrency limit"),
        ge=1,
        le=100_000,
        source=f"{LAMBDA}, scaling behavior",
        about=N_(
            "Maximum number of busy execution environments. If each handles one invocation at a time, this is also the limit on concurrent "
            "invocations."
        ),
    )
    reserved: int | None = quantity(
        None,
        N_("Reserved concurrency"),
        ge=1,
        le=100_000,
        only_set=True,
        source=f"{LAMBDA}, concurrency",
        about=N_(
            "The part of the account concurrency limit that is reserved for this function. It also caps the function's concurrency. Empty: "
            "the function uses the shared, unreserved pool."
        ),
    )
    wait_s: float | None = quantity(
        None,
        N_("Queue timeout"),
        "s",
        ge=0.001,
        le=86_400,
        only_set=True,
        about=N_(
            "How long an invocation may wait for an execution environment before being throttled. Empty: invocations are throttled instead "
            "of waiting."
        ),
    )
    rate_per_s: float | None = quantity(
        None,
        N_("Rate limit"),
        "1/s",
        ge=0.001,
        le=10_000_000,
        only_set=True,
        about=N_("Calls over the limit are rejected. Empty: unlimited."),
    )
    timeout_s: float | None = quantity(
        None,
        N_("Timeout"),
        "s",
        ge=0.001,
        le=86_400,
        only_set=True,
        about=N_(
            "An invocation that runs longer than this is aborted. "
            "Its execution environment is shut down unless other invocations are using it. Empty: no timeout."
        ),
    )
    start_timeout_s: float | None = quantity(
        None,
        N_("Init timeout"),
        "s",
        ge=0.001,
        le=86_400,
        only_set=True,
        about=N_(
            "A cold start that takes longer than this is retried, and the retry counts towards the invocation's duration. "
            "Empty: no timeout."
        ),
    )
    burst: int = quantity(1000, N_("Scaling burst"), ge=1, le=100_000, source=f"{LAMBDA}, scaling behavior")
    growth_per_s: float = quantity(
        100.0,
        N_("Scaling rate"),
        "1/s",
        ge=0,
        le=100_000,
        source=f"{LAMBDA}, scaling behavior",
        about=N_("Number of new execution environments that may start per second once the scaling burst is used up."),
    )
    provisioned: int = quantity(
        0,
        N_("Provisioned concurrency"),
        ge=0,
        le=100_000,
        about=N_("Number of execution environments that are initialised in advance and never shut down."),
    )
    aim_share: float | None = quantity(
        None,
        N_("Target utilisation"),
        ge=0.01,
        le=1,
        only_set=True,
        about=N_(
            "Pre-warms enough execution environments to keep utilisation at this level, based on the load in the last minute. Empty: "
            "environments start only on demand."
        ),
    )
    memory_gb: float = quantity(0.5, N_("Memory"), "GB", ge=0.001, le=1000)
    price_per_million: float = quantity(0.2, N_("Price per million invocations"), ge=0, le=1_000_000, source=f"{LAMBDA}, pricing, US East")
    price_gb_s: float = quantity(0.0000166667, N_("Price per GB-second"), ge=0, le=1000, source=f"{LAMBDA}, pricing, US East")
    price_ready_gb_s: float = quantity(
        0.0000041667,
        N_("Provisioned concurrency price per GB-second"),
        when="provisioned",
        ge=0,
        le=1000,
        source=f"{LAMBDA}, pricing, US East",
        about=N_("Charged whether the environment is busy or idle."),
    )
    price_ready_busy_gb_s: float = quantity(
        0.0000097222,
        N_("Duration price per GB-second (provisioned)"),
        when="provisioned",
        ge=0,
        le=1000,
        source=f"{LAMBDA}, pricing, US East",
        about=N_("An additional charge while a provisioned environment is busy."),
    )
    guessed: list[str] = guessed_option()

    @field_validator("aim_share")
    @classmethod
    def _check_no_other_scaling_policy(cls, share: float | None, info: ValidationInfo) -> float | None:
        if share and (info.data.get("each_thing") or info.data.get("learns")):
            raise ValueError(N_("Target utilisation cannot be combined with “One function per key” or “Adaptive keep-alive”."))
        return share
