"""Reads the recording of a program from an exported run. Needs no database."""

from collections.abc import Mapping

from simulator.engine.words import N_
from simulator.maelstrom.entries import RecordingError
from simulator.maelstrom.recording import FORMAT, ProgramRecording
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.mistake import Mistake, Phrase

PARTS = ("format", "name", "data")


def programs_in(exported: Mapping[str, object], document: ScenarioDocument) -> dict[str, ProgramRecording]:
    """The recording that `document` names, by its key and checked to the last entry. Empty if `exported` does not have it."""
    recordings = exported.get("recordings")
    found = recordings if isinstance(recordings, dict) else {}
    return {key: _checked(key, found[key]) for key in document.recordings() if key in found}


def _checked(key: str, raw: object) -> ProgramRecording:
    field = f"recordings.{key}"
    if not isinstance(raw, dict) or raw.get("format") != FORMAT:
        raise Mistake(f"{field}.format", Phrase(N_("{field} must be {wanted}."), field=f"{field}.format", wanted=f'"{FORMAT}"'))
    if unknown := next((name for name in raw if name not in PARTS), None):
        raise Mistake(field, Phrase(N_("{field} is not a valid field in a run document."), field=f"{field}.{unknown[:100]}"))
    try:
        recording = ProgramRecording.from_document(raw)
        if recording.key != key:
            raise RecordingError
    except RecordingError as error:
        raise Mistake(field, error.template) from None
    return recording
