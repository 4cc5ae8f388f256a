"""Precomputes the built-in scenarios while the workers are idle, so that they open immediately, even after a restart.

These runs have no owner, and share their segments with identical runs. They are recomputed when the code changes.
"""

from functools import cache

import redis
from django.db import transaction

from simulator.engine.runtime import compiled
from simulator.runs.access import MB, Who
from simulator.runs.disk.space import has_space
from simulator.runs.models import Run, State
from simulator.runs.owners.owned import Visibility
from simulator.runs.runs.creation import unasked
from simulator.runs.runs.identity import trace_key
from simulator.runs.runs.sharing import share
from simulator.runs.runs.worker import execute
from simulator.runs.scheduling import compiler, task_queue
from simulator.runs.scheduling.leased_work import WorkCancelled
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.library import builtin

NOBODY = Who()

SPARE_BYTES = 256 * MB
"""The disk space that precomputation leaves to users, who cannot delete its runs."""


def prepare(place: int, runner: str) -> int | None:
    """Compute the next missing built-in scenario from index `place`. Returns the index to continue at, or None after the last.

    It yields as soon as a user's task is queued, and starts again later. Traffic scenarios wait for their compiled kernels.
    """
    if place == 0:
        _delete_outdated()
    for number, document in list(enumerate(_documents()))[place:]:
        if not has_space(SPARE_BYTES):
            return None
        if compiled.elsewhere[0] and document.facts.kernel == "traffic" and compiler.done() < 1:
            return number
        run = _begin(document)
        if run is None:
            continue
        execute(run.pk, runner, alone=False, between=_yield_to_users)
        run.refresh_from_db()
        interrupted = run.unfinished
        if run.state != State.DONE or run.trace_key is None:
            run.delete()  # its followers keep the existing segments and continue
        return number if interrupted else number + 1
    return None


@cache
def _documents() -> list[ScenarioDocument]:
    """Protocols first, which need no compiler."""
    found = [document for document in builtin().values() if not document.recordings()]
    return sorted(found, key=lambda document: (document.facts.kernel, document.order))


def _begin(document: ScenarioDocument) -> Run | None:
    run = unasked(document, NOBODY)
    with transaction.atomic():
        if share(run):
            return None
        run.save(force_insert=True)
    return run


def _delete_outdated() -> None:
    """Delete the runs precomputed by older code."""
    current = {trace_key(unasked(document, NOBODY)) for document in _documents()}
    prepared = Run.objects.filter(owner=None, session_key="", visibility=Visibility.PRIVATE, trace_key__isnull=False)
    for run in prepared.exclude(trace_key__in=current).filter(branches=None):
        run.delete()


def _yield_to_users() -> None:
    """Raise WorkCancelled if a user's task is queued."""
    try:
        waiting = task_queue.waiting_runs()
    except redis.RedisError:
        return
    if waiting:
        raise WorkCancelled
