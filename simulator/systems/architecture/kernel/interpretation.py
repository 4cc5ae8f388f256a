"""Runs the kernel in plain Python. parts/jit/interpretation.py translates its functions."""

from collections.abc import Sequence
from functools import cache
from types import SimpleNamespace
from typing import Protocol, cast

import numpy as np

from simulator.parts.balancing.strategies import Strategy
from simulator.parts.jit import object_view
from simulator.parts.jit.interpretation import Function, Program
from simulator.parts.load import buckets, histogram
from simulator.systems.architecture.kernel import events, loop
from simulator.systems.architecture.kernel.layout import RunKernel, State
from simulator.systems.architecture.kernel.records import Task
from simulator.systems.architecture.kernel.strategy_calls import ADAPTERS, adapt

HELD = ("cells",)
"""Python code keeps references to records of these arrays across kernel calls."""
ADAPTER_RECORDS = ("cells", "links", "components")
"""The adapters of strategy_calls.py read these through their views."""
ADAPTER_ARRAYS = ("eligible", "in_flight", "weight", "truth", "table", "memory", "shared", "params")
"""They slice these for a strategy, so they need the NumPy arrays."""
_TASK_CODEC = object_view.codec_of(Task.dtype)


def interpreted(state: State, strategies: list[Strategy]) -> tuple[State, RunKernel]:
    """`state` as a Mirrored State, and the interpreted `loop.run` for it and for links with these strategies."""
    mirrored, adapter_state = object_view.mirrored(state, HELD, ADAPTERS, {"heap": "heap_size"}), SimpleNamespace()
    for name in ADAPTERS:
        by_link = [adapt(_with_buffers(getattr(strategy, name)), name) for strategy in strategies]
        setattr(mirrored.mirror.view, name, _dispatch_by_link(by_link, adapter_state))

    def run(state: State, until_ns: int, command: int, target: int, factor: float) -> int:
        assert isinstance(state, object_view.Mirrored)
        s = state.mirror.before_call(state)
        vars(adapter_state).update({name: getattr(s, name) for name in ADAPTER_RECORDS})
        vars(adapter_state).update({name: getattr(state, name) for name in ADAPTER_ARRAYS})
        for pool_id in range(len(s.pools)):
            if not s.available[pool_id].loaded:
                s.available[pool_id].load(s.pools[pool_id].heap_size)
        status = _translated_loop()(s, until_ns, command, target, factor)
        state.mirror.after_call()
        return status

    return cast(State, mirrored), run


def _dispatch_by_link(adapters: Sequence[Function], adapter_state: SimpleNamespace) -> Function:
    return lambda first, link_id, *others: adapters[link_id](adapter_state, first, link_id, *others)


def _with_buffers(function: Function) -> Function:
    """Pass buffers in place of arrays where possible. They yield Python integers, which do not overflow in a draw as NumPy's do."""
    if not object_view.only_indexes(function):
        return function
    return lambda *arguments: function(*[object_view.buffer(value) if isinstance(value, np.ndarray) else value for value in arguments])


@cache
def _translated_loop() -> RunKernel:
    replaced: dict[Function, Function] = {
        buckets.bucket_of.py_func: histogram.bucket_of,
        events.copy_task.py_func: _copy_task,
    }
    return Program({}, replaced).translated(loop.run)


class _ObjectView(Protocol):
    tasks: object_view.Records


def _copy_task(s: _ObjectView, row: int, into: int) -> None:
    s.tasks[into] = _TASK_CODEC.to_object(_TASK_CODEC.to_values(s.tasks[row]))
