"""Converts an imported request log into the requests that clients replay."""

from collections.abc import Mapping
from types import SimpleNamespace

import numpy as np

from simulator.engine.words import N_
from simulator.parts.jit.tables import Ints
from simulator.parts.load import laws
from simulator.systems.architecture.config import Config

MAX_KEYS = 100_000


def recorded(config: Config, inputs: Mapping[str, object]) -> Ints:
    """[3, request]: the time, the work in ns and the key of each recorded request. Empty if no client replays a recording.

    Raises InputMissing if `inputs` lacks the recording, or if clients name different ones.
    """
    replayed = [client.arrivals for client in config.clients if client.arrivals.law == "recorded"]
    if not replayed:
        return np.zeros((3, 0), np.int64)
    if any(arrivals != replayed[0] for arrivals in replayed):
        raise laws.InputMissing(
            "config.parts", N_("All clients that replay a recording must use the same recording and the same replay settings.")
        )
    recording = inputs.get(replayed[0].recording)
    work = "recorded" if getattr(recording, "demand_ns", None) is not None else "none"
    requests = laws.recorded_requests(SimpleNamespace(arrivals=replayed[0], service=SimpleNamespace(law=work)), dict(inputs))
    items = getattr(recording, "asked", None)
    keys = np.zeros_like(requests[0]) if items is None else np.asarray(items, np.int64) % MAX_KEYS
    return np.ascontiguousarray(np.stack([requests[0], requests[1], keys]))
