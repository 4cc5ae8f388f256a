"""The requests of a recording, as clients of an architecture send them."""

from collections.abc import Mapping
from types import SimpleNamespace
from typing import Any

import numpy as np
from numpy.typing import NDArray

from simulator.engine.words import N_
from simulator.parts.load import laws

THINGS_AT_MOST = 100_000


def recorded(config: Any, inputs: Mapping[str, Any]) -> NDArray[np.int64]:
    """int64[3, m]: when each request comes, its work in ns, and the number of what it is about; m = 0 where nothing is recorded.

    InputMissing where `inputs` lacks the recording, or where clients name several.
    """
    replayed = [part.arrivals for part in config.parts if part.kind == "clients" and part.arrivals.law == "recorded"]
    if not replayed:
        return np.zeros((3, 0), np.int64)
    if any(one != replayed[0] for one in replayed):
        raise laws.InputMissing("config.parts", N_("All clients that replay a recording must use the same recording and the same replay "
                                                   "settings."))
    recording = inputs.get(replayed[0].recording)
    work = "recorded" if getattr(recording, "demand_ns", None) is not None else "none"
    found = laws.recorded_requests(SimpleNamespace(arrivals=replayed[0], service=SimpleNamespace(law=work)), dict(inputs))
    asked = getattr(recording, "asked", None)
    about = np.zeros_like(found[0]) if asked is None else np.asarray(asked, np.int64) % THINGS_AT_MOST
    return np.ascontiguousarray(np.stack([found[0], found[1], about]))
