"""Counts the edits that a round flagged, by the author's labels or by the real runs."""

from collections.abc import Collection, Mapping
from typing import NamedTuple

from tests.validation.edits.cases import EDITS
from tests.validation.edits.measure import load_rises
from tests.validation.edits.predict import Prediction

ALLOWED_MISSES = ALLOWED_FALSE_ALARMS = 1


class Score(NamedTuple):
    """Names of edits. An edit that was refused, crashed the command or was not simulated is not flagged."""

    harmful: set[str]
    flagged: set[str]

    @property
    def hits(self) -> set[str]:
        return self.harmful & self.flagged

    @property
    def misses(self) -> set[str]:
        return self.harmful - self.flagged

    @property
    def false_alarms(self) -> set[str]:
        return self.flagged - self.harmful

    @property
    def meets_target(self) -> bool:
        return len(self.misses) <= ALLOWED_MISSES and len(self.false_alarms) <= ALLOWED_FALSE_ALARMS


def score(predictions: Mapping[str, Prediction], harmful: Collection[str]) -> Score:
    return Score(set(harmful), {name for name, prediction in predictions.items() if prediction.is_flagged})


def list_labelled_harmful() -> list[str]:
    return [name for name, edit in EDITS.items() if edit.is_harmful]


def list_measured_harmful() -> list[str]:
    return [name for name, edit in EDITS.items() if any(rise.is_harm for rise in load_rises(edit))]


def names_a_line(name: str, prediction: Prediction) -> bool:
    """Whether it blames one of the lines that the author holds responsible."""
    return not set(prediction.lines).isdisjoint(EDITS[name].lines)
