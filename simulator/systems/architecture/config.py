"""The options of an architecture: components, links, zones, atomicity requirements, threats and planted bugs."""

from typing import Literal

from pydantic import Field, ValidationInfo, field_validator

from simulator.engine.words import N_
from simulator.parts.balancing.choice import has_strategy
from simulator.parts.load.options import Exponential
from simulator.parts.options import CHOSEN, NemesisOptions, Option, quantity
from simulator.systems.architecture.options.common_options import MAX_INSTANCES
from simulator.systems.architecture.options.diagram import (
    MAX_COMPONENTS,
    MAX_USERS,
    BalancerPart,
    Clients,
    Drawn,
    Endpoint,
    FunctionPart,
    Link,
    ServicePart,
    StorePart,
    instance_count,
)
from simulator.systems.architecture.options.function_options import LAMBDA
from simulator.systems.architecture.options.steps import Call, Work
from simulator.systems.architecture.options.threats import Threats, check_threats, is_default
from simulator.systems.architecture.options.validation import check_calls, check_links, check_names, check_pools, check_total

BUGS = {
    "fresh_timeouts": N_(
        "Deadlines are not propagated: each hop uses its own timeout, regardless of how much of the client timeout is left."
    ),
    "undoes_once": N_("A saga attempts each compensation only once instead of retrying until it succeeds."),
    "forgets_what_it_did": N_("A service does not deduplicate requests, so a repeated request is executed twice."),
    "saves_up_growth": N_("A function's unused scaling quota accumulates without limit, so it can later scale out faster than allowed."),
    "marks_before_it_sends": N_("The outbox relay marks a message as sent before sending it."),
    "believes_all": N_("Signatures, replica responses and token expiry are checked, but the results are ignored."),
    "takes_any_cookie": N_("A gateway accepts any SYN cookie without validating it."),
    "one_limit_for_all": N_("A gateway treats the proxy's IP address as the address of every client."),
    "refuses_after_work": N_("A gateway checks its rate limit only after processing the request."),
    "crowds_environments": N_("An execution environment accepts one more invocation than its concurrency limit allows."),
    "lends_what_is_reserved": N_("A function's reserved concurrency is lent to other functions."),
    "overlooks_slow_starts": N_("The time spent retrying a cold start is not counted towards the function's timeout."),
    "mixes_tenants": N_(
        "An idle execution environment can be reused by a different function, which then sees the previous function's global state."
    ),
    "forgets_events": N_("A queue loses accepted messages when it crashes."),
    "keeps_what_was_written": N_("A cache keeps serving the stale value after a write passes through it."),
}


class Zones(Option, title=N_("Zones")):
    __doc__ = N_("Availability zones: data centres, or isolated sections of a data centre.")

    count: int = quantity(1, N_("Count"), ge=1, le=16)
    cross_ms: float = quantity(
        0.0, N_("Extra cross-zone delay"), "ms", ge=0, le=3_600_000, about=N_("Applies in each direction."), when="count>1"
    )


class Agreement(Option, title=N_("Atomic groups (sagas)")):
    __doc__ = N_("Groups of side effects that must be atomic: for each request, eventually either all of them take effect or none does.")

    deeds: list[str] = quantity([], N_("Side effects"), min_length=2, max_length=10)
    within_s: float = quantity(
        10.0,
        N_("Grace period"),
        "s",
        ge=0.001,
        le=86_400,
        about=N_("Consistency is checked once the system has been healthy for this long."),
    )


def _shop() -> list[ServicePart | Clients | StorePart]:
    work, read = Work(time=Exponential(mean_ms=2.0)), Call(part="store", endpoint="read")
    return [Clients(), ServicePart(name="shop", instances=2, endpoints=[Endpoint(steps=[work, read])]), StorePart()]


