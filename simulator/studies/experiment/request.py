"""What a user can choose in an experiment."""

from typing import Annotated, Literal

from pydantic import Field

from simulator.scenarios.content import Line, Part
from simulator.scenarios.document import MAX_SEED

AXES_AT_MOST = 4


class AxisWanted(Part):
    """One axis as it is asked for."""

    path: Line
    values: list[object] = Field(min_length=1, max_length=1000)


class SizingWanted(Part):
    """The smallest number at path `servers`, from low to high, with which a share `percentile` of all requests is answered
    within `below_ms` and at most `failure_share` not at all, `lost` servers being down all the time. What is not said of this is
    as in the Scenario's objective. Where the path is that of a load, the largest one is looked for, and `largest` says so."""

    servers: Line = "servers.0.count"
    low: int = Field(1, ge=1, le=100_000)
    high: int = Field(64, ge=1, le=100_000)
    percentile: Annotated[float, Field(gt=0, lt=1)] | None = None
    below_ms: Annotated[float, Field(gt=0, le=86_400_000)] | None = None
    failure_share: Annotated[float, Field(ge=0, lt=1)] | None = None
    lost: int = Field(0, ge=0, le=1000)
    largest: bool | None = None


class Wanted(Part):
    """An Experiment as it is asked for."""

    kind: Literal["grid", "sizing"] = "grid"
    axes: list[AxisWanted] = Field(default_factory=list, max_length=AXES_AT_MOST)
    seeds: Annotated[int, Field(ge=2, le=1000)] | None = None
    first_seed: int = Field(1, ge=0, le=MAX_SEED)
    warm_up_s: Annotated[float, Field(ge=0)] | None = None
    sizing: SizingWanted | None = None
