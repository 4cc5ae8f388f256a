"""The recordings in an exported run, without what would confirm a guess of something that the viewer may not see."""

import json
from collections.abc import Mapping
from dataclasses import replace

from simulator.engine.words import N_
from simulator.runs import Mistake
from simulator.runs.access import Who
from simulator.runs.models import Run
from simulator.runs.privacy.private_sources import named_endpoints, recordings_of, server_hashes
from simulator.runs.privacy.redaction import hidden_from, redact
from simulator.scenarios.recordings.recording import UNNAMED, Recording, sealed


def check_hashes(recordings: Mapping[str, Recording], run: Run, who: Who) -> None:
    """Raise Mistake (409) if `run` needs hashes of paths or addresses, and `who` did not import its log."""
    imported = {row.key for row in recordings_of(run) if who.made(row) or who.role == "staff"}
    if any(log.hashed is not None or server_hashes(run) for key, log in recordings.items() if key not in imported):
        sentence = N_("Only the user who imported its log can export this run, because it needs hashes of paths or addresses.")
        raise Mistake("run", sentence, status=409)


def seal_endpoints(recording: Recording, run: Run) -> Recording:
    """For a viewer who may see the log. Endpoints that `run` does not name are hashed, which keeps the key and so the run's digest."""
    named = named_endpoints(run)
    return replace(recording, endpoints=[name if name in named else sealed(name) for name in recording.endpoints])


def alias_endpoints(recording: Recording, run: Run, who: Who) -> Recording:
    """For any other viewer. The endpoints of `run` have their aliases and the others numbers, which gives a new key."""
    names = [f"{UNNAMED}{number}" for number in range(1, len(recording.endpoints) + 1)]
    for endpoint in named_endpoints(run):
        if (place := recording.place_of(endpoint)) >= 0:
            names[place] = hidden_from(run, who).alias(endpoint)
    return replace(recording, endpoints=names)


def replace_keys(document: Mapping[str, object], recordings: Mapping[str, Recording], run: Run, who: Who) -> dict[str, object]:
    """The redacted `document` of `run`, replaying `recordings` instead of those under whose keys they are listed."""
    text = json.dumps(document)
    for key, recording in recordings.items():
        text = text.replace(redact({"recording": key}, run, who)["recording"], recording.key)
    return dict(json.loads(text))
