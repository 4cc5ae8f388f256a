"""Computes a segment that the worker has not reached yet, so that an edit appears at the cursor before the run gets there."""

from contextlib import suppress
from uuid import UUID

from simulator.custom_systems.folder import engine_of
from simulator.engine.simulation import plan
from simulator.runs import Mistake
from simulator.runs.jobs import web_jobs
from simulator.runs.models import Run
from simulator.runs.runs import worker
from simulator.stage import codec

MAX_EVENTS = 3_000_000
"""About a second of work, after which the attempt is given up."""


class _TooLongError(Exception):
    pass


def segment_ahead(run: Run, number: int) -> bytes | None:
    """The payload that the worker will store. None if it has, if it never will, or if this would not be much faster."""
    is_current = run.engine_version == engine_of(run.document) and run.document["system"] == "architecture"
    if not (is_current and run.unfinished and run.segment_count <= number < plan(run.duration_ns).count):
        return None
    with suppress(Mistake):  # the worker reports what is wrong with a run
        return web_jobs.call(_computed, run.pk, number)
    return None


def _computed(run_id: UUID, number: int) -> bytes | None:
    run = Run.objects.filter(pk=run_id).first()
    if run is None:  # the next edit has replaced it
        return None
    playing = worker.prepare(run)

    def check() -> None:
        if playing.events > MAX_EVENTS:
            raise _TooLongError

    with suppress(_TooLongError):
        segment = playing.segment(number, check)
        return codec.pack(segment) if segment else None
    return None
