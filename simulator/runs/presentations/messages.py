"""Messages from a teacher's stage: its runs, clock and selection. They are validated because other browsers display them."""

from typing import Annotated, Literal, TypedDict
from uuid import UUID

from pydantic import BaseModel, ConfigDict, Field, FiniteFloat

from simulator.engine.clock import MAX_NS
from simulator.scenarios.checked import checked, loaded

Name = Annotated[str, Field(max_length=200)]
Time = Annotated[FiniteFloat, Field(ge=0, le=MAX_NS)]
Pace = Annotated[FiniteFloat, Field(gt=0)]
Selection = Annotated[
    dict[Annotated[str, Field(max_length=20)], Name | FiniteFloat | Annotated[list[Name], Field(max_length=100)] | None],
    Field(max_length=10),
]
"""An item on the stage, as the browser identifies it: {"node": "n2"}, {"message": 17, "t_ns": 4210000000, "lane": 0}."""


class StageState(BaseModel):
    """The state of the teacher's stage at one instant."""

    model_config = ConfigDict(extra="forbid")

    runs: Annotated[list[UUID], Field(min_length=1, max_length=4)]
    comparison: UUID | None = None
    t_ns: Time
    said_ms: FiniteFloat
    """The teacher's clock at that instant. It is only compared with other readings of the same clock."""
    playing: bool
    speed: Literal["auto", "max"] | Pace
    stretches: Annotated[list[tuple[Time, Pace]], Field(max_length=64)] = []
    """The upcoming schedule of the speed "auto": pairs of an end in simulated ns and simulated seconds per real second."""
    tab: Annotated[str, Field(max_length=40)] = "topology"
    selection: Selection | None = None
    why: Selection | None = None


class StoredStage(TypedDict):
    """The fields of a stored StageState that the server reads. Followers get all of them."""

    runs: list[str]
    comparison: str | None
    t_ns: float


class Lead(BaseModel):
    """An update from the teacher's stage. An empty `lesson` starts a new lesson."""

    model_config = ConfigDict(extra="forbid")

    do: Literal["lead"] = "lead"
    lesson: Annotated[str, Field(max_length=20)] = ""
    key: Annotated[str, Field(max_length=64)] = ""
    window: Annotated[str, Field(min_length=1, max_length=64)]
    """Identifies the teacher's browser window. Only one window leads at a time."""
    take: bool = False
    number: Annotated[int, Field(ge=0, le=2**53)]
    """Incremented whenever the view changes or the clock deviates from its announced course."""
    shown: StageState
    tag: Annotated[str, Field(max_length=100)] = ""


def parse_lead(update: dict[str, object]) -> Lead:
    """Validate a message. Raises Mistake for an invalid field."""
    return checked(Lead, loaded(update))
