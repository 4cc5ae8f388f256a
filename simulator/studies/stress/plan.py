"""What is decided before a stress test runs. Each subject adds its details."""

from typing import Generic, Literal, TypedDict, TypeVar

from pydantic import JsonValue

DetailsT = TypeVar("DetailsT")


class PlanOf(TypedDict, Generic[DetailsT]):
    """What is decided before anything runs. It is stored as JSON, without texts. With the scenario, it fixes every number.

    request: the StressRequest, as given. runs, requests: how many to expect in all. details: the subject's own.
    """

    subject: Literal["strategies", "components", "pools"]
    request: dict[str, JsonValue]
    runs: int
    requests: float
    details: DetailsT


Plan = PlanOf[object]
"""A plan of any subject. A runner only stores the details, and hands them back to that subject."""
