"""Imports the run of a program. Nothing that the file says about the result is used: a worker replays and checks it."""

from collections.abc import Mapping
from typing import cast

from simulator.engine.words import N_
from simulator.inputs.exported_programs import programs_in
from simulator.runs import Mistake, Phrase
from simulator.runs.access import MB, Who
from simulator.runs.models import Run
from simulator.runs.runs.creation import create_replay
from simulator.scenarios.document import ScenarioDocument
from simulator.scenarios.program_replay import check_unchanged, recording_of, refuse_program


def import_program_run(exported: Mapping[str, object], document: ScenarioDocument, who: Who) -> Run:
    """A new run, queued. `exported` has passed `check_document`, and `document` is its scenario."""
    if exported["journal"]:
        refuse_program(document)
    recording = recording_of(document, programs_in(exported, document))
    seed = document.seed if exported["seed"] is None else cast(int, exported["seed"])
    check_unchanged(document, seed, sorted(document.deeds(), key=lambda action: action.at_ns), recording)
    return create_replay(document, recording, who)


def too_large(most_bytes: int) -> Mistake:
    """The error for a recording of more than `most_bytes`, compressed."""
    sentence = N_("The program's recording exceeds your upload limit of {most:,} MB. Test with a lower --rate or --time-limit.")
    return Mistake("recordings", Phrase(sentence, most=most_bytes // MB), status=413)
