"""Changes the title and the card positions in a run's document. Neither is part of its trace key or its digest."""

from collections.abc import Mapping

from django.db import transaction

from simulator.runs.access import Who, needs_change
from simulator.runs.models import Run
from simulator.runs.my_work.grouping import retitled
from simulator.scenarios.layout import checked_layout


def set_layout(run: Run, changes: Mapping[str, object], who: Who) -> None:
    """Save `title` and `positions`, as far as `changes` has them. Raises Mistake if one is invalid, and Forbidden for another's run."""
    needs_change(who, run)
    fields = checked_layout(changes)
    with transaction.atomic():
        row = Run.objects.select_for_update().filter(pk=run.pk)
        run.document = row.values_list("document", flat=True).get() | fields
        row.update(document=run.document)
        if "title" in fields:
            retitled(run)


def checked_title(title: object) -> str:
    """`title` as a document stores it. Raises Mistake if it is invalid."""
    return str(checked_layout({"title": title}).get("title"))
