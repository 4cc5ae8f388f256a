"""Prepares the recordings that a run replays, unchanged or transformed as its config specifies."""

from collections.abc import Iterable, Mapping
from math import ceil
from typing import TYPE_CHECKING

from pydantic import JsonValue

from simulator.engine.action import Action
from simulator.scenarios.document import ScenarioDocument, with_config
from simulator.scenarios.size import mean_load

if TYPE_CHECKING:  # recordings need NumPy, which a protocol's run does not load
    from simulator.scenarios.recordings.recording import Recording


def replayed(document: ScenarioDocument, inputs: Mapping[str, "Recording"], seed: int, actions: Iterable[Action]) -> dict[str, "Recording"]:
    """The recordings by key, each covering the time that a run with `actions` will replay."""
    if not document.replays() or document.facts.replays_program:
        return dict(inputs)
    from simulator.scenarios.recordings.resampling import taken

    load = mean_load(actions, document.duration_ns)
    return {
        key: taken(inputs[key], settings, seed, ceil(document.duration_ns * load * settings.get("speed_up", 1.0)))
        for key, settings in document.replays().items()
    }


def resampled(document: ScenarioDocument) -> ScenarioDocument:
    """A copy of `document` in which each seed resamples its recordings, if its system supports that."""
    return with_config(document, _resampled(document.config)) if document.replays() else document


def _resampled(config: dict[str, JsonValue]) -> dict[str, JsonValue]:
    return {name: name == "resampled" or _resampled_value(value) for name, value in config.items()}


def _resampled_value(value: JsonValue) -> JsonValue:
    if isinstance(value, list):
        return [_resampled_value(item) for item in value]
    return _resampled(value) if isinstance(value, dict) else value
