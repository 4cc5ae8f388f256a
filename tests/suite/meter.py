"""Measures the CPU time of each Group of tests in one pytest process."""

import time
from collections import defaultdict, deque
from collections.abc import Generator
from contextlib import suppress
from dataclasses import dataclass
from statistics import fmean

import psutil
import pytest

from tests.bench._peers import simpy_pattern
from tests.suite.cases import PROOF, Group, group_of, name_of
from tests.suite.table import CHEAP_S, REFERENCE_PER_S

SAMPLE_S = 6.0
"""When costs are recorded, the cases of a proof run until they have used this much time. The rest are estimated from them."""


def cpu_s() -> float:
    """CPU time of this process and all its descendants, running or exited: Chromium, the distviz stack, other interpreters."""
    me = psutil.Process()
    ended = me.cpu_times()
    total = time.process_time() + ended.children_user + ended.children_system
    for child in me.children(recursive=True):
        with suppress(psutil.Error):  # it has exited in the meantime
            total += sum(child.cpu_times()[:4])
    return total


class Yardstick:
    """The host's speed relative to the reference machine. Measured every few seconds, because the speed of a shared machine varies."""

    REQUESTS, EVERY_S = 3000, 4.0

    def __init__(self) -> None:
        self._speeds: deque[float] = deque(maxlen=3)
        self._due_s = 0.0

    def speed(self) -> float:
        """The mean of the last few measurements."""
        if time.monotonic() >= self._due_s:
            self._speeds.append(self.REQUESTS / simpy_pattern(16, self.REQUESTS)[0] / REFERENCE_PER_S)
            self._due_s = time.monotonic() + self.EVERY_S
        return fmean(self._speeds)


@dataclass
class Sample:
    """The cases of a Group that ran. setup_s: fixture time of the first case, which the others may share; seconds: all other time."""

    cases: int = 0
    setup_s: float = 0.0
    seconds: float = 0.0
    failed: bool = False
    cheap: tuple[str, ...] = ()
    """The proofs among them that took under CHEAP_S."""

    def total_s(self, cases: int) -> float:
        """The estimated cost of this many cases."""
        return self.setup_s + self.seconds * cases / self.cases


class Meter:
    """A pytest plugin. It reads the clock only between groups and after proofs: listing processes takes longer than most tests.

    recording: times are scaled to the reference machine, and long proofs are sampled.
    """

    def __init__(self, recording: bool):
        self.samples: dict[Group, Sample] = defaultdict(Sample)
        self._recording, self._yardstick, self._read_s, self._last = recording, Yardstick(), 0.0, False
        self._skipped = False

    def pytest_collection_finish(self) -> None:
        """Startup and collection are not charged to any test."""
        self._lap_s()

    @pytest.hookimpl(wrapper=True)
    def pytest_runtest_protocol(self, item: pytest.Item, nextitem: pytest.Item | None) -> Generator[None, object, object]:
        """Charge a case to its Group."""
        group = group_of(item)
        sample = self.samples[group]
        skipped = self._recording and group.tier == PROOF and sample.seconds >= SAMPLE_S
        if skipped:
            item.add_marker(pytest.mark.skip("its cost is estimated from other cases"))
        self._last = not skipped and (group.tier == PROOF or nextitem is None or group_of(nextitem) != group)
        self._skipped, before_s = skipped, sample.setup_s + sample.seconds
        result = yield
        if self._last:
            sample.seconds += self._lap_s()
        if group.tier != PROOF or not self._skipped:  # a proof that lacks a program or file would pass for a cheap one
            sample.cases += 1
            if group.tier == PROOF and sample.setup_s + sample.seconds - before_s < CHEAP_S:
                sample.cheap += (name_of(item.nodeid),)
        return result

    @pytest.hookimpl(wrapper=True)
    def pytest_runtest_makereport(self, item: pytest.Item) -> Generator[None, pytest.TestReport, pytest.TestReport]:
        """Note failures, and the end of a Group's first setup."""
        report = yield
        sample = self.samples[group_of(item)]
        sample.failed |= report.failed
        self._skipped |= report.skipped
        if report.when == "setup" and not sample.cases:
            sample.setup_s = self._lap_s()
        elif report.when == "call" and self._last:
            sample.seconds += self._lap_s()  # before Chromium or the distviz stack is stopped
        return report

    def _lap_s(self) -> float:
        now_s, own_s = cpu_s(), time.process_time()
        lap_s = max(0.0, now_s - self._read_s)  # the CPU time of a killed process's children is lost
        speed = self._yardstick.speed() if self._recording else 1.0
        self._read_s = now_s + time.process_time() - own_s
        return lap_s * speed
