"""Scenarios to choose from, a line each: on the home page, and wherever something is begun with one.

GROUP   {"key", "title", "kernel", "url" (fidelity sheet, or ""), "lines": [Line (runs/gallery/catalogue.py), ...]}

_scenario_choices.html
    own         [GROUP, ...] of what people have saved
    groups      [GROUP, ...] by system
    begin       name of the address that a choice leads to, with ?scenario=<key>
"""

from collections.abc import Callable, Sequence
from typing import Any

from django.urls import reverse
from django.utils.translation import gettext as _

from simulator.runs import service
from simulator.runs.access import Who
from simulator.runs.gallery.catalogue import Line, lines
from simulator.runs.gallery.home_choice import Choice, choice

Group = dict[str, Any]
System = dict[str, Any]


def choices(who: Who, begin: str, able: Callable[[System], Any] = bool) -> dict[str, Any]:
    """What _scenario_choices.html is given: Scenarios of the systems that are `able`."""
    systems = [system for system in service.systems() if able(system)]
    found = listed(who, systems, choice())
    return {"own": own(found), "groups": by_system(found, systems), "begin": begin}


def listed(who: Who, systems: Sequence[System], chosen: Choice) -> list[Line]:
    """The Scenarios of `systems`, in the order that staff have chosen."""
    keys = {system["key"] for system in systems}
    places = {key: place for place, key in enumerate(chosen.order)}
    found = [line for line in lines(who) if line.system in keys]
    return sorted(found, key=lambda line: (places.get(line.key, len(places)), line.place if line.builtin else 0))


def by_system(found: list[Line], systems: Sequence[System]) -> list[Group]:
    """Those that come with distviz."""
    return [{"key": system["key"], "title": _(system["title"]), "kernel": system["kernel"],
             "url": reverse("system", args=[system["key"]]), "lines": some}
            for system in systems if (some := [line for line in found if line.builtin and line.system == system["key"]])]


def own(found: list[Line]) -> list[Group]:
    """What people have saved."""
    groups = [("mine", _("My scenarios"), [line for line in found if line.mine]),
              ("shared", _("Shared by others"), [line for line in found if not line.builtin and not line.mine])]
    return [{"key": key, "title": title, "kernel": "", "url": "", "lines": some} for key, title, some in groups if some]
