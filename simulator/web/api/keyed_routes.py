"""Handles keys that are spelled like a fixed route beside them, such as scenarios/check/."""

from functools import wraps

from django.http import HttpRequest
from django.http.response import HttpResponseBase
from django.urls import ResolverMatch, URLPattern, resolve, reverse
from django.utils.translation import gettext_noop as N_

from simulator.runs import Mistake, Phrase

OBJECT_METHODS = ("GET", "HEAD", "PATCH", "DELETE")
"""These address the object. A fixed route beside objects is an operation, and takes POST."""


def share_with_keys(patterns: list[URLPattern], keyed: URLPattern) -> list[URLPattern]:
    """`patterns`, in which each fixed route that `keyed` also matches leaves OBJECT_METHODS to it."""
    return [_share(pattern, match) if (match := keyed.resolve(str(pattern.pattern))) else pattern for pattern in patterns]


def check_key_is_free(page: str, key: str) -> None:
    """Raise Mistake (409) if another page has the URL that the route named `page` would have for `key`."""
    if resolve(reverse(page, args=[key])).url_name != page:
        raise Mistake("key", Phrase(N_("key must be unique: {key} is already in use."), key=key), status=409)


def _share(fixed: URLPattern, match: ResolverMatch) -> URLPattern:
    @wraps(fixed.callback)  # the OpenAPI document and the CSRF middleware read the view's attributes
    def dispatch(request: HttpRequest) -> HttpResponseBase:
        is_for_object = request.method in OBJECT_METHODS
        response: HttpResponseBase = match.func(request, **match.kwargs) if is_for_object else fixed.callback(request)
        return response

    return URLPattern(fixed.pattern, dispatch, name=fixed.name)
