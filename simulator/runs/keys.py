"""The keys in the addresses of users' scenarios and challenges."""

from collections.abc import Collection, Mapping

from django.db import IntegrityError, transaction
from django.utils.crypto import get_random_string

from simulator.engine.words import N_
from simulator.runs.models import Challenge, Scenario
from simulator.runs.owners.owned import Visibility
from simulator.scenarios.mistake import Mistake, Phrase

STEM_LENGTH = 60


def make_key(stem: str) -> str:
    """A readable key with a random end, so that equal titles give different keys."""
    return f"{stem[:STEM_LENGTH]}-{get_random_string(6, 'abcdefghjkmnpqrstuvwxyz23456789')}"


def vacate_keys(model: type[Scenario | Challenge], keys: Collection[str]) -> None:
    """Give another key to each user's object that has one of the built-in `keys`. An upgrade that adds one would overwrite it."""
    for row in model.objects.filter(builtin=False, key__in=keys):
        row.key = make_key(row.key)
        row.save(update_fields=["key"])


def insert(row: Scenario | Challenge) -> None:
    """Store a new scenario or challenge. Raises Mistake (409) if its key is taken."""
    try:
        with transaction.atomic():
            row.save(force_insert=True)
    except IntegrityError:
        raise Mistake("key", Phrase(N_("key must be unique: {key} is already in use."), key=row.key), status=409) from None


def store_builtin(model: type[Scenario | Challenge], documents: Mapping[str, object]) -> int:
    """Make the built-in rows of `model` equal to `documents`, which are by key, and return their number."""
    with transaction.atomic():
        model.objects.filter(builtin=True).exclude(key__in=documents).delete()
        vacate_keys(model, documents)
        for key, document in documents.items():
            model.objects.update_or_create(key=key, defaults={"document": document, "builtin": True, "visibility": Visibility.PUBLIC})
    return len(documents)
