"""Copies the code of a compiled function into its caller. Wasmtime inlines nothing, and most kernel functions cost less than a call."""

import re

from simulator.parts.jit.wasm import encoding as op
from simulator.parts.jit.wasm.values import Body, Type, Value

_INSTRUCTION = re.compile(
    rb"""
      [\x02-\x04\x0c\x0d\x10\x20\x21\x23\x41\x42] [\x80-\xff]* .  # blocks, branches, calls, variables and integers: one LEB128 operand
    | [\x11\x29\x2b\x37\x39] [\x80-\xff]* . [\x80-\xff]* .        # indirect calls, loads and stores: two
    | \x44 .{8}                                                   # f64.const
    | \xfc \x0a .. | \xfc .                                       # memory.copy and the saturating conversions
    | .
    """,
    re.VERBOSE | re.DOTALL,
)
"""One of the instructions in encoding.py or operators.py."""


class Template:
    """A function's code as a block. A `return` becomes a branch out of it, after storing the results in further locals."""

    def __init__(self, function: op.Function) -> None:
        self._locals = function.locals
        self._pieces: list[tuple[bytes, int]] = []  # code, and the index of the local that follows it
        self._rest = bytearray(op.BLOCK)
        first_result = len(function.parameters) + len(function.locals)
        depth = 0
        for instruction in _INSTRUCTION.findall(function.code):
            opcode = instruction[:1]
            if opcode in (op.LOCAL_GET, op.LOCAL_SET):
                self._add_access(opcode, op.read_unsigned(instruction[1:]))
            elif opcode == op.RETURN:
                for number in reversed(range(len(function.results))):
                    self._add_access(op.LOCAL_SET, first_result + number)
                self._rest += op.BR + op.unsigned(depth)
            else:
                depth += (instruction in (op.BLOCK, op.LOOP, op.IF)) - (instruction == op.END)
                self._rest += instruction
        self._rest += op.END

    def expand(self, body: Body, arguments: Value, returns: Type) -> Value:
        """Append the code to `body`, whose next locals become the function's parameters, locals and results, in that order."""
        first = len(body.locals)
        body.evaluate(arguments.type, arguments.code)
        body.locals += self._locals
        body.emit(*[code + op.unsigned(first + local) for code, local in self._pieces], bytes(self._rest))
        return body.variable(returns)

    def _add_access(self, opcode: bytes, local: int) -> None:
        self._pieces.append((bytes(self._rest) + opcode, local))
        self._rest.clear()


def hoist_globals(function: op.Function) -> op.Function:
    """The function with a local copy of each global variable that it reads. That pays for one that runs long, such as an event loop.

    The globals do not change meanwhile, but the host assumes that every call may change them, and would repeat each index check.
    """
    first = len(function.parameters) + len(function.locals)
    copies: dict[bytes, bytes] = {}
    code = bytearray()
    for instruction in _INSTRUCTION.findall(function.code):
        if instruction[:1] == op.GLOBAL_GET:
            code += op.LOCAL_GET + copies.setdefault(instruction, op.unsigned(first + len(copies)))
        else:
            code += instruction
    prologue = b"".join(read + op.LOCAL_SET + local for read, local in copies.items())
    return function._replace(locals=function.locals + bytes([op.I64] * len(copies)), code=prologue + code)
