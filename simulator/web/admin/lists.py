"""What the lists of the administration have in common: how a thing is called, who made it, and filters for that."""

from typing import Any

from django.contrib.admin import ModelAdmin, SimpleListFilter
from django.db.models import Q, QuerySet
from django.http import HttpRequest
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy as __

from simulator.runs import service
from simulator.runs.models import Owned, Scenario
from simulator.runs.told import in_language


def titled(thing: Any) -> str:
    """The title in the language in force."""
    return in_language(getattr(thing, "title", None) or thing.document["title"])


def maker(thing: Owned) -> str:
    """Who made it: a user, a visitor without an account, or distviz, which computes scenarios before somebody asks for them."""
    if thing.owner:
        return thing.owner.get_username()
    return _("a visitor") if thing.session_key else "distviz"


class ByMaker(SimpleListFilter):
    """People's own, or what distviz has made ahead."""

    title = __("creator")
    parameter_name = "by"

    def lookups(self, request: HttpRequest, model_admin: ModelAdmin) -> list[tuple[str, str]]:
        """People, or distviz."""
        return [("people", _("users")), ("distviz", "distviz")]

    def queryset(self, request: HttpRequest, queryset: QuerySet[Any]) -> QuerySet[Any]:
        """Of the one, of the other, or of both."""
        ahead = Q(owner=None, session_key="")
        return queryset.filter({"people": ~ahead, "distviz": ahead}.get(self.value() or "", Q()))


class BySystem(SimpleListFilter):
    """The system that it simulates."""

    title = __("system")
    parameter_name = "system"

    def lookups(self, request: HttpRequest, model_admin: ModelAdmin) -> list[tuple[str, str]]:
        """All of them."""
        return [(system["key"], _(system["title"])) for system in service.systems()]

    def queryset(self, request: HttpRequest, queryset: QuerySet[Any]) -> QuerySet[Any]:
        """Those of one system, or all."""
        return queryset.filter(document__system=self.value()) if self.value() else queryset


def system_of(scenario: Scenario) -> str:
    """The title of its system."""
    titles = {system["key"]: system["title"] for system in service.systems()}
    return _(titles.get(scenario.document["system"], scenario.document["system"]))
