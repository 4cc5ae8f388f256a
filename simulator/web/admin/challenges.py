"""The admin for challenges and assignments: search, view and delete. They are created and edited on the main site."""

from collections.abc import Sequence

from django.contrib import admin
from django.http import HttpRequest
from django.urls import reverse
from django.utils.html import format_html
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy as __

from simulator.runs.models import Assignment, Challenge
from simulator.web.admin.lists import maker, titled


class Listed(admin.ModelAdmin):
    """A read-only admin that links to each object's page."""

    address = ""
    show_facets = admin.ShowFacets.NEVER
    list_select_related: tuple[str, ...] = ("owner",)

    def get_fields(self, request: HttpRequest, obj: Challenge | Assignment | None = None) -> Sequence[str]:
        """The same fields as the list."""
        return self.list_display

    def get_readonly_fields(self, request: HttpRequest, obj: Challenge | Assignment | None = None) -> Sequence[str]:
        """All fields are read-only."""
        return self.list_display

    def has_add_permission(self, request: HttpRequest) -> bool:
        """Objects are created on the main site."""
        return False

    def has_change_permission(self, request: HttpRequest, obj: Challenge | Assignment | None = None) -> bool:
        """Objects are edited on the main site."""
        return False

    @admin.display(description=__("title"))
    def titled(self, item: Challenge | Assignment) -> str:
        """The title in the active language."""
        return titled(item)

    @admin.display(description=__("creator"))
    def maker(self, item: Challenge | Assignment) -> str:
        """The creator's name."""
        return maker(item)

    @admin.display(description=__("page"))
    def link(self, item: Challenge | Assignment) -> str:
        """A link to the object's page."""
        key = item.key if isinstance(item, Challenge) else item.pk
        return format_html('<a href="{}">{}</a>', reverse(self.address, args=[key]), _("open"))


@admin.register(Challenge)
class ChallengeAdmin(Listed):
    """Built-in challenges, which are restored at startup, and challenges with submissions cannot be deleted."""

    address = "challenge"
    list_display = ("titled", "link", "key", "builtin", "maker", "created")
    list_filter = ("builtin",)
    search_fields = ("key", "owner__username")

    def has_delete_permission(self, request: HttpRequest, obj: Challenge | None = None) -> bool:
        """Allow deleting only a single custom challenge without submissions."""
        return super().has_delete_permission(request, obj) and obj is not None and not obj.builtin and not obj.hand_ins.exists()


@admin.register(Assignment)
class AssignmentAdmin(Listed):
    """Links to each assignment's page, which shows the results."""

    address = "assignment"
    list_display = ("titled", "link", "maker", "due", "handed_in", "created")
    search_fields = ("title", "owner__username")

    @admin.display(description=__("submissions"))
    def handed_in(self, assignment: Assignment) -> int:
        """The number of submissions."""
        return assignment.hand_ins.count()
