"""Expressions compute with data, and can reach nothing else."""

import pytest

from simulator.course.expressions import Evaluator
from simulator.scenarios.mistake import Mistake

pytestmark = pytest.mark.slow

NAMES = {"rows": [{"items": 3, "tag": {"by": "a"}}, {"items": 1, "tag": None}]}


def value_of(expression):
    return Evaluator({}).evaluate(expression, NAMES.__getitem__)


@pytest.mark.parametrize(
    ("expression", "expected"),
    [
        ("[row.items for row in rows if row.tag]", [3]),
        ("[get(row, 'tag.by', '-') for row in rows]", ["a", "-"]),
        ("[percentile(range(1, 201), p) for p in [0.1, 50, 99, 100]]", [1, 100, 198, 200]),
        ("join(unique(split('b,a,b', ',')), '+')", "b+a"),
        ("[first([], 7), round(mean([1, 2, 2]), 1), 7 % 4, 2 ** 3]", [7, 1.7, 3, 8]),
        ("f'{1234.5:,.1f}'", "1,234.5"),
    ],
)
def test_values(expression, expected):
    assert value_of(expression) == expected


@pytest.mark.parametrize(
    ("expression", "message"),
    [
        ("rows.__class__", "no object"),
        ("rows[0].__class__", "Unknown field"),
        ("rows[1].tag.by", "is null"),
        ("'a'.upper()", "Unknown function"),
        ("open('x')", "Unknown function open"),
        ("lambda: 1", "not supported"),
        ("{1, 2}", "not supported"),
        ("import os", "Invalid expression"),
        ("1 / 0", "division by zero"),
        ("9 ** 9 ** 9", "Cannot evaluate"),
        ("'a' * 999999999", "Cannot evaluate"),
        ("'%999999999d' % 1", "Cannot evaluate"),
        ("f'{1:999999999}'", "at most 99"),
        ("range(999999999)", "at most"),
        ("[len(range(99999)) for a in range(99999)]", "steps"),
        ("str([[[1] * 9999] * 9999] * 9999)", "Cannot evaluate"),
        ("[[[1] * 9999] * 9999] * 9999", "Cannot evaluate"),
    ],
)
def test_anything_else_is_an_error(expression, message):
    with pytest.raises(Mistake, match=message):
        value_of(expression)
