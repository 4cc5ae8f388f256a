"""Challenges and assignments in the administration: found, looked at, and removed. They are written on the site itself."""

from typing import Any

from django.contrib import admin
from django.http import HttpRequest
from django.urls import reverse
from django.utils.html import format_html
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy as __

from simulator.runs.models import Assignment, Challenge
from simulator.web.admin.lists import maker, titled


class Listed(admin.ModelAdmin):
    """A list with a link to the page of each."""

    address = ""
    show_facets = admin.ShowFacets.NEVER
    list_select_related = ("owner",)

    def get_fields(self, request: HttpRequest, obj: Any = None) -> Any:
        """What the list shows."""
        return self.list_display

    def get_readonly_fields(self, request: HttpRequest, obj: Any = None) -> Any:
        """All of them."""
        return self.list_display

    def has_add_permission(self, request: HttpRequest) -> bool:
        """Made on the site."""
        return False

    def has_change_permission(self, request: HttpRequest, obj: Any = None) -> bool:
        """Changed there, too."""
        return False

    @admin.display(description=__("title"))
    def titled(self, thing: Any) -> str:
        """The title in the language in force."""
        return titled(thing)

    @admin.display(description=__("creator"))
    def maker(self, thing: Any) -> str:
        """Who made it."""
        return maker(thing)

    @admin.display(description=__("page"))
    def link(self, thing: Any) -> str:
        """Where it is shown."""
        key = thing.key if isinstance(thing, Challenge) else thing.pk
        return format_html('<a href="{}">{}</a>', reverse(self.address, args=[key]), _("open"))


@admin.register(Challenge)
class ChallengeAdmin(Listed):
    """Built-in ones come back with the next start; what students have handed in for one keeps it."""

    address = "challenge"
    list_display = ("titled", "link", "key", "builtin", "maker", "created")
    list_filter = ("builtin",)
    search_fields = ("key", "owner__username")

    def has_delete_permission(self, request: HttpRequest, obj: Any = None) -> bool:
        """One at a time, where nothing hangs on it."""
        return super().has_delete_permission(request, obj) and obj is not None and not obj.builtin and not obj.hand_ins.exists()


@admin.register(Assignment)
class AssignmentAdmin(Listed):
    """The page of each has the teacher's list."""

    address = "assignment"
    list_display = ("titled", "link", "maker", "due", "handed_in", "created")
    search_fields = ("title", "owner__username")

    @admin.display(description=__("submissions"))
    def handed_in(self, assignment: Assignment) -> int:
        """How many there are."""
        return assignment.hand_ins.count()
