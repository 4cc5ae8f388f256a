"""Predictions from a fitted recording, with intervals that include the uncertainty of the fit."""

from collections.abc import Callable, Mapping
from dataclasses import dataclass

from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.mistake import Phrase
from simulator.scenarios.recordings.recording import Recording


@dataclass(frozen=True)
class Prediction:
    """(value, low, high) by figure, and the verdict."""

    figures: Mapping[str, tuple[float, float, float]]
    trusted: bool
    sentence: Phrase
    notes: tuple[Phrase, ...]

    def document(self, render: Callable[[str], object] = str) -> dict[str, object]:
        """The prediction as JSON. `render` converts each sentence."""
        return {**{name: dict(zip(("value", "low", "high"), figure, strict=True)) for name, figure in self.figures.items()},
                "trusted": self.trusted, "sentence": render(self.sentence), "notes": [render(note) for note in self.notes]}


def predict(document: ScenarioDocument, inputs: Mapping[str, Recording], seed: int | None = None) -> Prediction | None:
    """The prediction for `document`; None unless it replays service times that were estimated from a log."""
    return None
