"""Columns and filters shared by the admin's lists."""

from django.contrib.admin import ModelAdmin, SimpleListFilter
from django.db.models import Q, QuerySet
from django.http import HttpRequest
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy as __

from simulator.rendering.told import in_language
from simulator.runs.models import Owned, Scenario
from simulator.stage.systems import systems


def titled(item: Owned) -> str:
    """The title in the active language."""
    return in_language(getattr(item, "title", None) or item.document["title"])


def maker(item: Owned) -> str:
    """The creator: a username, a visitor without an account, or distviz for precomputed runs."""
    if item.owner:
        return item.owner.get_username()
    return _("a visitor") if item.session_key else "distviz"


class ByMaker(SimpleListFilter):
    """Separates users' objects from precomputed ones."""

    title = __("creator")
    parameter_name = "by"

    def lookups(self, request: HttpRequest, model_admin: ModelAdmin) -> list[tuple[str, str]]:
        """The filter's choices."""
        return [("people", _("users")), ("distviz", "distviz")]

    def queryset(self, request: HttpRequest, queryset: QuerySet[Owned]) -> QuerySet[Owned]:
        """Apply the filter."""
        precomputed = Q(owner=None, session_key="")
        return queryset.filter({"people": ~precomputed, "distviz": precomputed}.get(self.value() or "", Q()))


class BySystem(SimpleListFilter):
    """Filters by simulated system."""

    title = __("system")
    parameter_name = "system"

    def lookups(self, request: HttpRequest, model_admin: ModelAdmin) -> list[tuple[str, str]]:
        """All systems."""
        return [(system["key"], _(system["title"])) for system in systems()]

    def queryset(self, request: HttpRequest, queryset: QuerySet[Owned]) -> QuerySet[Owned]:
        """Apply the filter."""
        return queryset.filter(document__system=self.value()) if self.value() else queryset


def system_of(scenario: Scenario) -> str:
    """The title of the scenario's system."""
    titles = {system["key"]: system["title"] for system in systems()}
    return _(titles.get(scenario.document["system"], scenario.document["system"]))
