"""The arrays in which the kernel logs finished calls."""

from typing import TypedDict

import numpy as np
from numpy.typing import NDArray

from simulator.parts.jit.tables import Ints
from simulator.systems.architecture.kernel.layout import ExtractColumn, LogColumn, State


class LogArrays(TypedDict):
    """Fields of the State."""

    call_checksums: NDArray[np.uint64]
    call_log: Ints
    log_extract: Ints
    latency_keys: Ints
    request_latencies: Ints


def log_arrays(calls: int) -> LogArrays:
    """With room for so many calls. A request has two latency keys."""
    return LogArrays(
        call_checksums=np.zeros(calls, np.uint64),
        call_log=np.zeros((calls, len(LogColumn)), np.int64),
        log_extract=np.zeros((len(ExtractColumn), calls), np.int64),
        latency_keys=np.zeros(2 * calls, np.int64),
        request_latencies=np.zeros(calls, np.int64),
    )


def with_longer_log(state: State, calls: int) -> State:
    """The state with room for so many more calls."""
    return state._replace(
        call_checksums=np.pad(state.call_checksums, (0, calls)),
        call_log=np.pad(state.call_log, ((0, calls), (0, 0))),
        log_extract=np.pad(state.log_extract, ((0, 0), (0, calls))),
        latency_keys=np.pad(state.latency_keys, (0, 2 * calls)),
        request_latencies=np.pad(state.request_latencies, (0, calls)),
    )
