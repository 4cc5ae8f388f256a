"""Lays out the samples of empirical.py for the kernel (kernel/samples.py), and emits tasks that nobody waits for."""

from collections.abc import Callable, Iterable
from itertools import accumulate

import numpy as np

from simulator.engine.chance import key
from simulator.parts.jit.tables import Ints, Table
from simulator.systems.architecture.kernel.client_records import RequestType
from simulator.systems.architecture.kernel.enums import Opcode, ThreadUse
from simulator.systems.architecture.kernel.records import Op
from simulator.systems.architecture.options.diagram import Ask, Drawn
from simulator.systems.architecture.options.empirical import numbers
from simulator.systems.architecture.options.steps import Call
from simulator.systems.architecture.options.wiring import call_steps
from simulator.systems.architecture.translation.assembler import Assembler, add_samples

BACKGROUND = "(async call)"
"""The internal endpoint whose tasks make a component's asynchronous calls."""


def add_counts(program: Assembler, op: Op, call: Call) -> None:
    """Give a CALL the callee's first sample for each of the caller's samples, followed by the end of the last range."""
    if counts := numbers(call.counts):
        add_samples(program, op, accumulate(counts, initial=float(call.first_sample)), len(counts))


def decks(program: Assembler, request_types: Table[RequestType]) -> Ints:
    """The samples of all request types, one range after another. Enters each range in `request_types`."""
    found: list[int] = []
    asks = [(client.name, ask) for client in program.config.clients for ask in client.asks or [Ask()]]
    for number, (client, ask) in enumerate(asks):
        if ask.samples:
            request_types["deck"][number], request_types["deck_size"][number] = len(found), ask.samples
            request_types["deck_key"][number] = key(program.seed, f"samples/{client}/{number}")
            found += range(ask.first_sample, ask.first_sample + ask.samples)
    return np.array([*found, 0], np.int64)


def background_endpoints(component: Drawn, parts: Iterable[Drawn]) -> list[str]:
    """[BACKGROUND] if the component makes an asynchronous call, or refreshes the stale entries of a cache among `parts`."""
    stale = {part.name: part for part in parts if part.kind == "cache" and part.serves_stale}
    made = call_steps(component)
    refreshes = (component.name in stale and stale[component.name].target) or any(call.cache in stale for call in made)
    return [BACKGROUND] if refreshes or not all(call.wait for call in made) else []


def emit_background(program: Assembler, emit_task: Callable[[], None], only_to_refresh: bool = False) -> None:
    """A SPAWN of a task, a JUMP over that task's operations, and then those operations."""
    background = program.current[0], BACKGROUND
    program.endpoints[background].thread_use = ThreadUse.NONE
    endpoint = program.endpoint_id(*background)
    program.emit(Op(code=Opcode.SPAWN, endpoint=endpoint, flag=True, target=program.next_pc + 2, operand=int(only_to_refresh)))
    jump = program.emit(Op(code=Opcode.JUMP))
    emit_task()
    program.emit(Op(code=Opcode.RETURN))
    program.ops[jump].target = program.next_pc
