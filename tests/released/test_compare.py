"""The comparisons of this package find what is lost or changed, and allow new fields and rewording."""

from tests.released.compare import csv_columns, differences, table_differences
from tests.released.help_texts import lost_arguments


def test_new_fields_and_reworded_texts_are_allowed():
    before = {"cells": [{"mean": 0.3, "title": "Wait"}], "said": "It holds.", "notes": ["One thing."], "metrics": [{"key": "a"}]}
    now = {
        "cells": [{"mean": 0.1 + 0.2, "title": "Queue", "new": 1}],
        "said": "No violation.",
        "notes": ["A b.", "C d."],
        "metrics": [{"key": "b"}, {"key": "a"}],
        "more": 1,
    }
    assert differences(before, now) == []


def test_lost_and_changed_values_are_found():
    before = {"cells": [{"number": 1, "stable": True}], "state": "done", "said": "It holds."}
    assert differences(before, {"cells": [{"number": 2}], "state": "over", "said": ""}) == [
        "cells.0.number",
        "cells.0.stable",
        "state",
        "said",
    ]
    assert differences(before, before | {"cells": before["cells"] * 2}) == ["cells"]
    assert differences({"metrics": [{"key": "a"}, {"key": "b"}]}, {"metrics": [{"key": "a"}]}) == ["metrics.b"]
    assert differences({"document": {"title": "My run"}}, {"document": {"title": "A run"}}) == ["document.title"]


def test_lost_columns_and_rows_are_found():
    before = csv_columns(b"name,a_label,ms\nAda L,Wait,1.5\n")
    assert table_differences(before, csv_columns(b"name,new,a_label,ms\nAda L,0,Queue,1.5\n")) == []
    assert table_differences(before, csv_columns(b"name,ms\nAda K,1.6\n")) == ["a_label", "name.0", "ms.0"]
    assert table_differences(before, csv_columns(b"name,a_label,ms\n")) == ["name", "a_label", "ms"]
    assert table_differences(before, csv_columns(b"ms,name,a_label\n"), values=False) == ["the order of the columns"]


def test_lost_arguments_are_found():
    before = "usage: distviz judge [-h] [--model {causal,one_log}] [--json]\n    [--seed SEED] [FILE]\n\nJudge it.\n"
    assert lost_arguments(before, "usage: distviz judge [-h] [--model {new,causal,one_log}] [--json] [--seed N] [--new] [PATH]\n\n") == []
    assert lost_arguments(before, "usage: distviz judge [-h] [--model {causal}] [--json X] --new X FILE\n\n") == [
        "--model one_log",
        "--json takes another number of values",
        "--seed",
        "argument 1 is required",
        "--new is required",
    ]
