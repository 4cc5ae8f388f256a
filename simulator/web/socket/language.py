"""The language of a socket's visitor, as LocaleMiddleware would find it for a page."""

from django.http import HttpRequest
from django.utils.translation import get_language_from_request


def spoken(scope: dict) -> str:
    """The language chosen with the cookie, else the first that the browser accepts and we have, else the default."""
    request = HttpRequest()
    request.COOKIES = scope.get("cookies", {})
    request.META["HTTP_ACCEPT_LANGUAGE"] = dict(scope["headers"]).get(b"accept-language", b"").decode("latin1")
    return get_language_from_request(request)
