"""Logs into the database and runs out of it, without the REST views."""

import numpy as np

from simulator.runs.recordings.uploads import store_replay
from simulator.runs.runs.exports import document_parts


def store_recording(*arguments, **options):
    """The recording of `store_replay`."""
    return store_replay(*arguments, **options)[0]


def export_document(run, who=None) -> dict:
    """The whole Run as JSON: all that it was made from, and what came out. who: for whom, its owner if left out."""
    parts = document_parts(run, who)
    listed = {
        key: {name: value.tolist() if isinstance(value, np.ndarray) else value for name, value in recording.items()}
        for key, recording in parts["recordings"].items()
    }
    return parts | {"recordings": listed, "series": list(parts["series"])}
