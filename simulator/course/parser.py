"""Reads a lesson file, and checks all that needs no run."""

import re
import unicodedata
from contextlib import suppress
from hashlib import sha256
from itertools import pairwise
from math import prod
from pathlib import Path

from markdown_it import MarkdownIt
from markdown_it.tree import SyntaxTreeNode

from simulator.course.document import KEY, PLAYGROUND, Control, Figure, Header, Lesson, Prose, Question, Step
from simulator.course.errors import LessonError, Place, joined
from simulator.course.yaml_block import read_block, validated
from simulator.engine.words import N_
from simulator.importers.encoding import code_page, unicode_encoding
from simulator.scenarios.course.library import chapters
from simulator.scenarios.mistake import Phrase
from simulator.scenarios.option_paths import suggesting
from simulator.scenarios.spelling import similar

LANGUAGES = ("en", "zh-hans")
MAX_BYTES = 256 * 1024
MAX_STEPS = 20
MAX_RUNS = 64
"""Of one figure: the product of its controls' numbers of values."""

BLOCKS = MarkdownIt("commonmark", {"html": False}).disable(["inline", "lheading"])
STEP_HEADING = re.compile(rf"(?P<title>.+)\{{#(?P<key>{KEY})\}}")


def read_lesson(path: Path) -> Lesson:
    """The lesson in a file named CHAPTER.LANGUAGE.md. Raises LessonError."""
    return parse_content(read_content(path), str(path), *chapter_and_language(str(path)))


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


def parse_content(content: bytes, file: str, chapter: str, language: str) -> Lesson:
    """The lesson in a file's bytes. Raises LessonError. Both the result and the error depend only on the arguments."""
    text = _decoded(content, language)
    if text is None or "\ufffd" in text or "\0" in text:
        raise LessonError(file, 1, N_("The file is not text in a known encoding. Save it as UTF-8."))
    return _parse(text, file, chapter, language)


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


def parse_lesson(text: str, file: str) -> Lesson:
    """The lesson in `text`. Raises LessonError."""
    return _parse(text, file, *chapter_and_language(file))


def _parse(text: str, file: str, chapter: str, language: str) -> Lesson:
    lines = [line.rstrip() for line in re.split(r"\r\n|\r|\n", unicodedata.normalize("NFC", text))]
    header, place, body_at = _header(lines, file)
    blocks = SyntaxTreeNode(BLOCKS.parse("\n" * body_at + "\n".join(lines[body_at:]))).children
    if not blocks or blocks[0].tag != "h1" or not blocks[0].children[0].content:
        raise LessonError(file, body_at + 1, N_("The title must follow the front matter, as `# Title`."))
    if unclosed := next((block for block in blocks if _is_figure(block) and "\n```" in block.content), None):
        raise LessonError(file, _span(unclosed)[0] + 1, N_("The figure is not closed: end it with a line of ```."))
    starts = [index for index, block in enumerate(blocks) if block.tag == "h2"]
    if not 2 <= len(starts) <= MAX_STEPS + 1:
        message = N_("A lesson needs 1 to {limit} steps and a playground, each headed `## Title {{#key}}`.")
        raise LessonError(file, body_at + 1, Phrase(message, limit=MAX_STEPS))
    if stray := next(filter(_is_figure, blocks[: starts[0]]), None):
        raise LessonError(file, _span(stray)[0] + 1, N_("A figure must be in a step, below a heading `## Title {#key}`."))
    steps: list[Step] = []
    for start, end in pairwise([*starts, len(blocks)]):
        step, line = _step(blocks[start:end], lines, file), _span(blocks[start])[1]
        if any(step.key == earlier.key for earlier in steps):
            raise LessonError(file, line, Phrase(N_("Two steps have the key {key}."), key=step.key))
        if (step.key == PLAYGROUND) != (end == len(blocks)):
            raise LessonError(file, line, Phrase(N_("The last section, and no other, must have the key {key}."), key=f"{{#{PLAYGROUND}}}"))
        _check_figure(step)
        steps.append(step)
    lead = _prose(lines, file, _span(blocks[0])[1], _span(blocks[starts[0]])[0])
    digest = sha256("\n".join([chapter, language, *lines]).encode()).hexdigest()
    return Lesson(chapter, language, digest, blocks[0].children[0].content, lead, header, place, tuple(steps[:-1]), steps[-1])


