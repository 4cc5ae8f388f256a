"""The admin for challenges and assignments: search, view and delete. They are created and edited on the main site."""

from django.contrib import admin
from django.http import HttpRequest
from django.utils.translation import gettext_lazy as __

from simulator.runs.models import Assignment, Challenge
from simulator.web.admin.lists import Listed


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
