"""The pages /draw/ and /draw/ID/: the stage of an architecture without a run. They get the context of stage.html (pages.py)."""

from uuid import UUID

from django.contrib.auth.views import redirect_to_login
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.utils.translation import gettext as _
from django.views.decorators.cache import never_cache

from simulator.runs.access import can_see, mine
from simulator.runs.my_work.models import Diagram
from simulator.web import lookup, shown
from simulator.web.page import page
from simulator.web.pages import data_of
from simulator.web.sharing.reach import on_loopback
from simulator.web.system_modules import system_module
from simulator.web.who import remembered
from simulator.web.workbench.diagrams import describe_saved

SYSTEM = "architecture"


@never_cache  # Back would show an older diagram as saved
@page("GET")
def draw(request: HttpRequest, id: UUID | None = None) -> HttpResponse:
    """An empty canvas, or the latest version of a saved diagram. The browser starts a run as soon as that has a request path."""
    who = remembered(request)
    if not who.may_create:
        return redirect_to_login(request.path)
    diagram = lookup.found(mine(who, Diagram.objects.all()), who, pk=id) if id else None
    if diagram and diagram.run and can_see(who, diagram.run):
        return redirect("run", diagram.run_id)
    data = data_of(
        request,
        runs=[],
        comparison=None,
        system=shown.system(SYSTEM),
        system_module=system_module(SYSTEM, editable=True),
        t_ns=0,
        diagram=describe_saved(diagram),
        loopback=on_loopback(request),
    )
    return render(request, "stage.html", {"title": _("Draw your system"), "editable": True, "drawn": True, "page_data": data})
