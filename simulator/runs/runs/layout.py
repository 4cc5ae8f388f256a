"""Changes the title and the card positions in a run's document. Neither is part of its trace key or its digest."""

from collections.abc import Mapping

from django.db import transaction

from simulator.runs.access import Who, needs_change
from simulator.runs.models import Run
from simulator.runs.my_work.grouping import retitled
from simulator.scenarios.checked import checked, tidied
from simulator.scenarios.content import Line, Part
from simulator.scenarios.positions import Positions


class _Layout(Part):
    title: Line | None = None
    positions: Positions | None = None


def set_layout(run: Run, changes: Mapping[str, object], who: Who) -> None:
    """Save `title` and `positions`, as far as `changes` has them. Raises Mistake if one is invalid, and Forbidden for another's run."""
    needs_change(who, run)
    fields = checked(_Layout, {name: tidied(value, name, 1) for name, value in changes.items()}).model_dump(exclude_none=True)
    with transaction.atomic():
        row = Run.objects.select_for_update().filter(pk=run.pk)
        run.document = row.values_list("document", flat=True).get() | fields
        row.update(document=run.document)
        if "title" in fields:
            retitled(run)


def checked_title(title: object) -> str:
    """`title` as a document stores it. Raises Mistake if it is invalid."""
    return str(checked(_Layout, {"title": tidied(title, "title", 1)}).model_dump()["title"])
