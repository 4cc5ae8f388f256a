"""Built lessons, cached in memory and in the folder DISTVIZ_LESSON_CACHE. They need no database, worker or compiled kernel.

An entry is a BuiltLesson as gzipped JSON, keyed by the lesson's text and the code. The folder has one for each chapter and language.
"""

import gzip
import json
import logging
import zlib
from collections.abc import Sequence
from contextlib import nullcontext, suppress
from functools import cache, lru_cache
from hashlib import sha256
from math import inf
from pathlib import Path
from typing import cast
from uuid import uuid4

from django.conf import settings

from simulator.engine.runtime.compiled import NotCompiled
from simulator.engine.runtime.deferred_compilation import deferring
from simulator.engine.words import N_
from simulator.runs import Mistake
from simulator.runs.jobs import web_jobs
from simulator.runs.runs.identity import PROGRAM, program
from simulator.scenarios.course.library import chapters
from simulator.standalone.custom_systems import folder
from simulator.standalone.lessons import library
from simulator.standalone.lessons.build import Simulate, build_lesson
from simulator.standalone.lessons.built import BuiltLesson, BuiltStep
from simulator.standalone.lessons.document import Lesson
from simulator.standalone.lessons.errors import LessonError
from simulator.standalone.lessons.run_data import RunData
from simulator.standalone.printable import printable
from simulator.standalone.single_flight import SingleFlight

log = logging.getLogger(__name__)


class VersionedLesson(BuiltLesson):
    """`version` is a hash of the other fields."""

    version: str


_entries: SingleFlight[str, bytes | LessonError] = SingleFlight(64)
"""Large enough for the whole course. Errors are kept too, or every visit to an invalid lesson would simulate it."""

_decoded: SingleFlight[bytes, VersionedLesson] = SingleFlight(4)
"""Few, because a decoded lesson takes megabytes."""


def built(lesson: Lesson) -> VersionedLesson:
    """The built lesson, which callers share and must not change. A miss runs one job. Raises LessonError, or Mistake at a job's limit."""
    return _decode(_entry(lesson))


def step_runs(lesson: Lesson, step_key: str) -> tuple[str, bytes]:
    """The lesson's version, and `runs_json` of one of its steps, gzipped. Raises like `built`."""
    return _step_runs(_entry(lesson), step_key)


def runs_json(step: BuiltStep) -> bytes:
    """A step's runs as the browser loads them."""
    return _json([{name: value for name, value in run.items() if name != "scenario"} for run in step["runs"]])


def is_cached(lesson: Lesson) -> bool:
    """Whether the lesson is built, or this process is building it."""
    path = _path(lesson)
    return path.name in _entries or _read(path) is not None


def is_ready(lesson: Lesson) -> bool:
    """Whether `built` returns without waiting for a job."""
    path = _path(lesson)
    return _entries.is_done(path.name) or _read(path) is not None


def build_together(translations: Sequence[Lesson]) -> None:
    """Build the uncached ones in one job, so that they share their runs. Raises like `built`."""
    missing = {_path(lesson): lesson for lesson in translations if not is_cached(lesson)}

    def claim(paths: list[Path]) -> bytes | LessonError:
        """Nested, so that a reader of any translation waits for this job."""
        if paths[1:]:
            _entries.do(paths[1].name, lambda: claim(paths[1:]))
        return job()[paths[0]]

    job = cache(lambda: _build_in_job(missing))
    if paths := list(missing):
        _entries.do(paths[0].name, lambda: claim(paths))
    for lesson in translations:
        _entry(lesson)


def build_all() -> list[str]:
    """Build every uncached lesson in this process. Logs the errors, and returns the chapters that have one."""
    folder.refresh(settings.DISTVIZ_SYSTEMS)
    log_folder_problems()
    failed = []
    for chapter in chapters():
        try:
            build_together(library.translations(chapter))
        except (LessonError, Mistake) as error:
            log.warning("cannot build the lesson %s: %s", chapter, printable(str(error)))
            failed.append(chapter)
    return failed


