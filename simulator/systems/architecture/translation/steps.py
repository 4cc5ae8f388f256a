"""Emits the steps of a service or a function, and the handlers of their failures."""

from collections.abc import Sequence
from functools import partial
from typing import NamedTuple

from simulator.systems.architecture.config import Config
from simulator.systems.architecture.kernel.enums import Opcode, RetryMode
from simulator.systems.architecture.kernel.records import Op
from simulator.systems.architecture.options.steps import Call, Saga, Step
from simulator.systems.architecture.translation import caching, outbox, sample_tables
from simulator.systems.architecture.translation.calls import CallAssembler
from simulator.systems.architecture.translation.transactions import with_transactions


class PendingSaga(NamedTuple):
    """A saga whose compensation has yet to be emitted."""

    saga: Saga
    calls: list[int]  # the pc of each step
    effect: int  # the side effect that tracks the saga itself


class StepAssembler(CallAssembler):
    """An endpoint's main path has to be contiguous, so the handlers of its steps are kept pending until it has ended."""

    def __init__(self, config: Config, seed: int) -> None:
        super().__init__(config, seed)
        self._pending_sagas: list[PendingSaga] = []
        self._pending_bypasses: list[tuple[int, Call]] = []

    def emit_steps(self, steps: Sequence[Step]) -> None:
        """Append the steps of a service or a function. `emit_return_and_handlers` has to follow."""
        for step in with_transactions(self, steps):
            if step.do == "work":
                self.emit_work(step.time)
            elif step.do == "pause":
                self.emit_timed(Op(code=Opcode.SLEEP), step.time)
            elif step.do == "call" and not step.wait:
                emit_async_call(self, step)
            elif step.do == "call" and step.cache:
                caching.emit_cache_aside(self, step)
            elif step.do == "call":
                pc = self.emit_call(step.part, step.endpoint, step.share, step.times)
                self.ops[pc].otherwise = -1 if step.needed else pc + 1
                sample_tables.add_counts(self, self.ops[pc], step)
                self._pending_bypasses.append((pc, step))
            elif step.do == "together":
                self.emit_branches([partial(self.emit_steps, branch) for branch in step.branches])
            elif step.do == "publish":
                outbox.emit_write_and_publish(self, step)
            else:
                self._emit_saga(step)

    def emit_return_and_handlers(self) -> None:
        """End the main path of an endpoint, and append the failure handlers of its steps behind it."""
        self.emit(Op(code=Opcode.RETURN))
        for saga in self._pending_sagas:
            self._emit_compensation(saga)
        stream = self._stream
        for pc, step in self._pending_bypasses:
            self._emit_bypass(pc, step)
        self._stream, self._pending_sagas, self._pending_bypasses = stream, [], []

    def _emit_bypass(self, first_call: int, step: Call) -> None:
        """Call the component behind a cache that is down. Its random streams are numbered apart, so that all others stay the same."""
        pc, target = first_call, self.components[step.part]
        while target.kind == "cache" and target.passed_over and target.target:
            self.ops[pc].bypass, self._stream = self.next_pc, -self.next_pc
            target = self.components[target.target]
            pc = self.emit_call(target.name, step.endpoint, count=step.times)
            self.ops[pc].otherwise = -1 if step.needed else pc + 1
            # It asks for what the cache would have fetched, so it must not get a second chance of a hit further on.
            self.ops[pc].position, self.ops[pc].salt = self.ops[first_call].position, self.ops[first_call].salt
            self.emit(Op(code=Opcode.JUMP, target=first_call + 1))

    def _emit_saga(self, saga: Saga) -> None:
        """A saga is tracked like a side effect, so that a retry of the request gets the result of the first execution."""
        effect = self.effect_id(f"saga {self.next_pc}")
        begin = self.emit(Op(code=Opcode.BEGIN_SAGA, operand=effect))
        calls = [self.emit_call(step.part, step.endpoint) for step in saga.steps]
        self.emit(Op(code=Opcode.END_SAGA, operand=effect, flag=True))
        self.ops[begin].otherwise = self.next_pc
        self._pending_sagas.append(PendingSaga(saga, calls, effect))

    def _emit_compensation(self, pending: PendingSaga) -> None:
        """Compensate in reverse order, starting with the step that failed: it may have taken effect anyway."""
        retry = RetryMode.NO_RETRY if self.config.faulty == "undoes_once" else RetryMode.RETRY_FOREVER
        for step, pc in reversed(list(zip(pending.saga.steps, pending.calls, strict=True))):
            self.ops[pc].otherwise = self.next_pc
            if step.undo:
                self.emit_best_effort_call(step.part, step.undo, retry)
        self.emit(Op(code=Opcode.END_SAGA, operand=pending.effect))
        self.emit(Op(code=Opcode.FAIL))


def emit_async_call(program: StepAssembler, call: Call) -> None:
    """A background task that makes the call."""
    sample_tables.emit_background(program, lambda: program.emit_steps([call.model_copy(update={"wait": True, "needed": False})]))
