"""Tables convert without losing values, and show users' text as text."""

import sys

import pytest

from distviz import Table

LARGE = 2**53 + 1
ROWS = [{"at_ns": LARGE, "share": 1, "value": [1], "name": "<b>\x1b[2J"}, {"at_ns": None, "share": 0.5, "value": "x", "extra": True}]


def test_unknown_values_and_large_integers_survive():
    table = Table.from_rows(ROWS)
    assert table.columns == ["at_ns", "share", "value", "name", "extra"] and table[1]["name"] is None and len(table[:1]) == 1
    frame = table.to_pandas()
    assert int(frame.at_ns[0]) == LARGE and frame.at_ns.isna().tolist() == [False, True] and frame.value[0] == [1]
    assert table.to_polars().to_dict(as_series=False) == {
        "at_ns": [LARGE, None],
        "share": [1.0, 0.5],
        "value": ["[1]", '"x"'],
        "name": [ROWS[0]["name"], None],
        "extra": [None, True],
    }


def test_blocks_with_different_columns_stay_aligned():
    table = Table.from_blocks([{"a": [1, 2]}, {"a": [3], "b": [4]}, {"b": [5]}])
    assert (table["a"], table["b"]) == ([1, 2, 3, None], [None, None, 4, 5])


def test_text_is_escaped_and_long_tables_are_cut():
    table = Table.from_rows(ROWS * 50)
    assert "\x1b" not in repr(table) and "<b>" not in table._repr_html_() and "&lt;b&gt;" in table._repr_html_()
    assert repr(table).endswith("(the first 30 of 100 rows)") and len(repr(table).splitlines()) == 32


@pytest.mark.parametrize("library", ["pandas", "polars"])
def test_a_missing_library_is_named(library, monkeypatch):
    monkeypatch.setitem(sys.modules, library, None)
    with pytest.raises(ModuleNotFoundError, match=f"pip install {library}"):
        getattr(Table({"a": [1]}), f"to_{library}")()
