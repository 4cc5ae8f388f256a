"""Writes the built-in course and scenarios as a static site. It needs no database or service.

index.html              redirects to the reader's language
<language>/*.html       the pages; see SiteLinks
traces/*.bin            the recorded runs, shared by the languages
traces/*.json           the runs of the lessons' steps
static/                 scripts and stylesheets
engine/                 on an interactive site, Python, the engine and their licences
"""

import json
import os
import shutil
from collections.abc import Callable, Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from pathlib import Path

from django.conf import settings
from django.contrib.staticfiles import finders
from django.template.loader import render_to_string
from django.test.utils import override_settings
from django.utils import translation
from django.views.i18n import JavaScriptCatalog

from simulator.browser_engine.runtime.bundle import engine_files
from simulator.browser_engine.stage_page import WHO
from simulator.course import library
from simulator.runs.course import content, lesson_cache, live
from simulator.runs.course.outlines import builtin_outline
from simulator.web.course import contexts, site_stage
from simulator.web.course.contexts import Context
from simulator.web.course.links import InteractiveLinks, SiteLinks
from simulator.web.course.site_lessons import SiteLesson
from simulator.web.site.contents import list_contents
from simulator.web.site.page import Page
from simulator.web.site.urls import site_urls

MARKER = "distviz-site.json"
"""Marks a folder as an export, which a later export may replace."""

ENGINE = "engine"
"""Has a marker of its own, because the owner of a plain site may have added a folder of this name."""

DRAFT = ".distviz-export"
"""The subfolder in which an export is written before it is moved into place."""

PLAIN_NAMES = {"staticfiles": {"BACKEND": "django.contrib.staticfiles.storage.StaticFilesStorage"}}


class OccupiedError(Exception):
    """The target exists, and is neither an empty folder nor an earlier export."""


class EngineFolderError(OccupiedError):
    """The target has an `ENGINE` that no export wrote."""


