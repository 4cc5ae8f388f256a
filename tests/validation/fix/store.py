"""The stored predictions and real runs. The first result has a folder of its own, in which nothing is ever replaced."""

import json
from collections.abc import Mapping
from dataclasses import dataclass
from itertools import count, takewhile
from pathlib import Path
from typing import Literal, TypedDict

from tests.validation.fix.criteria import Cell, Score, Side
from tests.validation.fix.definition import FOLDER
from tests.validation.stress.trial import Counts

When = Literal["before", "after"]
BEFORE_AND_AFTER: tuple[When, When] = ("before", "after")


class PredictedSide(TypedDict):
    """share, passes: as the product's table shows them. trial: a Trial."""

    share: float
    passes: bool
    trial: list


class PredictedCell(TypedDict):
    key: str
    is_check: bool
    is_named: bool
    before: PredictedSide
    after: PredictedSide


class Prediction(TypedDict, total=False):
    """failure: why there is nothing to run; then there are no cells. added: for each new server, the one that it is a replica of."""

    fingerprint: str
    headline: str
    failure: str
    changes: list[str]
    patch: str
    added: list[int]
    late_ms: float
    allowed_share: float
    cells: list[PredictedCell]


class Run(TypedDict):
    """counts: its Counts. late_ms: the client's p99 lateness. repeated: how often it was discarded for that."""

    counts: list[int]
    late_ms: float
    repeated: int
    version: str


@dataclass(frozen=True)
class Series:
    """Predictions by the name of their setup, and runs by `name_run`."""

    folder: Path

    def load_predictions(self) -> dict[str, Prediction]:
        return self._load("predictions.json")

    def load_runs(self) -> dict[str, Run]:
        return self._load("runs.json")

    def save_prediction(self, name: str, prediction: Prediction) -> None:
        """The runs of an earlier prediction do not count for this one."""
        runs = self.load_runs()
        if obsolete := [run for run in runs if run.startswith(f"{name}/")]:
            self._save("runs.json", {key: run for key, run in runs.items() if key not in obsolete})
        self._save("predictions.json", self.load_predictions() | {name: prediction})

    def save_run(self, name: str, run: Run) -> None:
        self._save("runs.json", self.load_runs() | {name: run})

    def score(self) -> dict[str, Score]:
        """With the runs so far."""
        runs = self.load_runs()
        return {
            name: Score([_read_cell(name, cell, runs) for cell in prediction.get("cells", ())], prediction.get("allowed_share", 0))
            for name, prediction in self.load_predictions().items()
        }

    def list_finished(self) -> list[str]:
        return [name for name, score in self.score().items() if not any(cell.needs_run for cell in score.cells)]

    def _load(self, name: str) -> dict:
        file = self.folder / name
        return json.loads(file.read_text(encoding="utf-8")) if file.exists() else {}

    def _save(self, name: str, entries: Mapping[str, object]) -> None:
        """One line for each entry. An interruption leaves the old file."""
        lines = (f"{json.dumps(key)}:{json.dumps(entry, separators=(',', ':'))}" for key, entry in sorted(entries.items()))
        self.folder.mkdir(parents=True, exist_ok=True)
        draft = self.folder / f"{name}.new"
        draft.write_text("{\n" + ",\n".join(lines) + "\n}\n", encoding="utf-8")
        draft.replace(self.folder / name)


FIRST, LATEST = Series(FOLDER / "recorded" / "first"), Series(FOLDER / "recorded" / "latest")


def name_run(setup: str, cell: str, pair: int, when: When) -> str:
    return f"{setup}/{cell}/{pair}/{when}"


def _read_cell(setup: str, cell: PredictedCell, runs: Mapping[str, Run]) -> Cell:
    """Only whole pairs count."""
    pairs = list(takewhile(lambda pair: all(name_run(setup, cell["key"], pair, when) in runs for when in BEFORE_AND_AFTER), count()))
    sides = []
    for when in BEFORE_AND_AFTER:
        counted = [Counts(*runs[name_run(setup, cell["key"], pair, when)]["counts"]) for pair in pairs]
        sides.append(Side(cell[when]["share"], cell[when]["passes"], tuple((run.failed + run.late) / run.total for run in counted)))
    return Cell(cell["key"], *sides, cell["is_check"], cell["is_named"])
