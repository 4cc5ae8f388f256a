"""The edits as their author labelled them, and the situations in which each runs."""

import json
from pathlib import Path
from typing import NamedTuple

from tests.validation.patches import cases
from tests.validation.patches.cases import FAULTS, Case, Fault, Surge
from tests.validation.patches.setups import LOG, ROOT, Setup, read_setup

FOLDER = Path(__file__).resolve().parent
SETUPS = FOLDER / "setups"
BASE = "base"
CASES = {name: cases.CASES[name] for name in ("none", *FAULTS, "burst", "streams", "broken_url")} | {
    "deploy": Case(duration_s=45, fault=Fault("crash", at_s=2, duration_s=3, next_after_s=6)),
    "spike": Case(surge=Surge(1.5, 15)),
}


class Version(NamedTuple):
    """name: BASE, or that of an edit."""

    base: str
    name: str = BASE

    @property
    def folder(self) -> Path:
        return SETUPS / self.base / self.name

    @property
    def log(self) -> Path:
        """The base wrote it."""
        return SETUPS / self.base / LOG

    @property
    def runs_file(self) -> Path:
        return FOLDER / "recorded" / self.base / f"{self.name}.json"

    def read_setup(self) -> Setup:
        """All versions of a base have its name, and so get the same requests."""
        return read_setup(self.base, SETUPS, self.folder.relative_to(ROOT).as_posix())


class Edit(NamedTuple):
    """An entry of edits.json. lines: as FILE:LINE."""

    base: str
    name: str
    intent: str
    is_harmful: bool
    why: str
    situations: list[str]
    lines: list[str]

    @property
    def versions(self) -> tuple[Version, Version]:
        """Before and after."""
        return Version(self.base), Version(self.base, self.name)


EDITS = {entry["name"]: Edit(**entry) for entry in json.loads((SETUPS / "edits.json").read_text(encoding="utf-8"))}
