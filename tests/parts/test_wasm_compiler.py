"""The WebAssembly compiler computes what Python computes from the same source, and rejects what it cannot translate."""

import math
from itertools import product
from typing import NamedTuple

import numpy as np
import pytest
import wasmtime

from simulator.engine import chance
from simulator.parts.backends.wasm_modules import generate_kernel
from simulator.parts.jit.address_table import addresses
from simulator.parts.jit.arrays import move
from simulator.parts.jit.inner import python_function
from simulator.parts.jit.interface import FLOAT, INT, EntryPoint
from simulator.parts.jit.wasm import compiler
from simulator.parts.jit.wasm.encoding import PYODIDE, WASMTIME
from simulator.parts.jit.wasm.values import UnsupportedError
from simulator.parts.jit.wasm.wasmtime_host import Instance, compile_module
from simulator.scenarios.kernels import list_kernels

pytestmark = pytest.mark.slow

PRIMES = (2, 3, 5, 7)
INTEGERS = list(product((-(2**40) - 1, -7, -1, 0, 1, 6, 2**40 + 3), (-3, -1, 1, 2, 64)))
FLOATS = list(product((-744.5, -7.5, -0.1, 0.0, 1.0, 6.0, 709.5), (-2.5, 1e-9, 0.1, 3.0)))


class State(NamedTuple):
    ints: np.ndarray
    floats: np.ndarray
    cube: np.ndarray
    records: np.ndarray


def new_state():
    records = np.rec.array([(1, 0.5), (2, 1.5), (3, 2.5)], [("number", "i8"), ("share", "f8")])
    return State(np.zeros(8, np.int64), np.zeros(8), np.arange(24).reshape(2, 3, 4), records)


def compiled(function, *parameters):
    """A function that runs the compiled `function` on a new State, and returns its arrays as lists."""
    module = compiler.Compiler(WASMTIME, new_state(), {})
    module.add_entry_point("run", EntryPoint(function, parameters))
    formats = "".join("d" if parameter is FLOAT else "q" for parameter in parameters)
    entry = Instance(compile_module(module.binary()), IndexError).entry_point("run", f"q{formats}")

    def run(*arguments):
        state = new_state()
        table = addresses(state, ())
        entry(table.ctypes.data, *arguments)
        return [array.ravel().tolist() for array in state]

    return run


def integer_arithmetic(s, a, b):
    s.ints[0], s.ints[1], s.ints[2] = a // b, a % b, (a >> 2) + (b << 3) - a * b
    s.ints[3], s.ints[4], s.ints[5] = (a & b) + (a | 5) + (a ^ b), min(a, b, 1) * max(a, b), abs(a) - (-b)
    s.floats[0], s.floats[1] = a / b, 2.0**b


def float_arithmetic(s, a, b):
    s.floats[0], s.floats[1], s.floats[2], s.floats[3] = a // b, a % b, -a * b + a / b, math.sqrt(abs(a))
    s.floats[4], s.floats[5], s.floats[6] = chance.exp(a), chance.log(abs(b)), max(a, 1) - np.floor(b)
    s.ints[0], s.ints[1] = int(a), math.floor(a)


def comparisons(s, a, b):
    s.ints[0] = (a < b) + 2 * (a <= b) + 4 * (a > b) + 8 * (a >= b) + 16 * (a == b) + 32 * (a != b)
    s.ints[1], s.ints[2], s.ints[3], s.ints[4] = -1 <= a < b, a in (0, 6), b not in PRIMES, not a
    s.floats[0], s.floats[1], s.floats[2] = a or b, a and b, a if a > b else 0.5


def draws(s, a, b):
    key = chance.bits(abs(a), 1)
    s.floats[0], s.ints[0], s.ints[1] = chance.uniform(key, abs(b)), chance.below(key, 3, 1000), key > 1 << 62


def count(s):
    s.ints[7] += 1
    return s.ints[7]


def order_of_evaluation(s, a, b):
    s.ints[0] = s.ints[7] + 10 * count(s) + 100 * s.ints[7]
    s.ints[1] = (a > 0 and count(s) > 0) or b < 0 < count(s)
    s.ints[count(s)] += count(s) if a else 0
    if a and count(s) > 2 and b > 0:
        s.floats[2] = count(s)
    a, b = b, a + b
    a = b = a - b
    s.floats[0], s.floats[1] = a, b


