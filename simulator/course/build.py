"""Simulates every run of a lesson, checks its claims, and makes the data of its page."""

import json
import keyword
from collections.abc import Callable
from itertools import product

from simulator.course.built import BuiltChoice, BuiltControl, BuiltQuestion, BuiltRun, BuiltStep, Introduction
from simulator.course.claims import check_claims
from simulator.course.document import Choice, Control, Lesson, Question, Step, Template, number_text
from simulator.course.errors import Place
from simulator.course.picture_options import Caption, Outcome, Window
from simulator.course.prose import ProseRenderer
from simulator.course.run_data import RunData
from simulator.course.scenes import scene_of
from simulator.course.scope import RESERVED, Scope, value_text
from simulator.course.setups import scenario_of
from simulator.course.yaml_block import Model, validated
from simulator.engine.words import N_

Simulate = Callable[[str], RunData]
"""`cache(RunData)` shares runs between the languages of a lesson."""


def build_introduction(lesson: Lesson) -> Introduction:
    """Simulates nothing. Raises LessonError."""
    return Introduction(
        chapter=lesson.chapter,
        language=lesson.language,
        title=lesson.title,
        lead_html=ProseRenderer([Scope(lesson, {}, {})], 0).render(lesson.lead),
        minutes=lesson.header.minutes,
        papers=[paper.model_dump() for paper in lesson.header.papers],
    )


def build_step(lesson: Lesson, step: Step, simulate: Simulate = RunData) -> BuiltStep:
    """Raises LessonError."""
    figure, start = step.figure, 0
    for control in figure.controls:
        start = start * len(control.values) + control.start_index
    scopes = scopes_of(lesson, step, simulate)
    check_claims(step, scopes)
    prose = ProseRenderer(scopes, start)
    before, after = prose.render(step.before), prose.render(step.after)
    question = _question(step, figure.question, scopes[start]) if figure.question else None
    runs = [
        _run(step, scope, facts, question if scope is scopes[start] else None) for scope, facts in zip(scopes, prose.facts, strict=True)
    ]
    _share_axes(runs)
    controls = [_control(control, scopes[start]) for control in figure.controls]
    return BuiltStep(
        key=step.key, title=step.title, before_html=before, after_html=after, controls=controls, question=question, start=start, runs=runs
    )


def scopes_of(lesson: Lesson, step: Step, simulate: Simulate = RunData) -> list[Scope]:
    """The run and the facts of each combination of control values. Raises LessonError."""
    _check_names(step)
    controls, scopes = step.figure.controls, dict[str, Scope]()
    for values in product(*(control.values for control in controls)):
        scope = Scope(lesson, {control.name: value for control, value in zip(controls, values, strict=True)}, scopes)
        scenario, place = scenario_of(step.figure.scenario, scope, step.place / "scenario")
        with place.reporting(scope.context):
            scope.attach(simulate(json.dumps(scenario)))
        scopes[",".join(map(value_text, values))] = scope
    for name, template in step.figure.facts.items():  # fact by fact, so that `at` can read the earlier ones of every run
        for scope in scopes.values():
            scope.define(name, template, step.place / "facts" / name)
    return list(scopes.values())


def _check_names(step: Step) -> None:
    named = [(control.name, step.place / "controls" / index / "name") for index, control in enumerate(step.figure.controls)]
    taken = [*RESERVED, *keyword.kwlist]
    for name, place in named + [(name, step.place / "facts" / name) for name in step.figure.facts]:
        if not (name.isascii() and name.isidentifier()):
            raise place.error(N_("The name {name} must consist of a-z, digits and underscores."), name=name)
        if name in taken:
            raise place.error(N_("The name {name} is already in use. Choose another."), name=name)
        taken.append(name)


def _control(control: Control, scope: Scope) -> BuiltControl:
    values = [scope.name(value) if isinstance(value, str | bool) else number_text(value) for value in control.values]
    unit = control.unit if control.unit.startswith("/") else f" {control.unit}"
    labels = control.labels or [f"{value}{unit}".strip() for value in values]
    tones: list[str] = [*control.tones] or ["plain"] * len(values)
    return BuiltControl(name=control.name, label=control.label, kind=control.kind, labels=labels, tones=tones, start=control.start_index)


