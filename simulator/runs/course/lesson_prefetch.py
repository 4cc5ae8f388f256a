"""Builds an opened lesson before the browser requests its steps, and then the next lesson of the course.

The next lesson must not delay a reader. It has a process of its own with the lowest priority, and starts no step while an opened
lesson is being built. A web server does all this itself, because it may share no folder with a worker.
"""

import logging
from collections.abc import Callable
from contextlib import closing
from functools import partial
from threading import Condition, Lock, Thread

from django.conf import settings

from simulator.course import library
from simulator.course.document import Lesson
from simulator.course.errors import LessonError
from simulator.rendering.printable import printable
from simulator.runs import Mistake
from simulator.runs.course import lesson_cache
from simulator.runs.jobs import web_jobs
from simulator.runs.jobs.pool import ProcessPool
from simulator.runs.jobs.process import JobProcess

log = logging.getLogger(__name__)

NICENESS = 19

_opened: set[str] = set()
"""The digests of the lessons that are being built for readers."""

_attempted: set[str] = set()
"""The digests of the lessons that were queued for prefetching. One that reached a job's limit is not retried on every page view."""

_changed = Condition()
_prefetching = Lock()


def start(lesson: Lesson, following: str | None, language: str) -> None:
    """Build `lesson` in the background, and then that of the chapter `following`. Outside a web server, nothing happens."""
    if web_jobs.current() is None:
        return
    with _changed:
        if lesson.digest not in _opened and not lesson_cache.is_ready(lesson):
            _in_background(lesson, _build_opened)
            _opened.add(lesson.digest)
    if following is None or settings.DISTVIZ_ON_DEMAND or following not in library.lesson_keys():
        return
    ahead = library.lesson(following, language)
    with _changed:
        if ahead.digest not in _attempted:
            _in_background(ahead, _build_ahead)
            _attempted.add(ahead.digest)


def _in_background(lesson: Lesson, build: Callable[[Lesson], object]) -> None:
    def run() -> None:
        try:
            build(lesson)
        except (LessonError, Mistake) as error:
            log.warning("cannot build the lesson %s: %s", lesson.chapter, printable(str(error)))
        except Exception:  # such as a killed job; a reader's request tries again
            log.exception("cannot build the lesson %s", lesson.chapter)

    Thread(target=run, name=f"lesson {lesson.chapter}", daemon=True).start()


def _build_opened(lesson: Lesson) -> None:
    """One step at a time: a job process that started for the second step would delay the first."""
    try:
        with web_jobs.serving(web_jobs.Client("lessons")):
            for step in lesson.sections:
                lesson_cache.built_step(lesson, step)
    finally:
        with _changed:
            _opened.discard(lesson.digest)
            _changed.notify_all()


def _build_ahead(lesson: Lesson) -> None:
    pool = ProcessPool(1, partial(JobProcess, niceness=NICENESS))
    with _prefetching, closing(pool), web_jobs.serving(web_jobs.Client("next lesson", pool=pool)):
        for step in lesson.sections:
            with _changed:
                _changed.wait_for(lambda: not _opened)
            lesson_cache.prefetch_step(lesson, step)
