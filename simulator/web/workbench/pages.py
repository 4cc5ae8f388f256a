"""The page /draw/: the stage of an architecture that has no run yet. It gets the context of stage.html (pages.py), with no runs."""

from django.contrib.auth.views import redirect_to_login
from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.utils.translation import gettext as _

from simulator.web import shown
from simulator.web.page import page
from simulator.web.pages import data_of
from simulator.web.sharing.reach import on_loopback
from simulator.web.system_modules import system_module
from simulator.web.who import remembered

SYSTEM = "architecture"


@page("GET")
def draw(request: HttpRequest) -> HttpResponse:
    """An empty canvas. The browser starts a run as soon as the diagram has a request path."""
    if not remembered(request).may_create:
        return redirect_to_login(request.path)
    data = data_of(
        request,
        runs=[],
        comparison=None,
        system=shown.system(SYSTEM),
        system_module=system_module(SYSTEM, editable=True),
        t_ns=0,
        loopback=on_loopback(request),
    )
    return render(request, "stage.html", {"title": _("Draw your system"), "editable": True, "page_data": data})
