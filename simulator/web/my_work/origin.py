"""Finds the work from which a request was made: the object in its path, or else the one on the page in its Referer."""

from collections.abc import Mapping
from urllib.parse import parse_qsl, urlsplit
from uuid import UUID

from django.core.validators import slug_re
from django.http import HttpRequest
from django.urls import Resolver404, resolve, reverse

from simulator.runs.access import Who
from simulator.runs.models import Comparison, Experiment, Hunt, Run, Scenario
from simulator.runs.my_work.fixed_diagrams import draw_fix
from simulator.runs.my_work.grouping import file_scenario, join
from simulator.runs.owners.owned import Owned

MODELS = {"run": Run, "compare": Comparison, "experiment": Experiment, "hunt": Hunt}
"""By the name of their page, which is also the query parameter of a form that begins with one."""


def referring(request: HttpRequest) -> Owned | None:
    """The subject of the page from which `request` came, whoever owns it."""
    return _subject(request.headers.get("Referer", ""))


def file_created(request: HttpRequest, created: object, who: Who) -> None:
    """Put what a REST request has `created` into the row of My work that the user is working in."""
    if not isinstance(created, Mapping) or created.get("parent"):
        return
    is_saved_from_page = request.path == f"{reverse('api')}scenarios/" and "Referer" in request.headers
    if is_saved_from_page and (scenario := _scenario(str(created["url"]))):
        file_scenario(scenario, referring(request), who)
        return
    source = _addressed(request) or referring(request) or _scenario(request.headers.get("Referer", ""))
    if source and (made := _subject(str(created.get("url", "")))):
        join(made, source, who)
        if isinstance(made, Run) and isinstance(source, Experiment):
            draw_fix(made, source, who)


def _addressed(request: HttpRequest) -> Owned | None:
    key = request.resolver_match.kwargs.get("id")
    found = (model.objects.filter(pk=key).first() for model in MODELS.values())
    return next(filter(None, found), None) if key else None


def _subject(url: str) -> Owned | None:
    named = _read_keys(url)
    try:
        found = [(model, UUID(named[name])) for name, model in MODELS.items() if name in named]
    except ValueError:
        return None
    return next((model.objects.filter(pk=key).first() for model, key in found), None)


def _scenario(url: str) -> Scenario | None:
    key = _read_keys(url).get("scenario", "")
    return Scenario.objects.filter(key=key).first() if slug_re.match(key) else None


def _read_keys(url: str) -> dict[str, str]:
    """The keys that the address of a page names, by the kind of object."""
    try:
        address = urlsplit(url)
        page, query = resolve(address.path), dict(parse_qsl(address.query))
    except (Resolver404, ValueError):
        return {}
    if "id" in page.kwargs:
        return {page.url_name: str(page.kwargs["id"])}
    return query | {page.url_name: page.kwargs["key"]} if "key" in page.kwargs else query
