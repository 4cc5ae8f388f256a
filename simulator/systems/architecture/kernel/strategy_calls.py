"""Adapters from the kernel's `s.pick(...)`, `s.observe(...)` and `s.served(...)` to the functions of a link's strategy.

A strategy sees only the instances of the link's target, numbered from 0, so it behaves as it does in the load balancer system.
parts/balancing/strategies documents the arguments.
"""

from collections.abc import Callable
from types import FunctionType

from simulator.parts.balancing import outcomes
from simulator.parts.jit.inner import make_jitable, python_function
from simulator.parts.jit.tables import Floats, Ints
from simulator.systems.architecture.kernel.enums import Outcome
from simulator.systems.architecture.kernel.layout import State

Pick = Callable[[int, int, int, Ints, int, Ints, Floats, Floats, Ints, Floats, Floats, Floats, int], int]
Observe = Callable[[int, int, int, int, Ints, Floats, Floats, Floats, Floats], None]
Served = Callable[[int, int, int, int, int, Floats, Floats, Floats, int], None]


def strategy_outcome(outcome: int) -> int:
    """An Outcome in the codes that strategies know. Every failure but a crash counts as a refusal."""
    if outcome == Outcome.OK:
        return outcomes.OK
    return outcomes.CRASHED if outcome == Outcome.CRASHED else outcomes.REFUSED


make_jitable(strategy_outcome, forceinline=True)


def adapt_pick(pick: Pick) -> Callable[[State, int, int, int, int], int]:
    """Wrap a strategy's `pick` for the kernel."""

    def call(s: State, draw: int, link_id: int, source: int, count: int) -> int:
        link = s.links[link_id]
        first = s.components[link.target].first_node
        return first + pick(
            draw,
            s.cells[0].now,
            source,
            s.eligible[link.target],
            count,
            s.in_flight[link_id][first:],
            s.weight[first:],
            s.truth[link.truth_layer][first:],
            s.table[link_id][: link.table_size],
            s.memory[link_id][first:],
            s.shared[link_id],
            s.params[link_id],
            link.pick_key,
        )

    return call


def adapt_observe(observe: Observe) -> Callable[[State, int, int, int, int], None]:
    """Wrap a strategy's `observe` for the kernel."""

    def call(s: State, node_id: int, link_id: int, latency_ns: int, outcome: int) -> None:
        link = s.links[link_id]
        first = s.components[link.target].first_node
        observe(
            node_id - first,
            s.cells[0].now,
            latency_ns,
            strategy_outcome(outcome),
            s.in_flight[link_id][first:],
            s.truth[link.truth_layer][first:],
            s.memory[link_id][first:],
            s.shared[link_id],
            s.params[link_id],
        )

    return call


def adapt_served(served: Served) -> Callable[[State, int, int, int, int, int], None]:
    """Wrap a strategy's `served` for the kernel."""

    def call(s: State, node_id: int, link_id: int, sojourn_ns: int, load: int, outcome: int) -> None:
        link = s.links[link_id]
        first = s.components[link.target].first_node
        served(
            node_id - first,
            s.cells[0].now,
            sojourn_ns,
            load,
            strategy_outcome(outcome),
            s.truth[link.truth_layer][first:],
            s.memory[link_id : link_id + 1, first:],
            s.params[link_id],
            link.pick_key,
        )

    return call


ADAPTERS: dict[str, Callable[[FunctionType], object]] = {"pick": adapt_pick, "observe": adapt_observe, "served": adapt_served}


def adapt(function: Callable[..., object], name: str) -> FunctionType:
    """Wrap the strategy's function of that name for the kernel."""
    return python_function(ADAPTERS[name](python_function(function)))
