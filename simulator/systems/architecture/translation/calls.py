"""Emits a call together with the attacks on its link."""

from simulator.systems.architecture.kernel.enums import RetryMode
from simulator.systems.architecture.kernel.records import Op
from simulator.systems.architecture.translation import attacks
from simulator.systems.architecture.translation.assembler import Assembler


class CallAssembler(Assembler):
    """What caches, gateways, routes and the outbox need. It emits no steps."""

    def emit_call(
        self,
        target: str,
        endpoint: str,
        probability: float = 1.0,
        count: int = 1,
        retry: RetryMode = RetryMode.LINK_POLICY,
        operand: int = 0,
    ) -> int:
        """Append a call with the attacks on its link. Returns the operation whose `otherwise` handles a failure."""
        skip = attacks.emit_before_call(self, target, self.resolve_endpoint(target, endpoint), probability)
        call = Op(probability=probability, count=count, retry=retry, operand=operand)
        pc = attacks.emit_call_or_quorum_read(self, target, endpoint, call)
        if skip is not None:
            self.ops[skip].target = pc + 1
        return pc

    def emit_best_effort_call(self, target: str, endpoint: str, retry: RetryMode = RetryMode.NO_RETRY) -> None:
        """Append a call whose failure is ignored."""
        pc = self.emit_call(target, endpoint, 1.0, retry=retry)
        self.ops[pc].otherwise = pc + 1
