"""Compiled conditions take the branch that Python takes, and evaluate the same operands."""

import random
from runpy import run_path
from typing import NamedTuple

import numpy as np
import pytest

from simulator.parts.jit.address_table import addresses
from simulator.parts.jit.interface import INT, EntryPoint
from simulator.parts.jit.wasm.compiler import Compiler
from simulator.parts.jit.wasm.encoding import WASMTIME
from simulator.parts.jit.wasm.wasmtime_host import Instance, compile_module

CONDITIONS = 40
HEAD = """
def look(s, row, bits, bit):
    s.notes[row, 0] = 5 * s.notes[row, 0] + 1 + bit
    return (bits >> bit) & 1

def compute(s, bits):
"""
STATEMENTS = """
    if {condition}:
        s.notes[{row}, 1] += 1
    for turn in range(3):
        if {condition}:
            s.notes[{row}, 1] += 10
            if turn:
                break
        else:
            continue
        s.notes[{row}, 1] += 100
    while {condition}:
        s.notes[{row}, 1] += 1000
        break
    s.notes[{row}, 2] = (bits - 9) // {divisor}
"""


class State(NamedTuple):
    notes: np.ndarray


def draw_condition(draw, row, depth):
    if depth == 0 or draw.random() < 0.2:
        return draw.choice(["0", "1", *(f"look(s, {row}, bits, {bit})" for bit in range(4))])
    operands = [draw_condition(draw, row, depth - 1) for _ in range(2)]
    return draw.choice(["", "not "]) + "(" + draw.choice([" and ", " or "]).join(operands) + ")"


@pytest.mark.parametrize("seed", range(2))
def test_random_conditions_behave_as_in_python(tmp_path, seed):
    draw = random.Random(seed)
    parts = [STATEMENTS.format(condition=draw_condition(draw, row, 2), row=row, divisor=row + 1) for row in range(CONDITIONS)]
    path = tmp_path / "conditions.py"
    path.write_text(HEAD + "".join(parts))
    compute = run_path(str(path))["compute"]
    ours, expected = (State(np.zeros((CONDITIONS, 3), np.int64)) for _ in range(2))
    compiler = Compiler(WASMTIME, ours, {})
    compiler.add_entry_point("run", EntryPoint(compute, (INT,)))
    run = Instance(compile_module(compiler.binary()), IndexError).entry_point("run", "qq")
    table = addresses(ours, ())
    for bits in range(16):
        ours.notes[:] = expected.notes[:] = 0
        run(table.ctypes.data, bits)
        compute(expected, bits)
        assert ours.notes.tolist() == expected.notes.tolist()
