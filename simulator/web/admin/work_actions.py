"""Admin actions that delete runs, comparisons, hunts and experiments."""

from collections.abc import Iterable
from functools import partial

from django.contrib import admin
from django.http import HttpRequest, HttpResponse
from django.urls import reverse
from django.utils.html import format_html
from django.utils.translation import gettext as _

from simulator.runs import Mistake, shelf
from simulator.runs.access import Who
from simulator.runs.disk.failures import with_reserve
from simulator.runs.models import Comparison, Experiment, Hunt, Owned, Recording, Run, Scenario
from simulator.runs.my_work.changes import stop
from simulator.runs.privacy.confirmations import deletion_warning
from simulator.web.admin.lists import titled

Work = Run | Comparison | Hunt | Experiment


class DeletesWithReserve(admin.ModelAdmin):
    """Retries the whole request on a full disk. Django runs it in a transaction, inside which a deletion cannot be retried."""

    def delete_view(self, request: HttpRequest, object_id: str, extra_context: dict[str, object] | None = None) -> HttpResponse:
        """Confirm or perform the deletion of one object."""
        return with_reserve(partial(super().delete_view, request, object_id, extra_context))


def remove(items: Iterable[Work], who: Who) -> list[Mistake]:
    """Cancel and delete `items`, branches before their parents. Returns the errors."""
    errors = []
    for item in sorted(items, key=lambda work: work.created, reverse=True):
        stop(item, who)
        try:
            shelf.delete(item, who, confirmed=True)
        except Mistake as error:
            errors.append(error)
    return errors


def deletion_summary(items: Iterable[Owned], who: Who) -> list[str | list[str]]:
    """The titles of `items`, each followed by the side effects of deleting it."""
    found: list[str | list[str]] = []
    for item in items:
        sentence = deletion_warning(item, who)
        found += [item.name if isinstance(item, Recording) else titled(item), *([[sentence.say(_)]] if sentence else [])]
    return found


def blocking_links(items: Iterable[Owned]) -> list[str]:
    """Links to the comparisons that block the deletion: a lane can only be deleted with its comparison."""
    found = {item.comparison_id: item.comparison for item in items if isinstance(item, Run) and item.comparison_id}
    return [format_html("{}: {}", comparison._meta.verbose_name, linked(comparison)) for comparison in found.values()]


def linked(item: Work | Scenario | None) -> str:
    """The title as a link to the admin page, or "-" for None."""
    if item is None:
        return "-"
    address = reverse(f"{admin.site.name}:{item._meta.app_label}_{item._meta.model_name}_change", args=[item.pk])
    return format_html('<a href="{}">{}</a>', address, titled(item))
