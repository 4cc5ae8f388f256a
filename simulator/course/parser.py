"""Reads a lesson file, and checks all that needs no run."""

from collections.abc import Callable, Hashable
from functools import lru_cache
from pathlib import Path
from typing import TypeVar

from simulator.course.document import Figure, Header, Lesson, Step
from simulator.course.errors import LessonError, joined
from simulator.course.figure_checks import check_figure
from simulator.course.outline import Outline, read_outline
from simulator.course.translations import Translation, inherit, read_translation
from simulator.course.yaml_block import validated
from simulator.engine.words import N_
from simulator.importers.encoding import CODE_PAGES, detect_encoding
from simulator.scenarios.course.library import chapters
from simulator.scenarios.mistake import Phrase
from simulator.scenarios.option_paths import suggesting
from simulator.scenarios.spelling import similar

LANGUAGES = ("en", "zh-hans")
MAX_BYTES = 256 * 1024

Parsed = TypeVar("Parsed")


def read_lesson(path: Path) -> Lesson:
    """The lesson in a file named CHAPTER.LANGUAGE.md. A translation inherits from the original in its folder. Raises LessonError."""
    parsed = _read_file(path)
    if isinstance(parsed, Lesson):
        return parsed
    original_path = _find_original(path, parsed)
    original = _read_file(original_path)
    if isinstance(original, Translation):
        message = N_("{other} is a translation too. One of the two files must have the figures.")
        raise (parsed.place / "translates").error(message, other=original_path.name)
    return _inherit_cached(original, parsed)


def read_content(path: Path) -> bytes:
    """The bytes of a lesson file. Raises LessonError."""
    try:
        with path.open("rb") as file:
            content = file.read(MAX_BYTES + 1)
    except OSError as error:
        raise LessonError(str(path), 1, Phrase(N_("Cannot read the file: {reason}."), reason=error.strerror)) from None
    if len(content) > MAX_BYTES:
        raise LessonError(str(path), 1, Phrase(N_("A lesson must be at most {limit} kB."), limit=MAX_BYTES // 1024))
    return content


def parse_content(content: bytes, file: str, chapter: str, language: str) -> Lesson | Translation:
    """What a file's bytes state. Raises LessonError. Both the result and the error depend only on the arguments."""
    text = _decoded(content, language)
    if text is None or "\ufffd" in text or "\0" in text:
        raise LessonError(file, 1, N_("The file is not text in a known encoding. Save it as UTF-8."))
    outline = read_outline(text, file, chapter, language)
    return read_translation(outline) if outline.is_translation else _read_complete(outline)


def split_name(file: str) -> tuple[str, str]:
    """The chapter and the language in a file's name, whether or not they exist."""
    chapter, _dot, rest = Path(file).name.lower().replace("_", "-").partition(".")
    return chapter, rest.removesuffix(".md")


def chapter_and_language(file: str) -> tuple[str, str]:
    """What a file's name says, in any letter case. Raises LessonError."""
    chapter, language = split_name(file)
    if language not in LANGUAGES:
        first, second = (f"CHAPTER.{known}.md" for known in LANGUAGES)
        raise LessonError(file, 1, Phrase(N_("The file's name must be {first} or {second}."), first=first, second=second))
    if chapter not in chapters():
        sentence = Phrase(N_("The file's name must start with a chapter, and there is no chapter {chapter}."), chapter=chapter)
        if meant := similar(chapter, chapters()):
            raise LessonError(file, 1, suggesting(sentence, meant))
        raise LessonError(file, 1, joined(sentence, Phrase(N_("Chapters: {names}."), names=", ".join(chapters()))))
    return chapter, language


def _read_file(path: Path) -> Lesson | Translation:
    return _parse_cached(read_content(path), str(path), *chapter_and_language(str(path)))


def _find_original(path: Path, translation: Translation) -> Path:
    chapter, language = translation.outline.chapter, translation.header.translates
    usual = path.with_name(f"{chapter}.{language}.md")
    if usual.exists():
        return usual
    for other in sorted(path.parent.glob("*.[mM][dD]")):  # a name may have capitals and underscores
        if split_name(other.name) == (chapter, language):
            return other
    message = N_("This file translates {other}, which is not in its folder.")
    raise (translation.place / "translates").error(message, other=usual.name)


def _read_complete(outline: Outline) -> Lesson:
    front_matter = outline.front_matter
    header = validated(Header, front_matter.value, front_matter.place)
    steps = []
    for section in outline.sections:
        figure = validated(Figure, section.block.value, section.block.place)
        step = Step(section.key, section.title, section.before, figure, section.block.place, section.after)
        check_figure(step)
        steps.append(step)
    return outline.lesson(header, front_matter.place, steps)


def _decoded(content: bytes, language: str) -> str | None:
    """None for a code page whose letters are ambiguous: every character of a lesson is shown to learners."""
    encoding = detect_encoding(content)
    text = content.decode(encoding, "replace")
    is_western = encoding == "cp1252" and text == content.decode("cp1250", "replace")
    return text if encoding not in CODE_PAGES or is_western or (encoding, language) == ("gb18030", "zh-hans") else None


def _cached(parse: Callable[..., Parsed]) -> Callable[..., Parsed]:
    """Like `lru_cache`, but an error is cached too, because every page of the course reads every lesson."""

    @lru_cache(64)
    def result_or_error(*arguments: Hashable) -> Parsed | LessonError:
        try:
            return parse(*arguments)
        except LessonError as error:
            return error

    def result(*arguments: Hashable) -> Parsed:
        found = result_or_error(*arguments)
        if isinstance(found, LessonError):
            raise LessonError(*found.args)  # raising the cached error would lengthen its traceback each time
        return found

    return result


_parse_cached = _cached(parse_content)
_inherit_cached = _cached(inherit)
