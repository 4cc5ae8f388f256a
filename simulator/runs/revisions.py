"""Optimistic concurrency control: a save names the revision that it began with, and is refused if another is stored by now.

A revision is a digest of what an editor can change. So it needs no column, and no other writer has to maintain it.
"""

import json
from hashlib import sha256

from django.db.models import Model

from simulator.engine.words import N_
from simulator.runs import Mistake

FIELD = "revision"
STALE = N_("Your changes are based on an earlier version than the saved one. They have not been saved.")
NOT_EDITED = ("last_login", "password")
"""They change without the form of an account."""


def revision_of(content: object) -> str:
    """content: JSON values, dates and keys."""
    return sha256(json.dumps(content, sort_keys=True, default=str).encode()).hexdigest()[:16]


def require_revision(seen: str | None, content: object) -> None:
    """Raises Mistake (409) unless the stored `content` is still the revision `seen`. None accepts any."""
    if seen is not None and seen != revision_of(content):
        raise Mistake(FIELD, STALE, status=409)


def lock(row: Model) -> None:
    """Load `row` again, and keep others from changing it until the transaction ends. Raises Mistake (404) if it is gone."""
    try:
        row.refresh_from_db(from_queryset=type(row)._default_manager.select_for_update())
    except row.DoesNotExist:
        raise Mistake("", N_("This has been deleted in the meantime."), status=404) from None


def read_fields(row: Model) -> dict[str, object]:
    """The content of a row that is edited as a whole."""
    values = {field.name: field.value_from_object(row) for field in row._meta.concrete_fields if field.name not in NOT_EDITED}
    related = {field.name: sorted(other.pk for other in field.value_from_object(row)) for field in row._meta.many_to_many}
    return values | related
