"""Timeouts wait outside the event heap, yet expire on time and are counted as events when they expire."""

import numpy as np
import pytest

from simulator.engine.clock import MS, S
from simulator.systems.architecture.kernel.layout import LogColumn
from tests.systems.architecture.diagrams import at_rate, built, chain, clients, go, service
from tests.systems.architecture.observed import watch_calls


def one_service(rate_per_s, timeout_ms):
    return {
        "parts": [clients(rate_per_s), service("app", at_rate(20), cores=1000)],
        "links": chain(["clients", "app"], timeout_ms=timeout_ms),
    }


@pytest.mark.parametrize(("rate_per_s", "timeout_ms", "seconds"), [(500, 3, 1), (500, 50, 1), (10_000, 1000, 1.5), (10, 68_718, 150)])
def test_events_at_any_time_equal_a_recount(rate_per_s, timeout_ms, seconds):
    """A request has three events: its arrival, the end of its work, and its timeout, whether that is stale or not.

    The timeouts are within one slot, mostly valid, more than the first rows hold, and about one turn of the wheel away.
    """
    run = built(one_service(rate_per_s, timeout_ms), seconds=1000)
    blocks, stops = watch_calls(run), np.sort(np.random.default_rng(1).uniform(0, seconds, 200))
    found = {go(run, stop).now_ns: run.events for stop in stops}
    run.recording.drain()
    log = np.concatenate([*blocks, run.unfinished("calls")])
    calls, requests = log[log[:, LogColumn.LINK] >= 0], log[(log[:, LogColumn.LINK] < 0) & (log[:, LogColumn.DONE] >= 0)]
    sent, left = calls[:, LogColumn.SENT], calls[:, LogColumn.LEFT]
    times = np.concatenate([sent, left[left >= 0], sent + timeout_ms * MS])
    assert found == {at_ns: (times <= at_ns).sum() for at_ns in found}
    work_ns = dict(zip(calls[:, LogColumn.REQUEST], np.where(left >= 0, left - sent, 1000 * S), strict=True))
    latencies = requests[:, LogColumn.DONE] - requests[:, LogColumn.SENT]
    assert latencies.tolist() == [min(work_ns[request], timeout_ms * MS) for request in requests[:, LogColumn.REQUEST]]


def test_stale_timeouts_fill_neither_the_heap_nor_ever_more_rows():
    run = go(built(one_service(5000, 1000), keep=False), 5)
    assert run.cells.heap_size < 2 * run.cells.in_system
    assert run.cells.last_timeouts < 2 * 5000
