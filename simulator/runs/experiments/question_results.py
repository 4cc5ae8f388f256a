"""A question's answer as JSON and as a table, and the runs behind it."""

from collections.abc import Mapping
from dataclasses import replace
from math import ceil

from pydantic import JsonValue

from simulator.engine.words import N_
from simulator.rendering.told import said
from simulator.runs import Mistake
from simulator.runs.access import Who
from simulator.runs.experiments.presentation import experiment_entry
from simulator.runs.experiments.questions import results, setup_of
from simulator.runs.models import Comparison, Experiment, Run
from simulator.runs.privacy.redaction import redact
from simulator.runs.runs.creation import create_comparison, create_run
from simulator.scenarios.document import bare, parse
from simulator.studies.question import mitigations
from simulator.studies.question.exports.question_json import SETUP_FIELDS as SETUP_FIELDS
from simulator.studies.question.exports.question_json import QuestionJson, describe_question, list_rows
from simulator.studies.question.plan import Task
from simulator.studies.question.recovery_setup import cell_trial, lasting_of
from simulator.studies.question.request import RECOVERY
from simulator.studies.question.results import get_setup
from simulator.studies.question.trials import Trial, get_diagram, situation, trial_document
from simulator.studies.question.verdict import recovery
from simulator.studies.question.verdict.recovery_range import rows
from simulator.studies.question.verdict.report import TONES as TONES
from simulator.studies.question.verdict.report import FinalAnswer, final_answer
from simulator.studies.question.verdict.report import Results as Results

ENTRY_FIELDS = ("id", "state", "title", "done", "total", "compiled", "unattended", "events", "seconds", "error", "visibility", "mine")
NOT_YET = N_("This part of the answer has not been computed.")


def question_json(row: Experiment, who: Who) -> dict[str, object]:
    """A question with its report, and with its `answer` or its `map`, as far as these are known."""
    entry = experiment_entry(row, who)
    return {name: entry[name] for name in ENTRY_FIELDS} | redact(dict(_describe(row)), row, who)


def question_rows(row: Experiment) -> list[dict[str, object]]:
    """A table with a row for each finished cell of a recovery map, or for each case of another answer."""
    return list_rows(_describe(row))


def _describe(row: Experiment) -> QuestionJson:
    return describe_question(parse(row.document), row.plan["question"], results(row))


def _main_answer(row: Experiment) -> FinalAnswer:
    found, question = results(row), row.plan["question"]
    if Task() not in found or question["key"] == RECOVERY:
        raise Mistake("case", NOT_YET, status=409)
    return final_answer(parse(row.document), question, found)


def run_case(row: Experiment, who: Who, number: int) -> Run:
    """A run of a row of an answer's table."""
    cases = _main_answer(row)["cases"]
    if number >= len(cases):
        raise Mistake("case", N_("case must be the index of one of the answer's cases."))
    return create_run(trial_document(row.document, cases[number]["trial"]), who)


def _cell_trial(row: Experiment, load: float, length_s: float, is_mitigated: bool) -> Trial:
    """The trial of a cell, with the seed that the cell shows and for as long as it was observed."""
    setup = setup_of(row)
    if setup and (load not in setup["loads"] or length_s not in setup["lengths_s"]):
        raise Mistake("load", N_("load and length_s must be values on the axes of the map."))
    cells = setup and rows(setup, results(row), is_mitigated)[setup["loads"].index(load)]
    if not setup or not cells:
        raise Mistake("load", NOT_YET, status=409)
    cell = cells[setup["lengths_s"].index(length_s)]
    document, disturbed_s = parse(row.document), None if cell["state"] == "unstable" else length_s
    trial = cell_trial(situation(document, lasting_of(document, setup)), setup, load, disturbed_s, is_mitigated)
    return replace(trial, seed=cell["seed"], duration_s=ceil(setup["start_s"] + (disturbed_s or 0) + cell["observed_s"]))


def run_map_cell(row: Experiment, who: Who, load: float, length_s: float, is_mitigated: bool) -> Run:
    """A run of a cell of a recovery map."""
    return create_run(trial_document(row.document, _cell_trial(row, load, length_s, is_mitigated).overrides()), who)


def compare_map_cell(row: Experiment, who: Who, load: float, length_s: float) -> Comparison:
    """Both variants of a cell of a recovery map side by side, with the seed of the first."""
    drawn, mitigated = (_cell_trial(row, load, length_s, is_mitigated) for is_mitigated in (False, True))
    titles = recovery.titles(drawn.config, get_setup(results(row)))
    lanes = [
        {"title": said(title), "config": config}
        for title, config in zip(titles, ({}, mitigated.config.model_dump(mode="json", include={"parts", "links"})), strict=True)
    ]
    longer = replace(drawn, duration_s=max(drawn.duration_s or 0, mitigated.duration_s or 0))
    return create_comparison(trial_document(row.document, longer.overrides()), lanes, who)


def run_changed(row: Experiment, who: Who) -> Run:
    """A run of the user's own scenario with the recommended change or the mitigation."""
    config: Mapping[str, JsonValue]
    if setup := setup_of(row):
        drawn = get_diagram(parse(row.document))
        config = mitigations.mitigated(drawn, setup["mitigation"], setup["limits"]).model_dump(mode="json")
    elif change := _main_answer(row)["change"]:
        config = change["config"]
    else:
        raise Mistake("question", N_("The answer recommends no change."), status=409)
    return create_run(bare(row.document) | {"config": config}, who)
