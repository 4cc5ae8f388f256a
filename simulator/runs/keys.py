"""The keys in the addresses of users' scenarios and challenges."""

from collections.abc import Collection

from django.utils.crypto import get_random_string

from simulator.runs.models import Challenge, Scenario

STEM_LENGTH = 60


def make_key(stem: str) -> str:
    """A readable key with a random end, so that equal titles give different keys."""
    return f"{stem[:STEM_LENGTH]}-{get_random_string(6, 'abcdefghjkmnpqrstuvwxyz23456789')}"


def vacate_keys(model: type[Scenario | Challenge], keys: Collection[str]) -> None:
    """Give another key to each user's object that has one of the built-in `keys`. An upgrade that adds one would overwrite it."""
    for row in model.objects.filter(builtin=False, key__in=keys):
        row.key = make_key(row.key)
        row.save(update_fields=["key"])
