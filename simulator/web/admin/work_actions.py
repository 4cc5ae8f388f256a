"""What staff do in the admin with things that workers compute: stop them, and remove them with what is theirs."""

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
    """Stop computing `thing`; whether there was anything to stop."""
    runs = list(thing.runs.all()) if isinstance(thing, Comparison) else [thing]
    going = [one for one in runs if one.unfinished]
    for one in going:
        if isinstance(one, Run):
            service.cancel(one, who)
        elif isinstance(one, Hunt):
            service.cancel_hunt(one, who)
        else:
            service.cancel_experiment(one, who)
    return bool(going)


def remove(things: Iterable[Work], who: Who) -> list[Mistake]:
    """Stop and forget all of `things`, branches before what they branch from; what could not be."""
    slips = []
    for thing in sorted(things, key=lambda one: one.created, reverse=True):
        stop(thing, who)
        try:
            service.delete(thing, who, confirmed=True)
        except Mistake as slip:
            slips.append(slip)
    return slips


def going(things: Iterable[Owned], who: Who) -> list[Any]:
    """The titles of `things`, each followed by what becomes of others when it goes."""
    found: list[Any] = []
    for thing in things:
        sentence = service.of_deleting(thing, who)
        found += [thing.name if isinstance(thing, Recording) else titled(thing), *([[sentence.say(_)]] if sentence else [])]
    return found


def in_the_way(things: Iterable[Any]) -> list[str]:
    """Links to what must be removed in place of `things`: the Comparison whose lane one is."""
    found = {thing.comparison_id: thing.comparison for thing in things if isinstance(thing, Run) and thing.comparison_id}
    return [format_html("{}: {}", one._meta.verbose_name, linked(one)) for one in found.values()]


def linked(thing: Work | Scenario | None) -> str:
    """Its title, which leads to its page here; nothing where there is none."""
    if thing is None:
        return "-"
    address = reverse(f"{admin.site.name}:{thing._meta.app_label}_{thing._meta.model_name}_change", args=[thing.pk])
    return format_html('<a href="{}">{}</a>', address, titled(thing))
