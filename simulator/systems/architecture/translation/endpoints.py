"""Builds the kernel's table of endpoints."""

from collections.abc import Sequence

from simulator.engine.clock import S
from simulator.parts.jit.tables import Table, table_of
from simulator.parts.sums import plain_sum
from simulator.systems.architecture.estimates.call_graph import mean_s
from simulator.systems.architecture.kernel.enums import Opcode, RetryMode
from simulator.systems.architecture.kernel.records import Endpoint
from simulator.systems.architecture.options.diagram import Drawn
from simulator.systems.architecture.options.steps import Step
from simulator.systems.architecture.translation.program import Program


def endpoint_table(program: Program, logs_calls: bool) -> Table[Endpoint]:
    """The program's endpoints, with the fields that only the call log needs if the run keeps one."""
    endpoints = table_of(Endpoint, program.endpoints.values())
    if logs_calls:
        endpoints["cpu_ns"] = [S * _cpu_s(program.components[part], name) for part, name in program.endpoints]
        endpoints["has_deadline"][[op.endpoint for op in program.ops if op.code == Opcode.CALL and op.retry != RetryMode.LINK_POLICY]] = 0
    return endpoints


def _cpu_s(part: Drawn, endpoint: str) -> float:
    """The configured mean CPU time of a call; 0 if it is not known."""
    if part.kind == "service":
        return plain_sum(_work_s(own.steps) for own in part.endpoints if own.name == endpoint)
    if part.kind == "store":
        return mean_s(part.read if endpoint == "read" else part.write)
    return 0.0 if part.kind == "clients" or part.kind == "function" else mean_s(part.work)


def _work_s(steps: Sequence[Step]) -> float:
    return plain_sum(
        mean_s(step.time) if step.do == "work" else plain_sum(map(_work_s, step.branches)) if step.do == "together" else 0.0
        for step in steps
    )
