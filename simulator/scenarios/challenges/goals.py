"""The kinds of goal that a challenge can set, as plain data. goal_checks.py checks them."""

from typing import Annotated, Literal

from pydantic import Field

from simulator.scenarios.content import Part

Model = Literal[
    "linearizable", "sequential", "causal", "read_your_writes", "monotonic_reads", "monotonic_writes", "writes_follow_reads", "convergence"
]
Key = Annotated[str, Field(max_length=80)]


class InvariantGoal(Part):
    """An invariant must be violated, or must hold. property: its key; "" means any invariant (all of them, if they must hold)."""

    kind: Literal["promise"]
    property: Key = ""
    broken: bool = True


class EventGoal(Part):
    """A coverage check of the system must be reached, or must not be."""

    kind: Literal["event"]
    property: Key
    happens: bool = True


class GaugeGoal(Part):
    """A gauge, such as the number of concurrent leaders, must reach `at_least` or never exceed `at_most`."""

    kind: Literal["gauge"]
    gauge: Key
    at_least: float | None = None
    at_most: float | None = None


class ConsistencyGoal(Part):
    """The client history must violate a consistency model, or must satisfy it."""

    kind: Literal["consistency"]
    model: Model
    broken: bool = True


class MeasureGoal(Part):
    """A metric of the summary, such as `latency_ms.p99`, must be within a bound.

    title: the metric's display name, if the system's `measures` do not give one.
    """

    kind: Literal["measure"]
    measure: Key
    title: Key = ""
    at_least: float | None = None
    at_most: float | None = None


class FailuresGoal(Part):
    """At most this fraction of the requests or client operations may be unsuccessful."""

    kind: Literal["failures"]
    at_most: float = Field(ge=0, le=1)


class ObjectiveGoal(Part):
    """The scenario's SLO must be met."""

    kind: Literal["objective"]


class ServersGoal(Part):
    """A cost limit: the maximum number of servers, including those added during the run."""

    kind: Literal["servers"]
    at_most: int = Field(ge=1)


class BugGoal(Part):
    """The player must identify the planted bug."""

    kind: Literal["bug"]


Goal = Annotated[
    InvariantGoal | EventGoal | GaugeGoal | ConsistencyGoal | MeasureGoal | FailuresGoal | ObjectiveGoal | ServersGoal | BugGoal,
    Field(discriminator="kind"),
]
