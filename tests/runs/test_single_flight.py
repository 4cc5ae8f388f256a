"""What a whole class asks for at once is computed once."""

from concurrent.futures import ThreadPoolExecutor
from threading import Event

import pytest

from simulator.runs.deduplication.single_flight import SingleFlight


def test_who_asks_meanwhile_waits_for_the_same_answer():
    asked, may, made = Event(), Event(), []

    def make():
        asked.set()
        may.wait()
        made.append(1)
        return "because"

    together = SingleFlight(4)
    with ThreadPoolExecutor(20) as threads:
        first = threads.submit(together.answer, "why", make)
        asked.wait()
        others = [threads.submit(together.answer, "why", make) for _ in range(19)]
        may.set()
        assert {future.result() for future in (first, *others)} == {"because"}
    assert made == [1]


def test_what_failed_is_asked_anew_and_old_answers_go():
    together = SingleFlight(2)
    with pytest.raises(ZeroDivisionError):
        together.answer("a", lambda: 1 // 0)
    assert [together.answer("a", lambda number=number: number) for number in (1, 2)] == [1, 1]
    for key in "bc":
        together.answer(key, lambda: 0)
    assert list(together) == ["b", "c"]
