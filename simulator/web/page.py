"""What every page's view shares: allowed methods, slips as error pages, the time in a link."""

from functools import wraps
from math import isfinite

from django.http import HttpRequest, HttpResponse, HttpResponseNotAllowed
from django.utils.translation import gettext as _

from simulator.runs import Forbidden, Mistake
from simulator.web.errors import answer
from simulator.web.throttling import RateLimited

S = 1_000_000_000


def page(*methods: str):
    """A view for these methods (HEAD with GET); the user's slip becomes an error page of one sentence."""
    allowed = {*methods, *(["HEAD"] if "GET" in methods else [])}

    def guard(view):
        @wraps(view)
        def guarded(request: HttpRequest, *arguments, **named):
            if request.method not in allowed:
                return HttpResponseNotAllowed(sorted(allowed))
            try:
                return view(request, *arguments, **named)
            except RateLimited as error:
                return too_many_requests(request, error)
            except Mistake as slip:
                return answer(request, slip.status, slip.say(_))
            except Forbidden as no:
                return answer(request, 403, no.sentence.say(_))

        return guarded

    return guard


def too_many_requests(request: HttpRequest, error: RateLimited) -> HttpResponse:
    """The error page for a request over its rate limit."""
    response = answer(request, error.status, error.say(_))
    response["Retry-After"] = str(error.wait_s)
    return response


def start_ns(seconds: str | None, duration_ns: int) -> int | None:
    """`?t=4.21` in ns, within the Run; None where there is no such number."""
    try:
        at = float(seconds or "nan")
    except ValueError:
        return None
    return min(max(round(at * S), 0), duration_ns) if isfinite(at) else None
