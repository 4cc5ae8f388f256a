"""A question's answer as JSON and as rows, for the web application, the terminal and Python. It decides nothing."""

from collections.abc import Mapping
from typing import Literal, TypedDict, cast

from simulator.engine.words import N_
from simulator.reports.assumptions import fault_names
from simulator.reports.language import gettext
from simulator.reports.model import Report, as_json
from simulator.reports.sentences import listed
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.mistake import Phrase
from simulator.studies.question import mitigations
from simulator.studies.question import request as questions
from simulator.studies.question.answers import Change, Result, ShownCase, Tone
from simulator.studies.question.guesses import AS_DRAWN
from simulator.studies.question.plan import Task
from simulator.studies.question.recovery import Cell
from simulator.studies.question.recovery_setup import TYPICAL_LENGTH, on_screen
from simulator.studies.question.request import RECOVERY, Question
from simulator.studies.question.results import Results
from simulator.studies.question.trials import get_diagram
from simulator.studies.question.verdict import answer_range, recovery, recovery_range
from simulator.studies.question.verdict.recovery_range import RecoveryMap
from simulator.studies.question.verdict.report import (
    TONES,
    FinalAnswer,
    compare_variants,
    final_answer,
    question_report,
)
from simulator.systems.architecture.remedies.links import unbudgeted

Json = dict[str, object]

HIGHER_IS_BETTER = ("load", "never")
"""The kinds of result whose value is a capacity, or the shortest disturbance without a recovery."""


class Range(TypedDict):
    """The result of the diagram itself, and the worst and the best of it and of the variants of its guesses and unknown limits."""

    as_drawn: Result
    pessimistic: Result
    optimistic: Result


class Grid(TypedDict):
    """One of the two recovery maps."""

    title: str
    rows: list[list[Cell] | None]


class MapJson(TypedDict):
    """`drawn.rows` and `mitigated.rows` have a list of cells for each of `loads`, or null until it has been computed."""

    component: str
    components: list[str]
    disturbance: Literal[
        "slower", "pause", "crash", "zone_fails", "isolate", "partition", "cut", "delay_link", "lose", "rate", "attack", "flush"
    ]
    fault: str | None
    slowdown: float
    mitigation: Literal["retry_budget", "load_shedding"]
    mitigations: list[str]
    load: float
    unit: Literal["requests", "users"]
    capacity: float | None
    loads: list[float]
    lengths_s: list[float]
    typical_length_s: float
    time_unit_s: float
    horizon_s: float
    seeds: int
    drawn: Grid
    mitigated: Grid
    verdict: Json | None
    guesses: str | None
    definitions: list[dict[str, str]]


class AnswerJson(TypedDict):
    """`result.value` is the number in the answer. `guesses` is the sentence on guessed values and unknown limits, if there are any."""

    sentence: str
    tone: Tone
    result: Result
    cases: list[ShownCase]
    notes: list[str]
    assumptions: list[str]
    change: Change | None
    certain: bool
    guesses: str | None


class QuestionJson(TypedDict):
    """A recovery question has a `map`, and any other an `answer`. What is not known yet is None."""

    question: str
    component: str | None
    heading: str
    report: Json | None
    range: Range | None
    answer: AnswerJson | None
    map: MapJson | None


def describe_question(document: ScenarioDocument, question: Question, found: Results) -> QuestionJson:
    """A question with the results of its finished tasks, in the active language."""
    report, is_map = question_report(document, question, found), question["key"] == RECOVERY
    results, guessed = compare_variants(document, question, found)
    recovery_map = RecoveryMap(document, question, found) if is_map and Task() in found else None
    content = QuestionJson(
        question=question["key"],
        component=question["component"] or None,
        heading=questions.title(question),
        report=report.document() if report else None,
        range=_find_range(results, is_map) if results else None,
        answer=_describe_answer(final_answer(document, question, found), guessed) if report and not is_map else None,
        map=cast(MapJson, _describe_map(document, recovery_map, report) | {"guesses": guessed}) if recovery_map else None,
    )
    return cast(QuestionJson, as_json(content, gettext))


def _find_range(results: Mapping[int, Result], is_map: bool) -> Range:
    worst_last = recovery_range.WORST_LAST if is_map else (*answer_range.WORST_LAST, "none")

    def rank(result: Result) -> tuple[int, float]:
        kind = result["kind"]
        return worst_last.index(kind) if kind in worst_last else 0, -result["value"] if kind in HIGHER_IS_BETTER else result["value"]

    ordered = [result for _variant, result in sorted(results.items())]
    return Range(as_drawn=results[AS_DRAWN], pessimistic=max(ordered, key=rank), optimistic=min(ordered, key=rank))


def _describe_answer(answer: FinalAnswer, guessed: str | None) -> AnswerJson:
    cases = [{name: value for name, value in case.items() if name != "trial"} for case in answer["cases"]]
    return {**answer, "cases": cast(list[ShownCase], cases), "guesses": guessed}


def _describe_map(document: ScenarioDocument, found: RecoveryMap, report: Report | None) -> Json:
    config, setup = get_diagram(document), found.setup
    drawn, mitigated, titles = found.marked_rows(False), found.marked_rows(True), recovery.titles(config, setup)
    verdict = report and {
        "word": recovery.WORDS[report.outcome],
        "sentence": report.headline,
        "details": [Phrase(N_("{sentence}."), sentence=finding.title) for finding in report.findings],
        "tone": TONES[report.severity],
        "helps": found.helps,
    }
    own_s, names = setup.get("own_length_s"), fault_names(document, on_screen(document).fault) if "fault" in setup else []
    typical_s = setup["lengths_s"][-1] if names else TYPICAL_LENGTH * setup["time_unit_s"]  # the headline is about the longest fault
    return {name: value for name, value in setup.items() if name in MapJson.__annotations__} | {
        "fault": listed(names) or None,
        "typical_length_s": typical_s if own_s is None else own_s,
        "components": [part.name for part in config.parts if part.kind != "clients"],
        "mitigations": list(mitigations.MITIGATIONS if unbudgeted(config) else [mitigations.LOAD_SHEDDING]),
        "drawn": {"title": titles[0], "rows": drawn},
        "mitigated": {"title": titles[1], "rows": mitigated},
        "verdict": verdict,
        "definitions": [{"term": term, "text": text} for term, text in recovery.definitions(document, setup)],
    }


def list_rows(content: QuestionJson) -> list[Json]:
    """A table with a row for each finished cell of a recovery map, or for each case of another answer."""
    found = content["map"]
    if found is None:
        return [dict(case) for case in content["answer"]["cases"]] if content["answer"] else []
    load = "load_per_s" if found["unit"] == "requests" else "users"
    return [
        {
            "diagram": diagram,
            "component": found["component"],
            load: level,
            "disturbance_s": length_s,
            "state": cell["state"],
            "recovery_s": cell["recovery_s"],
            "seed": cell["seed"],
            "seeds": found["seeds"],
            "never_seeds": cell["never_seeds"],
            **({"uncertain": cell["uncertain"]} if "uncertain" in cell else {}),
        }
        for diagram, grid in (("as_drawn", found["drawn"]), (found["mitigation"], found["mitigated"]))
        for level, cells in zip(found["loads"], grid["rows"], strict=True)
        for length_s, cell in zip(found["lengths_s"], cells or (), strict=False)
    ]
