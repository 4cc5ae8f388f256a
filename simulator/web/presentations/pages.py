"""Pages for joining a lesson. The template gets the common context (pages.py) and the following.

follow.html     GET /follow/?code=K7P2QX        the code field, with an explanation
    code        the entered code
    refused     an error message | ""
GET /follow/<code>/ redirects to the teacher's current stage.
"""

from django.http import HttpRequest, HttpResponse, HttpResponseRedirect
from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils.translation import gettext as _

from simulator.runs import Mistake
from simulator.runs.presentations import storage
from simulator.web.page import S, page
from simulator.web.throttling import RateLimited, sender
from simulator.web.who import who_of


@page("GET")
def code(request: HttpRequest) -> HttpResponse:
    """The form for entering a lesson's code."""
    typed = storage.normalized(request.GET.get("code", ""))[:20]
    return redirect("follow-lesson", code=typed) if typed else _field(request)


@page("GET")
def lesson(request: HttpRequest, code: str) -> HttpResponse:
    """Redirect to the teacher's current stage."""
    typed = storage.normalized(code)[:20]
    try:
        sender(request, who_of(request)).throttle("code", count=storage.find(typed) is None)
        shown = storage.get(typed).shown
    except RateLimited as error:
        response = _field(request, typed, error.say(_), error.status)
        response["Retry-After"] = str(error.wait_s)
        return response
    except Mistake as error:
        return _field(request, typed, error.say(_), error.status)
    if shown is None:
        return _field(request, typed, _("This presentation has ended."), 410)
    stage = reverse("compare", args=[shown["comparison"]]) if shown["comparison"] else reverse("run", args=[shown["runs"][0]])
    answer = HttpResponseRedirect(f"{stage}?t={shown['t_ns'] / S:.6f}&follow={typed}")
    answer["Cache-Control"] = "no-store"
    return answer


def _field(request: HttpRequest, typed: str = "", refused: str = "", status: int = 200) -> HttpResponse:
    return render(request, "follow.html", {"code": typed, "refused": refused}, status=status)
