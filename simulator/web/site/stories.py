"""Where a story leads when its run is opened from a link; see static/distviz/site/run_page.js."""

from collections.abc import Iterator, Sequence

from simulator.course.library import lesson_keys
from simulator.runs.course import content
from simulator.web.course import site_stage
from simulator.web.course.links import InteractiveLinks
from simulator.web.site.page import DataFile, json_file


def files(scenarios: Sequence[str]) -> Iterator[DataFile]:
    """See contents.py. There is one for each system, which is all that a page knows of a link before the engine has started."""
    links = InteractiveLinks()
    lessons = [site_stage.back_to_lesson(chapter, links) for chapter in lesson_keys()]
    for system, own in {"maelstrom": [], **content.scenario_keys()}.items():
        offers = {key: site_stage.offers(key, system, links) for key in own if key in scenarios}
        yield json_file(f"stories-{system}.json", {"offers": offers, "lessons": lessons})
