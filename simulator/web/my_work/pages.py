"""The page /runs/?q=WORDS&only=CATEGORY&page=N&open=ROW&older=N. Its script requests it again to expand or to update a row."""

from collections import Counter
from dataclasses import dataclass
from functools import partial

from django.conf import settings
from django.core.paginator import Paginator
from django.db import DatabaseError
from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.utils.translation import gettext as _

from simulator.runs import access
from simulator.runs.access import Who
from simulator.runs.disk.failures import with_reserve
from simulator.runs.models import Comparison, Recording, Run
from simulator.runs.my_work import listing
from simulator.runs.my_work.grouping import group
from simulator.runs.my_work.models import Category, Role
from simulator.runs.owners.owner_keys import LOCAL
from simulator.runs.owners.ownership import has_work
from simulator.runs.owners.quota import most_bytes, stored_bytes
from simulator.runs.privacy.redaction import redact
from simulator.stage.systems import nodes_of
from simulator.web.my_work.details import Details, contents, details_of
from simulator.web.my_work.entries import Entries, Entry
from simulator.web.my_work.origin import referring
from simulator.web.page import page
from simulator.web.pages import data_of
from simulator.web.sharing.reach import on_loopback
from simulator.web.who import remembered

ROWS_A_PAGE = 20
MAX_PART = 1_000_000
SKETCHED_NODES = 100


@dataclass(frozen=True, slots=True)
class ShownRow:
    """lead: the entry that Open returns to. details: only if the row is expanded. solutions: the items that solve a challenge."""

    row: listing.Row
    lead: Entry
    contents: list[str]
    details: Details | None
    solutions: set[int]

    @property
    def key(self) -> str:
        """For a query string."""
        return str(self.row.key)

    @property
    def category(self) -> str:
        """In words."""
        titles = {
            Category.DIAGRAM: _("diagram"),
            Category.SCENARIO: _("scenario"),
            Category.LOG: _("imported log"),
            Category.PROGRAM: _("tested program"),
        }
        return str(titles[Category(self.row.category)])


@page("GET")
def my_work(request: HttpRequest) -> HttpResponse:
    """One row for each thing that the user has worked on, newest first."""
    who, words, only = remembered(request), request.GET.get("q", ""), request.GET.get("only")
    is_complete = _grouped(who)
    if isinstance(left := referring(request), Run | Comparison):  # the stage changes branches without loading a page
        listing.mark_opened(left, who)
    entries = Entries(who)
    unsearched = entries.index() if words.strip() else 0
    found = listing.rows_of(who, words)
    listed = Paginator([row for row in found if only not in list(Category) or row.category == only], ROWS_A_PAGE).get_page(
        request.GET.get("page")
    )
    rows = _shown(list(listed), request, entries, who)
    cards = [_card(row.lead, who) for row in rows if not isinstance(row.lead.item.subject, Recording)]
    most = most_bytes(who)
    context = {
        "page": listed,
        "rows": rows,
        "words": words,
        "filters": _filters(found, only),
        "is_complete": is_complete,
        "unsearched": unsearched,
        "is_pending": entries.is_pending,
        "keep_days": settings.DISTVIZ_KEEP_DAYS,
        "stored": most and {"mb": stored_bytes(who) // access.MB, "most_mb": most // access.MB},
        "single_user": who.single_user,
        "local_work": who.open_mode and not who.signed_in and not who.single_user and has_work(LOCAL),
        "loopback": on_loopback(request),
        "page_data": data_of(request, cards=cards),
    }
    return render(request, "runs.html", context)


def _grouped(who: Who) -> bool:
    """Whether all work has its row. This may use the disk reserve, because users free space through this page."""
    try:
        with_reserve(partial(group, who))
    except DatabaseError:
        return False
    return True


def _shown(rows: list[listing.Row], request: HttpRequest, entries: Entries, who: Who) -> list[ShownRow]:
    items, older = listing.leads(rows, who), request.GET.get("older", "")
    leads = {entry.item.row: entry for entry in entries.of([items[row.key] for row in rows if row.key in items])}
    solutions = listing.solutions(rows, who)
    part = min(int(older[:7]), MAX_PART) if older.isascii() and older.isdecimal() else 0
    return [
        ShownRow(
            row,
            leads[row.key],
            contents(row.counts),
            details_of(row, part, request.GET.get("q", ""), entries, who) if str(row.key) == request.GET.get("open") else None,
            {item for item, key in solutions.items() if key == row.key},
        )
        for row in rows
        if row.key in leads
    ]


def _filters(rows: list[listing.Row], only: str | None) -> list[dict[str, object]]:
    counts = Counter(row.category for row in rows)
    titles = {
        Category.DIAGRAM: _("Diagrams"),
        Category.SCENARIO: _("Scenarios"),
        Category.LOG: _("Imported logs"),
        Category.PROGRAM: _("Tested programs"),
    }
    return [
        {"key": None, "title": _("All"), "count": len(rows), "is_current": only not in titles},
        *({"key": key, "title": title, "count": counts[key], "is_current": only == key} for key, title in titles.items() if counts[key]),
    ]


def _card(lead: Entry, who: Who) -> dict[str, object]:
    """What the thumbnail is drawn from."""
    subject = lead.lanes[0] if lead.lanes and lead.item.role != Role.DIAGRAM else lead.item.subject
    document = subject.document
    card = {
        "key": str(lead.item.row),
        "nodes": (nodes_of(document) or [])[:SKETCHED_NODES],
        "actions": [*document["actions"], *getattr(subject, "journal", ())],
        **{name: document.get(name) for name in ("system", "config", "duration_s")},
    }
    return redact(card, subject, who)
