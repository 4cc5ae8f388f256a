"""Stores the recording of a program with its run, and loads it for a replay."""

from typing import TYPE_CHECKING, TypeVar, cast

from simulator.engine.system import find_system
from simulator.engine.words import N_
from simulator.runs import Mistake
from simulator.runs.models import Run, StoredRecording

if TYPE_CHECKING:
    from simulator.maelstrom.recording import ProgramRecording

Value = TypeVar("Value")


def is_recorded(run: Run) -> bool:
    """Whether `run` replays the recording of a program. Does not query the database."""
    facts = find_system(run.document["system"])
    return facts is not None and facts.replays_program


def store(run: Run, recording: "ProgramRecording") -> None:
    """Store `recording` for the saved `run`."""
    StoredRecording.objects.create(run=run, program=storable(recording.header.program), data=recording.to_bytes())


def stored(run: Run) -> dict[str, "ProgramRecording"]:
    """The recording of `run` by its key. It was checked when it was imported."""
    from simulator.maelstrom.recording import ProgramRecording

    data = StoredRecording.objects.filter(run=run.pk).values_list("data", flat=True).first()
    if data is None:
        raise Mistake("", N_("This run was deleted while it was being read."), status=404)
    return {run.document["config"]["recording"]: ProgramRecording.from_bytes(bytes(data))}


def storable(value: Value) -> Value:
    """Text or JSON without NUL characters, which a program may write but PostgreSQL rejects."""
    return cast(Value, _replace_nul(value))


def _replace_nul(value: object) -> object:
    if isinstance(value, dict):
        return {_replace_nul(name): _replace_nul(inner) for name, inner in value.items()}
    if isinstance(value, list | tuple):
        return [*map(_replace_nul, value)]
    return value.replace("\0", "\ufffd") if isinstance(value, str) else value
