"""Finds the lesson of a chapter: in the folder DISTVIZ_LESSONS if it has one, or else among the built-in ones."""

import os
from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from pathlib import Path

from simulator.course.document import Lesson
from simulator.course.errors import LessonError
from simulator.course.parser import LANGUAGES, chapter_and_language, read_lesson, split_name
from simulator.course.translations import check_translation
from simulator.engine.words import N_
from simulator.scenarios.course import library as course
from simulator.scenarios.mistake import Phrase

BUILTIN = course.FOLDER.parent / "lessons"
VARIABLE = "DISTVIZ_LESSONS"


def lesson_keys() -> list[str]:
    """The chapters that have a lesson, in teaching order."""
    return [chapter for chapter in course.chapters() if builtin_file(chapter, "en").exists() or _usable_custom(chapter)]


def builtin_file(chapter: str, language: str) -> Path:
    """The path of a built-in lesson."""
    return BUILTIN / f"{chapter}.{language}.md"


def is_builtin(lesson: Lesson) -> bool:
    """False for a custom lesson."""
    return Path(lesson.place.file).parent == BUILTIN


def lesson(chapter: str, language: str) -> Lesson:
    """The lesson of one of `lesson_keys`, in the other language if it has no translation.

    The built-in lesson stands in for an invalid custom one, so that the rest of the course works.
    """
    if custom := _usable_custom(chapter):
        return custom.get(language) or next(iter(custom.values()))
    path = builtin_file(chapter, language)
    return read_lesson(path if path.exists() else builtin_file(chapter, "en"))


def shown_lesson(chapter: str, language: str) -> Lesson | None:
    """Like `lesson`, but raises LessonError if a custom file of the chapter is invalid. None if there is no such lesson."""
    exists = chapter in course.chapters() and (read_translations(custom_files(chapter)) or builtin_file(chapter, "en").exists())
    return lesson(chapter, language) if exists else None


def translations(chapter: str) -> list[Lesson]:
    """The distinct results of `shown_lesson` in all languages. Raises LessonError."""
    return list({found.language: found for language in LANGUAGES if (found := shown_lesson(chapter, language))}.values())


@contextmanager
def using_folder(name: str | None) -> Iterator[None]:
    """In this block, `name` is the folder of custom lessons, if one is given."""
    before = os.environ.get(VARIABLE, "")
    os.environ[VARIABLE] = name or before
    try:
        yield
    finally:
        os.environ[VARIABLE] = before


def custom_folder() -> Path | None:
    """The folder of custom lessons, if one is set."""
    name = os.environ.get(VARIABLE)
    return Path(os.path.expanduser(name)) if name else None


def custom_chapters() -> list[str]:
    """The chapters that have custom files, valid or not."""
    return list(filter(custom_files, course.chapters()))


def custom_files(chapter: str) -> list[Path]:
    """The files that replace a chapter's lesson."""
    return [path for path in _list_custom() if chapter_of(path) == chapter]


def _list_custom() -> list[Path]:
    """Empty if the folder cannot be read, which `folder_problems` reports."""
    folder = custom_folder()
    try:
        return markdown_files(folder) if folder else []
    except OSError:
        return []


def folder_problems() -> list[str]:
    """A message for each custom file that belongs to no chapter, or one for a folder that cannot be read."""
    folder, problems = custom_folder(), []
    try:
        paths = markdown_files(folder) if folder else []
    except OSError as error:
        return [f"Cannot read the folder of lessons {folder}: {error.strerror}."]
    for path in paths:
        try:
            chapter_and_language(str(path))
        except LessonError as error:
            problems.append(str(error))
    return problems


def unusable_files() -> list[str]:
    """The names of the custom files for which the built-in lessons stand in."""
    return [path.name for path in _list_custom() if not _usable_custom(chapter_of(path) or "")]


def markdown_files(folder: Path) -> list[Path]:
    """What may be meant as a lesson in `folder`: not a README, or an editor's hidden file. Raises OSError."""
    named = ((path, path.name.lower()) for path in sorted(folder.iterdir()))
    return [path for path, name in named if name.endswith((".md", ".markdown", ".md.txt")) and not name.startswith((".", "readme."))]


def chapter_of(path: Path) -> str | None:
    """The chapter in a file's name; None if it is misnamed."""
    chapter, language = split_name(str(path))
    return chapter if chapter in course.chapters() and language in LANGUAGES else None


def read_translations(paths: Iterable[Path]) -> dict[str, Lesson]:
    """The files of one chapter by language. Raises LessonError, also if they disagree."""
    found: dict[str, Lesson] = {}
    for path in paths:
        read = read_lesson(path)
        if other := found.get(read.language):
            message = N_("{file} has the same chapter and language. Remove one of the two.")
            raise LessonError(str(path), 1, Phrase(message, file=Path(other.place.file).name))
        found[read.language] = read
    if len(found) == len(LANGUAGES):
        check_translation(*(found[language] for language in LANGUAGES))
    return found


def _usable_custom(chapter: str) -> dict[str, Lesson]:
    try:
        return read_translations(custom_files(chapter))
    except LessonError:
        return {}
