"""Emits the endpoints of read-through and look-aside caches, and the calls of the cache-aside pattern."""

from __future__ import annotations

from typing import TYPE_CHECKING

from simulator.systems.architecture.kernel.enums import Opcode, Routing
from simulator.systems.architecture.kernel.records import Op
from simulator.systems.architecture.options.diagram import CachePart
from simulator.systems.architecture.options.steps import Call
from simulator.systems.architecture.options.wiring import LOOKUP

if TYPE_CHECKING:
    from simulator.systems.architecture.translation.program import Program

FILL, INVALIDATE = "(set)", "(delete)"
"""The endpoints of a look-aside cache that only the cache-aside pattern calls. Traces hold the names."""


def emit_endpoint(program: Program, cache: CachePart, name: str) -> None:
    """Emit an endpoint of a cache."""
    program.emit_work(cache.work)
    if cache.target:
        _emit_read_through(program, cache, name)
    else:
        program.endpoint.routing = Routing.KEY
        code = {FILL: Opcode.CACHE_PUT, INVALIDATE: Opcode.CACHE_INVALIDATE}.get(name, Opcode.CACHE_GET)
        program.emit(Op(code=code, target=program.next_pc + 1, flag=True))
    program.emit(Op(code=Opcode.RETURN))


def _emit_read_through(program: Program, cache: CachePart, name: str) -> None:
    if program.wiring.writes(cache.name, name):
        program.emit_call(cache.target, name)
        if _invalidates(program, cache):
            program.emit(Op(code=Opcode.CACHE_INVALIDATE))
    else:
        lookup = program.emit(Op(code=Opcode.CACHE_GET))
        program.emit_call(cache.target, name)
        program.emit(Op(code=Opcode.CACHE_PUT))
        program.ops[lookup].target = program.next_pc


def _invalidates(program: Program, cache: CachePart) -> bool:
    return cache.forgets and program.config.faulty != "keeps_what_was_written"


def emit_cache_aside(program: Program, step: Call) -> None:
    """Emit a call step with a look-aside cache. Each repetition runs as a branch, because a task can count only one loop."""
    first = program.next_pc
    skip = program.emit(Op(code=Opcode.RANDOM_BRANCH, probability=1.0 - step.share)) if step.share < 1.0 else None
    if step.times > 1:
        program.emit_branches([lambda: _emit_access(program, step)])
    else:
        _emit_access(program, step)
    if skip is not None:
        program.ops[skip].otherwise = program.next_pc
    if step.times > 1:
        program.emit(Op(code=Opcode.REPEAT, target=first, count=step.times))


def _emit_access(program: Program, step: Call) -> None:
    """A read looks in the cache first, and fills it after a miss. A write invalidates the entry afterwards."""
    cache = program.components[step.cache]
    assert cache.kind == "cache"
    if program.wiring.writes(step.part, step.endpoint):
        _emit_call(program, step.part, step.endpoint, step.needed)
        if _invalidates(program, cache):
            _emit_call(program, cache.name, INVALIDATE, False)
        return
    _emit_call(program, cache.name, LOOKUP, step.needed and not cache.passed_over)
    exits = [program.emit(Op(code=Opcode.JUMP_IF_FOUND))]
    _emit_call(program, step.part, step.endpoint, step.needed)
    if not step.needed:  # after a failure there is no value to store
        program.emit(Op(code=Opcode.JUMP_IF_FOUND, target=program.next_pc + 2))
        exits.append(program.emit(Op(code=Opcode.JUMP)))
    _emit_call(program, cache.name, FILL, False).flag = True
    for pc in exits:
        program.ops[pc].target = program.next_pc


def _emit_call(program: Program, target: str, endpoint: str, needed: bool) -> Op:
    pc = program.emit_call(target, endpoint)
    program.ops[pc].otherwise = -1 if needed else pc + 1
    return program.ops[pc]
