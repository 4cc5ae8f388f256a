"""`Answer`, the result of `ask`."""

import json
import os
from copy import deepcopy
from dataclasses import replace
from functools import cached_property
from typing import NamedTuple

from pydantic import TypeAdapter

from simulator.advice.imported import calibration_of
from simulator.exports.tables import as_csv
from simulator.python_api import display
from simulator.python_api.outcome import StrictOutcome
from simulator.python_api.scenarios import Scenario
from simulator.python_api.tables import Table
from simulator.reports.model import Report, Severity
from simulator.scenarios.document import bare, parse
from simulator.studies.question.answers import Change
from simulator.studies.question.exports.question_json import QuestionJson, list_rows
from simulator.studies.question.exports.question_tables import tabulate_maps
from simulator.studies.question.verdict.doubts import UNCERTAIN

EDITED = "The diagram has been edited since it was calibrated."


class Estimate(NamedTuple):
    """One result of a question: in words, its kind such as "load" or "late", and its number, whose unit depends on the kind."""

    text: str
    kind: str
    value: float


class Answer(StrictOutcome):
    """An answered question. `summary` has the fields of a server's /api/questions/{id}/ that are about the answer, and the calibration.

    `as_drawn` is the result of the diagram itself. `pessimistic` and `optimistic` are the worst and the best of it and of the variants
    of its guessed values and unknown limits. `url` is the question's page if a server answered it.
    """

    def __init__(self, scenario: Scenario, content: QuestionJson, url: str | None = None) -> None:
        ends = content["range"]
        assert ends is not None, "the question is answered"
        self.scenario, self.url, self._content = scenario, url, content
        self.question, self.component, self.heading = content["question"], content["component"], content["heading"]
        self.report = TypeAdapter(Report).validate_python(content["report"])
        self.as_drawn = Estimate(**ends["as_drawn"])
        self.pessimistic, self.optimistic = Estimate(**ends["pessimistic"]), Estimate(**ends["optimistic"])
        self.calibration = calibration_of(scenario.document.document())
        self.summary: dict[str, object] = json.loads(json.dumps({**content, "calibration": self.calibration}))

    @property
    def ok(self) -> bool:
        """Whether the answer is certain and reports no problem."""
        return self.report.severity is Severity.OK

    @property
    def certain(self) -> bool:
        """Whether the result of the diagram itself stands. It does not for a range, "Cannot tell" and "Too close to call"."""
        return self.report.outcome not in UNCERTAIN

    @property
    def warnings(self) -> list[str]:
        """Reasons to distrust the answer, starting with a calibration that is not good."""
        is_distrusted = self.calibration is not None and not self.calibration["trusted"]
        return [*[self.calibration_text] * is_distrusted, *self.full_report.warnings]

    @property
    def calibration_text(self) -> str:
        """How well the diagram matched its traces. Empty if it was not imported from traces."""
        if self.calibration is None:
            return ""
        return " ".join([f"Calibration: {self.calibration['verdict']}.", self.calibration["sentence"], *[EDITED] * self._is_edited])

    @property
    def _is_edited(self) -> bool:
        return bool(self.calibration and self.calibration["changed"])

    @cached_property
    def full_report(self) -> Report:
        """`report` as it is printed: with a recovery's maps as tables, and without repeating the calibration or the basis."""
        maps = tabulate_maps(self._content["map"]) if self._content["map"] else ()
        warnings = tuple(warning for warning in self.report.warnings if warning not in self.calibration_text)
        assumptions = tuple(text for text in self.report.assumptions if f"{text}." not in self.report.basis)
        return replace(self.report, assumptions=assumptions, tables=(*self.report.tables, *maps), warnings=warnings)

    @cached_property
    def table(self) -> Table:
        """One row for each measured case, or for each cell of the recovery maps, with the columns of results.csv."""
        return Table.from_rows(list_rows(self._content))

    @property
    def recommendation(self) -> str | None:
        """The change that the answer recommends, in words. An uncertain answer has none."""
        return self._change["title"] if self._change else None

    @property
    def recommended(self) -> Scenario | None:
        """The scenario with that change."""
        if self._change is None:
            return None
        document = parse(bare(self.scenario.to_dict()) | {"config": self._change["config"]})
        return Scenario(replace(self.scenario.inputs, document=document))

    @property
    def _change(self) -> Change | None:
        answer = self._content["answer"]
        return answer["change"] if answer and self.certain else None

    def to_dict(self) -> dict[str, object]:
        """A copy of `summary`."""
        return deepcopy(self.summary)

    def csv(self) -> str:
        """`table` as CSV."""
        return "".join(as_csv(self.table.rows[:1], iter(self.table.rows[1:])))

    def save(self, path: str | os.PathLike[str]) -> None:
        """Write `table` to a .csv file, or `summary` to a .json file."""
        writers = {".json": lambda: display.json_file(self.summary), ".csv": self.csv}
        display.save_as(path, writers, "The name must end in .csv (the table) or .json (the answer).")

    def __repr__(self) -> str:
        return display.as_text(self.verdict, self._list_parts())

    def _repr_html_(self) -> str:
        return display.as_html(self.verdict, self._list_parts())

    def _list_parts(self) -> list[str | Table]:
        report = self.full_report
        parts = [*filter(None, [self.calibration_text]), *display.list_parts(report)]
        for table in report.tables:
            parts += [f"{table.title}:", display.tabulate(table), *filter(None, [table.note])]
        return parts + [f"Recommended: {self.recommendation}."] * bool(self.recommendation)
