"""Runs `distviz stress --base` on the edits, as a user would, and keeps its verdicts."""

import json
import subprocess
import sys
from collections.abc import Mapping
from pathlib import Path
from typing import NamedTuple

from tests.validation.edits.cases import EDITS, FOLDER, Edit
from tests.validation.patches.setups import ROOT

FIRST, LATEST = FOLDER / "recorded" / "first-round.json", FOLDER / "recorded" / "latest-round.json"
REGRESSION, INVALID_INPUT = 1, 2
COMPARISON_S = 1800
CRASHED = "Crashed"


class Prediction(NamedTuple):
    """headline: or the error. worse: as POOL/TEST. lines: those blamed for them, as FILE:LINE. unsimulated: what it left out."""

    exit_code: int
    headline: str
    worse: list[str]
    lines: list[str]
    unsimulated: list[str]

    @property
    def is_flagged(self) -> bool:
        """A crash also exits with 1, but has no finding."""
        return self.exit_code == REGRESSION and bool(self.worse)


class Round(NamedTuple):
    """commit: the last that changed the product. The predictions are by the name of their edit."""

    commit: str
    with_log: Mapping[str, Prediction]
    without_log: Mapping[str, Prediction]


def predict(edit: Edit, has_log: bool) -> Prediction:
    """With the default options."""
    base, edited = edit.versions
    inputs = ["--proxy-config", edited.folder, "--base", base.folder, *["--recording", base.log] * has_log]
    command = [sys.executable, "-m", "distviz", "stress", *inputs, "--json"]
    result = subprocess.run(command, cwd=ROOT, capture_output=True, text=True, check=False, timeout=COMPARISON_S)
    if result.returncode not in (0, REGRESSION, INVALID_INPUT) or "Traceback (most recent call last)" in result.stderr:
        last_line = result.stderr.strip().rpartition("\n")[2]
        return Prediction(result.returncode, f"{CRASHED}: {last_line}", [], [], [])
    if result.returncode == INVALID_INPUT:
        return Prediction(INVALID_INPUT, " ".join(result.stderr.replace(f"{ROOT}/", "").split()), [], [], [])
    document = json.loads(result.stdout)
    worse = [finding for finding in document["findings"] if finding["change"] == "worse"]
    return Prediction(
        result.returncode,
        document["headline"],
        [f"{finding['pool']}/{finding['test']}" for finding in worse],
        sorted({f"{place['file']}:{place['line']}" for finding in worse for place in finding["lines"]}),
        [part["text"] for part in document["unsimulated"]],
    )


def predict_round() -> None:
    """Replaces the latest round, but never the first."""
    command = ["git", "log", "-1", "--format=%h", "--", "simulator"]
    commit = subprocess.run(command, cwd=ROOT, capture_output=True, text=True, check=True, timeout=30).stdout.strip()
    with_log, without_log = ({name: predict(edit, has_log) for name, edit in EDITS.items()} for has_log in (True, False))
    save_round(LATEST, Round(commit, with_log, without_log))
    if not FIRST.exists():
        save_round(FIRST, Round(commit, with_log, without_log))


def load_round(file: Path) -> Round:
    stored = json.loads(file.read_text(encoding="utf-8"))
    return Round(stored["commit"], *({name: Prediction(**entry) for name, entry in stored[key].items()} for key in Round._fields[1:]))


def save_round(file: Path, made: Round) -> None:
    series = {key: {name: entry._asdict() for name, entry in getattr(made, key).items()} for key in Round._fields[1:]}
    file.write_text(json.dumps({"commit": made.commit, **series}, indent=1, ensure_ascii=False) + "\n", encoding="utf-8")
