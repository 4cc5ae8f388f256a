"""Without orjson, a program's JSON is accepted, rejected and written as with it."""

import json
import random
import struct
from collections.abc import Callable
from typing import NamedTuple, TypeVar

import orjson
import pytest

from simulator.maelstrom import portable_json, values

pytestmark = pytest.mark.slow

T = TypeVar("T")


class Pair(NamedTuple):
    left: object
    right: object


FLOATS = [0.0, -0.0, 1e-4, 1e-5, -9.9e-5, 1e-6, 1e-9, 1e-10, 5e-324, 1e15, 1e16, float("nan"), float("inf"), -float("inf")]
INTEGERS = [0, -1, 2**31, 2**53 + 1, 2**63, -(2**63), -(2**63) - 1, 2**64 - 1, 2**64, 10**308, 10**309]
TEXTS = ["a", '"', "\\", "/", "\x00", "\b\f\n\x1f", "\x7f", "\u2028", "日", "\U0001f600", "\ud800", "\\ud800", "NaN", "1e-05", "[{"]
INSERTIONS = [b"", b" ", b"\t", b"\f", b"\0", b"\xff", b"\xed\xa0\x80", b"\xef\xbb\xbf", *rb'" \ , : - + . 0 e E9 e999 ] { \uDC00'.split()]
LINES = [
    *(b"", b" ", b"1\r\n", b"1\0", b"\xef\xbb\xbf1", "1".encode("utf-16"), "1٢".encode(), b"9" * 5000),
    *rb'-0 -0.0 01 1. 1e309 1e-999 NaN -Infinity [1,] "\uD83D\uDE00" "\ude00\ud83d" {"a":"\ud800","a":1} {"a":1,"b":2,"a":3}'.split(),
    *(b"[" * depth + b"]" * depth for depth in (300, 1025, 5000)),
]

current_notation = pytest.mark.skipif(orjson.dumps(1e16) != b"1e+16", reason="older versions of orjson omit the exponent's sign")


def random_value(draw: random.Random, depth: int = 3) -> object:
    kind = draw.randrange(9 if depth else 6)
    if kind < 6:
        floats = draw.choice(FLOATS), struct.unpack("d", draw.randbytes(8))[0], draw.uniform(-1, 1) * 10 ** draw.randint(-12, 22)
        return (*floats, draw.choice(INTEGERS), "".join(draw.choices(TEXTS, k=2)), draw.choice([None, True, False]))[kind]
    items = [random_value(draw, depth - 1) for _ in range(draw.randrange(4))]
    if kind == 6:
        return {draw.choice([*TEXTS, 7, None]): item for item in items}
    return items if kind == 7 else draw.choice([tuple(items), Pair(items, 0)])


def outcome(function: Callable[[T], object], argument: T) -> object:
    """The result's `repr`, in which 1 and 1.0 differ, or the kind of error."""
    try:
        return repr(function(argument))
    except ValueError:
        return ValueError
    except TypeError:
        return TypeError


@current_notation
def test_random_values_are_written_alike():
    draw = random.Random(1)
    for value in [{1}, b"a", {(1, 2): 3}, *(random_value(draw) for _ in range(3000))]:
        assert outcome(portable_json.dumps, value) == outcome(values.dumps, value)


@current_notation
@pytest.mark.parametrize("brackets", [("[", "]"), ('{"a":', "}")])
def test_the_notation_changes_at_the_same_depth(brackets):
    for depth in range(252, 258):
        value = json.loads(f"{brackets[0] * depth}1e-7{brackets[1] * depth}")
        assert portable_json.dumps(value) == values.dumps(value), depth


@pytest.mark.parametrize("line", LINES, ids=range(len(LINES)))
def test_an_unusual_line_is_read_alike(line):
    assert outcome(portable_json.loads, line) == outcome(values.loads, line)


def test_random_and_damaged_lines_are_read_alike():
    draw, rejected = random.Random(2), 0
    for _ in range(2000):
        whole = json.dumps(random_value(draw), ensure_ascii=draw.random() < 0.5).encode(errors="surrogatepass")
        at = draw.randrange(len(whole) + 1)
        for line in (whole, whole[:at] + draw.choice(INSERTIONS) + whole[at + draw.randrange(2) :]):
            expected = outcome(values.loads, line)
            rejected += expected is ValueError
            assert outcome(portable_json.loads, line) == expected, line
    assert 1000 < rejected < 3000
