"""The rate limit of every page, including the admin's. REST views apply theirs after they have read the token (api/throttles.py)."""

from collections.abc import Callable
from typing import TypeVar

from django.conf import settings
from django.http import HttpRequest, HttpResponse
from rest_framework.permissions import SAFE_METHODS
from rest_framework.views import APIView

from simulator.web.page import too_many_requests
from simulator.web.throttling import RateLimited, sender
from simulator.web.who import who_of

View = TypeVar("View", bound=Callable[..., HttpResponse])


def limits_itself(view: View) -> View:
    """Mark a view that applies its own limit, because it must not read the session: that would add `Vary: Cookie`."""
    vars(view)["limits_itself"] = True
    return view


class PageLimits:
    """Middleware that counts a request as a read or a write, by its method."""

    def __init__(self, get_response: Callable[[HttpRequest], HttpResponse]):
        self.get_response = get_response

    def __call__(self, request: HttpRequest) -> HttpResponse:
        """Pass the request on; its view is not known yet."""
        return self.get_response(request)

    def process_view(self, request: HttpRequest, view: Callable[..., HttpResponse], *_arguments: object) -> HttpResponse | None:
        """The error page if the request is over its limit."""
        scope = "read" if request.method in SAFE_METHODS else "write"
        if getattr(view, "limits_itself", False) or issubclass(getattr(view, "cls", object), APIView):
            return None
        if not any(name.startswith(scope) for name in settings.DISTVIZ_THROTTLES):  # open mode: leave the session unread
            return None
        try:
            sender(request, who_of(request)).throttle(scope)
        except RateLimited as error:
            return too_many_requests(request, error)
        return None
