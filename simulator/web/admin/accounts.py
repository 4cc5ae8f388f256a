"""Accounts and groups in the admin: their fields have names that a screen reader can say."""

from collections.abc import Iterable
from typing import Any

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

from simulator.runs import service
from simulator.runs.models import UNFINISHED, Experiment, Hunt, Run
from simulator.web.accounts import admin_pages
from simulator.web.admin import work_actions
from simulator.web.who import who_of

admin.site.unregister([User, Group])


@admin.register(User)
class AccountAdmin(UserAdmin):
    """Groups and permissions are boxes to tick. Whole classes are imported, and get links to set their passwords."""

    filter_horizontal = ()
    change_list_template = "admin_people.html"
    actions = ("links",)

    def get_urls(self) -> list[URLPattern]:
        """The pages for many at once beside the admin's own."""
        return [path("import/", self.admin_site.admin_view(admin_pages.import_class), name="auth_user_import"),
                path("links/", self.admin_site.admin_view(admin_pages.download), name="auth_user_links"), *super().get_urls()]

    @admin.action(description=__("Password setup links"), permissions=["change"])
    def links(self, request: HttpRequest, queryset: QuerySet[User]) -> HttpResponse:
        """For who has none, or forgot it."""
        return admin_pages.links(request, queryset)

    def formfield_for_dbfield(self, db_field: Column, request: HttpRequest, **more: Any) -> Field | None:
        """As Django has it, said in full."""
        return _said(super().formfield_for_dbfield(db_field, request, **_boxes(db_field, more)))

    def get_deleted_objects(self, objs: Iterable[User], request: HttpRequest) -> tuple[list[Any], dict[str, int], set[str], list[str]]:
        """Who would go, and how much with them: a person may have thousands of runs."""
        people = list(objs)
        going = [part for person in people
                 for part in (person.get_username(), [sentence.say(_) for sentence in service.of_leaving(person, who_of(request))])]
        return going, {str(self.opts.verbose_name_plural): len(people)}, set(), []

    def delete_model(self, request: HttpRequest, obj: User) -> None:
        """What is computed for them is stopped first."""
        self.delete_queryset(request, User.objects.filter(pk=obj.pk))

    def delete_queryset(self, request: HttpRequest, queryset: QuerySet[User]) -> None:
        """What is computed for them is stopped first."""
        for kind in (Run, Hunt, Experiment):
            for thing in kind.objects.filter(owner__in=queryset, state__in=UNFINISHED):
                work_actions.stop(thing, who_of(request))
        super().delete_queryset(request, queryset)


@admin.register(Group)
class AccountGroupAdmin(GroupAdmin):
    """Permissions are boxes to tick."""

    filter_horizontal = ()

    def formfield_for_dbfield(self, db_field: Column, request: HttpRequest, **more: Any) -> Field | None:
        """As Django has it, said in full."""
        return super().formfield_for_dbfield(db_field, request, **_boxes(db_field, more))


def _boxes(db_field: Column, more: dict[str, Any]) -> dict[str, Any]:
    return {**more, "widget": CheckboxSelectMultiple} if isinstance(db_field, ManyToManyField) else more


def _said(field: Field | None) -> Field | None:
    """The two inputs of a moment share one label: each gets its own."""
    if field and isinstance(field.widget, SplitDateTimeWidget):
        for part, name in zip(field.widget.widgets, (_("Date"), _("Time")), strict=True):
            part.attrs["aria-label"] = f"{field.label}: {name}"
    return field
