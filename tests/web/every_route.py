"""Requests every GET route of the OpenAPI document and every page, so that tests for information leaks also cover new routes."""

import json
import re
import zlib
from collections.abc import Iterator
from html import unescape
from urllib.parse import urlencode

from django.test import Client
from django.urls import URLPattern

from simulator.routes.table import SHARED
from simulator.web import urls
from simulator.web.api.docs import document
from tests.web.html_files import BLOCK, content_of, segments_of

PARAMETER = re.compile(r"\{\w+\}|<[\w:]+>")
QUERIES = ("run", "scenario", "experiment", "hunt", "recording", "assignment")
"""The query parameters that open a form for an existing object."""

COLLECTIONS = {"compare": "comparisons"}
STUDIES = ("hunts", "experiments", "questions", "repeats", "stress-tests", "fixes")
NO_OBJECTS = ("accounts", "follow", "learn", "new", "systems", "admin", "schema", "docs", "jsi18n")
"""Routes that show no stored object. A presentation (`follow`) redirects to the page of a run."""


def addresses(objects: dict[str, list[str]], events: tuple[int, ...] = (0,)) -> list[str]:
    """All URLs for `objects`, {REST collection: ids or keys}, which must include every collection that has routes."""
    objects = objects | {"studies": [key for name in STUDIES for key in objects[name]]}
    api = [path for path, methods in document()["paths"].items() if "get" in methods]
    pages = [f"/{urlpattern.pattern}" for urlpattern in urls.urlpatterns if isinstance(urlpattern, URLPattern)]
    return [address for route in api + pages for address in _filled(route, objects, events)]


def _filled(route: str, objects: dict[str, list[str]], events: tuple[int, ...]) -> Iterator[str]:
    first = re.sub("^/(api/|embed/)?", "", route).partition("/")[0]
    if first in NO_OBJECTS or route.startswith(("/runs/rows/", "/draw/<")):  # only its owner reaches a row or a diagram
        return
    if not PARAMETER.search(route):
        yield route
        if route.endswith(("/new/", "/proposal/")):
            yield from (f"{route}?{name}={key}" for name in QUERIES for key in objects[f"{name}s"])
        return
    for key in objects[COLLECTIONS.get(first, first)]:
        address = PARAMETER.sub(key, route.replace("{number}", "0"))
        if route.endswith("/fixes/{id}/scenario/"):
            address += "?key=settings"
        if route.endswith("/why/"):
            yield from (f"{address}?event={event}" for event in events)
        else:
            yield address + _example_query(route)


def _example_query(route: str) -> str:
    """Without its required parameters, a shared route would only be seen refusing."""
    requests = [shared.load_request() for shared in SHARED if (shared.method, f"/api/{shared.path}") == ("GET", route)]
    return "".join(f"?{urlencode(request.example)}" for request in requests if request)


def read(client: Client, address: str) -> tuple[int, str]:
    """The status, and the headers and body as plain text, decompressed and unescaped."""
    response = client.get(address)
    body = b"".join(response) if response.streaming else response.content
    if response.get("Content-Type") == "application/octet-stream" and body:
        body = zlib.decompress(body)
    text = body.decode(errors="replace")
    if BLOCK.search(text):
        text = BLOCK.sub("", text) + json.dumps(content_of(text)["languages"], ensure_ascii=False) + str(segments_of(text))
    return response.status_code, unescape(text) + str(dict(response.headers))