@dataclass(frozen=True, slots=True)
class Site:
    """An export into `folder`. `server` and `source` are optional URLs of a distviz server and of its source code.

    `lessons` has the chapters whose lessons it includes. An `interactive` site also has the engine, and the pages that need it.
    """

    folder: Path
    server: str = ""
    source: str = ""
    lessons: Sequence[str] = ()
    interactive: bool = False

    @property
    def links(self) -> SiteLinks:
        """The URLs of its pages."""
        return InteractiveLinks() if self.interactive else SiteLinks()

    def write(self, concepts: Sequence[str], scenarios: Sequence[str], report: Callable[[int, int], None]) -> list[int]:
        """Write the site with these concept pages and scenarios, and return the sizes of its files in bytes.

        `report(done, total)` is called after each of them. An earlier export stays intact until the new one is complete.
        """
        self._require_replaceable()
        draft = replace(self, folder=self.folder / DRAFT)
        shutil.rmtree(draft.folder, ignore_errors=True)  # left by an export that was killed
        try:
            draft._write_files(concepts, scenarios, report)
            sizes = [path.stat().st_size for path in draft.folder.rglob("*") if path.is_file()]
            self._publish(draft.folder)
        finally:
            shutil.rmtree(draft.folder, ignore_errors=True)
        return sizes

    def _require_replaceable(self) -> None:
        """Hidden files, such as a Git repository, do not make a folder occupied."""
        if self.folder.exists() and not (self.folder / MARKER).is_file():
            visible = [path for path in self.folder.iterdir() if not path.name.startswith(".")] if self.folder.is_dir() else [self.folder]
            if visible:
                raise OccupiedError(self.folder)
        if self.interactive and os.path.lexists(self.folder / ENGINE) and not self._has_engine():
            raise EngineFolderError(self.folder / ENGINE)

    def _has_engine(self) -> bool:
        return (self.folder / ENGINE / MARKER).is_file()

    def _write_files(self, concepts: Sequence[str], scenarios: Sequence[str], report: Callable[[int, int], None]) -> None:
        marker = json.dumps({"format": "distviz-site/1"}).encode()
        if self.interactive:  # first, because the runtime may be unavailable
            for name, data in (engine_files() | {MARKER: marker}).items():
                self._write(f"{ENGINE}/{name}", data)
            self._write(".nojekyll", b"")  # GitHub Pages then serves a branch's files as they are
        self._write(MARKER, marker)
        self._copy_static()
        with override_settings(STORAGES=settings.STORAGES | PLAIN_NAMES):
            for _language in _languages():
                self._write_fixed_pages()
                self._write_exercises()
                if self.interactive:
                    self._write_interactive_pages(scenarios)
            work = [*((self._write_concept, key) for key in concepts), *((self._write_scenario, key) for key in scenarios)]
            work += [(self._write_lesson, key) for key in self.lessons]
            for done, (write, key) in enumerate(work, 1):
                write(key)
                report(done, len(work))
        self._write("index.html", render_to_string("course/site_index.html", {"links": self.links}).encode())

    def _publish(self, draft: Path) -> None:
        """Swap the entries of `draft` with those of an earlier export. Other files, such as a host's settings, stay."""
        (draft / MARKER).replace(self.folder / MARKER)  # first, so that the next export accepts a half-swapped folder
        for new in sorted(draft.iterdir()):
            with suppress(FileNotFoundError):
                (self.folder / new.name).rename(draft / f"old-{new.name}")
            new.rename(self.folder / new.name)
        if not self.interactive and self._has_engine():
            (self.folder / ENGINE).rename(draft / f"old-{ENGINE}")

    def _copy_static(self) -> None:
        for finder in finders.get_finders():
            for name, storage in finder.list([]):
                name_in_url = Path(getattr(storage, "prefix", None) or "", name).as_posix()
                if name_in_url.startswith(("distviz/", "vendor/")):
                    self._write(f"static/{name_in_url}", Path(storage.path(name)).read_bytes())

    def _write_fixed_pages(self) -> None:
        outline = builtin_outline()
        self._write_page(self.links.overview(), "overview", "learn", contexts.overview(outline, self.links))
        self._write_page(self.links.glossary(), "glossary", "learn", contexts.glossary(outline, self.links))
        self._write_page("scenarios.html", "site_scenarios", "scenarios", site_stage.scenario_list(self.links))
        self._write_page("server.html", "site_server", "server", {"server": self.server, "source": self.source})
        self._write(f"{translation.get_language()}/texts.js", JavaScriptCatalog(packages=["simulator.web"]).get(None).content)

    def _write_interactive_pages(self, scenarios: Sequence[str]) -> None:
        with site_urls():
            for item in list_contents(scenarios):
                self._write(f"{translation.get_language()}/{item.file}", self._render(item) if isinstance(item, Page) else item.content)

    def _write_exercises(self) -> None:
        for key in content.exercise_keys():
            self._write_page(self.links.concept(key), "exercise", "learn", contexts.exercise(key, builtin_outline(), self.links))

    def _write_concept(self, key: str) -> None:
        for run in live.question_runs(key, "en"):
            name = f"traces/{live.trace_name(run)}.bin"
            if not (self.folder / name).exists():
                self._write(name, live.question_trace(run))
        for _language in _languages():
            self._write_page(self.links.concept(key), "concept", "learn", contexts.concept(key, builtin_outline(), self.links))

    def _write_scenario(self, key: str) -> None:
        recorded = live.recorded(key)
        name = f"traces/{key}-{live.trace_name(recorded.run)}.bin"
        self._write(name, recorded.trace)
        for _language in _languages():
            self._write_page(self.links.scenario(key), "site_stage", "scenarios", site_stage.stage(key, recorded, f"../{name}", self.links))

    def _write_lesson(self, key: str) -> None:
        lesson = SiteLesson(key, self.links)
        for language in _languages():
            for file, template, context in lesson.pages(language):
                self._write_page(file, template, "learn", context)
        for name, data in lesson.files.items():
            self._write(name, data)

    def _write_page(self, file: str, template: str, section: str, context: Context) -> None:
        self._write(f"{translation.get_language()}/{file}", self._render(Page(file, f"course/{template}.html", section, context)))

    def _render(self, page: Page) -> bytes:
        context = {**page.context, "links": self.links, "page_file": page.file, "section": page.section}
        if self.interactive:
            context = {"layout": "site/base.html", "site": WHO, "linked_server": self.server} | context
        return str(render_to_string(page.template, context)).replace(f'"{settings.STATIC_URL}', '"../static/').encode()

    def _write(self, name: str, data: bytes) -> None:
        path = self.folder / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_bytes(data)


def write_all(site: Site, report: Callable[[int, int], None]) -> list[int]:
    """`Site.write` for every lesson, concept page and built-in scenario. An invalid custom lesson raises LessonError at the start."""
    for chapter in library.custom_chapters():
        lesson_cache.build_together(library.translations(chapter))
    site = replace(site, lessons=library.lesson_keys())
    return site.write(content.concept_keys(), [key for keys in content.scenario_keys().values() for key in keys], report)


def _languages() -> Iterator[str]:
    """Activates each language in turn."""
    for language, _name in settings.LANGUAGES:
        with translation.override(language):
            yield language
