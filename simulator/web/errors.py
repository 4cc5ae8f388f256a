"""Error pages: one sentence each. Under /api/ the same sentence as JSON."""

import logging
import sys
from contextlib import contextmanager

from django.db import close_old_connections
from django.http import HttpRequest, HttpResponse, JsonResponse
from django.template.loader import render_to_string
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy as __

from simulator.runs.disk import failures, space
from simulator.web.outages import OUTAGE_ERRORS
from simulator.web.context import STRANGER

SENTENCES = {
    400: __("The request is malformed."),
    401: __("Sign in first."),
    403: __("You do not have permission to view or change this."),
    404: __("This URL does not exist, or you do not have permission to view it."),
    405: __("This URL does not support that HTTP method."),
    406: __("This URL is not available in the requested format."),
    413: __("The request body is too large for this URL."),
    415: __("This URL does not accept that content type."),
    429: __("Too many requests. Wait a moment and try again."),
    500: __("An internal error occurred. It has been logged."),
    503: __("A required service is not responding. Try again in a moment."),
    507: __(space.UNWRITABLE.template),
}

log = logging.getLogger(__name__)


def outage_status(error: BaseException, logger: logging.Logger = log) -> int | None:
    """507 for a full disk, 503 for a service that is down, and None for any other error. It logs the cause, and may block."""
    if failures.is_disk_full(error):
        failures.report(error)
        return space.STATUS
    if isinstance(error, OUTAGE_ERRORS):
        logger.warning("a service did not respond: %s", error)
        return 503
    return None


def answer(request: HttpRequest, status: int, sentence: str = "") -> HttpResponse:
    """The error as a page, or as JSON under /api/."""
    text = str(sentence or SENTENCES.get(status, SENTENCES[400]))
    if request.path.startswith("/api/"):
        return JsonResponse({"error": text, "field": ""}, status=status)
    # A page about a broken server must not ask that server for its visitor.
    broken = status >= 500
    context = {"status": status, "sentence": text, **({"site": STRANGER} if broken else {})}
    with own_connections():
        page = render_to_string("error.html", context, None if broken else request)
    return HttpResponse(page, status=status)


@contextmanager
def own_connections():
    """Give up the database connections of this thread: Django makes error pages in threads that no request looks after."""
    close_old_connections()
    try:
        yield
    finally:
        close_old_connections()


def bad_request(request, exception=None):
    """handler400."""
    return answer(request, 400)


def forbidden(request, exception=None):
    """handler403."""
    return answer(request, 403)


def not_found(request, exception=None):
    """handler404."""
    return answer(request, 404)


def server_error(request):
    """handler500. Where the database or the broker is away, or the disk is full, that is no fault of ours."""
    error = sys.exception()
    if failures.is_disk_full(error):
        failures.report(error)
        return answer(request, space.STATUS)
    return answer(request, 503 if isinstance(error, OUTAGE_ERRORS) else 500)


def csrf(request, reason=""):
    """CSRF_FAILURE_VIEW."""
    return answer(request, 403, _("The form has expired or was not submitted from this site. Reload the page."))


class ErrorPages:
    """Middleware: an error without a body (405, say) gets the page or the JSON that all errors have."""

    def __init__(self, get_response):
        self.get_response = get_response

    def __call__(self, request):
        response = self.get_response(request)
        if response.status_code < 400 or response.streaming or response.content:
            return response
        page = answer(request, response.status_code)
        for name in ("Allow", "Retry-After"):
            if name in response:
                page[name] = response[name]
        return page
