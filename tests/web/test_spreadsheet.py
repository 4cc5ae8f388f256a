"""No exported cell is a formula, numbers stay numbers, and the escaping is reversible."""

import csv

import pytest
from hypothesis import given, seed, settings
from hypothesis import strategies as st

from simulator.rendering.spreadsheet import plain, unguarded, write_csv

pytestmark = pytest.mark.slow


@pytest.mark.parametrize(
    "text",
    ["=1+1", "+1", "-1-1", "@a", "\t1", "\r1", "\n=1", "  =1", "\u3000=1", "\ufeff=1", "＝1", "＋1", "－1", "＠a", "-", "-1e", "'=1"],
)
def test_formula_is_escaped(text):
    assert write_csv([[text]], quotes_texts=True) == f'"\'{text}"\r\n'


@pytest.mark.parametrize("value", [-1, -1.5e-9, None, True, "", "-1", "-0.5", "-1e-09", "a=b", " a", "'tis", '{"a": -1}'])
def test_numbers_and_other_text_are_unchanged(value):
    assert list(csv.reader([write_csv([[value]])])) == [["" if value is None else str(value)]]


@seed(31)
@settings(max_examples=60, deadline=None, database=None)
@given(st.text("'=-1 a\t＝", max_size=5))
def test_escaping_round_trips(text):
    assert unguarded(plain(text)) == text
