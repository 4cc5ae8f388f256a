"""Groups scenarios for the home page and for the pages that start a comparison, an experiment or a hunt."""

from collections.abc import Callable, Sequence
from typing import Any, TypedDict

from django.urls import reverse
from django.utils.translation import gettext as _

from simulator.runs.access import Who
from simulator.runs.gallery.catalogue import Line, lines
from simulator.runs.gallery.home_choice import Choice, choice, in_default_order, system_rank
from simulator.stage import systems as stage_systems

System = dict[str, Any]


class Group(TypedDict):
    """Scenarios under one heading. `url` is the system's model description, and empty for saved scenarios."""

    key: str
    title: str
    kernel: str
    url: str
    lines: list[Line]


def choices(who: Who, begin: str, able: Callable[[System], object] = bool) -> dict[str, object]:
    """The context of _scenario_choices.html for the systems that are `able`. A choice leads to the URL named `begin`, with
    ?scenario=<key>.
    """
    systems = [system for system in stage_systems.systems() if able(system)]
    found = listed(who, systems, choice())
    return {"own": own(found), "groups": by_system(found, systems), "begin": begin}


def listed(who: Who, systems: Sequence[System], chosen: Choice) -> list[Line]:
    """The public and own scenarios of `systems`, in the order that staff have chosen. Staff find all others in the admin."""
    keys = {system["key"] for system in systems}
    places = {key: place for place, key in enumerate(chosen.order)}
    found = in_default_order(line for line in lines(who) if line.system in keys and (line.public or line.mine))
    return sorted(found, key=lambda line: places.get(line.key, len(places)))


def by_system(found: list[Line], systems: Sequence[System]) -> list[Group]:
    """The built-in scenarios, grouped by system."""
    return [
        {
            "key": system["key"],
            "title": _(system["title"]),
            "kernel": system["kernel"],
            "url": reverse("system", args=[system["key"]]),
            "lines": some,
        }
        for system in sorted(systems, key=lambda system: system_rank(system["key"]))
        if (some := [line for line in found if line.builtin and line.system == system["key"]])
    ]


def own(found: list[Line]) -> list[Group]:
    """The saved scenarios: the viewer's own, and those that others share."""
    groups = [
        ("mine", _("My scenarios"), [line for line in found if line.mine]),
        ("shared", _("Shared by others"), [line for line in found if not line.builtin and not line.mine]),
    ]
    return [{"key": key, "title": title, "kernel": "", "url": "", "lines": some} for key, title, some in groups if some]
