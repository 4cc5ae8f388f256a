"""Runs the kernel in plain Python, using parts/jit/interpretation.py."""

from collections.abc import Callable
from functools import lru_cache
from typing import Any

import numpy as np
from numpy.typing import NDArray

from simulator.parts.balancing.strategies import Strategy
from simulator.parts.jit.interpretation import Program
from simulator.parts.jit.object_view import Mirrored, buffer, only_indexes, view
from simulator.parts.jit.object_view import mirrored as _mirrored
from simulator.parts.load import buckets, histogram
from simulator.systems.load_balancer.kernel import event_loop, sampling, server_truth
from simulator.systems.load_balancer.layout import RULES, State

HELD = ("cells", "nodes", "fronts")
"""Arrays whose records Python code keeps references to across kernel calls."""
CONSTANT_RULES = tuple(name for name in RULES.names or () if RULES[name].kind == "i")
CACHED_PROGRAMS = 32
"""The number of interpreted kernels that a process caches, one per set of rules."""
Rules = tuple[int, ...]
Integers = NDArray[np.int64]
InterpretedRun = Callable[[object, memoryview, object, memoryview, int], int]
InterpretedNote = Callable[[object, int, int, int], None]
InterpretedSample = Callable[[object, memoryview], None]
Run = Callable[[Mirrored, Integers, Integers, Integers, int], int]
NoteCondition = Callable[[Mirrored, int, int, int], None]
NoteSample = Callable[[Mirrored, Integers], None]


@lru_cache(CACHED_PROGRAMS)
def program(rules: Rules) -> tuple[InterpretedRun, InterpretedNote, InterpretedSample]:
    """event_loop.run, server_truth.note_condition and sampling.note_sample, specialised for these rules."""
    specialised = Program(dict(zip(CONSTANT_RULES, rules, strict=True)), {buckets.bucket_of.py_func: histogram.bucket_of})
    translate = specialised.translated
    return translate(event_loop.run), translate(server_truth.note_condition.py_func), translate(sampling.note_sample.py_func)


def functions(state: State) -> tuple[Run, NoteCondition, NoteSample]:
    """The functions of `program` for Mirrored states with the rules of `state`."""
    rules = state.rules[0]
    run_loop, note, sample = program(tuple(int(rules[name]) for name in CONSTANT_RULES))

    def run(state: Mirrored, stops: Integers, levels: Integers, victims: Integers, wake: int) -> int:
        status = run_loop(state.mirror.before_call(state), buffer(stops), view(levels), buffer(victims), wake)
        state.mirror.after_call()
        return status

    def note_condition(state: Mirrored, server: int, now_ns: int, what: int) -> None:
        note(state.mirror.before_call(state), server, now_ns, what)
        state.mirror.after_call()

    def note_sample(state: Mirrored, row: Integers) -> None:
        sample(state.mirror.before_call(state), buffer(row))
        state.mirror.after_call()

    return run, note_condition, note_sample


def mirrored(state: State, strategy: Strategy) -> Mirrored:
    """Prepare `state` for the interpreted kernel. The strategy's functions run as plain Python."""
    if isinstance(state, Mirrored):
        return state
    result = _mirrored(state, HELD, ("pick", "observe", "served"), {"heap": "on_the_way", "messages": "travelling"})
    _attach_strategy(result.mirror.view, strategy, *(int(state.rules[name][0]) for name in ("tables", "narrows", "strategy_key")))
    return result


def whole(state: State) -> State:
    """Convert `state` back for the compiled kernel."""
    return State(*state) if isinstance(state, Mirrored) else state


def _attach_strategy(s: Any, strategy: Strategy, tables: int, narrows: int, key: int) -> None:
    """Attach the strategy's functions to the view `s`: the interpreted equivalent of strategy_calls.py."""
    convert = _identity if all(map(only_indexes, (strategy.pick, strategy.observe, strategy.served))) else np.asarray

    def pick(draws: int, source: int, b: int, route: int, count: int) -> int:
        servers = s.candidates[b] if narrows else s.pooled if route > 0 else s.eligible[b]
        return int(
            strategy.pick(
                draws,
                s.cells[0].now,
                source,
                convert(servers),
                count,
                convert(s.in_flight[b]),
                convert(s.weight[b]),
                convert(s.truth.whole),
                convert(s.table[b * tables + route]),
                convert(s.memory[route][b].whole),
                convert(s.shared[route][b]),
                convert(s.params),
                key,
            )
        )

    def observe(server: int, latency_ns: int, outcome: int, b: int, route: int) -> None:
        strategy.observe(
            server,
            s.cells[0].now,
            latency_ns,
            outcome,
            convert(s.in_flight[b]),
            convert(s.truth.whole),
            convert(s.memory[route][b].whole),
            convert(s.shared[route][b]),
            convert(s.params),
        )

    def served(server: int, sojourn_ns: int, load: int, outcome: int, route: int) -> None:
        strategy.served(
            server,
            s.cells[0].now,
            sojourn_ns,
            load,
            outcome,
            convert(s.truth.whole),
            convert(s.memory[route].whole),
            convert(s.params),
            key,
        )

    for function in (pick, observe, served):
        setattr(s, function.__name__, function)


def _identity(buffer: memoryview) -> memoryview:
    return buffer
