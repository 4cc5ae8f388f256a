"""The output of `distviz lesson check`. Unlike a build, it continues after a step fails."""

import json
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from functools import cache
from itertools import groupby
from math import prod
from pathlib import Path

from simulator.course import library
from simulator.course.build import Simulate, build_step, scopes_of
from simulator.course.document import Lesson, Step
from simulator.course.errors import LessonError, Place
from simulator.course.parser import read_lesson
from simulator.course.prose import ProseRenderer
from simulator.course.run_data import RunData
from simulator.course.scope import Scope
from simulator.scenarios.kernels import compile_on_demand
from simulator.scenarios.mistake import counted
from simulator.terminal.lesson_files import served_with
from simulator.terminal.progress import Progress

Lines = Iterator[str | LessonError]


@dataclass(frozen=True, slots=True)
class LessonCheck:
    """Checks all steps, or the one with `step_key`. With `expressions`, it shows their values instead."""

    progress: Progress
    step_key: str | None
    expressions: Sequence[str]

    def lines(self, files: list[Path]) -> Lines:
        """The results and errors. An error that several steps or files share appears once."""
        seen = set()
        for siblings, paths in groupby(files, served_with):
            for line in self._chapter(list(paths), siblings):
                if isinstance(line, str) or line.args not in seen:
                    yield line
                if isinstance(line, LessonError):
                    seen.add(line.args)

    def _chapter(self, paths: list[Path], siblings: list[Path]) -> Lines:
        simulate = cache(RunData)
        for path in paths:
            try:
                yield from self._file(read_lesson(path), simulate)
            except LessonError as error:
                yield error
        if len(siblings) > 1 and not self.step_key:
            try:
                library.read_translations(siblings)
                yield f"{' and '.join(path.name for path in siblings)} agree on steps, choices and answers."
            except LessonError as error:
                yield error

    def _file(self, lesson: Lesson, simulate: Simulate) -> Lines:
        every, file = (*lesson.steps, lesson.playground), lesson.place.file
        steps = [step for step in every if not self.step_key or step.key == self.step_key]
        if not steps:
            raise LessonError(file, 1, f"There is no step {self.step_key}. Steps: {', '.join(step.key for step in every)}.")
        if self.expressions:
            yield from self._values(lesson, steps[0], simulate)
        elif errors := list(self._errors(lesson, steps, simulate)):
            yield from errors
        else:
            yield f"{file}: checked {_extent(steps)}."

    def _errors(self, lesson: Lesson, steps: list[Step], simulate: Simulate) -> Iterator[LessonError]:
        update = self.progress.step(f"Checking {lesson.chapter} ({lesson.language})", "figures")
        try:
            ProseRenderer([Scope(lesson, {}, {})], 0).render(lesson.lead)
        except LessonError as error:
            yield error
        for done, step in enumerate(steps):
            if update:
                update(done, len(steps))
            try:
                with compile_on_demand():
                    build_step(lesson, step, simulate)
            except LessonError as error:
                yield error

    def _values(self, lesson: Lesson, step: Step, simulate: Simulate) -> Lines:
        with compile_on_demand():
            scopes = scopes_of(lesson, step, simulate)
        for number, expression in enumerate(self.expressions, 1):
            yield f"{lesson.place.file}, step {step.key}: {expression}"
            for scope in scopes:
                try:
                    value = scope.expand(f"={expression.removeprefix('=')}", Place("--show", {(): number}), {})
                    yield f"  {scope.context} {json.dumps(value, ensure_ascii=False, default=str, skipkeys=True)}"
                except LessonError as error:
                    yield error


def _extent(steps: list[Step]) -> str:
    figures = [step.figure for step in steps]
    runs = sum(prod(len(control.values) for control in figure.controls) for figure in figures)
    claims, questions = sum(len(figure.claims) for figure in figures), sum(figure.question is not None for figure in figures)
    return f"{counted(len(figures), 'figure')}, {counted(claims, 'claim')} and {counted(questions, 'question')} in {counted(runs, 'run')}"
