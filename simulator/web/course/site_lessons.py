"""The pages and data files of a lesson on the static site."""

import json
from collections.abc import Iterator
from dataclasses import replace

from simulator.course import library
from simulator.course.built import BuiltLesson
from simulator.course.playground import playground_title
from simulator.runs.course import lesson_cache, live
from simulator.runs.course.nearest_scenario import find_nearest_builtin
from simulator.runs.course.outlines import builtin_outline
from simulator.web.course import lesson_context, site_stage
from simulator.web.course.contexts import Context
from simulator.web.course.links import SiteLinks


class SiteLesson:
    """One chapter's lesson, whose languages share their recorded runs. Raises LessonError."""

    def __init__(self, chapter: str, links: SiteLinks) -> None:
        lesson_cache.build_together(library.translations(chapter))
        self._chapter, self._links = chapter, links
        self._recorded: dict[str, live.Recorded] = {}
        self.files: dict[str, bytes] = {}
        """The data that `pages` have referred to so far, by its path in the site."""

    def pages(self, language: str) -> Iterator[tuple[str, str, Context]]:
        """The file, template and context of the lesson and of each stage of its playground. `language` must be active."""
        built = lesson_cache.built(library.lesson(self._chapter, language))
        for step in (*built["steps"], built["playground"]):
            self.files[self._links.lesson_runs(built, step).removeprefix("../")] = lesson_cache.runs_json(step)
        yield self._links.lesson(self._chapter), "lesson", lesson_context.lesson(built, builtin_outline(), self._links)
        for index in range(len(built["playground"]["runs"])):
            yield self._links.lesson_stage(built, built["playground"], index), "site_stage", self._stage(built, index)

    def _stage(self, built: BuiltLesson, index: int) -> Context:
        scenario = json.dumps(built["playground"]["runs"][index]["scenario"])
        if scenario not in self._recorded:
            self._recorded[scenario] = live.recorded_json(scenario)
        recorded = self._recorded[scenario]
        name = f"traces/{self._chapter}-{live.trace_name(recorded.run)}.bin"
        self.files[name] = recorded.trace
        run = replace(recorded.run, document={**recorded.run.document, "title": playground_title(built, index)})
        offers, nearest = {}, None
        if self._links.interactive:
            offers = {"": {"concept": site_stage.back_to_lesson(self._chapter, self._links)}}
            nearest = find_nearest_builtin(scenario)
        return site_stage.recorded_stage(replace(recorded, run=run), f"../{name}", {"offers": offers}, self._links, nearest)
