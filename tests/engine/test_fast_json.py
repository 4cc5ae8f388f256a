"""The orjson encoder of the digest gives the same bytes as the standard library's."""

import random
import struct
from dataclasses import dataclass
from math import isfinite
from typing import NamedTuple

import pytest

from simulator.engine.log import Log
from simulator.engine.protocol import Protocol
from simulator.engine.simulation import plan
from simulator.engine.trace import lines
from simulator.engine.tracing.fast_json import fast_lines
from simulator.scenarios.library import builtin
from tests.tools.changed_system import changed_system


class Pair(NamedTuple):
    left: object
    right: object


@dataclass(frozen=True)
class Box:
    second: int
    first: str


VALUES = [
    None,
    True,
    -7,
    2**63,
    2**70,
    0.0,
    -0.0,
    0.1,
    1e-4,
    1e-5,
    9.9e-5,
    1.5e-7,
    -1e-10,
    1e15,
    1e16,
    1.5e300,
    "",
    "node-1",
    "3e-4",
    'a"\\/\n\t\x00\x1f',
    "\x7f",
    "é",
    "日志",
    "\U0001f600",
    (),
    Pair(1, Pair("x", None)),
    frozenset({"b", "a", 3}),
    Log([Pair(1, 2)]),
    Box(2, "x"),
    {},
    {"b": 1, "a": {"d": 1, "c": 2}},
    {7: Pair(1, 2)},
    {7: frozenset({2, 10})},
    {10: "x", 9: "y", -1: "z"},
    {True: 1},
    {None: 1},
    {1.5: 1},
    {("a", 1): Pair(1, 2)},
    {Pair(1, 2): 3},
    {"a": {10: 1, 9: 2}},
    {1: {("a", "b"): Pair(1, 2)}},
    {2: {("a", "b"): Pair(1, 2)}, 1: 0},
    Pair({10: 1, 9: 2}, 0),
    ((), ((3, 1e-9),)),
]


def change(value: object) -> tuple:
    return 5, "server-0", "field", 0, value, 9


@pytest.mark.parametrize("value", VALUES, ids=range(len(VALUES)))
def test_a_value_is_encoded_as_by_json(value):
    rows = [change(Pair(1, 2)), change(value), change({3: 4})]
    assert fast_lines(rows) == lines(rows)
    assert fast_lines(rows[1:2]) == lines(rows[1:2])


def test_floats_of_every_magnitude_are_encoded_as_by_json():
    draw = random.Random(1)
    floats = [struct.unpack("d", draw.randbytes(8))[0] for _ in range(500)]
    floats += [draw.random() * 10 ** draw.randint(-8, 18) for _ in range(3000)]
    for value in filter(isfinite, floats):
        assert fast_lines([{"value": value}]) == lines([{"value": value}])


@pytest.mark.parametrize(
    "name",
    [
        "multi-paxos-gap",
        "paxos-learner",
        "commit-one-transaction",
        "edge-qos-2-forgot",
        "log-high-watermark",
        "mapreduce-mean-combiner",
        "record-append",
    ],
)
def test_a_run_has_the_same_digest_with_either_encoder(name):
    document = builtin()[name]
    digests = []
    for fast in (True, False):
        run = Protocol(changed_system(document.facts, plain_values=fast), document.options, 1, plan(document.duration_ns), {})
        run.advance(document.duration_ns // 2)
        digests.append(run.trace.digest())
    assert document.facts.actors.plain_values and run.trace.rows_total > 10 and digests[0] == digests[1]
