"""The files that `distviz lesson` copies and checks."""

from pathlib import Path

from simulator.course import library
from simulator.course.complete_text import complete_text
from simulator.course.parser import LANGUAGES
from simulator.scenarios.course.library import chapters
from simulator.scenarios.spelling import did_you_mean
from simulator.terminal.command import CommandError


def copy_lesson(chapter: str, folder: Path) -> list[Path]:
    """Write a built-in lesson's languages as complete files, unless `folder` has that chapter. Raises CommandError and OSError."""
    known, chapter = [key for key in chapters() if library.builtin_file(key, "en").exists()], chapter.lower().replace("_", "-")
    if chapter not in known:
        hint = did_you_mean(chapter, known) or f"Lessons: {', '.join(known)}."
        raise CommandError(f"There is no built-in lesson {chapter!r}. {hint}")
    if not folder.exists():
        folder.mkdir(parents=True)
    if existing := _of_chapter(folder, chapter):
        raise CommandError(f"{existing[0]} exists, so nothing was copied. Move it, or choose another folder.")
    sources = [path for language in LANGUAGES if (path := library.builtin_file(chapter, language)).exists()]
    for source in sources:
        with (folder / source.name).open("xb") as file:
            file.write(complete_text(source).encode())
    return [folder / source.name for source in sources]


def lesson_files(paths: list[Path]) -> list[Path]:
    """The given files and those in the given folders, each once. Raises CommandError and OSError."""
    files: dict[Path, Path] = {}
    for path in paths:
        path.stat()  # a missing folder must not be reported as a misnamed file
        found = library.markdown_files(path) if path.is_dir() else [path]
        if not found:
            raise CommandError(f"{path} has no lesson files, which are named CHAPTER.en.md or CHAPTER.zh-hans.md.")
        files |= {file.absolute(): file for file in found}
    return list(files.values())


def served_with(path: Path) -> list[Path]:
    """The files in the folder of `path` that have its chapter, and must agree with each other."""
    chapter = library.chapter_of(path)
    return _of_chapter(path.parent, chapter) if chapter else []


def _of_chapter(folder: Path, chapter: str) -> list[Path]:
    return [path for path in library.markdown_files(folder) if library.chapter_of(path) == chapter]
