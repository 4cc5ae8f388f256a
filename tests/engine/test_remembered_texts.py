"""Remembering the texts of records changes none of them."""

from simulator.engine import news


def test_a_record_is_formatted_for_each_place_in_which_it_occurs():
    times, known = [5_000_000, 7_000_000], {}
    for value in ({"sent_ns": times, "sizes": times}, [times, times], {"sizes": times}):
        for name in ("", "due_ns"):
            assert news.told(value, name, known=known) == news.told(value, name)


def test_only_so_many_records_are_remembered(monkeypatch):
    monkeypatch.setattr(news, "REMEMBERED", 5)
    known = {}
    for term in range(50):  # a record that is forgotten frees its id for the next
        assert news.told([{"term": term}], known=known) == f"term {term}"
        assert 0 < len(known) <= 5
