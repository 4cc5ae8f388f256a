"""Makes a lesson from a translation and its original, and checks that two complete files of a lesson agree.

A translation has its own prose. For each figure it maps texts of the original to its own, like a gettext catalogue, and inherits all
else. Texts are matched by their wording, not their position. So the original's setup can change freely, a translation never lands on
another caption or choice, and a reworded text is an error until its translation follows.
"""

from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from difflib import get_close_matches
from pathlib import Path
from typing import Literal

from pydantic import BaseModel

from simulator.course.document import CONDITION, Figure, Header, Lesson, Step, Text
from simulator.course.errors import FieldPath, LessonError, Place, joined
from simulator.course.figure_checks import check_figure
from simulator.course.outline import Outline, Section
from simulator.course.yaml_block import TEXTS, validated
from simulator.engine.words import N_
from simulator.scenarios.content import Part
from simulator.scenarios.mistake import Phrase
from simulator.scenarios.option_paths import suggesting
from simulator.scenarios.spelling import similar

TRANSLATED_FIELDS = ("text", "title", "label", "labels", "unit", "note", "result", "clients", "feedback", "description", "authors")
NEVER_TRANSLATED = ("scenario", "scenarios", "names")
"""Both languages must show the same runs. `names` are translated by their ids."""

Texts = Mapping[str, str]
"""Translations by the original's texts."""


class TranslationHeader(Part):
    """A translation's front matter. `names` add to the original's, and `texts` are for its shared pictures and its papers."""

    format: Literal["distviz-lesson/1"]
    translates: Literal["en", "zh-hans"]
    names: dict[str, Text] = {}
    texts: dict[str, str] = {}


@dataclass(frozen=True, slots=True, eq=False)
class Translation:
    """A file that inherits its setup. `texts` has those of each figure, by the key of its step."""

    outline: Outline
    header: TranslationHeader
    texts: Mapping[str, Texts]

    @property
    def place(self) -> Place:
        """That of the front matter."""
        return self.outline.front_matter.place


def read_translation(outline: Outline) -> Translation:
    """Checks all that needs no original. Raises LessonError."""
    place = outline.front_matter.place
    header = validated(TranslationHeader, outline.front_matter.value, place)
    if header.translates == outline.language:
        raise (place / "translates").error(N_("translates must be the language of the original, not that of this file."))
    return Translation(outline, header, {section.key: _read_texts(section) for section in outline.sections})


def inherit(original: Lesson, translation: Translation) -> Lesson:
    """The lesson of a translation. An error in it, now or in a run, names the file that has the field. Raises LessonError."""
    outline, own = translation.outline, translation.header
    _check_steps(original, outline.sections)
    fields, place = _translate_block(original.header, original.place, own.texts, translation.place / TEXTS)
    header = validated(Header, fields | {"names": original.header.names | own.names}, place)
    steps = [
        _translate_step(step, section, translation.texts[step.key])
        for step, section in zip(original.sections, outline.sections, strict=True)
    ]
    return outline.lesson(header, place, steps, original)


def find_texts(value: object, path: FieldPath = ()) -> Iterator[tuple[FieldPath, str]]:
    """The texts in a figure or in front matter that a translation may replace, with their paths. A claim's text is its quotation."""
    if path and path[0] in NEVER_TRANSLATED:
        return
    if isinstance(value, dict) and path == ("claims",):
        yield from (((*path, quote), quote) for quote in value)
    elif isinstance(value, dict | list):
        for name, item in value.items() if isinstance(value, dict) else enumerate(value):
            yield from find_texts(item, (*path, str(name)))
    elif isinstance(value, str) and _is_text(value, path):
        yield path, value


def check_translation(original: Lesson, translation: Lesson) -> None:
    """Raises LessonError at the first difference in `translation`."""
    other = Path(original.place.file).name
    advice = N_("Change both files alike, or keep only one, which then serves both languages.")
    for expected, step in zip((*original.steps, original.playground), (*translation.steps, translation.playground), strict=False):
        if step.key != expected.key:
            message = N_("This step has the key {key}, but in {other} it has {expected}.")
            sentence = Phrase(message, key=step.key, other=other, expected=expected.key)
            raise LessonError(step.before.file, step.before.line - 1, joined(sentence, advice))
        place = step.place / "question"
        if _choices(step) != _choices(expected):
            message = N_("This step has {choices}, but in {other} it has {expected}.")
            raise (place / "choices").error(message, advice, choices=_choices(step), other=other, expected=_choices(expected))
        if step.answer != expected.answer:
            message = N_("The answer is {answer}, but in {other} it is {expected}.")
            raise (place / "answers").error(message, advice, answer=step.answer, other=other, expected=expected.answer)


