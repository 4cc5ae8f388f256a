"""Generates arrival times and service times in batches. Compiled by Numba.

All kernels that use these functions send identical requests for the same options and seed. The protocols below list the fields that their
state must have; laws.write_laws() fills in the distributions.
"""

from collections.abc import Sequence
from typing import Protocol

import numpy as np
from numpy.typing import NDArray

from simulator.engine.clock import NEVER
from simulator.parts.jit.inner import inline, plain
from simulator.parts.load import compilable, laws  # noqa: F401  (registers the distributions with Numba)
from simulator.parts.load.rate_curve import reached_at
from simulator.parts.load.workload import AHEAD


class WorkloadRules(Protocol):
    """Settings that are fixed for a run."""

    curved: int  # whether the arrival rate follows a curve
    curve_repeat: float
    curve_each: float
    arrivals_key: int  # the random stream of the arrivals
    service_key: int  # the random stream of the service times


class WorkloadCells(Protocol):
    """The kernel's scalar variables. Nominal times are arrival times at a load factor of 1."""

    now: int
    next_k: int  # the number of the next request
    arrival_law: int
    service_law: int
    factor: float  # the current load factor
    base: int  # when the factor last changed
    base_nominal: int  # the nominal time at that moment
    base_expected: float  # the curve's cumulative rate at that moment
    drawn: int  # the latest nominal time that has been sampled
    carry: float  # its rounding error


class WorkloadState(Protocol):
    """The kernel's arrays."""

    rules: Sequence[WorkloadRules]
    nominal: NDArray[np.int64]  # [AHEAD]: the nominal times of the current batch
    ahead: NDArray[np.float64]  # [2, AHEAD]: its inter-arrival times and service times
    gaps: NDArray[np.float64]  # [8]: the parameters and state of the arrival process
    demands: NDArray[np.float64]  # [4]: the parameters of the service time distribution
    curve: NDArray[np.float64]
    recorded: NDArray[np.int64]


@inline
def next_arrival(s: WorkloadState, c: WorkloadCells) -> int:
    """The arrival time of request `next_k` at the current load, or NEVER if there are no more requests."""
    if c.next_k & (AHEAD - 1) == 0:
        sample_batch(s, c)
    nominal = s.nominal[np.uint64(c.next_k & (AHEAD - 1))]
    if nominal == NEVER:
        return NEVER
    if s.rules[0].curved:
        return follow_curve(s, c, nominal)
    if c.factor == 1.0:
        return c.base + (nominal - c.base_nominal)
    return c.base + laws.whole((nominal - c.base_nominal) / c.factor)


@plain
def follow_curve(s: WorkloadState, c: WorkloadCells, nominal: int) -> int:
    """The time at which the cumulative rate of the curve reaches the nominal arrival time."""
    rules = s.rules[0]
    expected = c.base_expected + (nominal - c.base_nominal) / (c.factor * 1e9)
    time = reached_at(s.curve, rules.curve_repeat, rules.curve_each, expected)
    return max(c.now, laws.whole(time)) if time >= 0.0 else NEVER


@plain
def sample_batch(s: WorkloadState, c: WorkloadCells) -> None:
    """Sample the nominal arrival times and service times of the next batch. They depend only on the seed and the request number."""
    gaps, demands = s.ahead[0], s.ahead[1]
    if c.arrival_law == laws.POISSON:
        laws.exponentials(gaps, s.gaps[0], s.rules[0].arrivals_key, c.next_k)
    else:
        for i in range(AHEAD):
            gaps[i] = laws.gap(c.arrival_law, s.gaps, s.recorded, s.rules[0].arrivals_key, c.next_k + i)
    if c.service_law == laws.EXPONENTIAL:
        laws.exponentials(demands, s.demands[0], s.rules[0].service_key, c.next_k)
    else:
        for i in range(AHEAD):
            demands[i] = laws.demand(c.service_law, s.demands, s.recorded, s.rules[0].service_key, c.next_k + i)
    carry, drawn = c.carry, c.drawn
    for i in range(AHEAD):
        exact = gaps[i] + carry
        ns = np.floor(min(exact, laws.LONGEST) + 0.5)  # laws.whole as a float, because each iteration depends on the last
        carry = exact - ns
        drawn += int(ns)
        s.nominal[i] = drawn if gaps[i] >= 0.0 else NEVER
    c.carry, c.drawn = carry, drawn
