"""Splits the Markdown of a lesson file into front matter, title, lead and sections. Complete files and translations share this form."""

import re
import unicodedata
from collections.abc import Sequence
from dataclasses import dataclass
from hashlib import sha256
from itertools import pairwise
from typing import NamedTuple

from markdown_it import MarkdownIt
from markdown_it.tree import SyntaxTreeNode

from simulator.course.document import KEY, PLAYGROUND, Header, Lesson, Prose, Step
from simulator.course.errors import LessonError, Place
from simulator.course.yaml_block import TEXTS, read_block
from simulator.engine.words import N_
from simulator.scenarios.mistake import Phrase

MAX_STEPS = 20
FIGURE = "figure"
BLOCKS = MarkdownIt("commonmark", {"html": False}).disable(["inline", "lheading"])
STEP_HEADING = re.compile(rf"(?P<title>.+)\{{#(?P<key>{KEY})\}}")


class YamlBlock(NamedTuple):
    """The value of a block, not validated yet. `span` has the indexes of the file's lines between the block's delimiters."""

    value: object
    place: Place
    span: slice


@dataclass(frozen=True, slots=True)
class Section:
    """A step or the playground, whose heading is at `line`. `block` is its figure or, in a translation, the figure's texts."""

    key: str
    title: str
    line: int
    before: Prose
    block: YamlBlock
    after: Prose


@dataclass(frozen=True, slots=True)
class Outline:
    """A file of the right form. The last of its `sections`, and no other, is the playground."""

    chapter: str
    language: str
    lines: list[str]
    front_matter: YamlBlock
    title: str
    lead: Prose
    sections: list[Section]

    @property
    def is_translation(self) -> bool:
        """Whether the file inherits its setup."""
        return _is_translation(self.front_matter)

    def lesson(self, header: Header, place: Place, steps: Sequence[Step], original: Lesson | None = None) -> Lesson:
        """The lesson with this file's title and lead. `steps` ends with the playground."""
        inherited = [original.digest] if original else []
        digest = sha256("\n".join([self.chapter, self.language, *self.lines, *inherited]).encode()).hexdigest()
        original_file = original.place.file if original else ""
        *others, playground = steps
        return Lesson(self.chapter, self.language, digest, self.title, self.lead, header, place, tuple(others), playground, original_file)


def read_outline(text: str, file: str, chapter: str, language: str) -> Outline:
    """The parts of `text`. Raises LessonError."""
    lines = [line.rstrip() for line in re.split(r"\r\n|\r|\n", unicodedata.normalize("NFC", text))]
    front_matter = _read_front_matter(lines, file)
    body_at = front_matter.span.stop + 1
    # Blank lines stand in for the front matter, so that the blocks have the file's line numbers.
    blocks = SyntaxTreeNode(BLOCKS.parse("\n" * body_at + "\n".join(lines[body_at:]))).children
    kind = TEXTS if _is_translation(front_matter) else FIGURE
    headings = [index for index, block in enumerate(blocks) if block.tag == "h2"]
    _check_body(blocks, headings, kind, file, body_at + 1)

    sections: list[Section] = []
    for start, end in pairwise([*headings, len(blocks)]):
        section = _read_section(blocks[start:end], kind, lines, file)
        _check_key(section, sections, file, is_last=end == len(blocks))
        sections.append(section)

    title = blocks[0].children[0].content
    lead = _prose(lines, file, _span(blocks[0]).stop, _span(blocks[headings[0]]).start)
    return Outline(chapter, language, lines, front_matter, title, lead, sections)


def _read_front_matter(lines: list[str], file: str) -> YamlBlock:
    rules = [index for index, line in enumerate(lines) if line == "---"]
    if len(rules) < 2 or any(lines[: rules[0]]):
        raise LessonError(file, 1, N_("The file must start with front matter: `format: distviz-lesson/1` between two lines of `---`."))
    span = slice(rules[0] + 1, rules[1])
    return YamlBlock(*read_block("\n".join(lines[span]), file, span.start + 1), span)


def _is_translation(front_matter: YamlBlock) -> bool:
    return isinstance(front_matter.value, dict) and "translates" in front_matter.value


def _check_body(blocks: list[SyntaxTreeNode], headings: list[int], kind: str, file: str, first_line: int) -> None:
    if not blocks or blocks[0].tag != "h1" or not blocks[0].children[0].content:
        raise LessonError(file, first_line, N_("The title must follow the front matter, as `# Title`."))
    for block in blocks:
        if kind == TEXTS and _is_fence(block, FIGURE):
            message = N_("A translation inherits its figures. Put their texts in a block that starts with ```yaml texts.")
            raise LessonError(file, _span(block).start + 1, message)
        if _is_fence(block, kind) and "\n```" in block.content:
            raise LessonError(file, _span(block).start + 1, N_("The figure is not closed: end it with a line of ```."))
    if not 2 <= len(headings) <= MAX_STEPS + 1:
        message = N_("A lesson needs 1 to {limit} steps and a playground, each headed `## Title {{#key}}`.")
        raise LessonError(file, first_line, Phrase(message, limit=MAX_STEPS))
    for block in blocks[: headings[0]]:
        if _is_fence(block, kind):
            raise LessonError(file, _span(block).start + 1, N_("A figure must be in a step, below a heading `## Title {#key}`."))


def _read_section(blocks: list[SyntaxTreeNode], kind: str, lines: list[str], file: str) -> Section:
    line = _span(blocks[0]).stop
    heading = STEP_HEADING.fullmatch(blocks[0].children[0].content)
    if heading is None:
        raise LessonError(file, line, N_("A step's heading must be `## Title {#key}`; a key has up to 28 of a-z, 0-9 and hyphens."))
    fences = [block for block in blocks if _is_fence(block, kind)]
    if len(fences) != 1:
        message = N_("A step needs exactly one block that starts with ```yaml {kind}; this one has {count}.")
        raise LessonError(file, line, Phrase(message, kind=kind, count=len(fences)))
    fence = _span(fences[0])
    inside = slice(fence.start + 1, fence.stop - 1)
    value, place = read_block(fences[0].content, file, inside.start + 1, (TEXTS,) if kind == TEXTS else ())
    before = _prose(lines, file, line, fence.start)
    after = _prose(lines, file, fence.stop, _span(blocks[-1]).stop)
    return Section(heading["key"], heading["title"].strip(), line, before, YamlBlock(value, place, inside), after)


def _check_key(section: Section, earlier: list[Section], file: str, is_last: bool) -> None:
    if any(section.key == other.key for other in earlier):
        raise LessonError(file, section.line, Phrase(N_("Two steps have the key {key}."), key=section.key))
    if (section.key == PLAYGROUND) != is_last:
        message = N_("The last section, and no other, must have the key {key}.")
        raise LessonError(file, section.line, Phrase(message, key=f"{{#{PLAYGROUND}}}"))


def _span(block: SyntaxTreeNode) -> range:
    """The indexes of a block's lines."""
    assert block.map
    return range(*block.map)


def _is_fence(block: SyntaxTreeNode, kind: str) -> bool:
    return block.type == "fence" and block.info.lower().split() in ([kind], ["yaml", kind])


def _prose(lines: list[str], file: str, start: int, end: int) -> Prose:
    return Prose("\n".join(lines[start:end]), file, start + 1)
