"""Built lessons, cached step by step in memory and in the folder DISTVIZ_LESSON_CACHE. They need no database or worker.

An entry is a BuiltStep as gzipped JSON, keyed by the lesson's text and the code. The folder has one for each step and language.
"""

import gzip
import json
import logging
import zlib
from collections.abc import Sequence
from contextlib import nullcontext, suppress
from functools import cache, lru_cache, partial
from hashlib import sha256
from pathlib import Path
from threading import Lock
from typing import cast
from uuid import uuid4

from django.conf import settings

from simulator.course import library
from simulator.course.build import Simulate, build_introduction, build_step
from simulator.course.built import BuiltLesson, BuiltStep
from simulator.course.document import Lesson, Step
from simulator.course.errors import LessonError
from simulator.course.parser import split_name
from simulator.course.run_data import RunData
from simulator.custom_systems import folder
from simulator.rendering.printable import printable
from simulator.runs.jobs import web_jobs
from simulator.runs.runs.identity import PROGRAM, program
from simulator.scenarios.course.library import chapters
from simulator.studies.single_flight import SingleFlight

log = logging.getLogger(__name__)


class VersionedStep(BuiltStep):
    """`version` is a hash of the other fields and the lesson's text."""

    version: str


_entries: SingleFlight[str, bytes | LessonError] = SingleFlight(640)
"""Large enough for the whole course. Errors are kept too, or every visit to an invalid lesson would simulate it."""

_decoded: SingleFlight[bytes, VersionedStep] = SingleFlight(40)
"""Those of a few lessons, because a decoded lesson takes megabytes."""

_building_here = Lock()
"""Several builds at once would take the interpreter lock away from the pages."""


def built(lesson: Lesson) -> BuiltLesson:
    """The whole lesson. Raises like `built_step`."""
    introduction = build_introduction(lesson)
    steps: list[BuiltStep] = [built_step(lesson, step) for step in lesson.steps]
    return {**introduction, "steps": steps, "playground": built_step(lesson, lesson.playground)}


def built_step(lesson: Lesson, step: Step) -> VersionedStep:
    """A step, which callers share and must not change. A miss builds it. Raises LessonError, or Mistake at a job's limit."""
    return _decode(_entry(lesson, step))


def step_runs(lesson: Lesson, step: Step) -> tuple[str, bytes]:
    """A step's version, and its `runs_json`, gzipped. Raises like `built_step`."""
    return _step_runs(_entry(lesson, step))


def runs_json(step: BuiltStep) -> bytes:
    """A step's runs as the browser loads them."""
    return _json([{name: value for name, value in run.items() if name != "scenario"} for run in step["runs"]])


def is_cached(lesson: Lesson, step: Step) -> bool:
    """Whether the step is built, or this process is building it for a reader."""
    path = _path(lesson, step)
    return path.name in _entries or _read(path) is not None


def is_ready(lesson: Lesson) -> bool:
    """Whether `built` returns without waiting for a build."""
    paths = (_path(lesson, step) for step in lesson.sections)
    return all(_entries.is_done(path.name) or _read(path) for path in paths)


def prefetch_step(lesson: Lesson, step: Step) -> None:
    """Build an uncached step in a job of the current client. A reader who arrives meanwhile does not wait for that job."""
    if not is_cached(lesson, step):
        path = _path(lesson, step)
        entry = web_jobs.call(_load_or_build, lesson, step, path)
        _entries.do(path.name, lambda: entry)


def build_together(translations: Sequence[Lesson]) -> None:
    """Build the uncached steps in this process, so that they share their runs. Raises LessonError."""
    simulate = cache(RunData)
    for lesson in translations:
        build_introduction(lesson)  # only for its errors: it is not cached
        for step in lesson.sections:
            path = _path(lesson, step)
            build = partial(_load_or_build, lesson, step, path, simulate)
            entry = _entries.do(path.name, build)  # waits if another thread is building this step
            _checked(lesson, entry)