def _question(step: Step, question: Question, scope: Scope) -> BuiltQuestion:
    place, window = step.place / "question", _window(step, scope)
    pause_ms = scope.expand(question.pause_ms, place / "pause_ms", {})
    if not isinstance(pause_ms, int | float) or not window.from_ms <= pause_ms < window.until_ms:
        message = N_("pause_ms must be at least {from_ms} and less than {until_ms}.")
        raise (place / "pause_ms").error(message, from_ms=f"{window.from_ms:g}", until_ms=f"{window.until_ms:g}")
    choices = [_choice(choice, scope, place / "choices" / index) for index, choice in enumerate(question.choices)]
    text = str(scope.expand(question.text, place / "text", {}))
    return BuiltQuestion(text=text, pause_ms=pause_ms, choices=choices, answer=str(step.answer))


def _choice(choice: Choice, scope: Scope, place: Place) -> BuiltChoice:
    def expand(template: str, field: str) -> str:
        value = scope.expand(template, place / field, {})
        return f"{value:.15g}" if isinstance(value, float) else str(value)  # a time of 20.0 ms reads "20"

    return BuiltChoice(key=choice.key, text=expand(choice.text, "text"), feedback=expand(choice.feedback, "feedback"))


def _window(step: Step, scope: Scope) -> Window:
    place, end_ms = step.place / "time", scope.run.end_ms
    window = validated(Window, scope.expand({"until_ms": end_ms} | step.figure.time, place, {}), place, scope.context)
    if not window.from_ms < window.until_ms <= end_ms:
        message = N_("until_ms must be later than from_ms, and at most the run's end, {end_ms}.")
        raise place.error(message, scope.context, end_ms=f"{end_ms:g}")
    return window


def _listed(model: type[Model], templates: list[Template], scope: Scope, place: Place) -> list[Model]:
    return [
        validated(model, value, place / index, scope.context)
        for index, template in enumerate(templates)
        for value in scope.items(template, place / index, {})
    ]


def _run(step: Step, scope: Scope, facts: dict[str, str], question: BuiltQuestion | None) -> BuiltRun:
    figure, place, window = step.figure, step.place, _window(step, scope)
    captions = sorted(_listed(Caption, figure.captions, scope, place / "captions"), key=lambda caption: caption.at_ms)
    stops = [caption.at_ms for caption in captions]
    if len(set(stops)) < len(stops) or not all(window.from_ms <= at_ms <= window.until_ms for at_ms in stops):
        message = N_("Captions need different times from {from_ms} to {until_ms} ms, but these are at {stops}.")
        raise (place / "captions").error(
            message, scope.context, from_ms=f"{window.from_ms:g}", until_ms=f"{window.until_ms:g}", stops=stops
        )
    outcomes = _listed(Outcome, figure.outcomes, scope, place / "outcomes")
    if len(outcomes) != 1:
        raise (place / "outcomes").error(N_("Exactly one outcome must apply to a run, but {count} do."), scope.context, count=len(outcomes))
    stops += [question["pause_ms"]] if question else []
    return BuiltRun(
        scenario=scenario_of(figure.scenario, scope, place / "scenario")[0],
        digest=scope.run.summary["digest"],
        time=window.model_dump(),
        description=str(scope.expand(figure.description, place / "description", {})),
        scenes=[scene_of(picture, scope, place / "pictures" / index, window, stops) for index, picture in enumerate(figure.pictures)],
        captions=[caption.model_dump() for caption in captions],
        outcome=outcomes[0].model_dump(),
        facts=facts,
    )


def _share_axes(runs: list[BuiltRun]) -> None:
    """An axis that rescaled with the control would hide the difference between the runs."""
    for scenes in zip(*(run["scenes"] for run in runs), strict=True):
        axis_ends = [scene.get("max") for scene in scenes]
        largest = max((end for end in axis_ends if isinstance(end, int | float)), default=None)
        if largest is not None:  # None for a picture without a value axis
            for scene in scenes:
                scene["max"] = largest
