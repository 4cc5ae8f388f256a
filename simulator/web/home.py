"""The home page: a playing comparison, the featured questions, and the list of all scenarios."""

from collections.abc import Sequence

from django.contrib.auth.views import redirect_to_login
from django.http import HttpRequest, HttpResponse, JsonResponse
from django.shortcuts import redirect
from django.urls import reverse
from django.utils.translation import gettext as _
from pydantic import BaseModel

from simulator.rendering.told import in_language
from simulator.runs import Mistake
from simulator.runs.access import Who
from simulator.runs.gallery import catalogue, demonstration, home_choice, search_index
from simulator.runs.gallery.catalogue import Line
from simulator.runs.gallery.demonstration import home
from simulator.runs.gallery.home_choice import Choice
from simulator.stage.system_headings import list_headings
from simulator.web.catalogue import System, by_system, listed, own
from simulator.web.custom_systems import page_data as own_folder
from simulator.web.page import page
from simulator.web.who import remembered

S = 1_000_000_000


def page_data(who: Who) -> dict[str, object]:
    """The template context of the home page for `who`."""
    systems = list_headings()
    chosen = home_choice.choice()
    return listing(listed(who, systems, chosen), systems, chosen) | {"folder": own_folder()}


def listing(found: list[Line], systems: Sequence[System], chosen: Choice) -> dict[str, object]:
    """The part of that context which needs no database."""
    return {
        "question": _localized(home().demonstration.question),
        "featured": _featured(
            chosen,
            {line.key: line for line in found if line.public and line.playable},
            {system["key"]: {"system": _(system["title"]), "kernel": system["kernel"]} for system in systems},
        ),
        "own": own(found),
        "groups": by_system(found, systems),
        "count": len(found),
    }


@page("GET")
def texts(request: HttpRequest) -> HttpResponse:
    """The texts of all scenarios by their URL."""
    found = catalogue.texts(remembered(request))
    return JsonResponse({reverse("scenario", args=[key]): text for key, text in found.items()})


@page("GET")
def index(request: HttpRequest) -> HttpResponse:
    """The search index: {"concepts": {key: ConceptEntry}, "scenarios": {URL: ScenarioEntry}}."""
    return JsonResponse(index_of(search_index.scenario_entries(remembered(request))), json_dumps_params={"ensure_ascii": False})


def index_of(entries: list[search_index.ScenarioEntry]) -> dict[str, object]:
    """The search index of these scenarios."""
    return {"concepts": search_index.concept_entries(), "scenarios": {reverse("scenario", args=[entry["key"]]): entry for entry in entries}}


@page("POST")
def demonstrate(request: HttpRequest) -> HttpResponse:
    """Open the comparison that the home page plays. With a `server`, that server crashes at `at_ns`, and the stage opens there."""
    who = remembered(request)
    if not who.may_create:
        return redirect_to_login(reverse("gallery"))
    server, at = request.POST.get("server", ""), request.POST.get("at_ns", "0")
    most = round(home().demonstration.until_s * S)
    if not at.isdecimal() or len(at) > len(str(most)) or int(at) > most:
        raise Mistake("at_ns", _("at_ns must be an integer from 0 to {most:,}.").format(most=most))
    comparison = demonstration.start(who, int(at), server)
    return redirect(reverse("compare", args=[comparison.pk]) + (f"?t={int(at) / S:.6f}" if server else ""))


def _featured(chosen: Choice, known: dict[str, Line], systems: dict[str, dict[str, str]]) -> list[dict[str, str]]:
    return [
        {
            "question": _localized(entry.question),
            "text": _localized(entry.text),
            "key": entry.scenario,
            "picture": entry.picture,
            "url": reverse("scenario", args=[entry.scenario]),
            **systems[known[entry.scenario].system],
        }
        for entry in home_choice.featured(chosen, known)
    ]


def _localized(lines: BaseModel) -> str:
    return in_language(lines.model_dump(by_alias=True))
