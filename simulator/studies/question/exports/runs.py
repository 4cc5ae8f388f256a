"""The scenarios behind a question's answer, to open on the stage."""

from collections.abc import Mapping
from dataclasses import dataclass, replace
from math import ceil

from pydantic import JsonValue

from simulator.engine.words import N_
from simulator.rendering.told import said
from simulator.scenarios.document import ScenarioDocument, bare
from simulator.scenarios.mistake import Mistake
from simulator.studies.question import mitigations
from simulator.studies.question.plan import Task
from simulator.studies.question.recovery_setup import Setup, cell_trial, lasting_of
from simulator.studies.question.request import RECOVERY, Question
from simulator.studies.question.results import Results, get_setup
from simulator.studies.question.trials import Trial, get_diagram, situation, trial_document
from simulator.studies.question.verdict import recovery
from simulator.studies.question.verdict.recovery_range import rows
from simulator.studies.question.verdict.report import FinalAnswer, final_answer

NOT_YET = N_("This part of the answer has not been computed.")

Json = dict[str, object]


@dataclass(frozen=True, slots=True)
class AnswerRuns:
    """A question with its results so far, which have their Phrases. Each method raises Mistake if there is no such run, or none yet."""

    document: ScenarioDocument
    question: Question
    results: Results

    def build_case(self, number: int) -> Json:
        """The run of a row of an answer's table."""
        cases = self._find_answer()["cases"]
        if number >= len(cases):
            raise Mistake("case", N_("case must be the index of one of the answer's cases."))
        return trial_document(self.document.document(), cases[number]["trial"])

    def build_cell(self, load: float, length_s: float, is_mitigated: bool) -> Json:
        """The run of a cell of a recovery map."""
        return trial_document(self.document.document(), self._find_trial(load, length_s, is_mitigated).overrides())

    def compare_cell(self, load: float, length_s: float) -> tuple[Json, list[Json]]:
        """The scenario and the lanes that show both variants of a cell of a recovery map, with the seed of the first."""
        drawn, mitigated = (self._find_trial(load, length_s, is_mitigated) for is_mitigated in (False, True))
        titles = recovery.titles(drawn.config, get_setup(self.results))
        configs: tuple[Json, Json] = ({}, mitigated.config.model_dump(mode="json", include={"parts", "links"}))
        lanes: list[Json] = [{"title": said(title), "config": config} for title, config in zip(titles, configs, strict=True)]
        longer = replace(drawn, duration_s=max(drawn.duration_s or 0, mitigated.duration_s or 0))
        return trial_document(self.document.document(), longer.overrides()), lanes

    def build_changed(self) -> Json:
        """The user's own scenario with the recommended change or the mitigation."""
        config: Mapping[str, JsonValue]
        if setup := self._find_setup():
            config = mitigations.mitigated(get_diagram(self.document), setup["mitigation"], setup["limits"]).model_dump(mode="json")
        elif change := self._find_answer()["change"]:
            config = change["config"]
        else:
            raise Mistake("question", N_("The answer recommends no change."), status=409)
        return {**bare(self.document.document()), "config": dict(config)}

    def _find_setup(self) -> Setup | None:
        return get_setup(self.results) if self.question["key"] == RECOVERY and Task() in self.results else None

    def _find_answer(self) -> FinalAnswer:
        if Task() not in self.results or self.question["key"] == RECOVERY:
            raise Mistake("case", NOT_YET, status=409)
        return final_answer(self.document, self.question, self.results)

    def _find_trial(self, load: float, length_s: float, is_mitigated: bool) -> Trial:
        """The trial of a cell, with the seed that the cell shows and for as long as it was observed."""
        setup = self._find_setup()
        if setup and (load not in setup["loads"] or length_s not in setup["lengths_s"]):
            raise Mistake("load", N_("load and length_s must be values on the axes of the map."))
        cells = setup and rows(setup, self.results, is_mitigated)[setup["loads"].index(load)]
        if not setup or not cells:
            raise Mistake("load", NOT_YET, status=409)
        cell = cells[setup["lengths_s"].index(length_s)]
        disturbed_s = None if cell["state"] == "unstable" else length_s
        trial = cell_trial(situation(self.document, lasting_of(self.document, setup)), setup, load, disturbed_s, is_mitigated)
        return replace(trial, seed=cell["seed"], duration_s=ceil(setup["start_s"] + (disturbed_s or 0) + cell["observed_s"]))
