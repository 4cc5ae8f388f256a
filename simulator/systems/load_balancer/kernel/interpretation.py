"""Runs the kernel in plain Python until the compiled kernel is ready, using parts/machine_code/interpretation.py."""

from collections.abc import Callable
from functools import lru_cache
from typing import Any

import numpy as np
from numpy.typing import NDArray

from simulator.parts.load import buckets, histogram
from simulator.parts.machine_code.interpretation import Program
from simulator.parts.machine_code.object_view import Mirrored, buffer, only_indexes, view
from simulator.parts.machine_code.object_view import mirrored as _mirrored
from simulator.systems.load_balancer.kernel import event_loop, server_truth
from simulator.systems.load_balancer.layout import RULES, State

HELD = ("cells", "nodes", "fronts")
"""Arrays whose records Python code keeps references to across kernel calls."""
SETTLED = tuple(name for name in RULES.names or () if RULES[name].kind == "i")
PROGRAMS = 32
"""The number of interpreted kernels that a process caches, one per set of rules."""
Rules = tuple[int, ...]


@lru_cache(PROGRAMS)
def program(rules: Rules) -> tuple[Callable[..., Any], Callable[..., Any]]:
    """event_loop.run and server_truth.note_condition, specialised for these rules."""
    made = Program(dict(zip(SETTLED, rules, strict=True)), {buckets.bucket_of.py_func: histogram.bucket_of})
    return made.twin(event_loop.run), made.twin(server_truth.note_condition.py_func)


def functions(state: Any) -> tuple[Callable[..., int], Callable[..., None]]:
    """The interpreted kernel.run and server_truth.note_condition for Mirrored states with the rules of `state`."""
    rules = state.rules[0]
    running, noting = program(tuple(int(rules[name]) for name in SETTLED))

    def run(state: Mirrored, stops: NDArray[Any], levels: NDArray[Any], victims: NDArray[Any], wake: int) -> int:
        said: int = running(state.mirror.look(state), buffer(stops), view(levels), buffer(victims), wake)
        state.mirror.rest()
        return said

    def note_condition(state: Mirrored, server: int, now_ns: int, what: int) -> None:
        noting(state.mirror.look(state), server, now_ns, what)
        state.mirror.rest()

    return run, note_condition


def mirrored(state: State, strategy: Any) -> Any:
    """Prepare `state` for the interpreted kernel. The strategy's functions run as plain Python."""
    if isinstance(state, Mirrored):
        return state
    made = _mirrored(state, HELD, ("pick", "observe", "served"))
    _give_functions(made.mirror.view, strategy, int(state.rules["tables"][0]), int(state.rules["strategy_key"][0]))
    return made


def whole(state: State) -> State:
    """Convert `state` back for the compiled kernel."""
    return State(*state) if isinstance(state, Mirrored) else state


def _give_functions(s: Any, strategy: Any, tables: int, key: int) -> None:
    """Attach the strategy's functions to the view `s`: the interpreted equivalent of strategy_calls.py."""
    given = _as_it_is if all(map(only_indexes, (strategy.pick, strategy.observe, strategy.served))) else np.asarray

    def pick(draws: int, source: int, b: int, route: int, count: int) -> int:
        servers = s.pooled if route > 0 else s.eligible[b]
        return int(strategy.pick(
            draws, s.cells[0].now, source, given(servers), count, given(s.in_flight[b]), given(s.weight[b]), given(s.truth.whole),
            given(s.table[b * tables + route]), given(s.memory[route][b].whole), given(s.shared[route][b]), given(s.params), key))

    def observe(server: int, latency_ns: int, outcome: int, b: int, route: int) -> None:
        strategy.observe(server, s.cells[0].now, latency_ns, outcome, given(s.in_flight[b]), given(s.truth.whole),
                         given(s.memory[route][b].whole), given(s.shared[route][b]), given(s.params))

    def served(server: int, sojourn_ns: int, load: int, outcome: int, route: int) -> None:
        strategy.served(server, s.cells[0].now, sojourn_ns, load, outcome, given(s.truth.whole), given(s.memory[route].whole),
                        given(s.params), key)

    for function in (pick, observe, served):
        setattr(s, function.__name__, function)


def _as_it_is(buffer: memoryview) -> memoryview:
    return buffer
