"""Restarts a run that an older engine partly computed. Segments from different engines are incompatible."""

from typing import TypedDict

from simulator.custom_systems.folder import engine_of
from simulator.engine import ENGINE_VERSION
from simulator.runs.models import Run
from simulator.runs.runs.segment_handover import hand_over


class OlderResult(TypedDict):
    """The value of `Run.older`."""

    engine_version: str
    digest: str | None
    summary: dict[str, object] | None
    config: dict[str, object] | None


def renew(run: Run) -> None:
    """Reset the unfinished `run` for the current engine. The row is modified but not saved.

    Runs that share its segments keep them.
    """
    if run.first_segment:
        run.older = came_from(run.engine_version, today=engine_of(run.document))
    hand_over(run)
    run.segments.all().delete()
    run.borrowed.all().delete()
    run.engine_version, run.lineage = engine_of(run.document), [[0, str(run.pk)]]
    run.first_segment = run.segment_count = 0
    run.progress_ns = run.trace_bytes = 0


def came_from(
    engine_version: str,
    digest: str | None = None,
    summary: dict[str, object] | None = None,
    config: dict[str, object] | None = None,
    today: str = ENGINE_VERSION,
) -> OlderResult | None:
    """The value of `Run.older` for a run derived from one computed by `engine_version`, or None if that equals `today`.

    The old results are passed only when the same run is recomputed.
    """
    if engine_version == today:
        return None
    return {"engine_version": engine_version, "digest": digest, "summary": summary, "config": config}
