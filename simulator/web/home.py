"""The home page: a comparison that plays, Scenarios chosen for their moment, and a line for every other.

HOME    {"question", "folder": FOLDER (own_systems.py) | null,
         "featured": [{"question", "text", "picture", "system", "kernel", "url"}, ...],
         "groups": [GROUP (catalogue.py), ...], "own": [GROUP, ...], "count"}
"""

from typing import Any

from django.http import HttpRequest, HttpResponse, JsonResponse
from django.shortcuts import redirect
from django.urls import reverse
from django.utils.translation import gettext as _

from simulator.runs import Mistake, service
from simulator.runs.access import Who
from simulator.runs.gallery import catalogue, demonstration, home_choice, search_index
from simulator.runs.gallery.catalogue import Line
from simulator.runs.gallery.demonstration import home
from simulator.runs.gallery.home_choice import Choice
from simulator.web.catalogue import by_system, listed, own
from simulator.web.custom_systems import shown as own_folder
from simulator.web.page import page
from simulator.web.who import remembered
from simulator.web.words import in_language

S = 1_000_000_000


def shown(who: Who) -> dict[str, Any]:
    """HOME as `who` may see it."""
    systems = service.systems()
    chosen = home_choice.choice()
    found = listed(who, systems, chosen)
    return {
        "question": _told(home().demonstration.question), "folder": own_folder(),
        "featured": _featured(chosen, {line.key: line for line in found if line.public and line.playable},
                              {system["key"]: {"system": _(system["title"]), "kernel": system["kernel"]} for system in systems}),
        "own": own(found), "groups": by_system(found, systems), "count": len(found),
    }


@page("GET")
def texts(request: HttpRequest) -> HttpResponse:
    """The texts of all scenarios by their URL."""
    found = catalogue.texts(remembered(request))
    return JsonResponse({reverse("scenario", args=[key]): text for key, text in found.items()})


@page("GET")
def index(request: HttpRequest) -> HttpResponse:
    """The search index: {"concepts": {key: ConceptEntry}, "scenarios": {URL: ScenarioEntry}}."""
    scenarios = {reverse("scenario", args=[entry["key"]]): entry for entry in search_index.scenario_entries(remembered(request))}
    return JsonResponse({"concepts": search_index.concept_entries(), "scenarios": scenarios}, json_dumps_params={"ensure_ascii": False})


@page("POST")
def demonstrate(request: HttpRequest) -> HttpResponse:
    """Open the comparison that the home page plays; with a `server`, at the moment `at_ns` in which that one crashes."""
    who = remembered(request)
    if not who.may_create:
        return redirect(f"{reverse('login')}?next={reverse('gallery')}")
    server, at = request.POST.get("server", ""), request.POST.get("at_ns", "0")
    most = round(home().demonstration.until_s * S)
    if not at.isdecimal() or len(at) > len(str(most)) or int(at) > most:
        raise Mistake("at_ns", _("at_ns must be an integer from 0 to {most:,}.").format(most=most))
    made = demonstration.start(who, int(at), server)
    return redirect(reverse("compare", args=[made.pk]) + (f"?t={int(at) / S:.6f}" if server else ""))


def _featured(chosen: Choice, known: dict[str, Line], systems: dict[str, dict[str, str]]) -> list[dict[str, str]]:
    return [{
        "question": _told(one.question), "text": _told(one.text), "picture": one.picture,
        "url": reverse("scenario", args=[one.scenario]), **systems[known[one.scenario].system],
    } for one in home_choice.featured(chosen, known)]


def _told(lines: Any) -> str:
    return in_language(lines.model_dump(by_alias=True))
