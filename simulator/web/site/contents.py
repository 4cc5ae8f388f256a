"""The pages that only an interactive site has. Their scripts are in static/distviz/site."""

from collections.abc import Iterator, Sequence

from simulator.browser_engine import site_files
from simulator.browser_engine.stage_page import blank_page_data
from simulator.course.library import lesson_keys
from simulator.runs.course import content
from simulator.stage.systems import systems
from simulator.web.course import site_stage
from simulator.web.course.links import InteractiveLinks
from simulator.web.site import challenges, file_sources, forms, gallery, stages
from simulator.web.site.page import DataFile, Page, json_file
from simulator.web.system_modules import system_module
from simulator.web.workbench.pages import SYSTEM


def list_contents(scenarios: Sequence[str]) -> Iterator[Page | DataFile]:
    """Called with the keys of the exported scenarios, once in each language, within `site_urls` and without a database."""
    yield from gallery.pages()
    yield from forms.pages(scenarios)
    yield from _stories(scenarios)
    yield from challenges.pages()
    yield Page(site_files.RUN, "course/site_run.html", "scenarios", stages.linked_stage())
    yield Page(site_files.STRESS, "site/stress.html", "scenarios", {})
    yield Page(site_files.EDITOR, "editor.html", "editor", {})
    thumbnails = [{"system": system["key"]} for system in systems()]
    yield Page("work.html", "site/work.html", "work", {"cards": thumbnails})
    workbench = blank_page_data(SYSTEM) | {"system_module": system_module(SYSTEM, editable=True)}
    yield Page(site_files.DRAW, "site/draw.html", "draw", {"page_data": workbench})
    yield from file_sources.files()


def _stories(scenarios: Sequence[str]) -> Iterator[DataFile]:
    """Where a story leads when its run is opened from a link.

    There is one file for each system, which is all that a page knows of a link before the engine has started.
    """
    links = InteractiveLinks()
    lessons = [site_stage.back_to_lesson(chapter, links) for chapter in lesson_keys()]
    for system, own in {"maelstrom": [], **content.scenario_keys()}.items():
        offers = {key: site_stage.offers(key, system, links) for key in own if key in scenarios}
        yield json_file(f"stories-{system}.json", {"offers": offers, "lessons": lessons})