def _read_texts(section: Section) -> Texts:
    value, place = section.block.value, section.block.place
    if value is None:
        return {}
    if not isinstance(value, dict):
        raise place.error(N_("Expected lines in the form `original text: translation`."))
    for text, translated in value.items():
        if not isinstance(translated, str):
            raise (place / text).error(N_("A translation must be a text. Quote it if it starts with a bracket."))
    return value


def _check_steps(original: Lesson, sections: list[Section]) -> None:
    other, keys = Path(original.place.file).name, [step.key for step in original.sections]
    # Only the last section of each file is the playground, so a missing or extra step shows before the shorter file ends.
    for expected, section in zip(keys, sections, strict=False):
        if section.key not in keys:
            sentence = Phrase(N_("{other} has no step {key}."), other=other, key=section.key)
            raise LessonError(section.before.file, section.line, suggesting(sentence, similar(section.key, keys)))
        if section.key != expected:
            sentence = Phrase(N_("The step {key} of {other} is missing before this one."), key=expected, other=other)
            raise LessonError(section.before.file, section.line, sentence)


def _translate_step(original: Step, section: Section, texts: Texts) -> Step:
    fields, place = _translate_block(original.figure, original.place, texts, section.block.place)
    claims = _translate_claims(original, texts, section.block.place)
    figure = validated(Figure, fields | {"claims": claims}, place)
    step = Step(section.key, section.title, section.before, figure, place, section.after)
    check_figure(step)
    return step


def _translate_claims(original: Step, texts: Texts, place: Place) -> dict[str, str]:
    """Every claim needs a translation of its own, because it must quote the translated step."""
    claims: dict[str, str] = {}
    for quote, condition in original.figure.claims.items():
        if quote not in texts:
            message = N_('The claim "{quote}" of {other} needs a translation, which quotes this step.')
            raise place.error(message, quote=quote, other=Path(original.place.file).name)
        if texts[quote] in claims:
            raise (place / quote).error(N_("Two claims have the same translation."))
        claims[texts[quote]] = condition
    return claims


def _translate_block(block: BaseModel, original: Place, texts: Texts, own: Place) -> tuple[dict[str, object], Place]:
    """The fields of `block` with `texts` in place of the original's, except in claims, and the file and line of each field."""
    fields = block.model_dump(exclude_unset=True)
    found = dict(find_texts(fields))
    _check_all_used(texts, list(found.values()), own, Path(original.file).name)

    translated = {path: text for path, text in found.items() if text in texts}
    replacements = {path: texts[text] for path, text in translated.items() if path[0] != "claims"}
    fields = {name: _replace(value, (name,), replacements) for name, value in fields.items()}
    return fields, _locate_fields(translated, texts, original, own)


def _locate_fields(translated: Mapping[FieldPath, str], texts: Texts, original: Place, own: Place) -> Place:
    """The `translated` fields are at the lines of their entries, and all others stay in the original's file."""
    lines, files = dict(original.lines), dict.fromkeys(original.lines, original.file)
    for path, text in translated.items():
        is_claim = path[0] == "claims"
        new_path = ("claims", texts[text]) if is_claim else path  # a claim's path has its quotation
        lines[new_path], files[new_path] = own.lines[*own.path, text], own.file
        if is_claim:
            lines[*new_path, CONDITION], files[*new_path, CONDITION] = original.lines[path], original.file
    return Place(own.file, lines, files=files)


def _check_all_used(texts: Texts, originals: list[str], place: Place, other: str) -> None:
    for text in texts:
        if text not in originals:
            sentence = Phrase(N_('{other} has no text "{text}" here.'), other=other, text=text)
            meant = get_close_matches(text, originals, n=1)  # `similar` is for names, not sentences
            raise (place / text).error(suggesting(sentence, [f'"{close}"' for close in meant]))


def _replace(value: object, path: FieldPath, replacements: Mapping[FieldPath, str]) -> object:
    if isinstance(value, dict):
        return {name: _replace(item, (*path, name), replacements) for name, item in value.items()}
    if isinstance(value, list):
        return [_replace(item, (*path, str(index)), replacements) for index, item in enumerate(value)]
    return replacements.get(path, value)


def _is_text(value: str, path: FieldPath) -> bool:
    if path[0] == "facts":
        return len(path) == 2 and not value.startswith("=")
    field = next(name for name in reversed(path) if not name.isdigit())
    return field in TRANSLATED_FIELDS


def _choices(step: Step) -> str:
    question = step.figure.question
    if question is None:
        return Phrase(N_("no question"))
    return Phrase(N_("the choices {keys}"), keys=", ".join(sorted(choice.key for choice in question.choices)))