class Config(Option, title=N_("Architecture")):
    __doc__ = N_("Services, caches, queues and databases that call each other.")

    parts: list[Drawn] = Field(
        _shop(),
        title=N_("Components"),
        description=N_("Components"),
        min_length=1,
        max_length=MAX_COMPONENTS,
        validate_default=True,
        json_schema_extra={"unit": "", "source": CHOSEN, "input": "drawing", "draws": ["links"]},
    )
    links: list[Link] = quantity([], N_("Links"), max_length=1000, about=N_("Links with non-default settings."))
    zones: Zones = quantity(Zones(), N_("Zones"))
    detection_ms: float = quantity(
        500.0,
        N_("Detection time"),
        "ms",
        ge=0,
        le=3_600_000,
        about=N_("How long callers take to detect that an instance has crashed or restarted and to update their routing."),
    )
    finishes_late_work: bool = quantity(
        False,
        N_("Continue work after the deadline"),
        only_set=True,
        about=N_(
            "Work in progress continues after the client's deadline expires, as in code that never checks for cancellation. Off: the work "
            "is cancelled at the deadline."
        ),
    )
    agreements: list[Agreement] = quantity([], N_("Atomic groups (sagas)"), max_length=10)
    threats: Threats = quantity(Threats(), N_("Threats"), exclude_if=is_default)
    functions_at_work: int | None = quantity(
        None,
        N_("Account concurrency limit"),
        when="parts.*.kind=function",
        ge=1,
        le=1_000_000,
        only_set=True,
        source=f"{LAMBDA}, quotas: 1,000",
        about=N_("Maximum number of busy execution environments across all functions. Empty: only the per-function limits apply."),
    )
    nemesis: NemesisOptions = Field(
        NemesisOptions(),  # type: ignore[call-arg]
        title=N_("Nemesis"),
        description=N_("Injects random faults while the system runs and repairs each one after a while."),
    )
    faulty: Literal[
        "none",
        "fresh_timeouts",
        "undoes_once",
        "forgets_what_it_did",
        "saves_up_growth",
        "crowds_environments",
        "lends_what_is_reserved",
        "overlooks_slow_starts",
        "mixes_tenants",
        "forgets_events",
        "keeps_what_was_written",
        "marks_before_it_sends",
        "believes_all",
        "takes_any_cookie",
        "one_limit_for_all",
        "refuses_after_work",
    ] = quantity(
        "none", N_("Planted bug"), about=N_("Removes one rule from the implementation, so you can see which invariant is violated.")
    )

    @property
    def clients(self) -> list[Clients]:
        """The client components, in the order of the kernel's `clients`."""
        return [part for part in self.parts if part.kind == "clients"]

    @property
    def functions(self) -> list[FunctionPart]:
        """The function components, in the order of the kernel's `pools`."""
        return [part for part in self.parts if part.kind == "function"]

    @property
    def instance_roles(self) -> dict[str, str]:
        """The id of each instance with the name of its component, in the order of the kernel's `nodes`."""
        return {f"{part.name}-{number}": part.name for part in self.parts for number in range(instance_count(part))}

    @field_validator("parts")
    @classmethod
    def _check_components(cls, parts: list[Drawn]) -> list[Drawn]:
        check_names(parts)
        check_calls(parts)
        check_total(
            parts,
            "instances",
            [instance_count(part) for part in parts],
            MAX_INSTANCES,
            N_("The total number of instances must not exceed {limit}. Reduce those of “{name}”."),
        )
        check_total(
            parts,
            "people",
            [part.people if part.kind == "clients" else 0 for part in parts],
            MAX_USERS,
            N_("The total number of users must not exceed {limit}. Reduce those of “{name}”."),
        )
        return parts

    @field_validator("functions_at_work")
    @classmethod
    def _check_reservations(cls, limit: int | None, info: ValidationInfo) -> int | None:
        reserved = sum(part.reserved or 0 for part in info.data.get("parts", []) if part.kind == "function")
        if limit is not None and reserved > limit:
            raise ValueError(N_("Total reserved concurrency exceeds the account concurrency limit."))
        return limit

    @field_validator("links")
    @classmethod
    def _check_link_ends(cls, links: list[Link], info: ValidationInfo) -> list[Link]:
        if "parts" in info.data:
            check_links(links, {part.name for part in info.data["parts"]})
            check_pools(links, info.data["parts"])
        return links

    @field_validator("threats")
    @classmethod
    def _check_threat_targets(cls, threats: Threats, info: ValidationInfo) -> Threats:
        if "parts" in info.data:
            check_threats(threats, info.data["parts"])
        return threats


for _option in (BalancerPart, Config):
    has_strategy(_option)