def log_folder_problems() -> None:
    """Log the custom files that belong to no chapter, or that their folder cannot be read."""
    for problem in library.folder_problems():
        log.warning("%s", printable(problem))


def _build_in_job(lessons: dict[Path, Lesson]) -> dict[Path, bytes | LessonError]:
    """The job outlives its request, or a reader who reloads would restart it for everyone."""
    with web_jobs.serving(web_jobs.Client("lessons")) if web_jobs.current() else nullcontext():
        return web_jobs.call(_build_all, lessons)


def _build_all(lessons: dict[Path, Lesson]) -> dict[Path, bytes | LessonError]:
    simulate = cache(RunData)
    return {path: _load_or_build(lesson, path, simulate) for path, lesson in lessons.items()}


def _entry(lesson: Lesson) -> bytes:
    path = _path(lesson)
    entry = _entries.do(path.name, lambda: _read(path) or _build_in_job({path: lesson})[path])
    if isinstance(entry, LessonError):
        raise LessonError(lesson.place.file, entry.line, entry.message)
    return entry


def _load_or_build(lesson: Lesson, path: Path, simulate: Simulate) -> bytes | LessonError:
    if entry := _read(path):
        return entry
    try:
        with deferring(lambda: None, work=inf):  # a lesson's runs are small, so they never wait for the compiler
            entry = gzip.compress(_json(build_lesson(lesson, simulate)), 6, mtime=0)
    except LessonError as error:
        return LessonError(*error.args)  # without the traceback, which holds the runs
    except NotCompiled:
        raise Mistake("", N_("The simulator is still being compiled. Try again in a minute."), status=503) from None
    _write(path, entry, f"{lesson.chapter}.{lesson.language}.*")
    return entry


def _decode(entry: bytes) -> VersionedLesson:
    def decode() -> VersionedLesson:
        text = gzip.decompress(entry)
        return cast(VersionedLesson, json.loads(text) | {"version": sha256(text).hexdigest()[:16]})

    return _decoded.do(entry, decode)


@lru_cache(320)
def _step_runs(entry: bytes, step_key: str) -> tuple[str, bytes]:
    lesson = _decode(entry)
    [step] = (step for step in (*lesson["steps"], lesson["playground"]) if step["key"] == step_key)
    return lesson["version"], gzip.compress(runs_json(step), 6, mtime=0)


def _json(value: object) -> bytes:
    return json.dumps(value, separators=(",", ":")).encode()


def _path(lesson: Lesson) -> Path:
    systems = None if Path(lesson.place.file).parent == library.BUILTIN else folder.current()  # a custom lesson may use custom systems
    key = sha256(f"{lesson.digest}{program()}{_builtin_scenarios()}{systems and systems.stamp}".encode()).hexdigest()[:24]
    return Path(settings.DISTVIZ_LESSON_CACHE, f"{lesson.chapter}.{lesson.language}.{key}.json.gz")


@cache
def _builtin_scenarios() -> str:
    """A hash of the scenarios that a lesson can be based on."""
    return sha256(b"".join(path.read_bytes() for path in sorted(Path(PROGRAM, "scenarios", "builtin").rglob("*.json")))).hexdigest()


def _read(path: Path) -> bytes | None:
    """None if the file is missing or fails gzip's checksum."""
    try:
        entry = path.read_bytes()
        return entry if gzip.decompress(entry) else None
    except (OSError, EOFError, zlib.error):
        return None


def _write(path: Path, entry: bytes, replaced: str) -> None:
    """Write atomically, and delete the other files that match the pattern `replaced`."""
    draft = path.with_suffix(f".{uuid4().hex}")
    try:
        path.parent.mkdir(parents=True, exist_ok=True)
        draft.write_bytes(entry)
        with suppress(FileNotFoundError):  # another process was first, and deleted the draft
            draft.replace(path)
        for stale in set(path.parent.glob(replaced)) - {path}:
            stale.unlink(missing_ok=True)
    except OSError as error:
        log.warning("cannot cache a lesson in %s: %s", path.parent, error.strerror)
        with suppress(OSError):
            draft.unlink()
