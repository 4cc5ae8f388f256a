"""Lists and searches the rows of My work, and the items in a row."""

from collections import Counter
from collections.abc import Iterable, Sequence
from contextlib import suppress
from dataclasses import dataclass, field
from datetime import datetime
from typing import NamedTuple
from uuid import UUID

from django.db import DatabaseError
from django.db.models import Count, Max, Q, QuerySet
from django.utils import timezone

from simulator.runs.access import Who
from simulator.runs.gallery.search import MAX_WORDS
from simulator.runs.models import Run, Scenario
from simulator.runs.my_work.grouping import DIAGRAMS, group, item_of, items_of
from simulator.runs.my_work.models import LEADING, SUBJECTS, Category, Role, WorkItem
from simulator.runs.my_work.setups import get_setup
from simulator.runs.owners.owned import Owned
from simulator.runs.write_turns import write_turn


class Kind(NamedTuple):
    """What decides, besides the time, whether an item stands for its row."""

    role: str
    is_derived: bool


SAVED_SCENARIO = Kind(Role.SCENARIO, is_derived=False)


@dataclass(slots=True)
class Row:
    """counts: its items by role. latest: when an item of each kind was last touched."""

    key: UUID
    category: str
    counts: Counter[str] = field(default_factory=Counter)
    latest: dict[Kind, datetime] = field(default_factory=dict)

    @property
    def touched(self) -> datetime:
        """When the user last worked on it."""
        return max(self.latest.values())

    @property
    def lead_kind(self) -> Kind:
        """The kind of the item that stands for the row: the user's diagram, else their latest stress test, search or item with a stage."""
        return max(self.latest, key=self._rank)

    @property
    def is_saved_after_results(self) -> bool:
        """Whether its scenario was saved after the result that would stand for the row was last touched."""
        saved, lead = self.latest.get(SAVED_SCENARIO), self.lead_kind
        return saved is not None and lead.role in LEADING and saved > self.latest[lead]

    def _rank(self, kind: Kind) -> tuple[bool, bool, bool, bool, datetime]:
        is_diagram = self.category == Category.DIAGRAM and kind.role in (Role.RUN, Role.BRANCH)
        return kind.role == Role.DIAGRAM, not kind.is_derived, is_diagram, kind.role in LEADING, self.latest[kind]


def rows_of(who: Who, words: str = "") -> list[Row]:
    """The rows of `who`, newest first, in which each of `words` is found in some item."""
    items, rows = items_of(who), dict[UUID, Row]()
    groups = items.values_list("row", "category", *Kind._fields).annotate(Count("pk"), Max("touched"))
    for key, category, role, is_derived, count, latest in groups:
        row, kind = rows.setdefault(key, Row(key, category)), Kind(role, is_derived)
        row.counts[role] += count
        row.latest[kind] = max(latest, row.latest.get(kind, latest))
    keys = set(rows)
    for word in search_words(words):
        keys &= set(items.filter(words__contains=word).values_list("row", flat=True).distinct())
    return sorted((rows[key] for key in keys), key=lambda row: (row.touched, row.key), reverse=True)


def search_words(words: str) -> list[str]:
    """A query as the words to match."""
    return words.replace("\0", "").casefold().split()[:MAX_WORDS]


def leads(rows: Sequence[Row], who: Who) -> dict[UUID, WorkItem]:
    """The item that stands for each row. A result gives way to a scenario that was saved later with another setup."""
    found = _load_latest([(row, row.lead_kind) for row in rows], who)
    saved = _load_latest([(row, SAVED_SCENARIO) for row in rows if row.is_saved_after_results], who)
    return found | {key: item for key, item in saved.items() if key in found and get_setup(item.subject) != get_setup(found[key].subject)}


def _load_latest(kinds: Sequence[tuple[Row, Kind]], who: Who) -> dict[UUID, WorkItem]:
    wanted = Q(*(Q(row=row.key, touched=row.latest[kind], **kind._asdict()) for row, kind in kinds), _connector=Q.OR)
    return {item.row: item for item in loaded(items_of(who).filter(wanted).order_by("pk"))} if kinds else {}


def solutions(rows: Sequence[Row], who: Who) -> dict[int, UUID]:
    """The items in `rows` that were checked and solve a challenge: the row of each, by its primary key."""
    return dict(items_of(who).filter(row__in=[row.key for row in rows], run__attempt__met=True).values_list("pk", "row"))


def loaded(items: Iterable[WorkItem]) -> list[WorkItem]:
    """`items` with their subjects, except for results and arrays, which load on first use. Those deleted meanwhile are left out."""
    found, gone = list(items), set()
    for kind in SUBJECTS:
        if wanted := {getattr(item, f"{kind}_id"): item for item in found if item.kind == kind}:
            rows = WorkItem._meta.get_field(kind).related_model.objects.defer(*{"run": ["summary"], "recording": ["arrays"]}.get(kind, []))
            for key, subject in rows.in_bulk(wanted).items():
                setattr(wanted.pop(key), kind, subject)
            gone |= {item.pk for item in wanted.values()}
    return [item for item in found if item.pk not in gone]


def in_row(key: UUID, who: Who) -> QuerySet[WorkItem]:
    """The items of a row, the last touched first."""
    return items_of(who).filter(row=key).order_by("-touched", "-pk")


def mark_opened(subject: Owned, who: Who) -> None:
    """Make `subject` the item to which its row returns. A full or busy database must not keep its page from opening.

    The runs of a diagram are its versions, and looking at an earlier one does not make that the latest.
    """
    if isinstance(subject, Run) and subject.document["system"] == DIAGRAMS:
        return
    found = item_of(subject).values_list("row", "touched").first() if who.made(subject) else None
    if found and in_row(found[0], who).filter(touched__gt=found[1]).exists():
        with suppress(DatabaseError), write_turn():
            item_of(subject).update(touched=timezone.now())


def mark_saved(scenario: Scenario, who: Who) -> None:
    """Make `scenario` the latest item of its row."""
    with suppress(DatabaseError):  # it has been saved, so its request must succeed
        group(who)
    mark_opened(scenario, who)
