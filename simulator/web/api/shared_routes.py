"""The server's end of the routes that an interactive site answers too (simulator/routes): their URLs, and their requests."""

from typing import TypeVar

from django.urls import URLPattern, path
from django.utils.module_loading import import_string
from django.utils.translation import gettext_noop as N_
from rest_framework.request import Request as HttpRequest

from simulator.routes.fields import LINK
from simulator.routes.request import Request
from simulator.routes.table import SHARED
from simulator.runs import Mistake, Phrase
from simulator.web.api.request_serializers import list_id_fields

Declared = TypeVar("Declared", bound=Request)


def list_shared_urls() -> list[URLPattern]:
    """One for each path. Its view may have further methods that only a server offers."""
    views = {route.path: route.server for route in SHARED}
    return [
        path(template.format(id="<uuid:id>", key="<slug:key>"), import_string(f"simulator.web.{view}").as_view())
        for template, view in views.items()
    ]


def read_request(declared: type[Declared], request: HttpRequest) -> Declared:
    """The validated query of a GET, or the body of another method. Raises Mistake."""
    is_query = request.method in ("GET", "HEAD")
    wanted = declared.read(request.query_params.dict() if is_query else request.data)
    for name in list_id_fields(declared):
        if LINK.fullmatch(getattr(wanted, name) or ""):  # only an interactive site has such ids
            raise Mistake(name, Phrase(N_("{field} must be a UUID."), field=name))
    return wanted
