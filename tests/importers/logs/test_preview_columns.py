"""The preview's columns skip rows that are too short for them."""

from simulator.importers.logs.preview import columns_of


def test_a_short_row_gives_no_example_for_its_missing_column():
    columns = columns_of(["time", "path"], [["1", "/a"], ["2"], ["3", "/b"]])
    assert [column["examples"] for column in columns] == [["1", "2", "3"], ["/a", "/b"]]
