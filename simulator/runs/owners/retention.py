"""Retention: if DISTVIZ_KEEP_DAYS is set, old runs and comparisons are deleted unless they are kept, shared, branched or submitted."""

import logging
from collections.abc import Iterable
from datetime import datetime, timedelta
from typing import Any
from uuid import UUID

from django.conf import settings
from django.contrib.sessions.backends.db import SessionStore
from django.db import transaction
from django.db.models import QuerySet
from django.utils import timezone

from simulator.runs.access import Who, needs_change
from simulator.runs.models import UNFINISHED, Comparison, Run
from simulator.runs.owners.owned import Visibility

AT_ONCE = 100

log = logging.getLogger(__name__)


def set_kept(thing: Run | Comparison, kept: bool, who: Who) -> None:
    """Exempt `item` from retention, or remove the exemption."""
    needs_change(who, thing)
    thing.kept = timezone.now() if kept else None
    thing.save(update_fields=["kept"])


def last_days(kind: type[Run | Comparison], keys: Iterable[UUID]) -> dict[UUID, datetime]:
    """The deletion date of each of `keys`. Exempt objects are omitted."""
    if not settings.DISTVIZ_KEEP_DAYS:
        return {}
    return {key: created + _time() for key, created in _unkept(kind).filter(pk__in=list(keys)).values_list("pk", "created")}


def tidy() -> int:
    """Delete expired sessions, runs and comparisons. Returns the number of runs and comparisons deleted."""
    SessionStore.clear_expired()
    if not settings.DISTVIZ_KEEP_DAYS:
        return 0
    gone = 0
    while went := sum(_forget(kind, timezone.now() - _time()) for kind in (Comparison, Run)):
        gone += went  # their parents may have become eligible
    if gone:
        log.info("%s runs and comparisons were deleted: nobody had kept them for %s days", gone, settings.DISTVIZ_KEEP_DAYS)
    return gone


def _time() -> timedelta:
    return timedelta(days=settings.DISTVIZ_KEEP_DAYS)


def _unkept(kind: type[Run | Comparison]) -> QuerySet[Any]:
    """The objects subject to retention. Precomputed runs have no owner and are exempt."""
    things: QuerySet[Any] = kind.objects.filter(visibility=Visibility.PRIVATE, kept=None)
    things = things.exclude(owner=None, session_key="").exclude(branches__isnull=False)
    if kind is Comparison:
        return things.exclude(runs__state__in=UNFINISHED).exclude(runs__branches__isnull=False)
    things = things.filter(comparison=None, hand_ins=None).exclude(state__in=UNFINISHED)
    return things.exclude(worst_of__isnull=False).exclude(shrunk_from__isnull=False)


def _forget(kind: type[Run | Comparison], before: datetime) -> int:
    gone = 0
    for key in _unkept(kind).filter(created__lt=before).values_list("pk", flat=True)[:AT_ONCE]:
        with transaction.atomic():
            thing = _unkept(kind).select_for_update(of=("self",)).filter(pk=key).first()
            gone += bool(thing and thing.delete())
    return gone
