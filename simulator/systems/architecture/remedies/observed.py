"""The measurements from which remedies derive their values. They are of the user's diagram, and plain JSON."""

from typing import TypedDict


class ComponentLoad(TypedDict):
    """Of all its instances together, without a fault and as if nothing were overloaded. present: the mean number of calls in progress.

    surge: the highest factor by which a test multiplies its load or its service times.
    """

    calls_per_s: float
    busy_cores: float
    present: float
    surge: float


class Observed(TypedDict):
    """late_ms: from when a response is of no use. longest_ms: by link, a time that no call needs without a fault.

    held_s: by pooled link, the mean time for which a call holds a connection. user_rate_per_s: of a user of the most active clients.
    troubled: the components that a failed test hits or saturates, the most important first.
    spare_instances: how many more the diagram may have. detection_ms: its option, before any remedy changes it.
    """

    late_ms: float
    longest_ms: dict[str, float]
    held_s: dict[str, float]
    user_rate_per_s: float
    components: dict[str, ComponentLoad]
    troubled: list[str]
    spare_instances: int
    detection_ms: float
