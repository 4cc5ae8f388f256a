"""Tells apart the fits of a recording. The same requests can be stored for several users, each fitted with what that user knew."""

import json
from collections.abc import Sequence
from hashlib import sha256

from simulator.runs.models import Recording
from simulator.runs.owners.owned import Owned, Visibility
from simulator.runs.owners.owner_keys import same_owner

_FIT = ("figures__reading__setup", "figures__reading__format", "figures__reading__facts")
"""A copy from an exported run has no format. It may have the same fit as the log, but lacks its durations and status codes."""


def fits_of(keys: Sequence[str], owner: Owned | None) -> dict[str, str]:
    """The fingerprint of the fit of each stored recording, by key; "" for none. The copy of `owner` is preferred, then a shared one."""
    if not keys:
        return {}
    rows = Recording.objects.filter(key__in=keys).order_by("key", "pk")
    preferred = [rows.filter(same_owner(owner)), rows.exclude(visibility=Visibility.PRIVATE)] if owner else []
    fits: dict[str, str] = {}
    for candidates in (*preferred, rows):
        for key, *fit in candidates.values_list("key", *_FIT) if len(fits) < len(keys) else ():
            fits.setdefault(key, _fingerprint(*fit))
    return fits


def row_with(key: str, fingerprint: str) -> Recording:
    """A copy of the recording with this fit, or any copy if that one has just been refitted or deleted."""
    rows = Recording.objects.filter(key=key)
    matching = [pk for pk, *fit in rows.values_list("pk", *_FIT) if _fingerprint(*fit) == fingerprint]
    row: Recording = (rows.filter(pk=matching[0]) if matching else rows).first()
    return row


def _fingerprint(fit: object, form: object, facts: object) -> str:
    """Logs with the same requests may differ in their facts, such as the WebSockets that were left out."""
    parts = [fit, bool(form), facts] if facts else [fit, bool(form)]
    return sha256(json.dumps(parts, sort_keys=True).encode()).hexdigest()[:16] if fit or facts else ""
