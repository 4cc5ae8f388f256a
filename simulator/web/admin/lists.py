"""The read-only list, columns and filters that the admin's lists share."""

from collections.abc import Sequence

from django.contrib import admin
from django.contrib.admin import ModelAdmin, SimpleListFilter
from django.db.models import Q, QuerySet
from django.http import HttpRequest
from django.urls import reverse
from django.utils.html import format_html
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy as __

from simulator.rendering.told import in_language
from simulator.runs.models import Challenge, Owned, Recording, Scenario
from simulator.stage.systems import systems


def titled(item: Owned) -> str:
    """The title in the active language."""
    return in_language(getattr(item, "title", None) or item.document["title"])


class Listed(ModelAdmin):
    """A read-only admin that links to each object's page."""

    address = ""
    more: tuple[str, ...] = ()
    show_facets = admin.ShowFacets.NEVER
    list_select_related: tuple[str, ...] = ("owner",)

    def get_fields(self, request: HttpRequest, obj: Owned | None = None) -> Sequence[str]:
        """The same fields as the list, and `more`."""
        return (*self.list_display, *self.more)

    def get_readonly_fields(self, request: HttpRequest, obj: Owned | None = None) -> Sequence[str]:
        """All fields are read-only."""
        return self.get_fields(request, obj)

    def has_add_permission(self, request: HttpRequest) -> bool:
        """Objects are created on the main site."""
        return False

    def has_change_permission(self, request: HttpRequest, obj: Owned | None = None) -> bool:
        """Objects are edited on the main site."""
        return False

    @admin.display(description=__("title"))
    def titled(self, item: Owned) -> str:
        """The title in the active language."""
        return titled(item)

    @admin.display(description=__("creator"))
    def maker(self, item: Owned) -> str:
        """A username, a visitor without an account, or distviz for precomputed runs."""
        if item.owner:
            return item.owner.get_username()
        return _("a visitor") if item.session_key else "distviz"

    @admin.display(description=__("page"))
    def link(self, item: Owned) -> str:
        """A link to the object's page."""
        key = item.key if isinstance(item, Challenge | Recording) else item.pk
        return format_html('<a href="{}">{}</a>', reverse(self.address, args=[key]), _("open"))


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
