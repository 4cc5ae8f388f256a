"""Runs shared by several tests. Each is computed once per pytest invocation, by the first xdist worker that needs it."""

import json
import os
import pickle
from collections.abc import Sequence
from functools import lru_cache
from hashlib import sha256
from pathlib import Path
from typing import NamedTuple

folder: list[Path] = []
"""The directory in which the pytest processes cache their runs; empty outside pytest."""


class ComputedRun(NamedTuple):
    """The segments as a worker stores them, the summary as JSON, and the timeline for its report."""

    payloads: list[bytes]
    summary: str
    timeline: object


def computed(document: dict, journal: Sequence[dict] = ()) -> ComputedRun:
    """The run of a scenario document with these actions. Not for a test that patches the engine or a system."""
    return _kept(json.dumps([document, journal]))


@lru_cache(maxsize=64)
def _kept(request: str) -> ComputedRun:
    if not folder:
        return _compute(request)
    file = folder[0] / f"{sha256(request.encode()).hexdigest()}.run"
    if not file.exists():
        draft = file.with_suffix(f".{os.getpid()}")
        draft.write_bytes(pickle.dumps(_compute(request)))
        draft.replace(file)
    return pickle.loads(file.read_bytes())


def _compute(request: str) -> ComputedRun:
    from simulator.scenarios import play
    from simulator.scenarios.document import parse
    from simulator.stage.codec import pack  # lazy import: the process that only starts the workers need not load the systems

    document, journal = json.loads(request)
    scenario = parse(document)
    actions: list = []
    for action in journal:  # an action may name a node that an earlier one added
        actions.append(play.act(scenario, action, actions, field="journal"))
    playing = play.prepare(scenario, journal=actions)
    return ComputedRun([pack(segment) for segment in playing.segments()], json.dumps(playing.summary()), playing.timeline())
