"""The recorded patches and runs: for each setup a file without the patch, one with it, and copies of both for a first result."""

import json
import shutil
from collections.abc import Iterable
from dataclasses import asdict, dataclass, field
from pathlib import Path
from typing import NamedTuple, TypedDict

from tests.validation.patches.cases import CASES, REPEATS
from tests.validation.patches.criteria import Counts, Runs
from tests.validation.patches.setups import FOLDER, Setup

RECORDED = FOLDER / "recorded"


class Run(TypedDict):
    """counts: its Counts. lag_ms: the p99 of the client's lag. discarded: how many attempts lagged too much before this one."""

    counts: list[int]
    lag_ms: float
    discarded: int
    version: str


@dataclass
class Series:
    """The runs of a setup with one patch, or without any, by `name_run`.

    comments: those above the patch's diff. failure: why a search left nothing to run.
    """

    fingerprint: str
    diff: str = ""
    comments: list[str] = field(default_factory=list)
    failure: str = ""
    runs: dict[str, Run] = field(default_factory=dict)

    def list_counts(self) -> Runs:
        """Of the cases that have all their repeats."""
        names = {case: [name_run(case, repeat) for repeat in range(REPEATS)] for case in CASES}
        return {case: [Counts(*self.runs[run]["counts"]) for run in runs] for case, runs in names.items() if self.runs.keys() >= set(runs)}

    def is_complete(self) -> bool:
        return bool(self.failure) or self.list_counts().keys() == CASES.keys()


class Result(NamedTuple):
    before: Series
    after: Series


def name_run(case: str, repeat: int) -> str:
    return f"{case}/{repeat}"


def locate(setup: Setup, series: str) -> Path:
    """series: before, after, first-before or first-after."""
    return RECORDED / setup.name / f"{series}.json"


def load(file: Path) -> Series | None:
    return Series(**json.loads(file.read_text(encoding="utf-8"))) if file.exists() else None


def load_current(file: Path, setup: Setup) -> Series | None:
    """None also if the setup has changed since."""
    series = load(file)
    return series if series and series.fingerprint == setup.take_fingerprint() else None


def save(file: Path, series: Series) -> None:
    """One line for each run. An interruption leaves the old file."""
    facts = {key: value for key, value in asdict(series).items() if key != "runs"}
    runs = _format_entries(sorted(series.runs.items()))
    file.parent.mkdir(parents=True, exist_ok=True)
    draft = file.with_suffix(".new")
    draft.write_text(f'{{\n{_format_entries(facts.items())},\n"runs": {{\n{runs}\n}}}}\n', encoding="utf-8")
    draft.replace(file)


def save_patch(file: Path, patched: Series) -> None:
    """The runs in the file stay if they were made with the same setup and diff."""
    old = load(file)
    if old and (old.fingerprint, old.diff) == (patched.fingerprint, patched.diff):
        patched.runs = old.runs
    save(file, patched)


def load_latest(setup: Setup) -> Result | None:
    """None unless it is complete, and of the setup as it is now."""
    before, after = (load_current(locate(setup, series), setup) for series in Result._fields)
    return Result(before, after) if before and after and before.is_complete() and after.is_complete() else None


def load_first(setup: Setup) -> Result | None:
    before, after = (load(locate(setup, f"first-{series}")) for series in Result._fields)
    return Result(before, after) if before and after else None


def awaits_first_result(setup: Setup) -> bool:
    return setup.held_out and not load_first(setup)


def keep_first_result(setup: Setup) -> None:
    """Copies a held-out setup's first complete result. Nothing replaces that copy."""
    if awaits_first_result(setup) and load_latest(setup):
        for series in Result._fields:
            shutil.copyfile(locate(setup, series), locate(setup, f"first-{series}"))


def _format_entries(entries: Iterable[tuple[str, object]]) -> str:
    return ",\n".join(f"{json.dumps(key)}: {json.dumps(value, ensure_ascii=False)}" for key, value in entries)