def halved(a):
    if a < 0:
        return 0, False
    return a / 2, True


def loops(s, a, b):
    total = 0
    for outer in range(b, -2, -3):
        b -= 1
        if outer != 1:
            inner = 0
            while True:
                inner += 1
                if inner > outer:
                    break
            if inner % 2:
                continue
            total += inner + 0.25
        elif a > 0:
            break
    for _step in range(b):
        b -= 1
        total += 1
    s.floats[0], (s.floats[1], s.ints[0]) = total, halved(a)


def arrays(s, a, b):
    row = s.cube[a % 2, -1][a:b]
    s.ints[0], s.ints[1], s.ints[2], s.ints[3] = len(row), row.sum(), s.cube.shape[2], PRIMES[a % 4 - 2]
    s.cube[1:2, 1:][0, 1, b % 4] -= a
    record = s.records[0] if a > b else s.records[1]
    record.share += b
    s.records[2] = record
    record.number = a


CASES = [(one, INT) for one in (integer_arithmetic, comparisons, draws, order_of_evaluation, loops, arrays)]


@pytest.mark.parametrize(("function", "kind"), [*CASES, (float_arithmetic, FLOAT), (comparisons, FLOAT)])
@pytest.mark.parametrize("inlined_bytes", [0, 100_000])
def test_results_equal_those_of_python(function, kind, inlined_bytes, monkeypatch):
    monkeypatch.setattr(compiler, "MAX_INLINED_BYTES", inlined_bytes)
    monkeypatch.setattr(compiler, "_is_kernel", lambda _function: True)  # as in a kernel
    run = compiled(function, kind, kind)
    for arguments in FLOATS if kind is FLOAT else INTEGERS:
        function(state := new_state(), *arguments)
        assert run(*arguments) == [array.ravel().tolist() for array in state], arguments


def write(s, index):
    s.cube[0, index, 0] = 1


def columns(s, rows):
    s.ints[0] = len(s.cube[:rows, 1:])


@pytest.mark.parametrize(("function", "valid", "invalid"), [(write, 2, 3), (write, -3, -4), (write, 0, 2**32), (columns, 1, 2)])
def test_an_index_out_of_range_or_a_slice_with_gaps_traps(function, valid, invalid):
    run = compiled(function, INT)
    run(valid)
    with pytest.raises(IndexError):
        run(invalid)
    run(valid)


def write_at_offset(s, offset):
    s.ints[offset + 1] = 1


def test_a_negative_sum_counts_from_the_end_only_in_a_strategy(monkeypatch):
    assert compiled(write_at_offset, INT)(-2)[0][-1] == 1
    monkeypatch.setattr(compiler, "_is_kernel", lambda _function: True)
    run = compiled(write_at_offset, INT)
    assert run(-1)[0][0] == 1
    with pytest.raises(IndexError):
        run(-2)


def allocates(s):
    s.ints[0] = len([1, 2])


def moves(s, to, start, count):
    move(s.cube[1, 1], to, start, count)


def test_a_move_copies_overlapping_ranges_and_stays_within_its_array():
    run = compiled(moves, INT, INT, INT)
    for to, start, count in product(range(-1, 6), repeat=3):
        if min(to, start, count) < 0 or max(to, start) + count > 4:
            with pytest.raises(IndexError):
                run(to, start, count)
            continue
        expected, interpreted = list(range(24)), [16, 17, 18, 19]
        expected[16 + to : 16 + to + count] = expected[16 + start : 16 + start + count]
        python_function(move)(interpreted, to, start, count)
        assert run(to, start, count)[2] == expected and interpreted == expected[16:20]


def test_unsupported_code_is_reported_with_its_line():
    with pytest.raises(UnsupportedError, match=rf"\[1, 2\]\n.*allocates, line {allocates.__code__.co_firstlineno + 1}"):
        compiled(allocates)


@pytest.mark.parametrize("kernel", list_kernels(), ids=lambda kernel: kernel.system)
def test_the_kernels_compile_for_the_browser(kernel):
    wasmtime.Module.validate(wasmtime.Engine(), generate_kernel(PYODIDE, kernel))
