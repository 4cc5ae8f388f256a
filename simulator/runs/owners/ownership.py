"""Finds the work of visitors, and transfers it to another owner."""

from collections.abc import Collection
from dataclasses import dataclass, field
from datetime import datetime
from hashlib import sha256

from django.apps import apps
from django.contrib.auth.base_user import AbstractBaseUser
from django.db import transaction
from django.db.models import Count, Max

from simulator.runs.access import Who, mine
from simulator.runs.models import Recording
from simulator.runs.owners.owned import Owned
from simulator.runs.owners.owner_keys import BROWSER, LOCAL, aliases, of_session

ID_LENGTH = 10


@dataclass(slots=True)
class Visitor:
    """An owner without an account. `counts`: how many objects it has, by the plural name of their model."""

    key: str
    latest: datetime
    counts: dict[str, int] = field(default_factory=dict)

    @property
    def id(self) -> str:
        """A name that may be printed. The key itself is a session cookie, which gives access to the work."""
        return LOCAL if self.key == LOCAL else sha256(self.key.removeprefix(BROWSER).encode()).hexdigest()[:ID_LENGTH]


def owned_models() -> list[type[Owned]]:
    """Every model whose rows have an owner."""
    return [model for model in apps.get_models() if issubclass(model, Owned)]


def has_work(key: str) -> bool:
    """Whether anything is stored under an owner key."""
    return any(model.objects.filter(owner=None, session_key__in=aliases(key)).exists() for model in owned_models())


def visitors() -> list[Visitor]:
    """All owners without an account, the most recently active first."""
    found: dict[str, Visitor] = {}
    for model in owned_models():
        rows = model.objects.filter(owner=None).exclude(session_key="").order_by().values_list("session_key")
        for stored, count, latest in rows.annotate(Count("pk"), Max("created")):
            key = LOCAL if stored == LOCAL else of_session(stored)
            visitor, name = found.setdefault(key, Visitor(key, latest)), str(model._meta.verbose_name_plural)
            visitor.latest, visitor.counts[name] = max(visitor.latest, latest), visitor.counts.get(name, 0) + count
    return sorted(found.values(), key=lambda visitor: visitor.latest, reverse=True)


def transfer(keys: Collection[str], to: Who) -> int:
    """Transfer all objects under the owner keys to `to`, and return their number. Duplicate recordings are kept once."""
    moved = 0
    with transaction.atomic():
        for key in sorted(keys):
            theirs = mine(to, Recording.objects.exclude(owner=None, session_key=key)).values_list("key", flat=True)
            Recording.objects.filter(owner=None, session_key=key, key__in=list(theirs)).delete()
            moved += sum(model.objects.filter(owner=None, session_key=key).update(**to.marks()) for model in owned_models())
    return moved


def adopt(session_key: str, user: AbstractBaseUser) -> None:
    """Give the work of a browser session to the user who has just signed in with it."""
    transfer(aliases(of_session(session_key)), Who(user))
