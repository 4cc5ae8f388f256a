"""Lays out the samples of empirical.py for the kernel (kernel/samples.py), and emits calls that nobody waits for."""

from __future__ import annotations

from collections.abc import Callable, Container, Iterable
from itertools import accumulate
from typing import TYPE_CHECKING

import numpy as np

from simulator.engine.chance import key
from simulator.engine.clock import MS
from simulator.parts.jit.tables import Ints, Table
from simulator.parts.sums import plain_sum
from simulator.systems.architecture.kernel.enums import Opcode, ThreadUse
from simulator.systems.architecture.kernel.records import Op, RequestType
from simulator.systems.architecture.options.diagram import Ask, Drawn
from simulator.systems.architecture.options.empirical import Empirical, numbers
from simulator.systems.architecture.options.steps import Call, Step

if TYPE_CHECKING:
    from simulator.systems.architecture.translation.program import Program

BACKGROUND = "(async call)"
"""The internal endpoint whose tasks make a component's asynchronous calls."""


def add_times(program: Program, op: Op, time: Empirical) -> None:
    """Give a WORK or SLEEP its duration in ns for each sample."""
    times = numbers(time.samples)
    scale = time.mean_ms * MS * len(times) / plain_sum(times)
    _add(program, op, [sample * scale for sample in times], len(times))


def add_counts(program: Program, op: Op, call: Call) -> None:
    """Give a CALL the callee's first sample for each of the caller's samples, followed by the end of the last range."""
    if counts := numbers(call.counts):
        _add(program, op, accumulate(counts, initial=float(call.first_sample)), len(counts))


def _add(program: Program, op: Op, values: Iterable[float], count: int) -> None:
    op.samples, op.sample_count = len(program.samples), count
    program.samples += values
    program.endpoint.sample_count = max(program.endpoint.sample_count, count)


def decks(program: Program, request_types: Table[RequestType]) -> Ints:
    """The samples of all request types, one range after another. Enters each range in `request_types`."""
    found: list[int] = []
    asks = [(client.name, ask) for client in program.config.clients for ask in client.asks or [Ask()]]
    for number, (client, ask) in enumerate(asks):
        if ask.samples:
            request_types["deck"][number], request_types["deck_size"][number] = len(found), ask.samples
            request_types["deck_key"][number] = key(program.seed, f"samples/{client}/{number}")
            found += range(ask.first_sample, ask.first_sample + ask.samples)
    return np.array([*found, 0], np.int64)


def background_endpoints(component: Drawn, parts: Iterable[Drawn] = ()) -> list[str]:
    """[BACKGROUND] if the component makes an asynchronous call, or refreshes the stale entries of a cache among `parts`."""
    programs = [endpoint.steps for endpoint in component.endpoints] if component.kind == "service" else []
    programs += [component.steps] if component.kind == "function" else []
    stale = {part.name: part for part in parts if part.kind == "cache" and part.serves_stale}
    refreshes = (component.name in stale and stale[component.name].target) or any(_uses_cache(steps, stale) for steps in programs)
    return [BACKGROUND] if refreshes or any(map(has_async_call, programs)) else []


def _uses_cache(steps: Iterable[Step], names: Container[str]) -> bool:
    return any(
        any(_uses_cache(branch, names) for branch in step.branches) if step.do == "together" else step.do == "call" and step.cache in names
        for step in steps
    )


def has_async_call(steps: Iterable[Step]) -> bool:
    """Whether any of the steps, or of their branches, is a call that the caller does not wait for."""
    return any(any(map(has_async_call, step.branches)) if step.do == "together" else step.do == "call" and not step.wait for step in steps)


def emit_async_call(program: Program, call: Call) -> None:
    """A background task that makes the call."""
    emit_background(program, lambda: program.emit_steps([call.model_copy(update={"wait": True, "needed": False})]))


def emit_background(program: Program, emit_task: Callable[[], None], only_to_refresh: bool = False) -> None:
    """A SPAWN of a task, a JUMP over that task's operations, and then those operations."""
    background = program.current[0], BACKGROUND
    program.endpoints[background].thread_use = ThreadUse.NONE
    endpoint = program.endpoint_id(*background)
    program.emit(Op(code=Opcode.SPAWN, endpoint=endpoint, flag=True, target=program.next_pc + 2, operand=int(only_to_refresh)))
    jump = program.emit(Op(code=Opcode.JUMP))
    emit_task()
    program.emit(Op(code=Opcode.RETURN))
    program.ops[jump].target = program.next_pc
