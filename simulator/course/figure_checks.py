"""Checks a figure's controls and question, as far as that needs no run."""

import re
from math import prod

from simulator.course.document import PLAYGROUND, Control, Question, Step
from simulator.course.errors import Place
from simulator.engine.words import N_

MAX_RUNS = 64
"""Of one figure: the product of its controls' numbers of values."""


def check_figure(step: Step) -> None:
    """Raises LessonError at the first invalid control, or at an invalid question."""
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
