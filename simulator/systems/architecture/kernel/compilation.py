"""Compiles the kernel and the strategies of its links with Numba, or loads them from the disk cache."""

from numba import types

from simulator.parts.balancing import slots
from simulator.parts.balancing.compiled_strategies import USED, Calls, places, units
from simulator.parts.balancing.strategies import Strategy
from simulator.parts.jit import inner, priority_queues
from simulator.parts.jit.address_table import taking_state
from simulator.parts.jit.compilation import Unit, are_available, are_cached, entry_point
from simulator.parts.jit.state_view import Called, StateView
from simulator.parts.load import buckets, compilable, laws, rate_curve, workload
from simulator.systems.architecture.kernel import (
    admission,
    autoscaler,
    available_environments,
    branching,
    breakers,
    caches,
    call_log,
    calls,
    clients,
    connection_pools,
    connections,
    counters,
    databases,
    draws,
    enums,
    environments,
    events,
    faults,
    function_timeouts,
    gateways,
    instance_load,
    instances,
    keep_alive_policy,
    layout,
    loop,
    network,
    operations,
    rate_limits,
    redelivery,
    samples,
    side_effects,
    strategy_calls,
    threats,
    timeouts,
)
from simulator.systems.architecture.kernel.layout import RunKernel, State

STRATEGY_FUNCTIONS = {
    "pick": Called(types.int64, 4, owner=1),
    "observe": Called(types.void, 4, owner=1),
    "served": Called(types.void, 5, owner=1),
}
"""The functions of layout.View. Each link has its own, selected by the second argument."""
STRATEGY_CALLS = Calls(strategy_calls.adapt, (enums, layout, strategy_calls))
KERNEL = (
    *USED,
    *STRATEGY_CALLS.modules,
    buckets,
    compilable,
    laws,
    inner,
    priority_queues,
    rate_curve,
    slots,
    workload,
    admission,
    autoscaler,
    available_environments,
    caches,
    call_log,
    calls,
    clients,
    connection_pools,
    connections,
    counters,
    databases,
    draws,
    environments,
    events,
    faults,
    function_timeouts,
    gateways,
    instance_load,
    instances,
    keep_alive_policy,
    loop,
    network,
    operations,
    branching,
    breakers,
    rate_limits,
    redelivery,
    samples,
    side_effects,
    threats,
    timeouts,
)
"""The modules whose code and constants are part of the cache key. Record layouts enter it through the StateView."""


def compiled_run(state: State, strategies: list[Strategy]) -> RunKernel | None:
    """The compiled `loop.run` for links with these strategies, or None while another process is still compiling it."""
    view = _view(state)
    kernel = _event_loop(view)
    if not are_available([kernel, *[unit for strategy in strategies for unit in units(strategy, view, STRATEGY_CALLS)]]):
        return None
    entry, functions = entry_point(kernel), sum((places(strategy, view, STRATEGY_CALLS) for strategy in strategies), ())
    return taking_state(entry, state, functions)


def has_event_loop(state: State) -> bool:
    """Whether `loop.run` has been compiled. A strategy then takes only a second."""
    return are_cached([_event_loop(_view(state))])


def _event_loop(view: StateView) -> Unit:
    return Unit(loop.run, types.int64(view, types.int64, types.int64, types.int64, types.float64), KERNEL)


_views: list[StateView] = []


def _view(state: State) -> StateView:
    """The Numba type of a State, which is the same for all."""
    if not _views:
        _views.append(StateView(state, STRATEGY_FUNCTIONS, direct_records=True))
    return _views[0]
