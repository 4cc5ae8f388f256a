"""Begins a Run anew that an older engine computed a part of: what two engines compute does not fit together."""

from typing import Any

from simulator.engine import ENGINE_VERSION
from simulator.runs.custom_systems.folder import engine_of
from simulator.runs.models import Run
from simulator.runs.runs.segment_handover import hand_over

JSON = dict[str, Any]


def renew(run: Run) -> None:
    """Make `run`, which is unfinished, today's engine's, and forget what it has. The row is changed, not stored.

    Whoever shows a part of that keeps it.
    """
    if run.first_segment:
        run.older = came_from(run.engine_version, today=engine_of(run.document))
    hand_over(run)
    run.segments.all().delete()
    run.borrowed.all().delete()
    run.engine_version, run.lineage = engine_of(run.document), [[0, str(run.pk)]]
    run.first_segment = run.segment_count = run.progress_ns = run.trace_bytes = 0


def came_from(
        engine_version: str, digest: str | None = None, summary: JSON | None = None, config: JSON | None = None,
        today: str = ENGINE_VERSION) -> JSON | None:
    """Run.older of what comes from something that `engine_version` computed, where `today` another one would; of the very same Run,
    with what came out."""
    if engine_version == today:
        return None
    return {"engine_version": engine_version, "digest": digest, "summary": summary, "config": config}
