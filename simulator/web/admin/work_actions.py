"""Admin actions that cancel and delete runs, comparisons, hunts and experiments."""

from collections.abc import Iterable
from typing import Any

from django.contrib import admin
from django.urls import reverse
from django.utils.html import format_html
from django.utils.translation import gettext as _

from simulator.runs import Mistake, service
from simulator.runs.access import Who
from simulator.runs.models import Comparison, Experiment, Hunt, Owned, Recording, Run, Scenario
from simulator.web.admin.lists import titled

Work = Run | Comparison | Hunt | Experiment


def stop(thing: Work, who: Who) -> bool:
    """Cancel `item`, and return whether anything was unfinished."""
    runs = list(thing.runs.all()) if isinstance(thing, Comparison) else [thing]
    going = [run for run in runs if run.unfinished]
    for work in going:
        if isinstance(work, Run):
            service.cancel(work, who)
        elif isinstance(work, Hunt):
            service.cancel_hunt(work, who)
        else:
            service.cancel_experiment(work, who)
    return bool(going)


def remove(things: Iterable[Work], who: Who) -> list[Mistake]:
    """Cancel and delete `items`, branches before their parents. Returns the errors."""
    slips = []
    for thing in sorted(things, key=lambda work: work.created, reverse=True):
        stop(thing, who)
        try:
            service.delete(thing, who, confirmed=True)
        except Mistake as slip:
            slips.append(slip)
    return slips


def going(things: Iterable[Owned], who: Who) -> list[Any]:
    """The titles of `items`, each followed by the side effects of deleting it."""
    found: list[Any] = []
    for thing in things:
        sentence = service.of_deleting(thing, who)
        found += [thing.name if isinstance(thing, Recording) else titled(thing), *([[sentence.say(_)]] if sentence else [])]
    return found


def in_the_way(things: Iterable[Any]) -> list[str]:
    """Links to the comparisons that block the deletion: a lane can only be deleted with its comparison."""
    found = {thing.comparison_id: thing.comparison for thing in things if isinstance(thing, Run) and thing.comparison_id}
    return [format_html("{}: {}", comparison._meta.verbose_name, linked(comparison)) for comparison in found.values()]


def linked(thing: Work | Scenario | None) -> str:
    """The title as a link to the admin page, or "-" for None."""
    if thing is None:
        return "-"
    address = reverse(f"{admin.site.name}:{thing._meta.app_label}_{thing._meta.model_name}_change", args=[thing.pk])
    return format_html('<a href="{}">{}</a>', address, titled(thing))
