"""Adapters from the kernel's calls, such as `s.pick(...)`, to the arguments of a strategy's functions. Compiled by Numba."""

from collections.abc import Callable
from typing import Any

import numpy as np


def pick(function: Callable[..., Any]) -> Callable[..., Any]:
    """Adapt a strategy's `pick` to the kernel's call."""

    def call(s, draws, source, b, route, count):  # type: ignore[no-untyped-def]
        c, rules, balancer, way = s.cells[0], s.rules[0], np.uint64(b), np.uint64(route)
        servers = s.pooled if route > 0 else s.eligible[balancer]
        return function(draws, c.now, source, servers, count, s.in_flight[balancer], s.weight[balancer], s.truth,
                        s.table[np.uint64(b * rules.tables + route)], s.memory[way, balancer], s.shared[way, balancer], s.params,
                        rules.strategy_key)

    return call


def observe(function: Callable[..., Any]) -> Callable[..., Any]:
    """Adapt a strategy's `observe` to the kernel's call."""

    def call(s, server, latency_ns, outcome, b, route):  # type: ignore[no-untyped-def]
        balancer, way = np.uint64(b), np.uint64(route)
        function(server, s.cells[0].now, latency_ns, outcome, s.in_flight[balancer], s.truth, s.memory[way, balancer],
                 s.shared[way, balancer], s.params)

    return call


def served(function: Callable[..., Any]) -> Callable[..., Any]:
    """Adapt a strategy's `served` to the kernel's call."""

    def call(s, server, sojourn_ns, load, outcome, route):  # type: ignore[no-untyped-def]
        function(server, s.cells[0].now, sojourn_ns, load, outcome, s.truth, s.memory[np.uint64(route)], s.params, s.rules[0].strategy_key)

    return call


CALLS = {"pick": pick, "observe": observe, "served": served}


def called(function: Callable[..., Any], name: str) -> Any:
    """The adapter for `function` that the kernel calls as `s.<name>(...)`."""
    call: Any = CALLS[name](function)
    call.__qualname__ = f"{function.__module__}.{name}"  # otherwise the adapters of all strategies would share a name
    return call
