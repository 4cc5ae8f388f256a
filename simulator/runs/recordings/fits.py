"""Selects the copy of a recording that a user's work uses. The same requests can be stored for several users, each with their own fit."""

import json
from collections.abc import Iterator, Sequence
from hashlib import sha256
from typing import NamedTuple

from django.conf import settings
from django.db.models import QuerySet

from simulator.runs.models import Recording
from simulator.runs.owners.owned import Owned, Visibility
from simulator.runs.owners.owner_keys import LOCAL, same_owner, usable_by_owner

_FIT = ("figures__reading__setup", "figures__reading__format", "figures__reading__facts")
"""A copy from an exported run has no format. It may have the same fit as the log, but lacks its durations and status codes."""


class Copy(NamedTuple):
    """One user's row of a recording, and the fingerprint of its fit; "" for none."""

    pk: int
    fit: str


def find_copies(keys: Sequence[str], owner: Owned | None) -> dict[str, Copy]:
    """The copy of each stored recording that the owner of `owner` may use, by key: their own, else a shared one. None: any copy."""
    copies: dict[str, Copy] = {}
    for rows in _list_candidates(owner) if keys else ():
        copies = select_copies(rows.filter(key__in=keys)) | copies
        if len(copies) == len(keys):
            break
    return copies


def select_copies(rows: QuerySet[Recording]) -> dict[str, Copy]:
    """The oldest of `rows` for each key."""
    return {key: Copy(pk, _fingerprint(*fit)) for key, pk, *fit in rows.order_by("key", "-pk").values_list("key", "pk", *_FIT)}


def _list_candidates(item: Owned | None) -> Iterator[QuerySet[Recording]]:
    if item:
        yield Recording.objects.filter(same_owner(item))
        yield Recording.objects.exclude(visibility=Visibility.PRIVATE)
        yield Recording.objects.filter(usable_by_owner(item))
    if item is None or _sees_all(item):
        yield Recording.objects.all()


def _sees_all(item: Owned) -> bool:
    """Whether its owner is staff, or the local user, whose work can be spread over the keys of several modes."""
    return settings.DISTVIZ_SINGLE_USER or item.session_key == LOCAL or bool(item.owner and item.owner.is_staff)


def _fingerprint(fit: object, form: object, facts: object) -> str:
    """Logs with the same requests may differ in their facts, such as the WebSockets that were left out."""
    parts = [fit, bool(form), facts] if facts else [fit, bool(form)]
    return sha256(json.dumps(parts, sort_keys=True).encode()).hexdigest()[:16] if fit or facts else ""
