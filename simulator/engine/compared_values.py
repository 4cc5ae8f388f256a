"""Finds the values that a custom system compares with `is`, such as a constant NOOP. Messages carry them uncopied, to keep that true."""

import dis
from collections.abc import Iterable, Iterator, Mapping
from types import CodeType, ModuleType

from simulator.engine.actor import Node
from simulator.engine.node_code import own_code, own_modules, own_values

NAMED_LOADS = ("LOAD_GLOBAL", "LOAD_ATTR")


class ComparedValues:
    """The globals, class attributes and fields that are an operand of `is` in the modules of a node class."""

    def __init__(self, role: type[Node]) -> None:
        self._names = sorted({name for code in own_code(role) for name in _operands(code)})
        owners: list[Mapping[str, object]] = [*own_modules(role)]
        owners += [vars(value) for value in own_values(role) if isinstance(value, (type, ModuleType))]
        self._constants = [owner[name] for name in self._names for owner in owners if name in owner]

    def among(self, nodes: Iterable[Node]) -> Iterator[object]:
        """The constants, and the present values of the fields of these nodes."""
        yield from self._constants
        for node in nodes if self._names else ():
            yield from (node.__dict__[name] for name in self._names if name in node.__dict__)


def _operands(code: CodeType) -> Iterator[str]:
    """The last name of each operand of `is`: `body` and `NOOP` for `m.body is Command.NOOP`, and none for `m.body is None`."""
    steps = [step for step in dis.get_instructions(code) if step.opname != "EXTENDED_ARG"]
    for index, step in enumerate(steps):
        if step.opname == "IS_OP" and (right := steps[index - 1]).opname != "LOAD_CONST":
            left = next((before for before in reversed(steps[:index]) if _start(before) == _start(step)), right)
            yield from (operand.argval for operand in (left, right) if operand.opname in NAMED_LOADS)


def _start(step: dis.Instruction) -> tuple[int | None, int | None] | None:
    """Where the instruction's expression begins in the source. A comparison begins with its left operand."""
    return (step.positions.lineno, step.positions.col_offset) if step.positions else None
