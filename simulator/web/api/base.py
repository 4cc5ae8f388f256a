"""What all REST views share: session sign-in, JSON in and out, one error shape, paging."""

import orjson
from django.conf import settings
from django.http import HttpRequest
from django.utils.translation import gettext_noop as N_
from drf_spectacular.utils import OpenApiParameter
from rest_framework.authentication import SessionAuthentication
from rest_framework.exceptions import PermissionDenied
from rest_framework.negotiation import BaseContentNegotiation
from rest_framework.pagination import LimitOffsetPagination
from rest_framework.renderers import JSONRenderer
from rest_framework.serializers import Serializer
from rest_framework.utils.mediatypes import media_type_matches
from rest_framework.views import APIView

from simulator.routes.request import NOT_AN_OBJECT
from simulator.runs import Forbidden, Mistake
from simulator.runs.jobs import web_jobs
from simulator.web.accounts.access import TokenAccess
from simulator.web.api.errors import NO_CSRF_TOKEN, answer
from simulator.web.api.parsers import StrictJSON
from simulator.web.api.throttles import Heavy, Reading, Writing
from simulator.web.my_work.origin import file_created
from simulator.web.shown import readable
from simulator.web.who import remembered, who_of

SAFE = {"GET", "HEAD", "OPTIONS"}


class Session(SessionAuthentication):
    """Django's session; CSRF is checked for visitors too where they own what they make, in open mode."""

    def authenticate(self, request):
        """(user, None) for a signed-in user, None for a visitor."""
        user = getattr(request._request, "user", None)
        known = user is not None and user.is_active
        if request.method not in SAFE and (known or settings.DISTVIZ_OPEN):
            self.enforce_csrf(request)
        return (user, None) if known else None

    def enforce_csrf(self, request):
        """Forbidden with a sentence that helps who writes a script."""
        try:
            super().enforce_csrf(request)
        except PermissionDenied as trouble:
            raise Forbidden(NO_CSRF_TOKEN) from trouble


class OneFormat(BaseContentNegotiation):
    """Each address has one format, whatever the Accept header or `?format=` says."""

    def select_parser(self, request, parsers):
        """The one that reads the request's content type; None (415) where there is none."""
        return next((parser for parser in parsers if media_type_matches(parser.media_type, request.content_type)), None)

    def select_renderer(self, request, renderers, format_suffix=None):
        """The first."""
        return renderers[0], renderers[0].media_type


class Api(APIView):
    """The base of every REST view. Its methods are the operations of the OpenAPI document."""

    authentication_classes = (TokenAccess, Session)
    permission_classes = ()
    parser_classes = (StrictJSON,)
    renderer_classes = (JSONRenderer,)
    content_negotiation_class = OneFormat
    is_heavy = False

    def perform_authentication(self, request):
        """Job processes are shared out by account where there is one: a whole class may have one address."""
        client = web_jobs.current()
        if request.user.is_authenticated and client is not None:
            client.name = f"user {request.user.pk}"

    def get_exception_handler(self):
        """One shape for every error."""
        return answer

    def finalize_response(self, request, response, *arguments, **named):
        """What the browser creates from a page of the user's work joins the same row of My work."""
        if response.status_code == 201:
            file_created(request, getattr(response, "data", None), self.who)
        return super().finalize_response(request, response, *arguments, **named)

    def get_throttles(self):
        """Looking and changing are counted apart, and a request that costs seconds counts as heavy too."""
        return [Reading() if self.request.method in SAFE else Writing(), *([Heavy()] if self.is_heavy else [])]

    @property
    def who(self):
        """The asker, for access rules and budgets; whoever makes something has a session to own it."""
        return who_of(self.request) if self.request.method in SAFE else remembered(self.request)


def checked(shape: type[Serializer], request: HttpRequest) -> dict:
    """The request's body, validated; DRF's ValidationError names the first wrong field."""
    serializer = shape(data=request.data)
    serializer.is_valid(raise_exception=True)
    return serializer.validated_data


def whole(request: HttpRequest) -> dict:
    """The request's body, which must be a JSON object."""
    if not isinstance(request.data, dict):
        raise Mistake("", NOT_AN_OBJECT)
    return request.data


CONFIRM = [OpenApiParameter("confirm", bool, description=N_("Set to true to proceed after a 409 response that asks for confirmation "
                                                            "(field: confirm)."))]


def confirmed(request: HttpRequest) -> bool:
    """Whether the asker says yes to what a 409 has told."""
    return request.query_params.get("confirm") == "true"


PAGE_BYTES, ROWS_AT_ONCE = 8 * 1024 * 1024, 10
"""One run may take megabytes: it lists all its nodes."""


class Pages(LimitOffsetPagination):
    """?limit= (at most 200) and ?offset=."""

    default_limit = 50
    max_limit = 200


def paged(view: Api, queryset, shown, **filters: str):
    """One page of `queryset` (ordered), each `readable` row as `shown(row)`. It ends early at PAGE_BYTES; `next` goes on from there.

    filters: the lookup for each query parameter that narrows the list.
    """
    asked = view.request.query_params
    queryset = queryset.filter(**{lookup: asked[name] for name, lookup in filters.items() if asked.get(name)})
    pages = Pages()
    pages.request, pages.count = view.request, pages.get_count(queryset)
    pages.limit, pages.offset = pages.get_limit(view.request), pages.get_offset(view.request)
    rows = queryset[pages.offset:pages.offset + pages.limit] if pages.offset < pages.count else queryset.none()
    found, size = [], 0
    for taken, row in enumerate(rows.iterator(ROWS_AT_ONCE), 1):
        found += (entries := readable([row], shown))
        size += len(orjson.dumps(entries, default=str, option=orjson.OPT_NON_STR_KEYS))
        if size > PAGE_BYTES:
            pages.limit = taken
            break
    return pages.get_paginated_response(found)
