"""A recording as the kernel reads it. The runs of a study replay the same few recordings, so each is converted once."""

from collections.abc import Mapping
from typing import NamedTuple, Protocol, cast

import numpy as np
from numpy.typing import NDArray

from simulator.parts.load import laws
from simulator.systems.load_balancer.config import Config


class Traffic(NamedTuple):
    """requests: see laws.recorded_requests; runs share them, so none may change them. mean_demand_ns: also without a recording."""

    requests: NDArray[np.int64]
    mean_demand_ns: float


class _Recording(Protocol):
    """The part of scenarios.recordings.recording.Recording that is used here. A system may not import that layer."""

    @property
    def prepared(self) -> dict[str, tuple[object, Traffic]]: ...


def read_traffic(config: Config, inputs: Mapping[str, object]) -> Traffic:
    """The recording keeps it for the next run with the same workload, if it has room. Raises InputMissing."""
    recording = inputs.get(config.arrivals.recording) if config.arrivals.law == "recorded" else None
    prepared = {} if recording is None else cast(_Recording, recording).prepared
    workload = config.arrivals, config.service, config.classes
    known, traffic = prepared.get(__name__, (None, None))
    if traffic is None or known != workload:
        requests = laws.recorded_requests(config, dict(inputs))
        traffic = Traffic(requests, laws.mean_demand_ns(config.service, requests))
    prepared[__name__] = workload, traffic  # the next workload usually has the same objects, which compare faster
    return traffic
