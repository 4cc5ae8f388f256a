"""Adapters from the kernel's calls, such as `s.pick(...)`, to the arguments of a strategy's functions. Compiled by Numba."""

from collections.abc import Callable, Sequence
from types import FunctionType
from typing import Any, Protocol, cast

import numpy as np

from simulator.parts.jit.tables import Floats, Ints
from simulator.systems.load_balancer.kernel.state_types import Cells, Rules

# parts/balancing/strategies/__init__.py documents the arguments.
Pick = Callable[[int, int, int, Ints, int, Ints, Floats, Floats, Ints, Floats, Floats, Floats, int], int]
Observe = Callable[[int, int, int, int, Ints, Floats, Floats, Floats, Floats], None]
Served = Callable[[int, int, int, int, int, Floats, Floats, Floats, int], None]


class StrategyState(Protocol):
    """The fields of layout.State that strategies receive, as compiled code sees them."""

    cells: Sequence[Cells]
    rules: Sequence[Rules]
    pooled: Ints
    candidates: Ints
    eligible: Ints
    in_flight: Ints
    table: Ints
    weight: Floats
    truth: Floats
    memory: Floats
    shared: Floats
    params: Floats


def pick(function: Pick) -> Callable[[StrategyState, int, int, int, int, int], int]:
    """Adapt a strategy's `pick` to the kernel's call."""

    def call(s: StrategyState, draws: int, source: int, b: int, route: int, count: int) -> int:
        c, rules = s.cells[0], s.rules[0]
        balancer, group = np.uint64(b), np.uint64(route)
        servers = s.candidates[balancer] if rules.narrows else s.pooled if route > 0 else s.eligible[balancer]
        return function(
            draws,
            c.now,
            source,
            servers,
            count,
            s.in_flight[balancer],
            s.weight[balancer],
            s.truth,
            s.table[np.uint64(b * rules.tables + route)],
            s.memory[group, balancer],
            s.shared[group, balancer],
            s.params,
            rules.strategy_key,
        )

    return call


def observe(function: Observe) -> Callable[[StrategyState, int, int, int, int, int], None]:
    """Adapt a strategy's `observe` to the kernel's call."""

    def call(s: StrategyState, server: int, latency_ns: int, outcome: int, b: int, route: int) -> None:
        balancer, group = np.uint64(b), np.uint64(route)
        function(
            server,
            s.cells[0].now,
            latency_ns,
            outcome,
            s.in_flight[balancer],
            s.truth,
            s.memory[group, balancer],
            s.shared[group, balancer],
            s.params,
        )

    return call


def served(function: Served) -> Callable[[StrategyState, int, int, int, int, int], None]:
    """Adapt a strategy's `served` to the kernel's call."""

    def call(s: StrategyState, server: int, sojourn_ns: int, load: int, outcome: int, route: int) -> None:
        function(server, s.cells[0].now, sojourn_ns, load, outcome, s.truth, s.memory[np.uint64(route)], s.params, s.rules[0].strategy_key)

    return call


CALLS: dict[str, Callable[[Any], object]] = {"pick": pick, "observe": observe, "served": served}


def called(function: Pick | Observe | Served, name: str) -> FunctionType:
    """The adapter for `function` that the kernel calls as `s.<name>(...)`."""
    call = cast(FunctionType, CALLS[name](function))
    call.__qualname__ = f"{function.__module__}.{name}"  # otherwise the adapters of all strategies would share a name
    return call
