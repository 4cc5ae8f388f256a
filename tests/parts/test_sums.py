"""A link must give the same run in the browser's Python as in a server's."""

import builtins
from math import fsum

import pytest

import distviz
from simulator.parts.sums import plain_sum
from simulator.scenarios.library import builtin_scenario

ORIGINAL = sum


def compensated(values, start=0):
    """Like `sum` since Python 3.12."""
    terms = [start, *values]
    return fsum(terms) if {type(term) for term in terms} == {int, float} else ORIGINAL(terms[1:], start)


def test_rounding_is_not_compensated():
    assert plain_sum([0.1] * 10) == 0.9999999999999999 != compensated([0.1] * 10)


@pytest.mark.parametrize("data", ["drawn", "words"])
def test_skewed_keys_give_the_same_summary_with_either_sum(monkeypatch, data):
    document = builtin_scenario("mapreduce-word-count").document()
    document["config"]["input"] = {"name": data, "exponent": 1.1, "records": 20}
    plain = distviz.simulate(document).summary
    monkeypatch.setattr(builtins, "sum", compensated)
    assert distviz.simulate(document).summary == plain
