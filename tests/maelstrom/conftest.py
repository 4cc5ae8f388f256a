"""Keeps the load of the machine and the files of the checkout out of the results of programs that this process hosts."""

from time import monotonic_ns

import pytest

from simulator.programs import node_process, real_time

MAX_TICK_NS = 2 * real_time.MAX_WAIT_NS


class SteadyClock:
    """The wall clock, without the long gaps in which this process had no core."""

    def __init__(self) -> None:
        self._read_ns = self._now_ns = monotonic_ns()

    def __call__(self) -> int:
        before_ns, self._read_ns = self._read_ns, monotonic_ns()
        self._now_ns += min(self._read_ns - before_ns, MAX_TICK_NS)
        return self._now_ns


@pytest.fixture(autouse=True)
def _leave_checkout(tmp_path_factory, monkeypatch):
    """Each node gets a copy of the current directory."""
    monkeypatch.chdir(tmp_path_factory.mktemp("current"))


@pytest.fixture(autouse=True)
def _hide_machine_load(monkeypatch):
    """Host lag and CPU starvation add warnings and make verdicts unknown. The tests of that inject their own."""
    monkeypatch.setattr(real_time, "monotonic_ns", SteadyClock())
    monkeypatch.setattr(node_process, "core_wait_ns", lambda _pid: 0)
