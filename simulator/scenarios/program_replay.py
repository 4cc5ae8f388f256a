"""Checks that a scenario of a recorded program is the run that was recorded. Other systems do not load the Maelstrom package for this."""

from collections.abc import Mapping, Sequence
from typing import TYPE_CHECKING, cast

from simulator.engine.action import Action
from simulator.engine.words import N_
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.mistake import Mistake

if TYPE_CHECKING:
    from simulator.maelstrom.config import Config
    from simulator.maelstrom.recording import ProgramRecording

FIELD = "config.recording"
NOT_INCLUDED = N_("This scenario names the recording of a program, but does not contain it. Open or import the test's run.json instead.")


def recording_of(document: ScenarioDocument, inputs: Mapping[str, object]) -> "ProgramRecording":
    """The recording that `document` names. Raises Mistake if it names none, or none of `inputs`."""
    from simulator.maelstrom.recording import ProgramRecording
    from simulator.maelstrom.system import NO_PROGRAM

    key = cast("Config", document.options).recording
    recording = inputs.get(key or "")
    if not isinstance(recording, ProgramRecording):
        raise Mistake(FIELD, NOT_INCLUDED if key else NO_PROGRAM)
    return recording


def check_unchanged(document: ScenarioDocument, seed: int, actions: Sequence[Action], recording: "ProgramRecording") -> None:
    """Raise Mistake unless the options, the seed and all `actions`, in order of time, are those that were recorded."""
    from simulator.maelstrom.entries import RecordingError

    try:
        recording.replay(cast("Config", document.options), seed, document.duration_ns, [action.document() for action in actions])
    except RecordingError as error:
        raise Mistake(FIELD, error.template) from None


def refuse_program(document: ScenarioDocument) -> None:
    """Raise Mistake if `document` is a program's. For whatever varies a run: branches, comparisons, hunts and experiments."""
    if document.facts.replays_program:
        from simulator.maelstrom.recording import FIXED
        from simulator.maelstrom.system import NO_PROGRAM

        raise Mistake(FIELD, FIXED if document.recordings() else NO_PROGRAM)
