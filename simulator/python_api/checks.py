"""`check`: a client history against consistency models, isolation levels or delivery guarantees."""

import json
import os
import sys
from collections.abc import Iterable, Mapping, Sequence
from math import isnan
from pathlib import Path
from typing import TYPE_CHECKING, TypeAlias

from simulator.histories import files
from simulator.histories.checking import CheckedHistory, check_history, printed_json
from simulator.histories.uploads import Hints, Text, UploadedHistory, histories
from simulator.judges.consistency.history import of_rows
from simulator.judges.consistency.objects.kind import KINDS, recognised
from simulator.judges.consistency.verdict import MODELS, NO, UNKNOWN, YES
from simulator.judges.delivery.judging import GUARANTEES
from simulator.judges.transactions.anomaly import LEVELS
from simulator.python_api import display
from simulator.python_api.arguments import as_json, require_choice, require_type
from simulator.python_api.errors import DistvizError, user_errors
from simulator.python_api.outcome import StrictOutcome
from simulator.python_api.runs import Run
from simulator.python_api.tables import Table
from simulator.reports.history import histories_report

if TYPE_CHECKING:
    from types import EllipsisType

Row = dict[str, object]
HistorySource: TypeAlias = Run | str | os.PathLike[str] | Iterable[Mapping[str, object]]
ALL_MODELS = (*MODELS, *LEVELS, *GUARANTEES)
RESULTS = {YES: "holds", NO: "violated", UNKNOWN: "unknown"}


class Check(StrictOutcome):
    """The verdicts on one or several histories. `summary` has one entry per history, as `distviz judge --json` prints it."""

    def __init__(self, answers: Sequence[CheckedHistory]) -> None:
        self.report = histories_report([(answer["name"], answer["report"]) for answer in answers])
        self._operations = [answer["operations"] for answer in answers]
        self._verdicts = [(number, row) for number, answer in enumerate(answers) for row in answer["verdicts"]]
        self.summary: list[Row] = json.loads(json.dumps([*map(printed_json, answers)]))

    @property
    def ok(self) -> bool:
        """Whether every checked model holds. False also if one is undecided."""
        return all(answer["verdict"] == YES for answer in self.summary)

    @property
    def table(self) -> Table:
        """One row per model: its result ("holds", "violated" or "unknown") and the reason. Several histories add a column."""
        return Table.from_rows(
            (
                self._named(number) | {"model": row["model"], "result": RESULTS[row["verdict"]], "reason": str(row["sentence"])}
                for number, row in self._verdicts
            )
        )

    @property
    def operations(self) -> Table:
        """The operations that were checked."""
        return Table.from_rows(self._named(number) | row for number, rows in enumerate(self._operations) for row in rows)

    def holds(self, model: str) -> bool | None:
        """Whether `model` holds in every history, or None if it is undecided."""
        require_type("model", model, str, "a string")
        results = {row["verdict"] for _, row in self._verdicts if row["model"] == model}
        if not results:
            checked = dict.fromkeys(row["model"] for _, row in self._verdicts)
            raise DistvizError(f"{model} was not checked. The checked models are: {', '.join(checked) or 'none'}.")
        return False if NO in results else None if UNKNOWN in results else True

    def counterexample(self, model: str | None = None) -> Table:
        """The operations that violate `model`, by default the first violated one. Empty if there are none."""
        if model is not None:
            self.holds(model)
        for number, row in self._verdicts:
            if row["verdict"] == NO and model in (None, row["model"]):
                ids = set(row["conflict"] or [])
                return Table.from_rows(self._named(number) | operation for operation in self._operations[number] if operation["id"] in ids)
        return Table({})

    def __repr__(self) -> str:
        return display.report_text(self.report)

    def _repr_html_(self) -> str:
        return display.report_html(self.report)

    def _named(self, number: int) -> Row:
        return {"history": self.summary[number]["name"] or str(number)} if len(self.summary) > 1 else {}


def check(
    history: HistorySource, models: str | Sequence[str] = (), *, initial: "object | EllipsisType" = ..., data_type: str | None = None
) -> Check:
    """Check a history against `models`, by default against all that apply to it.

    history: a `Run`; a file, archive or folder in one of Jepsen's formats; or its entries as dictionaries.
    initial: the value before the first write. By default None, unless only one other value is consistent with the history.
    data_type: what the operations act on, if their names are ambiguous.
    """
    require_type("models", models, Iterable, "the name of a model or a list of names")
    wanted = [models] if isinstance(models, str) else list(models)
    for model in wanted:
        require_choice("model", model, ALL_MODELS)
    if data_type is not None:
        require_choice("data_type", data_type, KINDS)
    hints = Hints(None if initial is ... else (json.loads(as_json(initial, "initial")),), data_type)
    with user_errors():
        found = [_of_run(history)] if isinstance(history, Run) and hints == Hints() else histories(_texts(history), hints)
        return Check([check_history(parsed, wanted) for parsed in found])


def _of_run(run: Run) -> UploadedHistory:
    history = of_rows(_operations(run))
    transactional = any(operation.f == "txn" for operation in history.operations)
    return UploadedHistory("", history, transactional=transactional, kind=recognised(history.operations))


def _operations(run: Run) -> list[Row]:
    reason = run.scenario.document.facts.reporting.unjudged
    if reason or "operations" not in run.table_names:
        raise DistvizError(reason or "This run has no client history: it records requests, not read and write operations.")
    return run.operations.rows


def _texts(history: HistorySource) -> list[Text]:
    if isinstance(history, str | os.PathLike):
        return files.of_path(Path(history).expanduser())
    entries: Sequence[Mapping[str, object]] | None
    if "pandas" in sys.modules and isinstance(history, sys.modules["pandas"].DataFrame):
        entries = history.to_dict("records")
    else:
        entries = _operations(history) if isinstance(history, Run) else list(history) if isinstance(history, Iterable) else None
    if entries is None or not all(isinstance(entry, Mapping) for entry in entries):
        raise DistvizError("history must be a Run, a path, or a list of dictionaries with type, process, f and value.", "history")
    return [Text("", "\n".join(as_json(_without_nan(entry), "history") for entry in entries))]


def _without_nan(entry: Mapping[str, object]) -> Row:
    """pandas writes NaN for None, and turns the integers of such a column into floats."""
    return {
        name: value if not isinstance(value, float) else None if isnan(value) else int(value) if value.is_integer() else value
        for name, value in entry.items()
    }