def _decoded(content: bytes, language: str) -> str | None:
    """None for a code page whose letters are ambiguous: every character of a lesson is shown to learners."""
    with suppress(UnicodeDecodeError):
        return content.decode(unicode_encoding(content) or "utf-8")
    legacy = "" if unicode_encoding(content) else code_page(content)
    is_western = legacy == "cp1252" and content.decode(legacy) == content.decode("cp1250", "replace")
    return content.decode(legacy) if is_western or (legacy, language) == ("gb18030", "zh-hans") else None


def _header(lines: list[str], file: str) -> tuple[Header, Place, int]:
    """The front matter, and the index of the line after it."""
    rules = [index for index, line in enumerate(lines) if line == "---"]
    if len(rules) < 2 or any(lines[: rules[0]]):
        raise LessonError(file, 1, N_("The file must start with front matter: `format: distviz-lesson/1` between two lines of `---`."))
    value, place = read_block("\n".join(lines[rules[0] + 1 : rules[1]]), file, rules[0] + 2)
    return validated(Header, value, place), place, rules[1] + 1


def _span(block: SyntaxTreeNode) -> tuple[int, int]:
    assert block.map
    return block.map


def _is_figure(block: SyntaxTreeNode) -> bool:
    return block.type == "fence" and block.info.lower().split() in (["figure"], ["yaml", "figure"])


def _prose(lines: list[str], file: str, start: int, end: int) -> Prose:
    return Prose("\n".join(lines[start:end]), file, start + 1)


def _step(blocks: list[SyntaxTreeNode], lines: list[str], file: str) -> Step:
    line = _span(blocks[0])[1]
    heading = STEP_HEADING.fullmatch(blocks[0].children[0].content)
    if heading is None:
        raise LessonError(file, line, N_("A step's heading must be `## Title {#key}`; a key has up to 28 of a-z, 0-9 and hyphens."))
    figures = list(filter(_is_figure, blocks))
    if len(figures) != 1:
        message = N_("A step needs exactly one block that starts with ```yaml figure; this one has {count}.")
        raise LessonError(file, line, Phrase(message, count=len(figures)))
    start, end = _span(figures[0])
    value, place = read_block(figures[0].content, file, start + 2)
    before, after = _prose(lines, file, line, start), _prose(lines, file, end, _span(blocks[-1])[1])
    return Step(heading["key"], heading["title"].strip(), before, validated(Figure, value, place), place, after)


def _check_figure(step: Step) -> None:
    controls, place = step.figure.controls, step.place / "controls"
    if step.key != PLAYGROUND and len(controls) > 1:
        raise place.error(N_("A step has one control; only the playground may have several."))
    if (runs := prod(len(control.values) for control in controls)) > MAX_RUNS:
        raise place.error(N_("The controls have {runs} combinations, and each is a run; the limit is {limit}."), runs=runs, limit=MAX_RUNS)
    for index, control in enumerate(controls):
        _check_control(control, place / index)
    if step.figure.question:
        _check_question(step, step.figure.question, step.place / "question")


def _check_control(control: Control, place: Place) -> None:
    count = len(control.values)
    if any(re.search(r"\{\w.*\}", label) for label in (control.label, control.unit, *control.labels)):
        raise place.error(N_("A control's labels are the same in every run, so they cannot have placeholders."))
    if len(set(control.values)) < count:
        raise (place / "values").error(N_("A value appears twice."))
    if control.kind == "switch" and count != 2:
        raise (place / "values").error(N_("A switch has two values: off, then on."))
    if control.start is not None and control.start not in control.values:
        raise (place / "start").error(N_("start must be one of the control's values."))
    for name, items in (("labels", control.labels), ("tones", control.tones)):
        if items and len(items) != count:
            raise (place / name).error(N_("{name} must have {count} items, one for each value."), name=name, count=count)


def _check_question(step: Step, question: Question, place: Place) -> None:
    keys, count = [choice.key for choice in question.choices], len(step.figure.controls[0].values)
    if step.key == PLAYGROUND:
        raise place.error(N_("The playground cannot have a question."))
    if len(set(keys)) < len(keys):
        raise (place / "choices").error(N_("Two choices have the same key."))
    if len(question.answers) != count or not set(question.answers) <= {*keys, None}:
        message = N_("answers must have {count} items, one for each value of the control: {keys} or null.")
        raise (place / "answers").error(message, count=count, keys=", ".join(keys))
    if step.answer is None:
        raise (place / "answers").error(N_("The answer for the control's start must not be null: the question is about that run."))
