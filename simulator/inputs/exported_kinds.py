"""The routes and methods of a recording in an exported run: the key `kinds` beside the column `kind`."""

from typing import Annotated

from pydantic import BaseModel, Field

from simulator.engine.words import N_
from simulator.scenarios.checked import checked, tidied
from simulator.scenarios.mistake import Mistake, Phrase
from simulator.scenarios.recordings.columns import Column
from simulator.scenarios.recordings.kinds import RequestKind
from simulator.scenarios.recordings.recording import Recording


class _Kind(BaseModel):
    position: Annotated[int, Field(ge=0, le=10**6)] | None = None
    method: str = Field("", pattern=r"^[A-Z]*$", max_length=20)


class _Kinds(BaseModel):
    kinds: list[_Kind]


def exported_kinds(recording: Recording) -> dict[str, object]:
    """{"kinds": ...}, or nothing if there are none."""
    return {"kinds": [kind._asdict() for kind in recording.kinds]} if recording.kinds else {}


def read_kinds(raw: object, column: Column, field: str) -> tuple[RequestKind, ...]:
    """The kinds in untrusted JSON, which `column` refers to. Raises Mistake below `field`, that of the recording."""
    kinds = checked(_Kinds, tidied({"kinds": raw}, field, 3), field).kinds
    if column.max() >= len(kinds):
        raise Mistake(f"{field}.kinds", Phrase(N_("{field} must list every kind that the requests use."), field=f"{field}.kinds"))
    return tuple(RequestKind(kind.position, kind.method) for kind in kinds)
