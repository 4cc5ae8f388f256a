"""The fit of a recording in an exported run: the optional key `fitted` beside its columns, which earlier releases ignore."""

from typing import Annotated

import numpy as np
from pydantic import Field

from simulator.engine.words import N_
from simulator.scenarios.checked import checked, tidied
from simulator.scenarios.mistake import Mistake, Phrase
from simulator.scenarios.recordings.baseline import logged_latencies
from simulator.scenarios.recordings.by_server import MAX_DISTURBED
from simulator.scenarios.recordings.fit_notes import SERVER_ERROR
from simulator.scenarios.recordings.fitted import WORKERS_IN_SERVICE_TIMES, Explanation, Fitted, Group
from simulator.scenarios.recordings.recording import Recording
from simulator.scenarios.recordings.transfer import POINTS
from simulator.systems.load_balancer.config import SERVERS_AT_MOST

MAX_COUNT, MAX_FACTOR, MAX_EXPLANATIONS = 1_000_000, 1_000_000, 50

_Name = Annotated[str, Field(pattern=r"^[\w.-]+$", max_length=100)]  # a counted Unicode class takes 0.1 s to compile
_Count = Annotated[int, Field(ge=1, le=MAX_COUNT)]
_Factor = Annotated[float, Field(ge=0, le=MAX_FACTOR)]
_Latency = Annotated[float, Field(ge=0, le=1e10)]
_Share = Annotated[float, Field(ge=0, le=1)]


class _Group(Group):
    count: int = Field(ge=0, le=SERVERS_AT_MOST)
    workers: _Count = 1
    speed: float = Field(1.0, ge=1 / MAX_FACTOR, le=MAX_FACTOR)
    weight: _Factor = 1.0


class _Explanation(Explanation):
    work: _Factor
    workers: _Factor = 1.0
    strategy: _Name | None = None


class _BoundedFit(Fitted):
    """A fit from a file. Unknown keys are dropped, so that later releases can add some."""

    groups: tuple[_Group, ...] = Field((), max_length=SERVERS_AT_MOST)
    strategy: _Name | None = None
    total_workers: _Count | None = None
    max_connections: _Count | None = None
    overhead_ms: float = Field(0.0, ge=0, le=1e10)
    work_error: _Share = 0.0
    unsure: _Share = 0.0
    explanations: tuple[_Explanation, ...] = Field((), max_length=MAX_EXPLANATIONS)
    verdict: _Name | None = None
    foreign: int = Field(0, ge=0, le=MAX_COUNT)
    transfer_ms: tuple[_Latency, ...] = Field((), max_length=POINTS)
    logged_ms: tuple[()] | tuple[_Latency, _Latency, _Latency] = ()


def exported_fit(recording: Recording) -> dict[str, object]:
    """{"fitted": ...}, or nothing if the recording has no fit that `imported_fit` would accept."""
    if recording.fitted is None:
        return {}
    fit = recording.fitted.model_dump(mode="json")
    fit["logged_ms"] = list((logged_latencies(recording) or {}).values())
    if recording.status is not None and np.count_nonzero(recording.status >= SERVER_ERROR) > MAX_DISTURBED * recording.rows:
        fit["disturbed"] = True  # status codes are not exported, and a prediction is not trusted with so many errors
    try:
        imported_fit(fit, "fitted")
    except Mistake:
        return {}
    return {"fitted": fit, "work_is": recording.work_is} if recording.work_is in WORKERS_IN_SERVICE_TIMES else {"fitted": fit}


def imported_work(raw: object) -> str:
    """The source of the service times in untrusted JSON. An export has it only if it affects a verdict."""
    return str(raw) if raw in WORKERS_IN_SERVICE_TIMES else ""


def imported_fit(raw: object, field: str) -> Fitted | None:
    """The fit in untrusted JSON; None for null. Raises Mistake below `field`."""
    if raw is None:
        return None
    if not isinstance(raw, dict):
        raise Mistake(field, Phrase(N_("{field} must be {wanted}."), field=field, wanted="an object"))
    fitted = Fitted.model_validate(checked(_BoundedFit, tidied(raw, field, 2), field).model_dump())
    if fitted.servers > SERVERS_AT_MOST:
        raise Mistake(f"{field}.groups", N_("The total number of servers is limited to 1,000."))
    return fitted