def build_all() -> list[str]:
    """Build every uncached lesson in this process. Logs the errors, and returns the chapters that have one."""
    folder.refresh(settings.DISTVIZ_SYSTEMS)
    log_folder_problems()
    failed = []
    for chapter in chapters():
        try:
            build_together(library.translations(chapter))
        except LessonError as error:
            log.warning("cannot build the lesson %s: %s", chapter, printable(str(error)))
            failed.append(chapter)
    return failed


def log_folder_problems() -> None:
    """Log the custom files that belong to no chapter, or that their folder cannot be read."""
    for problem in library.folder_problems():
        log.warning("%s", printable(problem))


def _entry(lesson: Lesson, step: Step) -> bytes:
    path = _path(lesson, step)
    return _checked(lesson, _entries.do(path.name, lambda: _read(path) or _build_for_reader(lesson, step, path)))


def _checked(lesson: Lesson, entry: bytes | LessonError) -> bytes:
    if not isinstance(entry, LessonError):
        return entry
    # Entries are keyed by text, so the error may name a copy of this lesson in another folder.
    _chapter, language = split_name(entry.file)
    file = lesson.place.file if language == lesson.language else lesson.original_file
    raise LessonError(file, entry.line, entry.message)


def _build_for_reader(lesson: Lesson, step: Step, path: Path) -> bytes | LessonError:
    if library.is_builtin(lesson) and step.key == lesson.steps[0].key:  # needs no limits, and less time than a job process takes to start
        with _building_here:
            return _load_or_build(lesson, step, path)
    # The job outlives its request, or a reader who reloads would restart it for everyone.
    with web_jobs.serving(web_jobs.Client("lessons")) if web_jobs.current() else nullcontext():
        return web_jobs.call(_load_or_build, lesson, step, path)


def _load_or_build(lesson: Lesson, step: Step, path: Path, simulate: Simulate | None = None) -> bytes | LessonError:
    if entry := _read(path):
        return entry
    try:
        result = build_step(lesson, step, simulate or cache(RunData))
    except LessonError as error:
        return LessonError(*error.args)  # without the traceback, which holds the runs
    version = sha256(_json([lesson.digest, result])).hexdigest()[:16]
    entry = gzip.compress(_json({**result, "version": version}), 6, mtime=0)
    _write(path, entry)
    return entry


def _decode(entry: bytes) -> VersionedStep:
    return _decoded.do(entry, lambda: cast(VersionedStep, json.loads(gzip.decompress(entry))))


@lru_cache(320)
def _step_runs(entry: bytes) -> tuple[str, bytes]:
    step = _decode(entry)
    return step["version"], gzip.compress(runs_json(step), 6, mtime=0)


def _json(value: object) -> bytes:
    return json.dumps(value, separators=(",", ":")).encode()


def _path(lesson: Lesson, step: Step) -> Path:
    systems = None if library.is_builtin(lesson) else folder.current()  # a custom lesson may use custom systems
    key = sha256(f"{lesson.digest}{program()}{_builtin_scenarios()}{systems and systems.stamp}".encode()).hexdigest()[:24]
    return Path(settings.DISTVIZ_LESSON_CACHE, f"{lesson.chapter}.{lesson.language}.{key}.{step.key}.json.gz")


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


def _write(path: Path, entry: bytes) -> None:
    """Write atomically, and delete the entries of other versions of the lesson."""
    chapter, language, key, *_step = path.name.split(".")
    draft = path.with_suffix(f".{uuid4().hex}")
    try:
        path.parent.mkdir(parents=True, exist_ok=True)
        draft.write_bytes(entry)
        with suppress(FileNotFoundError):  # a process with another version deleted the draft
            draft.replace(path)
        for other in path.parent.glob(f"{chapter}.{language}.*"):
            if key not in other.name:
                other.unlink(missing_ok=True)
    except OSError as error:
        log.warning("cannot cache a lesson in %s: %s", path.parent, error.strerror)
        with suppress(OSError):
            draft.unlink()
