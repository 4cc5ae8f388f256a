"""A lesson is built once for each text and version of the code."""

from concurrent.futures import ThreadPoolExecutor
from contextlib import closing

import pytest

from simulator.course import library
from simulator.course.errors import LessonError
from simulator.runs.course import lesson_cache
from simulator.runs.jobs import web_jobs
from simulator.studies.single_flight import SingleFlight
from tests.lessons.counted_builds import STEPS
from tests.lessons.counted_builds import builds as builds
from tests.lessons.fixture import CHAPTER, CHINESE, TEXT, write_lesson

pytestmark = pytest.mark.slow


def built(language="en"):
    return lesson_cache.built(library.lesson(CHAPTER, language))


def built_after_restart():
    lesson_cache._entries = SingleFlight(8)
    return built()


def test_a_class_shares_one_build_which_survives_a_restart(builds):
    with ThreadPoolExecutor(30) as pool:
        assert list(pool.map(built, ["en"] * 30)) == [built_after_restart()] * 30
    assert builds.call_count == STEPS


@pytest.mark.proof
def test_a_job_finishes_although_its_reader_has_left(builds):
    with closing(web_jobs.places), web_jobs.serving(web_jobs.Client("reader", gone=True)):
        assert built()["title"] == "A small lesson"
    assert not builds.called  # in this process


def test_new_text_or_code_replaces_the_entry(builds, custom_lesson, tmp_path, monkeypatch):
    first = built()["playground"]["version"]
    monkeypatch.setattr(lesson_cache, "program", lambda: "other code")
    assert built()["playground"]["version"] == first  # the same content, so open pages keep working
    custom_lesson.write_text(TEXT.replace("Try it", "Try it now"))
    assert built()["playground"]["version"] != first
    assert (builds.call_count, len(list(tmp_path.iterdir()))) == (3 * STEPS, STEPS)


@pytest.mark.parametrize("damage", [lambda data: b"", lambda data: data[:-9], lambda data: data[:99] + bytes(9) + data[108:]])
def test_a_corrupt_entry_is_rebuilt(builds, tmp_path, damage):
    first = built()
    path = min(tmp_path.iterdir())
    path.write_bytes(damage(path.read_bytes()))
    assert built_after_restart() == built_after_restart() == first
    assert builds.call_count == STEPS + 1


def test_without_a_writable_folder_the_memory_serves(builds, custom_lesson, settings):
    settings.DISTVIZ_LESSON_CACHE = custom_lesson / "cache"
    assert built() == built()
    assert builds.call_count == STEPS


def test_a_failed_claim_is_not_simulated_again(builds, custom_lesson):
    custom_lesson.write_text(TEXT.replace("== rate", "> rate"))
    for _visit in range(2):
        with pytest.raises(LessonError):
            built()
    assert builds.call_count == 1


def test_build_all_continues_after_an_error_and_shares_runs_between_languages(builds, custom_lesson, monkeypatch, caplog):
    write_lesson(custom_lesson.parent, CHINESE, language="zh-hans")
    write_lesson(custom_lesson.parent, "broken", "consensus")
    monkeypatch.setattr(lesson_cache, "chapters", lambda: ["consensus", CHAPTER])
    assert lesson_cache.build_all() == ["consensus"]
    english, *_others, chinese = builds.call_args_list
    assert english.args[2] is chinese.args[2] and english.args[2].cache_info().hits >= 8
    assert (built()["title"], built("zh-hans")["title"], builds.call_count) == ("A small lesson", "一节小课", 2 * STEPS)
    assert "consensus.en.md:1:" in caplog.text


def test_misnamed_files_are_logged(custom_lesson, caplog):
    custom_lesson.with_name("odd\x1b.md").touch()
    lesson_cache.log_folder_problems()
    assert "odd\\x1b.md:1:" in caplog.text
