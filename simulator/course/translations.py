"""Checks that the two files of a lesson agree on all that a learner's progress refers to."""

from pathlib import Path

from simulator.course.document import Lesson, Step
from simulator.course.errors import LessonError, joined
from simulator.engine.words import N_
from simulator.scenarios.mistake import Phrase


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


def _choices(step: Step) -> str:
    question = step.figure.question
    if question is None:
        return Phrase(N_("no question"))
    return Phrase(N_("the choices {keys}"), keys=", ".join(sorted(choice.key for choice in question.choices)))
