"""Finds the constants that a custom system compares with `is`, such as a NOOP. Messages carry them uncopied, to keep that true."""

import dis
from collections.abc import Iterator, Mapping
from types import CodeType, ModuleType

from simulator.engine.actor import Node
from simulator.engine.custom.node_code import own_code, own_modules, own_values
from simulator.engine.system import System

NAMED_LOADS = ("LOAD_GLOBAL", "LOAD_ATTR")
SKIPPED = ("EXTENDED_ARG", "SWAP", "COPY")
"""These may stand between an operand and its comparison, the last two in a chain such as `a is b is c`."""


def compared_constants(role: type[Node], system: System) -> list[object]:
    """The globals and class attributes that are an operand of `is` in the files of a node class.

    Fields do not count: `self.table is not self._sent` is the usual test for a change, and the table must still be copied.
    """
    declared = [*(prop.check for prop in system.actors.properties), *system.reporting.gauges.values(), system.reporting.metrics]
    names = sorted({name for code in own_code(role, declared) for name in _operands(code)})
    owners: list[Mapping[str, object]] = [*own_modules(role)]
    owners += [vars(value) for value in own_values(role) if isinstance(value, (type, ModuleType))]
    return [owner[name] for name in names for owner in owners if name in owner]


def _operands(code: CodeType) -> Iterator[str]:
    """The last name of each operand of `is`: `body` and `NOOP` for `m.body is Command.NOOP`, and none for `m.body is None`."""
    steps = [step for step in dis.get_instructions(code) if step.opname not in SKIPPED]
    for index, step in enumerate(steps):
        if step.opname == "IS_OP" and (right := steps[index - 1]).opname != "LOAD_CONST":
            left = next((before for before in reversed(steps[:index]) if _start(before) == _start(step)), right)
            yield from (operand.argval for operand in (left, right) if operand.opname in NAMED_LOADS)


def _start(step: dis.Instruction) -> tuple[int | None, int | None] | None:
    """Where the instruction's expression begins in the source. A comparison begins with its left operand."""
    return (step.positions.lineno, step.positions.col_offset) if step.positions else None
