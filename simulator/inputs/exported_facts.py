"""What a log shows about its site, in an exported run: the optional key `facts` beside a recording's columns."""

from dataclasses import replace
from typing import Annotated

from pydantic import BaseModel, Field

from simulator.engine.words import N_
from simulator.scenarios.checked import checked, tidied
from simulator.scenarios.mistake import Mistake, Phrase
from simulator.scenarios.recordings.recording import Recording

PUBLIC_FACTS = ("upgrades", "event_streams", "is_sampled", "is_mixed")
"""Those that the warnings on a log already show to everyone who may see a run of it."""

_Count = Annotated[int, Field(ge=0, le=10**12)]


class _Facts(BaseModel):
    """Unknown keys are dropped, so that later releases can add some."""

    non_idempotent_share: float = Field(0.0, ge=0, le=1)
    methods: dict[Annotated[str, Field(pattern=r"^[A-Za-z]+$", max_length=20)], _Count] = Field({}, max_length=50)
    upgrades: _Count = 0
    event_streams: _Count = 0
    health_path: str = Field("", pattern=r"^(/[A-Za-z0-9._~/-]*)?$", max_length=100)
    is_sampled: bool = False
    is_mixed: bool = False


def exported_facts(recording: Recording, is_own: bool = False) -> dict[str, object]:
    """{"facts": ...}, or nothing if there are none. is_own: the export stays with the owner of the log."""
    facts = {name: value for name, value in recording.facts.items() if is_own or name in PUBLIC_FACTS}
    return {"facts": facts} if facts else {}


def add_facts(recording: Recording, raw: object, field: str) -> Recording:
    """`recording` with the facts in untrusted JSON, which may be null. Raises Mistake below `field`."""
    if raw is None:
        return recording
    if not isinstance(raw, dict):
        raise Mistake(field, Phrase(N_("{field} must be {wanted}."), field=field, wanted="an object"))
    facts = checked(_Facts, tidied(raw, field, 2), field)
    return replace(recording, **facts.model_dump())
