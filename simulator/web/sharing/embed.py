"""The read-only stage for embedding in an iframe.

It uses no session and sets no cookie, so the embedding page gets only what anyone with the link may see.
"""

from collections.abc import Callable
from functools import wraps
from uuid import UUID

from csp.decorators import csp_replace
from django.http import Http404, HttpRequest, HttpResponse, HttpResponseNotAllowed
from django.template.loader import render_to_string
from django.urls import reverse
from django.utils.translation import gettext as _
from django.views.decorators.clickjacking import xframe_options_exempt

from simulator.runs.models import Comparison, Run
from simulator.web import lookup
from simulator.web.page import start_ns
from simulator.web.page_limits import limits_itself
from simulator.web.sharing import display
from simulator.web.throttling import RateLimited, sender
from simulator.web.who import EMBED_SOCKET

METHODS = ("GET", "HEAD")


def framed(view: Callable[..., HttpResponse]) -> Callable[..., HttpResponse]:
    """Allow any page, including a local file, to frame the view. An error is rendered inside the frame."""

    @limits_itself
    @xframe_options_exempt
    @csp_replace({"frame-ancestors": None})
    @wraps(view)
    def wrapper(request: HttpRequest, **named: UUID) -> HttpResponse:
        if request.method not in METHODS:
            return HttpResponseNotAllowed(METHODS)
        try:
            sender(request, display.ANONYMOUS).throttle("read")
            return view(request, **named)
        except RateLimited as error:
            content = render_to_string("embed_missing.html", {"sentence": error.say(_)})
            return HttpResponse(content, status=error.status, headers={"Retry-After": str(error.wait_s)})
        except Http404:
            sentence = _("This run is private or no longer exists.")
            return HttpResponse(render_to_string("embed_missing.html", {"sentence": sentence}), status=404)

    return wrapper


@framed
def run(request: HttpRequest, id: UUID) -> HttpResponse:
    """Embed a run."""
    return _stage(request, lookup.run(id, display.ANONYMOUS), reverse("run", args=[id]))


@framed
def compare(request: HttpRequest, id: UUID) -> HttpResponse:
    """Embed a comparison."""
    return _stage(request, lookup.comparison(id, display.ANONYMOUS), reverse("compare", args=[id]))


def _stage(request: HttpRequest, item: Run | Comparison, address: str) -> HttpResponse:
    lanes = display.lanes_of(item)
    data = display.data(item, lanes)
    data |= {"socket": EMBED_SOCKET, "t_ns": start_ns(request.GET.get("t"), lanes[0].duration_ns), "original": address}
    return HttpResponse(render_to_string("embed.html", {"title": display.title_of(item), "page_data": data}))
