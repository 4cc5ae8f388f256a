"""Finds the run, comparison, experiment or hunt on whose page a request was made, from its Referer."""

from collections.abc import Mapping
from urllib.parse import parse_qs, urlsplit
from uuid import UUID

from django.http import HttpRequest
from django.urls import Resolver404, resolve, reverse

from simulator.runs.access import Who
from simulator.runs.models import Comparison, Experiment, Hunt, Run
from simulator.runs.my_work.grouping import join
from simulator.runs.owners.owned import Owned

MODELS = {"run": Run, "compare": Comparison, "experiment": Experiment, "hunt": Hunt}
"""By the name of their page, which is also the query parameter of a form that begins with one."""


def referring(request: HttpRequest) -> Owned | None:
    """The subject of the page from which `request` came, whoever owns it."""
    return _subject(request.headers.get("Referer", ""))


def file_created(request: HttpRequest, created: object, who: Who) -> None:
    """Put what a REST request has `created` into the row of My work that the user is working in."""
    referer = request.headers.get("Referer")
    if not (referer and isinstance(created, Mapping)) or created.get("parent"):
        return
    source = _subject(referer)
    if (source or referer.partition("?")[0].endswith(reverse("draw"))) and (made := _subject(str(created.get("url", "")))):
        join(made, source, who)


def _subject(url: str) -> Owned | None:
    try:
        address = urlsplit(url)
        page, query = resolve(address.path), parse_qs(address.query)
        named = {page.url_name: [str(page.kwargs["id"])]} if "id" in page.kwargs else query
        found = [(MODELS[name], UUID(keys[0])) for name, keys in named.items() if name in MODELS]
    except (Resolver404, ValueError):
        return None
    return next((model.objects.filter(pk=key).first() for model, key in found), None)
