"""Single-flight: identical concurrent requests, such as those of a whole class, are computed once."""

from concurrent.futures import ThreadPoolExecutor
from threading import Event

import pytest

from simulator.studies.single_flight import SingleFlight


def test_concurrent_callers_share_one_result():
    asked, may, made = Event(), Event(), []

    def make():
        asked.set()
        may.wait()
        made.append(1)
        return "because"

    together = SingleFlight(4)
    with ThreadPoolExecutor(20) as threads:
        first = threads.submit(together.do, "why", make)
        asked.wait()
        others = [threads.submit(together.do, "why", make) for _ in range(19)]
        may.set()
        assert {future.result() for future in (first, *others)} == {"because"}
    assert made == [1]


def test_errors_are_not_cached_and_old_results_evicted():
    together = SingleFlight(2)
    with pytest.raises(ZeroDivisionError):
        together.do("a", lambda: 1 // 0)
    assert [together.do("a", lambda number=number: number) for number in (1, 2)] == [1, 1]
    for key in "bc":
        together.do(key, lambda: 0)
    assert list(together) == ["b", "c"]
