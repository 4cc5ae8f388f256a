"""What is decided before the search runs. Each subject adds its details."""

from typing import Generic, Literal, TypedDict, TypeVar

from pydantic import JsonValue

DetailsT = TypeVar("DetailsT")


class PlanOf(TypedDict, Generic[DetailsT]):
    """What is decided before anything runs. With the scenario, it fixes every number.

    request: the FixRequest, as given. runs, requests: how many to expect in all. seeds: those of each phase. details: the subject's own.
    """

    subject: Literal["balancer", "diagram", "pools"]
    request: dict[str, JsonValue]
    runs: int
    requests: float
    seeds: dict[str, list[int]]
    details: DetailsT


Plan = PlanOf[object]
"""A plan of any subject. The search and its schedulers only hand the details back to that subject."""
