"""The admin's editor for the home page: featured scenarios, the order of the others, and the version history.

admin_home.html
    revision    see form_revision.py. After a refused POST, page_data has the posted choice
    versions    [{"id" ("" for the default), "author", "created", "usual": whether it is the default,
                 "titles": of the scenarios, "now": whether it is current}, ...]
    page_data   {"who", "socket", "urls", "choice": {"featured", "order"}, "pictures": [name, ...], "moments": their file,
                 "groups": [{"title", "lines": [{"key", "title", "about", "public"}, ...]}, ...], "put": a key to add | ""}
"""

import json
from typing import get_args

from django.contrib import messages
from django.core.exceptions import PermissionDenied
from django.db.models import QuerySet
from django.http import HttpRequest, HttpResponse, HttpResponseRedirect
from django.shortcuts import get_object_or_404, render
from django.templatetags.static import static
from django.utils.translation import gettext as _

from simulator.runs import Mistake
from simulator.runs.gallery import catalogue, home_choice
from simulator.runs.gallery.home_choice import Picture
from simulator.runs.models import Version
from simulator.web import shown
from simulator.web.form_revision import describe_revision, read_revision
from simulator.web.pages import data_of
from simulator.web.who import who_of

DIGITS = 19
"""A number with fewer digits fits a 64-bit primary key."""


def view(request: HttpRequest) -> HttpResponse:
    """Show the editor. A POST has a new "choice" as JSON, or a "version" to restore (empty for the default)."""
    if not request.user.has_perm("runs.change_scenario"):
        raise PermissionDenied
    if request.method == "POST":
        try:
            home_choice.choose(_posted_choice(request), who_of(request), read_revision(request))
        except Mistake as error:
            messages.error(request, error.say(_))
        else:
            messages.success(request, _("The home page has been updated."))
            return HttpResponseRedirect(request.path)
    stored, typed = home_choice.dump_choice(home_choice.choice()), _typed_choice(request)
    lines = catalogue.lines(who_of(request))
    return render(
        request,
        "admin_home.html",
        {
            "revision": describe_revision(request, stored),
            "versions": _versions({line.key: line.title for line in lines}),
            "page_data": data_of(
                request,
                choice=typed or stored,
                pictures=get_args(Picture),
                moments=static("distviz/home/moments.svg"),
                groups=_groups(lines),
                put="" if typed else request.GET.get("put", ""),
            ),
        },
    )


def _posted_choice(request: HttpRequest) -> dict[str, object] | None:
    if "version" not in request.POST:
        try:
            return dict(json.loads(request.POST.get("choice", "")))
        except (ValueError, TypeError, RecursionError):
            raise Mistake("choice", _("This is not valid JSON.")) from None
    version_id = request.POST["version"]
    if not version_id:
        return None
    return version_of(Version.objects.filter(scenario=None), version_id).document


def _typed_choice(request: HttpRequest) -> dict[str, object] | None:
    """The refused choice, if it has the shape that the editor sends."""
    try:
        typed = _posted_choice(request) if "choice" in request.POST else None
    except Mistake:
        return None
    return typed if typed and all(isinstance(typed.get(name), list) for name in ("featured", "order")) else None


def version_of(rows: QuerySet[Version], version_id: str) -> Version:
    """The version with the posted id. Raises Http404 if it is not in `rows`."""
    return get_object_or_404(rows, pk=int(version_id) if version_id.isdecimal() and len(version_id) < DIGITS else 0)


def _groups(lines: list[catalogue.Line]) -> list[dict[str, object]]:
    """All eligible scenarios, grouped by system, in the default order of the home page."""
    lines = home_choice.in_default_order(lines)
    systems = sorted(shown.systems(), key=lambda system: home_choice.system_rank(system["key"]))
    groups = [(system["title"], [line for line in lines if line.system == system["key"]]) for system in systems]
    return [
        {"title": title, "lines": [{"key": line.key, "title": line.title, "about": line.about, "public": line.public} for line in group]}
        for title, group in groups
        if group
    ]


def _versions(titles: dict[str, str]) -> list[dict[str, object]]:
    """The versions, newest first, followed by the default."""
    rows = Version.objects.filter(scenario=None).select_related("author")
    versions: list[dict[str, object]] = [
        {"id": row.pk, "author": row.author and row.author.get_username(), "created": row.created, "usual": row.document is None}
        for row in rows
    ]
    versions.append({"id": "", "author": None, "created": None, "usual": True})
    choices = [*(home_choice.parse_choice(row.document) for row in rows), home_choice.default_choice()]
    return [
        {**version, "now": not number, "titles": [titles.get(entry.scenario, entry.scenario) for entry in choice.featured]}
        for number, (version, choice) in enumerate(zip(versions, choices, strict=True))
    ]
