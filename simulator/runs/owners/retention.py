"""What is deleted by itself: once the operator has set a time, Runs and Comparisons that nobody keeps, shares or builds upon.

What students have handed in stays.
"""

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
    """Mark `thing` as one that stays, or take the mark away."""
    needs_change(who, thing)
    thing.kept = timezone.now() if kept else None
    thing.save(update_fields=["kept"])


def last_days(kind: type[Run | Comparison], keys: Iterable[UUID]) -> dict[UUID, datetime]:
    """When each of `keys` goes if nothing is done; those that stay are left out."""
    if not settings.DISTVIZ_KEEP_DAYS:
        return {}
    return {key: created + _time() for key, created in _unkept(kind).filter(pk__in=list(keys)).values_list("pk", "created")}


def tidy() -> int:
    """Delete what is over its time, and sessions that have expired; how many Runs and Comparisons went."""
    SessionStore.clear_expired()
    if not settings.DISTVIZ_KEEP_DAYS:
        return 0
    gone = 0
    while went := sum(_forget(kind, timezone.now() - _time()) for kind in (Comparison, Run)):
        gone += went  # what these were branched from may go next
    if gone:
        log.info("%s runs and comparisons were deleted: nobody had kept them for %s days", gone, settings.DISTVIZ_KEEP_DAYS)
    return gone


def _time() -> timedelta:
    return timedelta(days=settings.DISTVIZ_KEEP_DAYS)


def _unkept(kind: type[Run | Comparison]) -> QuerySet[Any]:
    """What a person made and nothing holds. Runs that distviz computes ahead are nobody's, and stay."""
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
