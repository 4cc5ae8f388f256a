"""Retention: if DISTVIZ_KEEP_DAYS is set, old runs and comparisons are deleted unless they are kept, shared, branched or submitted."""

import logging
from collections.abc import Iterable
from datetime import datetime, timedelta
from uuid import UUID

from django.conf import settings
from django.contrib.sessions.backends.db import SessionStore
from django.db import transaction
from django.db.models import QuerySet
from django.utils import timezone

from simulator.runs.access import Who, needs_change
from simulator.runs.disk.failures import with_reserve
from simulator.runs.models import UNFINISHED, Comparison, Run
from simulator.runs.owners.owned import Visibility

BATCH_SIZE = 100

log = logging.getLogger(__name__)


def set_kept(item: Run | Comparison, kept: bool, who: Who) -> None:
    """Exempt `item` from retention, or remove the exemption."""
    needs_change(who, item)
    item.kept = timezone.now() if kept else None
    item.save(update_fields=["kept"])


def last_days(kind: type[Run | Comparison], keys: Iterable[UUID]) -> dict[UUID, datetime]:
    """The deletion date of each of `keys`. Exempt objects are omitted."""
    if not settings.DISTVIZ_KEEP_DAYS:
        return {}
    return {key: created + _retention_period() for key, created in _eligible(kind).filter(pk__in=keys).values_list("pk", "created")}


def delete_expired() -> int:
    """Delete expired sessions, runs and comparisons. Returns the number of runs and comparisons deleted."""
    SessionStore.clear_expired()
    if not settings.DISTVIZ_KEEP_DAYS:
        return 0
    deleted = 0
    while count := sum(_delete_batch(kind, timezone.now() - _retention_period()) for kind in (Comparison, Run)):
        deleted += count  # their parents may have become eligible
    if deleted:
        log.info("%s runs and comparisons were deleted after the retention period of %s days", deleted, settings.DISTVIZ_KEEP_DAYS)
    return deleted


def delete_precomputed() -> None:
    """Delete the ownerless runs that earlier releases computed in advance. No new run can share them, because the code has changed.

    The runs that already share their segments inherit them.
    """
    ownerless = Run.objects.filter(owner=None, session_key="", visibility=Visibility.PRIVATE)
    for key in ownerless.filter(trace_key__isnull=False, kept=None, branches=None).values_list("pk", flat=True):
        with_reserve(Run.objects.filter(pk=key).delete)


def _retention_period() -> timedelta:
    return timedelta(days=settings.DISTVIZ_KEEP_DAYS)


def _eligible(kind: type[Run | Comparison]) -> QuerySet[Run | Comparison]:
    """The objects subject to retention. Those without an owner are exempt."""
    items: QuerySet[Run | Comparison] = kind.objects.filter(visibility=Visibility.PRIVATE, kept=None)
    items = items.exclude(owner=None, session_key="").exclude(branches__isnull=False)
    if kind is Comparison:
        return items.exclude(runs__state__in=UNFINISHED).exclude(runs__branches__isnull=False)
    items = items.filter(comparison=None, hand_ins=None, program_submissions=None).exclude(state__in=UNFINISHED)
    return items.exclude(worst_of__isnull=False).exclude(shrunk_from__isnull=False)


def _delete_batch(kind: type[Run | Comparison], before: datetime) -> int:
    deleted = 0
    for key in _eligible(kind).filter(created__lt=before).values_list("pk", flat=True)[:BATCH_SIZE]:
        with transaction.atomic():
            item = _eligible(kind).select_for_update(of=("self",)).filter(pk=key).first()
            deleted += bool(item and item.delete())
    return deleted
