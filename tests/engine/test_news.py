"""A change of a long nested collection is reported by what is new in it."""

from simulator.engine.news import told_news


def test_a_nested_dictionary_shows_only_its_changed_entry():
    offsets = {f"partition_{number}": 1000 + number for number in range(8)}
    text = told_news({"orders": offsets, "mails": 1}, {"orders": offsets | {"partition_5": 7777}, "mails": 1})
    assert "7777" in text and "1000" not in text and "mails" not in text
