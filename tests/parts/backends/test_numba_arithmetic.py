"""Custom strategies were written for Numba. An expression that our compiler accepts has Numba's value, also where Python's differs."""

import re
from itertools import product
from math import inf, nan
from runpy import run_path
from typing import NamedTuple

import numpy as np
import pytest

from simulator.parts.jit.address_table import addresses
from simulator.parts.jit.inner import OPTIONS
from simulator.parts.jit.interface import INT, EntryPoint
from simulator.parts.jit.wasm.compiler import Compiler
from simulator.parts.jit.wasm.encoding import WASMTIME
from simulator.parts.jit.wasm.values import UnsupportedError
from simulator.parts.jit.wasm.wasmtime_host import Instance, compile_module

pytestmark = pytest.mark.proof

numba = pytest.importorskip("numba")

OPERANDS = {"int": "s.signed[{}]", "uint": "s.unsigned[{}]", "float": "s.floats[{}]", "bool": "(s.signed[{}] > 1)"}
INFIX = ("+", "-", "*", "/", "//", "%", "&", "^", "<", "==", "and", "or")
EXPRESSIONS = [
    *(f"A {operator} B" for operator in INFIX),
    *("min(A, B)", "max(A, B)", "A if i > j else B", "A >> 3", "A << 3", "A ** 3", "A * 0x9E3779B97F4A7C15", "-A", "not A"),
    *(f"{function}(A)" for function in ("abs", "np.float64", "bool", "np.floor", "math.sqrt")),
    # Converting NaN or infinity to an integer is undefined in Numba.
    *(f"{function}(F)" for function in ("int", "np.int64", "math.floor")),
]
FINITE = 5


class State(NamedTuple):
    signed: np.ndarray
    unsigned: np.ndarray
    floats: np.ndarray
    results: np.ndarray


def new_state():
    return State(
        np.array([0, 1, -1, 7, 2**62 + 1, -7, 2**63 - 1]),
        np.array([0, 1, 7, 2**62 + 1, 2**63 + 5, 3, 2**64 - 1], np.uint64),
        np.array([0.0, 1.0, -2.5, 0.1, 1e15, inf, nan]),
        np.zeros((len(OPERANDS) ** 2, 2)),
    )


def define(path, expressions):
    """Adding 1 and subtracting the value shows whether a large one is still an integer."""
    lines = [f"s.results[{row}, 0], s.results[{row}, 1] = ({text}), ({text}) + 1 - ({text})" for row, text in enumerate(expressions)]
    path.write_text("import math\nimport numpy as np\ndef compute(s, i, j):\n    " + "\n    ".join(lines))
    return run_path(str(path))["compute"]


def generate(function):
    compiler = Compiler(WASMTIME, new_state(), {})
    try:
        compiler.add_entry_point("run", EntryPoint(function, (INT, INT)))
    except UnsupportedError:
        return None
    return compiler.binary()


def fill_in(expression, first, second):
    words = {"A": first.format("i"), "B": second.format("j"), "F": first.format(f"i % {FINITE}")}
    return re.sub(r"\b[ABF]\b", lambda match: words[match[0]], expression)


@pytest.mark.soak_except("A // B", "min(A, B)", "A >> 3", "A * 0x9E3779B97F4A7C15", "-A")
@pytest.mark.parametrize("expression", EXPRESSIONS)
def test_an_accepted_expression_has_the_value_that_numba_computes(tmp_path, expression):
    texts = dict.fromkeys(fill_in(expression, *operands) for operands in product(OPERANDS.values(), repeat=2))
    accepted = [text for number, text in enumerate(texts) if generate(define(tmp_path / f"case{number}.py", [text]))]
    function = define(tmp_path / "accepted.py", accepted)
    run = Instance(compile_module(generate(function)), IndexError).entry_point("run", "qqq")
    run_numba = numba.njit(**OPTIONS)(function)
    ours, theirs, differences = new_state(), new_state(), {}
    table = addresses(ours, ())
    for i, j in product(range(len(ours.signed)), repeat=2):
        run(table.ctypes.data, i, j)
        run_numba(theirs, i, j)
        for text, value, expected in zip(accepted, ours.results, theirs.results, strict=False):
            if not np.array_equal(value, expected, equal_nan=True):
                differences.setdefault(text, (i, j, value.tolist(), expected.tolist()))
    assert not differences, str(differences)
