"""An exercise's page in the active language. Its commands, targets and code come from the starter kit."""

import json
from dataclasses import dataclass
from functools import cache
from itertools import pairwise

from django.utils.translation import get_language
from django.utils.translation import gettext as _

from simulator.runs.course import content
from simulator.runs.course.content import Entry, Term
from simulator.runs.course.listings import Line, difference, listing
from simulator.scenarios.content import Lines, Sentences, in_language
from simulator.scenarios.exercises.library import BUG_SEED, Exercise, exercises
from simulator.scenarios.exercises.starter_kit import BUILD, LANGUAGES, PROGRAM, kit_files

_STARTERS = {
    "python": ("Python", "starter.py"),
    "javascript": ("JavaScript", "starter.mjs"),
    "go": ("Go", "starter/main.go"),
    "rust": ("Rust", "starter.rs"),
}
_kit_files = cache(kit_files)


@dataclass(frozen=True, slots=True)
class Starter:
    """The starter node of a language, and the command that writes its kit."""

    language: str
    name: str
    file: str
    command: str
    lines: list[Line]


@dataclass(frozen=True, slots=True)
class Check:
    """A test of the learner's node: its command by language, and its targets as (measure, limit). Only benchmarks have a title."""

    title: str
    commands: dict[str, str]
    targets: list[tuple[str, str]]


@dataclass(frozen=True, slots=True)
class Bug:
    """The node with the planted bug, and the question about it. `fix` is a result of listings.difference."""

    file: str
    solution_file: str
    command: str
    lines: list[Line]
    ask: str
    choices: dict[str, str]
    answer: str
    explanation: str
    fix: list[tuple[str, str]]


@dataclass(frozen=True, slots=True)
class Page:
    """An exercise. A message is (request, reply, meaning), and `credit` is (text, URL)."""

    title: str
    workload: str
    idea: list[str]
    concepts: list[Term]
    scenario: Entry
    messages: list[tuple[str, str, str]]
    service: str | None
    task: str
    requirement: str
    starters: list[Starter]
    checks: list[Check]
    credit: tuple[str, str] | None
    bug: Bug


def page(key: str) -> Page:
    """The page of an exercise."""
    exercise = exercises()[key]
    found = exercise.page
    benchmarks = [_check(exercise, _text(benchmark.title), benchmark.flags) for benchmark in found.benchmarks]
    return Page(
        title=_text(found.title),
        workload=exercise.step.workload,
        idea=[_text(paragraph) for paragraph in found.idea],
        concepts=[content.term(concept) for concept in found.concepts],
        scenario=content.scenario(found.scenario),
        messages=[(json.dumps(exchange.request), json.dumps(exchange.reply), _text(exchange.meaning)) for exchange in found.messages],
        service=found.service,
        task=_text(found.task),
        requirement=_text(found.requirement),
        starters=[_starter(language) for language in LANGUAGES],
        checks=[_check(exercise, "", exercise.flags), *benchmarks],
        credit=(_text(found.credit.text), found.credit.url) if found.credit else None,
        bug=_bug(exercise),
    )


def editor_data(key: str) -> dict[str, object]:
    """What the editor of an interactive site starts with. Its tests are the page's checks."""
    exercise, files = exercises()[key], _kit_files("python")
    tests = [("", exercise.flags), *((_text(benchmark.title), benchmark.flags) for benchmark in exercise.page.benchmarks)]
    return {
        "key": key,
        "title": _text(exercise.page.title),
        "starter": files["starter.py"],
        "bug": {"source": files[f"bugs/{exercise.step.name}.py"], "seed": BUG_SEED},
        "tests": [{"title": title, "flags": f"-w {exercise.step.workload} {flags}".strip()} for title, flags in tests],
    }


@cache
def adapter_listing() -> list[Line]:
    """The Python adapter, for readers who have no kit."""
    return listing(_kit_files("python")["distviz_node.py"], "python")


def _check(exercise: Exercise, title: str, flags: str) -> Check:
    commands = {language: exercise.command(PROGRAM[language].format("starter"), flags) for language in LANGUAGES}
    commands |= {"go": exercise.go_command("starter", flags), "rust": f"{BUILD['rust']} && {commands['rust']}"}
    return Check(title, commands, _targets(flags))


def _targets(flags: str) -> list[tuple[str, str]]:
    """The targets are read from the flags, so that the page states exactly what the command checks."""
    given = dict(pairwise(flags.split()))
    targets = []
    if share := given.get("--availability"):
        targets.append((_("Requests that succeed"), "100 %" if share == "total" else f"≥ {100 * float(share):g} %"))
    limits = (
        ("--max-msgs-per-op", _("Messages per operation"), ""),
        ("--max-median-latency", _("Median stable latency"), " ms"),
        ("--max-latency", _("Maximum stable latency"), " ms"),
    )
    return targets + [(measure, f"< {given[flag]}{unit}") for flag, measure, unit in limits if flag in given]


@cache
def _starter(language: str) -> Starter:
    name, file = _STARTERS[language]
    return Starter(
        language,
        name,
        file,
        f"distviz maelstrom new kit-{language} --language {language} && cd kit-{language}",
        listing(_kit_files(language)[file], language),
    )


def _bug(exercise: Exercise) -> Bug:
    question, files = exercise.page.question, _kit_files("python")
    file, solution_file = (f"{folder}/{exercise.step.name}.py" for folder in ("bugs", "solutions"))
    lines = listing(files[file], "python", {choice.key: choice.code for choice in question.choices})
    return Bug(
        file,
        solution_file,
        exercise.bug_command(),
        lines,
        _text(question.ask),
        {choice.key: _text(choice.label) for choice in question.choices},
        question.answer,
        _text(question.explanation),
        difference(files[file], files[solution_file]),
    )


def _text(text: Lines | Sentences) -> str:
    return str(in_language(text, get_language() or "en"))
