"""An opened lesson is built first, and then the next one, which no reader waits for."""

import threading
from threading import Event
from unittest.mock import Mock

import pytest

from simulator.course import library
from simulator.runs import Mistake
from simulator.runs.course import lesson_cache, lesson_prefetch
from simulator.runs.jobs import web_jobs
from tests.lessons.counted_builds import STEPS
from tests.lessons.counted_builds import builds as builds
from tests.lessons.fixture import CHAPTER, write_lesson

pytestmark = pytest.mark.slow

NEXT = "replication"
WAIT_S = 60


@pytest.fixture(autouse=True)
def next_lesson(builds, custom_lesson, settings, monkeypatch):
    settings.DISTVIZ_ON_DEMAND = False
    monkeypatch.setattr(lesson_prefetch, "_attempted", set())
    write_lesson(custom_lesson.parent, chapter=NEXT)
    yield library.lesson(NEXT, "en")
    finish()


@pytest.fixture
def jobs(monkeypatch):
    """Is called with each job's chapter and whether it has a pool of its own. The jobs run in their threads."""
    started = Mock()

    def call(function, lesson, *arguments):
        client = web_jobs.current()
        started(lesson.chapter, bool(client and client.pool))
        return function(lesson, *arguments)

    monkeypatch.setattr(web_jobs, "call", call)
    return started


def open_lesson(following=NEXT):
    with web_jobs.serving(web_jobs.Client("reader")):
        lesson_prefetch.start(library.lesson(CHAPTER, "en"), following, "en")


def finish():
    while threads := [thread for thread in threading.enumerate() if thread.name.startswith("lesson ")]:
        threads[0].join()


def test_a_class_builds_its_lesson_and_then_the_next_one_once(jobs, next_lesson):
    for _student in range(5):
        open_lesson()
    finish()
    assert [call.args for call in jobs.call_args_list] == [(CHAPTER, False)] * STEPS + [(NEXT, True)] * STEPS
    assert lesson_cache.is_ready(next_lesson)


def test_the_first_step_of_a_builtin_lesson_waits_for_no_job(jobs, builds, monkeypatch):
    monkeypatch.setattr(library, "is_builtin", lambda _lesson: True)
    jobs.side_effect = Mistake("", "Busy.")
    open_lesson(following=None)
    finish()
    assert [call.args[1].key for call in builds.call_args_list] == ["one-server"]


def test_a_reader_overtakes_the_prefetch(jobs, next_lesson):
    began, overtaken, waits = Event(), Event(), []

    def stall(_chapter, is_prefetch):
        if is_prefetch:
            began.set()
            waits.append(overtaken.wait(WAIT_S))

    jobs.side_effect = stall
    open_lesson()
    assert began.wait(WAIT_S)
    lesson_cache.built(next_lesson)
    overtaken.set()
    finish()
    assert waits == [True]


@pytest.mark.parametrize(("on_demand", "following"), [(True, NEXT), (False, None), (False, "build-your-own")])
def test_nothing_is_prefetched_on_demand_or_without_a_next_lesson(jobs, settings, on_demand, following):
    settings.DISTVIZ_ON_DEMAND = on_demand
    open_lesson(following)
    finish()
    assert jobs.call_count == STEPS


def test_only_an_opened_lesson_is_retried(jobs, caplog):
    jobs.side_effect = Mistake("", "Out of time.")
    for _visit in range(2):
        open_lesson()
        finish()
    assert [call.args[0] for call in jobs.call_args_list] == [CHAPTER, NEXT, CHAPTER]
    assert "Out of time" in caplog.text


def test_no_thread_starts_outside_a_server(jobs, next_lesson):
    lesson_prefetch.start(next_lesson, CHAPTER, "en")
    finish()
    assert not jobs.called


@pytest.mark.proof
def test_the_prefetch_leaves_the_shared_pool_alone(next_lesson, monkeypatch):
    monkeypatch.setattr(web_jobs, "places", None)
    monkeypatch.setattr(lesson_prefetch, "NICENESS", 0)  # or a busy machine starves it
    lesson_cache.built(library.lesson(CHAPTER, "en"))
    open_lesson()
    finish()
    assert lesson_cache.is_ready(next_lesson)
