"""The setup and comparison forms of each scenario, and the model description of each system.

The forms fetch their data (static/distviz/site/form_page.js), because a system's schema is many times the size of a page.
"""

from collections.abc import Iterator, Sequence

from simulator.browser_engine import site_files
from simulator.browser_engine.links import builtin
from simulator.browser_engine.stage_page import WHO
from simulator.runs.access import Who
from simulator.runs.course import content
from simulator.runs.models import Scenario
from simulator.runs.owners.owned import Visibility
from simulator.stage.data import JsonObject
from simulator.stage.proposed_lanes import LANES_AT_MOST, trial_lanes
from simulator.web import sheet, shown
from simulator.web.new_scenario import blank_document, system_choices, unsaved_card
from simulator.web.site.page import DataFile, Page, json_file

URLS = {"runs": "/api/runs/", "comparisons": "/api/comparisons/", "check": "/api/scenarios/check/"}
"""The worker answers these. Without "scenarios", a form does not offer to save."""


def pages(scenarios: Sequence[str]) -> Iterator[Page | DataFile]:
    """See contents.py."""
    offered = []
    for key, own in {"maelstrom": [], **content.scenario_keys()}.items():
        system = shown.system(key)
        assert system is not None, "these are built-in systems"
        cards = [_card(scenario) for scenario in own if scenario in scenarios]
        yield _description(system, sheet.parameters(system["schema"]), cards)
        if cards:
            shared = {"who": WHO, "urls": URLS, "recordings": [], "lanes_at_most": LANES_AT_MOST, "system": system}
            yield json_file(f"system-{key}.json", shared)
            yield from _blank_form(system)
            offered.append(system)
        for card in cards:
            yield from _forms(system, card)
    yield Page("new.html", "scenario_new.html", "scenarios", system_choices(offered))


def _card(key: str) -> JsonObject:
    unsaved = Scenario(key=key, document=builtin(key).document(), builtin=True, visibility=Visibility.PUBLIC)
    return shown.whole_card(unsaved, Who()) | {"compare_url": site_files.comparison(key), "hunt_url": None, "experiment_url": None}


def _description(system: JsonObject, parameters: Sequence[JsonObject], cards: Sequence[JsonObject]) -> Page:
    context = {
        "system": system,
        "parameters": parameters,
        "actions": sheet.actions(system),
        "scenarios": cards,
        "page_data": {"scenarios": [_without(card, "document", "text", "watch_for") for card in cards]},
    }
    return Page(site_files.system(str(system["key"])), "system.html", "scenarios", context)


def _forms(system: JsonObject, card: JsonObject) -> Iterator[Page | DataFile]:
    key = str(card["key"])
    own = {"scenario": _without(card, "config", "actions", "text", "watch_for"), "lanes": trial_lanes(builtin(key), system)["lanes"]}
    data = json_file(f"setup-{key}.json", own)
    context = {
        "scenario": card,
        "system": system,
        "tags": builtin(key).concepts or [],
        "page_data": {"system": {"key": system["key"], "kernel": system["kernel"]}, "files": [f"system-{system['key']}.json", data.file]},
    }
    yield data
    yield Page(site_files.setup(key), "scenario.html", "scenarios", context)
    yield Page(site_files.comparison(key), "compare_new.html", "scenarios", context)


def _blank_form(system: JsonObject) -> Iterator[Page | DataFile]:
    key = str(system["key"])
    links = {"url": site_files.new_scenario(key), "compare_url": None, "experiment_url": None}
    card = unsaved_card(blank_document(key), Who()) | links
    data = json_file(f"new-{key}.json", {"scenario": _without(card, "config", "actions", "text", "watch_for")})
    page_data = {"system": {"key": key, "kernel": system["kernel"]}, "files": [f"system-{key}.json", data.file]}
    context = {"scenario": card, "system": system, "tags": [], "page_data": page_data}
    yield data
    yield Page(site_files.new_scenario(key), "scenario.html", "scenarios", context)


def _without(card: JsonObject, *names: str) -> JsonObject:
    return {name: value for name, value in card.items() if name not in names}
