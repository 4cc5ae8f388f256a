"""Custom lessons, and how they replace the built-in ones."""

import errno
from pathlib import Path
from unittest.mock import Mock

import pytest

from simulator.course import library
from simulator.course.errors import LessonError
from simulator.scenarios.course.library import chapters
from tests.lessons.fixture import CHAPTER, CHINESE, TEXT, write_lesson


def titles():
    return [library.lesson(CHAPTER, language).title for language in ("en", "zh-hans")]


def test_a_file_without_a_translation_serves_both_languages(custom_lesson):
    assert titles() == ["A small lesson"] * 2
    custom_lesson.with_name("Load-Balancing.zh_Hans.MD").write_text(CHINESE, encoding="utf-8")
    assert titles() == ["A small lesson", "一节小课"]
    custom_lesson.unlink()
    assert titles() == ["一节小课"] * 2


def test_the_builtin_lesson_stands_in_for_a_broken_one_except_on_its_page(custom_lesson):
    custom_lesson.write_text("# No front matter")
    assert library.lesson(CHAPTER, "en").place.file == str(library.builtin_file(CHAPTER, "en"))
    with pytest.raises(LessonError, match="front matter"):
        library.shown_lesson(CHAPTER, "en")


@pytest.mark.parametrize(
    ("old", "new", "message", "at"),
    [
        ("#overload", "#busy", "key busy, but in load-balancing.en.md it has overload", "## Overload"),
        ("empty", "idle", "the choices grows, idle, but", "choices"),
        ("start: 20", "start: 4", "The answer is empty, but", "answers"),
    ],
)
def test_translations_must_agree(custom_lesson, old, new, message, at):
    write_lesson(custom_lesson.parent, TEXT.replace(old, new), language="zh-hans")
    with pytest.raises(LessonError, match=message) as raised:
        library.shown_lesson(CHAPTER, "en")
    assert at in TEXT.splitlines()[raised.value.line - 1]


def test_two_files_of_one_language_are_an_error(custom_lesson):
    write_lesson(custom_lesson.parent, chapter="load_balancing")
    with pytest.raises(LessonError, match="same chapter and language"):
        library.shown_lesson(CHAPTER, "en")


def test_misnamed_files_and_a_missing_folder_are_reported(custom_lesson):
    for name in ("README.md", "._load-balancing.en.md", "notes.txt", "consensus.md", "load-balancng.en.md"):
        custom_lesson.with_name(name).touch()
    no_language, misspelt = library.folder_problems()
    assert "CHAPTER.en.md" in no_language and "Did you mean load-balancing?" in misspelt
    with library.using_folder(str(custom_lesson.parent / "missing")):
        assert "No such file" in library.folder_problems()[0]
        assert CHAPTER in library.lesson_keys()
    assert library.custom_folder() == custom_lesson.parent


def test_a_failed_read_is_not_remembered(custom_lesson, monkeypatch):
    with monkeypatch.context() as patch, pytest.raises(LessonError, match="Too many open files"):
        patch.setattr(Path, "open", Mock(side_effect=OSError(errno.EMFILE, "Too many open files")))
        library.read_translations([custom_lesson])
    assert titles() == ["A small lesson"] * 2


def test_a_missing_chapter_is_not_remembered(custom_lesson):
    try:
        del chapters()[CHAPTER]
        assert library.chapter_of(custom_lesson) is None
        with pytest.raises(LessonError, match="there is no chapter"):
            library.read_translations([custom_lesson])
    finally:
        chapters.cache_clear()
    assert titles() == ["A small lesson"] * 2
