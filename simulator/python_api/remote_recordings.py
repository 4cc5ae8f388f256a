"""Gives a server the recordings that a scenario replays. They stay private to the token's owner."""

from collections.abc import Mapping
from typing import cast

import numpy as np
import orjson

from simulator.engine import ENGINE_VERSION
from simulator.inputs.documents import FORMAT
from simulator.inputs.exported_columns import exported_failures
from simulator.inputs.exported_facts import exported_facts
from simulator.inputs.exported_fit import exported_fit
from simulator.inputs.exported_kinds import exported_kinds
from simulator.python_api.errors import DistvizError
from simulator.python_api.remote_client import Client
from simulator.scenarios.document import ScenarioDocument, bare
from simulator.scenarios.recordings.recording import REPLAYED, Recording

CARRIER_S = 1
"""The duration of the run that carries the recordings."""


def upload_recordings(client: Client, document: ScenarioDocument, recordings: Mapping[str, Recording]) -> None:
    """Upload those of `recordings` that the user does not have on the server. Raises DistvizError if one there has another fit."""
    missing = {key: recording for key, recording in recordings.items() if not _is_there(client, key, recording)}
    if not missing:
        return
    # The server takes a recording's columns as part of an exported run. That run is not needed afterwards.
    scenario = bare(document.document()) | {"duration_s": min(document.duration_s, CARRIER_S), "warm_up_s": 0, "actions": []}
    body = {
        "format": FORMAT,
        "engine_version": ENGINE_VERSION,
        "scenario": scenario,
        "seed": document.seed,
        "recordings": {key: _exported(recording) for key, recording in missing.items()},
    }
    run = cast(dict[str, str], client.request("POST", "/api/runs/import/", orjson.dumps(body, option=orjson.OPT_SERIALIZE_NUMPY)))
    client.request("POST", f"/api/runs/{run['id']}/cancel/")
    client.request("DELETE", f"/api/runs/{run['id']}/")
    for key, recording in missing.items():
        if not _is_there(client, key, recording):
            raise DistvizError(f"The server {client.url} did not store the recording {key}.", "server")


def _is_there(client: Client, key: str, recording: Recording) -> bool:
    stored = client.get(f"/api/recordings/{key}/")
    if not isinstance(stored, dict) or not stored["mine"]:
        return False
    if _fit(stored["preview"]["reading"].get("setup")) != _fit(recording.fitted.document() if recording.fitted else None):
        raise DistvizError(
            f"The server has this log with another estimate of its servers, so the results would differ: delete "
            f"{client.url}/recordings/{key}/, or read the log with the same settings.",
            "server",
        )
    return True


def _fit(setup: Mapping[str, object] | None) -> dict[str, object]:
    """Without `disturbed`, which an export derives from the status codes. It does not affect a simulation."""
    return {name: value for name, value in (setup or {}).items() if name != "disturbed"}


def _exported(recording: Recording) -> dict[str, object]:
    columns = {name: np.ascontiguousarray(column, np.int64) for name in REPLAYED if (column := getattr(recording, name)) is not None}
    columns |= exported_failures(recording)
    about = exported_fit(recording) | exported_facts(recording, is_own=True) | exported_kinds(recording)
    return {"name": recording.name, **columns, "endpoints": list(recording.endpoints), **about}
