"""The template contexts of the stages on which the reader can act, in the active language."""

from django.templatetags.static import static

from simulator.browser_engine.stage_page import recorded_page_data
from simulator.stage import systems as stage_systems
from simulator.stage.data import JsonObject, RunData
from simulator.stage.json_types import PageData
from simulator.stage.system_modules import system_styles
from simulator.web.course.contexts import Context
from simulator.web.system_modules import system_module


def recorded_data(run: RunData, scenario: str | None) -> PageData:
    """The page data of a finished run, which is that of the built-in `scenario` or derived from it."""
    return recorded_page_data(run, scenario) | {"system_module": system_module(run.document["system"])}


def linked_stage() -> Context:
    """The page that opens any link; see static/distviz/site/run_page.js."""
    systems = {
        system["key"]: {"kernel": system["kernel"], "stage": _files(system["key"], False), "workbench": _files(system["key"], True)}
        for system in filter(None, (*stage_systems.systems(), stage_systems.system("maelstrom")))
    }
    return {"page_data": {"systems": dict(sorted(systems.items()))}}


def _files(system: str, editable: bool) -> JsonObject:
    return {"module": system_module(system, editable), "styles": [static(name) for name in system_styles(system, editable)]}
