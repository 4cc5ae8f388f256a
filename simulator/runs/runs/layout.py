"""Changes the title and the card positions in a run's document. Neither is part of its trace key or its digest."""

from collections.abc import Mapping

from django.db import transaction

from simulator.rendering.told import in_language
from simulator.runs.access import Who, needs_change
from simulator.runs.models import Run
from simulator.runs.my_work.grouping import retitled
from simulator.runs.revisions import require_revision, revision_of
from simulator.scenarios.layout import checked_layout


def set_layout(run: Run, changes: Mapping[str, object], who: Who, replaces: Mapping[str, object] | None = None) -> None:
    """Save `title` and `positions`, as far as `changes` has them. Raises Mistake if one is invalid, and Forbidden for another's run.

    replaces: the values that the change began with. Raises Mistake (409) if others are stored by now.
    """
    needs_change(who, run)
    fields, seen = checked_layout(changes), checked_layout(replaces or {})
    with transaction.atomic():
        row = Run.objects.select_for_update().filter(pk=run.pk)
        document = row.values_list("document", flat=True).get()
        stored = {"title": in_language(document["title"]), "positions": document.get("positions", {})}
        if any(stored[name] != value for name, value in fields.items()):  # two tabs may lay out a new diagram alike
            require_revision(revision_of(seen), {name: stored[name] for name in seen})
        run.document = document | fields
        row.update(document=run.document)
        if "title" in fields:
            retitled(run)


def checked_title(title: object) -> str:
    """`title` as a document stores it. Raises Mistake if it is invalid."""
    return str(checked_layout({"title": title}).get("title"))
