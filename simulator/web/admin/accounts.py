"""The admin for users and groups, with accessible field labels."""

from collections.abc import Iterable

from django.contrib import admin
from django.contrib.auth.admin import GroupAdmin, UserAdmin
from django.contrib.auth.models import Group, User
from django.db.models import Field as Column
from django.db.models import ManyToManyField, QuerySet
from django.forms import CheckboxSelectMultiple, Field, SplitDateTimeWidget
from django.http import HttpRequest, HttpResponse
from django.urls import URLPattern, path
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy as __

from simulator.runs.models import UNFINISHED, Experiment, Hunt, Run
from simulator.runs.my_work.changes import stop
from simulator.runs.privacy.confirmations import account_deletion_warnings
from simulator.web.accounts import admin_pages
from simulator.web.admin.revisions import RevisionAdmin
from simulator.web.who import who_of

admin.site.unregister([User, Group])


@admin.register(User)
class AccountAdmin(RevisionAdmin, UserAdmin):
    """Adds class import and password setup links, and shows groups and permissions as checkboxes."""

    filter_horizontal = ()
    change_list_template = "admin_people.html"
    actions = ("links",)

    def get_urls(self) -> list[URLPattern]:
        """Add the bulk import and download pages."""
        return [
            path("import/", self.admin_site.admin_view(admin_pages.import_class), name="auth_user_import"),
            path("links/", self.admin_site.admin_view(admin_pages.download), name="auth_user_links"),
            *super().get_urls(),
        ]

    @admin.action(description=__("Password setup links"), permissions=["change"])
    def links(self, request: HttpRequest, queryset: QuerySet[User]) -> HttpResponse:
        """Show password setup links for the selected users."""
        return admin_pages.links(request, queryset)

    def formfield_for_dbfield(self, db_field: Column, request: HttpRequest, **more: object) -> Field | None:
        """Use checkboxes, and label both parts of date-time fields."""
        return _with_part_labels(super().formfield_for_dbfield(db_field, request, **_with_checkboxes(db_field, more)))

    def get_deleted_objects(
        self, objs: Iterable[User], request: HttpRequest
    ) -> tuple[list[str | list[str]], dict[str, int], set[str], list[str]]:
        """Summarise the related objects as counts, because a user may have thousands of runs."""
        people = list(objs)
        summary = [
            part
            for person in people
            for part in (
                person.get_username(),
                [sentence.say(_) for sentence in account_deletion_warnings(person, who_of(request))],
            )
        ]
        return summary, {str(self.opts.verbose_name_plural): len(people)}, set(), []

    def delete_model(self, request: HttpRequest, obj: User) -> None:
        """Cancel the user's unfinished work, then delete the user."""
        self.delete_queryset(request, User.objects.filter(pk=obj.pk))

    def delete_queryset(self, request: HttpRequest, queryset: QuerySet[User]) -> None:
        """Cancel the users' unfinished work, then delete them."""
        for kind in (Run, Hunt, Experiment):
            for item in kind.objects.filter(owner__in=queryset, state__in=UNFINISHED):
                stop(item, who_of(request))
        super().delete_queryset(request, queryset)


@admin.register(Group)
class AccountGroupAdmin(RevisionAdmin, GroupAdmin):
    """Shows permissions as checkboxes."""

    filter_horizontal = ()

    def formfield_for_dbfield(self, db_field: Column, request: HttpRequest, **more: object) -> Field | None:
        """Use checkboxes for many-to-many fields."""
        return super().formfield_for_dbfield(db_field, request, **_with_checkboxes(db_field, more))


def _with_checkboxes(db_field: Column, more: dict[str, object]) -> dict[str, object]:
    return {**more, "widget": CheckboxSelectMultiple} if isinstance(db_field, ManyToManyField) else more


def _with_part_labels(field: Field | None) -> Field | None:
    """Give the date and time inputs of a split widget separate labels."""
    if field and isinstance(field.widget, SplitDateTimeWidget):
        for part, name in zip(field.widget.widgets, (_("Date"), _("Time")), strict=True):
            part.attrs["aria-label"] = f"{field.label}: {name}"
    return field
