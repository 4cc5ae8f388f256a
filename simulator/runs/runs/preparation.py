"""Computes the built-in Scenarios while nobody waits for the workers, so that they open at once, also after a restart.

These Runs are nobody's: they lend their Segments to whoever asks for the same. When the program changes, they are made anew.
"""

from functools import cache

import redis
from django.conf import settings
from django.db import transaction

from simulator.engine import compiled
from simulator.runs.access import Who
from simulator.runs.announce import connection
from simulator.runs.models import Run, State
from simulator.runs.owners.owned import Visibility
from simulator.runs.runs.creation import unasked
from simulator.runs.runs.identity import trace_key
from simulator.runs.runs.sharing import share
from simulator.runs.runs.worker import execute
from simulator.runs.scheduling import compiler
from simulator.runs.scheduling.leased_work import Unwanted
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.library import builtin

NOBODY = Who()


def prepare(place: int, runner: str) -> int | None:
    """Compute the next built-in Scenario, from number `place` on, that is not known; where to go on, None after the last.

    It stops as soon as somebody waits for a worker, and begins again later. Traffic waits until its machine code is there.
    """
    if place == 0:
        _forget_older()
    for number, document in list(enumerate(_documents()))[place:]:
        if compiled.elsewhere[0] and document.facts.kernel == "traffic" and compiler.done() < 1:
            return number
        run = _begin(document)
        if run is None:
            continue
        execute(run.pk, runner, alone=False, between=_give_way)
        run.refresh_from_db()
        interrupted = run.unfinished
        if run.state != State.DONE or run.trace_key is None:
            run.delete()  # whoever has begun to follow it gets what there is, and goes on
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


def _forget_older() -> None:
    """Delete what an older program has prepared."""
    current = {trace_key(unasked(document, NOBODY)) for document in _documents()}
    prepared = Run.objects.filter(owner=None, session_key="", visibility=Visibility.PRIVATE, trace_key__isnull=False)
    for run in prepared.exclude(trace_key__in=current).filter(branches=None):
        run.delete()


def _give_way() -> None:
    """Unwanted where a task waits in the queue of those that somebody has asked for."""
    try:
        waiting = connection().llen(settings.CELERY_TASK_DEFAULT_QUEUE)
    except redis.RedisError:
        return
    if waiting:
        raise Unwanted
