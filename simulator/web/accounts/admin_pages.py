"""Admin pages for importing a class list and for password setup links.

admin_class.html    GET, POST /admin/auth/user/import/
    form        the file, and an optional group
    people      [Person, ...] after an upload; `fresh` counts the new accounts, `refused` the invalid rows,
                and `kept` is the signed form field with the valid rows
    notes       how the file was parsed, and which lines were skipped
admin_links.html    shown after an import, and by the action in the user list
    people      [{"person": User, "link"}, ...]; `kept` is the signed form field for the download
    days        the lifetime of a link
"""

from collections.abc import Iterable
from typing import Any

from django import forms
from django.conf import settings
from django.contrib.auth.models import User
from django.core import signing
from django.core.exceptions import PermissionDenied
from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy as __
from django.utils.translation import gettext_noop as N_

from simulator.runs import Mistake, Phrase
from simulator.web.accounts import class_list
from simulator.web.accounts.links import link_for
from simulator.web.csv_download import csv_download
from simulator.web.errors import answer

CLASS, LINKS = "people of a class", "people with links"
"""The salts of the two pages' signed form fields."""

SIGNED_MAX_AGE_S = 3600
"""The lifetime of a signed list."""

SIGNED_MAX_BYTES = 2 << 20
"""The signed list is posted back in a form, which Django limits to 2.5 MB."""

DAY_S = 24 * 3600


class ClassForm(forms.Form):
    """The upload of a class list."""

    file = forms.FileField(
        label=__("A CSV file with a column called username or email"),
        help_text=__("Up to 5,000 users and 4 MB. Exports from Canvas, Moodle, Blackboard and others work without changes."),
    )
    group = forms.CharField(
        label=__("Group"),
        required=False,
        max_length=150,
        help_text=__("Optional: adds every user in the list to this group, so you can find them later."),
    )


def import_class(request: HttpRequest) -> HttpResponse:
    """Preview an uploaded list. On confirmation, create the missing accounts and show links for those without a password."""
    if not request.user.has_perms(("auth.add_user", "auth.change_user")):
        raise PermissionDenied
    if "people" in request.POST:
        return _create_accounts(request)
    form = ClassForm(request.POST or None, request.FILES or None)
    context: dict[str, object] = {"form": form}
    if request.method == "POST" and form.is_valid():
        try:
            context |= _preview(class_list.read(form.cleaned_data["file"]), form.cleaned_data["group"])
        except Mistake as error:
            form.add_error("file", error.say(_))
    return render(request, "admin_class.html", context)


def _preview(people: class_list.ClassList, group: str) -> dict[str, object]:
    valid = [person for person in people if not person.wrong]
    signed = signing.dumps([[person[:4] for person in valid], group], salt=CLASS, compress=True)
    if len(signed) > SIGNED_MAX_BYTES:
        raise Mistake("file", N_("This list is too large to import at once. Split it into several files."), status=413)
    return {
        "people": [person._replace(wrong=person.wrong.say(_)) if isinstance(person.wrong, Phrase) else person for person in people],
        "fresh": sum(not person.known for person in valid),
        "refused": len(people) - len(valid),
        "notes": [note.say(_) for note in people.notes],
        "group": group,
        "kept": signed,
    }


def links(request: HttpRequest, people: Iterable[User]) -> HttpResponse:
    """A link to set a password for each of `people`."""
    eligible = [person for person in people if person.is_active and (request.user.is_superuser or not person.is_superuser)]
    shown = render(
        request,
        "admin_links.html",
        {
            "people": [{"person": person, "link": link_for(person, request)} for person in eligible],
            "days": settings.PASSWORD_RESET_TIMEOUT // DAY_S,
            "kept": signing.dumps([person.pk for person in eligible], salt=LINKS, compress=True),
        },
    )
    shown["Cache-Control"] = "no-store"
    return shown


def download(request: HttpRequest) -> HttpResponse:
    """The same links as a CSV file, for a mail merge."""
    if not request.user.has_perm("auth.change_user"):
        raise PermissionDenied
    chosen = _signed_data(request, LINKS)
    if chosen is None:
        return answer(request, 400)
    people = User.objects.filter(pk__in=chosen).order_by("pk")
    rows = [[person.username, person.email, person.first_name, person.last_name, link_for(person, request)] for person in people]
    return csv_download("distviz-links.csv", [["username", "email", "first_name", "last_name", "link"], *rows])


def _signed_data(request: HttpRequest, salt: str) -> list[Any] | None:
    """The signed data posted by the previous page, or None if it is invalid or has expired."""
    try:
        return signing.loads(request.POST.get("people", ""), salt=salt, max_age=SIGNED_MAX_AGE_S)
    except signing.BadSignature:
        return None


def _create_accounts(request: HttpRequest) -> HttpResponse:
    signed = _signed_data(request, CLASS)
    if signed is None:
        return answer(request, 400, _("This upload has expired. Choose the file again."))
    names = class_list.create_accounts([class_list.Person(*row) for row in signed[0]], signed[1])
    waiting = User.objects.filter(username__in=names, identities=None).order_by("pk")
    return links(request, [user for user in waiting if not user.has_usable_password()])
