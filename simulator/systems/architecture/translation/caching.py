"""Emits the endpoints of read-through and look-aside caches, and the calls of the cache-aside pattern."""

from simulator.systems.architecture.kernel.enums import Opcode, Routing
from simulator.systems.architecture.kernel.records import Op
from simulator.systems.architecture.options.diagram import CachePart, Drawn
from simulator.systems.architecture.options.steps import Call
from simulator.systems.architecture.options.wiring import LOOKUP
from simulator.systems.architecture.translation import sample_tables
from simulator.systems.architecture.translation.calls import CallAssembler

FILL, INVALIDATE, UNLOCK = "(set)", "(delete)", "(refresh failed)"
"""The endpoints of a look-aside cache that only the cache-aside pattern calls. Traces hold the names."""


def internal_endpoints(component: Drawn) -> list[str]:
    """Those of a look-aside cache; other components have none."""
    if component.kind != "cache" or component.target:
        return []
    return [FILL, INVALIDATE, *([UNLOCK] if component.serves_stale else [])]


def emit_endpoint(program: CallAssembler, cache: CachePart, name: str) -> None:
    """Emit an endpoint of a cache."""
    program.emit_work(cache.work)
    if cache.target:
        _emit_read_through(program, cache, name)
    else:
        program.endpoint.routing = Routing.KEY
        code = {FILL: Opcode.CACHE_PUT, INVALIDATE: Opcode.CACHE_INVALIDATE, UNLOCK: Opcode.CACHE_INVALIDATE}.get(name, Opcode.CACHE_GET)
        program.emit(Op(code=code, target=program.next_pc + 1, flag=name != INVALIDATE))
    program.emit(Op(code=Opcode.RETURN))


def _emit_read_through(program: CallAssembler, cache: CachePart, name: str) -> None:
    if program.wiring.writes(cache.name, name):
        program.emit_call(cache.target, name)
        if _invalidates(program, cache):
            program.emit(Op(code=Opcode.CACHE_INVALIDATE))
    else:
        lookup = program.emit(Op(code=Opcode.CACHE_GET))
        program.emit_call(cache.target, name)
        program.emit(Op(code=Opcode.CACHE_PUT))
        program.ops[lookup].target = program.next_pc
        if cache.serves_stale:
            sample_tables.emit_background(program, lambda: _emit_own_refresh(program, cache, name), only_to_refresh=True)


def _emit_own_refresh(program: CallAssembler, cache: CachePart, name: str) -> None:
    fetch = program.emit_call(cache.target, name)
    program.emit(Op(code=Opcode.CACHE_PUT))
    program.emit(Op(code=Opcode.RETURN))
    program.ops[fetch].otherwise = program.emit(Op(code=Opcode.CACHE_INVALIDATE, flag=True))


def _invalidates(program: CallAssembler, cache: CachePart) -> bool:
    return cache.forgets and program.config.faulty != "keeps_what_was_written"


def emit_cache_aside(program: CallAssembler, step: Call) -> None:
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


def _emit_access(program: CallAssembler, step: Call) -> None:
    """A read looks in the cache first, and fills it after a miss. A write invalidates the entry afterwards."""
    cache = program.components[step.cache]
    assert cache.kind == "cache"
    if program.wiring.writes(step.part, step.endpoint):
        _emit_call(program, step, step.part, step.endpoint, step.needed)
        if _invalidates(program, cache):
            _emit_call(program, step, cache.name, INVALIDATE, False)
        return
    _emit_call(program, step, cache.name, LOOKUP, step.needed and not cache.passed_over)
    exits = [program.emit(Op(code=Opcode.JUMP_IF_FOUND))]
    _emit_call(program, step, step.part, step.endpoint, step.needed)
    if not step.needed:  # after a failure there is no value to store
        program.emit(Op(code=Opcode.JUMP_IF_FOUND, target=program.next_pc + 2))
        exits.append(program.emit(Op(code=Opcode.JUMP)))
    _emit_call(program, step, cache.name, FILL, False).flag = True
    for pc in exits:
        program.ops[pc].target = program.next_pc
    if cache.serves_stale:
        sample_tables.emit_background(program, lambda: _emit_refresh(program, step), only_to_refresh=True)


def _emit_refresh(program: CallAssembler, step: Call) -> None:
    fetch = _emit_call(program, step, step.part, step.endpoint, True)
    fill = _emit_call(program, step, step.cache, FILL, True)
    program.emit(Op(code=Opcode.RETURN))
    fill.flag, fetch.otherwise, fill.otherwise = True, program.next_pc, program.next_pc
    _emit_call(program, step, step.cache, UNLOCK, False)


def _emit_call(program: CallAssembler, step: Call, target: str, endpoint: str, needed: bool) -> Op:
    """A call that is part of `step`, and so is made only in the samples that make that."""
    pc = program.emit_call(target, endpoint)
    sample_tables.add_counts(program, program.ops[pc], step)
    program.ops[pc].otherwise = -1 if needed else pc + 1
    return program.ops[pc]
