"""A scenario from nothing: the choice of a system, and its Configure form with the default options."""

from collections.abc import Iterable

from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import render
from django.urls import reverse
from django.utils.translation import gettext as _

from simulator.runs.access import Who
from simulator.runs.gallery.home_choice import system_rank
from simulator.runs.models import Scenario
from simulator.runs.owners.owned import Visibility
from simulator.runs.shelf import parsed
from simulator.stage.data import JsonObject
from simulator.stage.systems import first_config
from simulator.web import shown
from simulator.web.page import page


@page("GET")
def choose_system(request: HttpRequest) -> HttpResponse:
    """GET /new/. Template: scenario_new.html."""
    return render(request, "scenario_new.html", system_choices(shown.systems()))


def system_choices(systems: Iterable[JsonObject]) -> JsonObject:
    """The context of scenario_new.html. A program's run is recorded, not configured."""
    offered = [system for system in systems if system["key"] != "maelstrom"]
    return {"systems": sorted(offered, key=lambda system: system_rank(str(system["key"])))}


def blank_document(key: str) -> JsonObject:
    """The default setup of a system, under the title that static/distviz/setup/inherited_texts.js gives to an edited scenario."""
    system = shown.system(key)
    if system is None or not system_choices([system])["systems"]:
        raise Http404(f"no system {key}")
    title = _("{system}: custom setup").format(system=system["title"])
    written = {"format": "distviz-scenario/1", "system": key, "title": title, "config": first_config(key)}
    return parsed(written).document()


def unsaved_card(document: JsonObject, who: Who) -> JsonObject:
    """The CARD, with its document, of a setup that is no stored scenario. Its links name only the system."""
    key = str(document["system"])
    card = shown.whole_card(Scenario(key=key, document=document, builtin=True, visibility=Visibility.PUBLIC), who)
    own = {
        "unsaved": True,
        "builtin": False,
        "url": reverse("scenario-new", args=[key]),
        "compare_url": f"{reverse('compare-new')}?system={key}",
        "experiment_url": card["experiment_url"] and f"{reverse('experiment-new')}?system={key}",
        "hunt_url": None,
    }
    return {**card, **own}
