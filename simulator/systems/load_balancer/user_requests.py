"""The requests by which a stress test judges a setup, and those of them that must not be repeated."""

from typing import NamedTuple

import numpy as np

from simulator.engine.chance import uniform
from simulator.judges.tail import NOTHING, Tail, counted
from simulator.systems.load_balancer import queues
from simulator.systems.load_balancer.judgement import Judged
from simulator.systems.load_balancer.layout import COUNTED, FIRST_ATTACK, OK, State


class Harmed(NamedTuple):
    """counted: requests with a known outcome. harmed: those of them that failed or were late."""

    counted: int
    harmed: int


class ClassTotals(NamedTuple):
    """The requests of one class. latencies: of the successful ones. ages_ns: of those that are still open."""

    failed: int
    latencies: Tail
    ages_ns: np.ndarray


class UserRequests:
    """A judges.load.Load without open streams and requests to a broken URL, which would be late or fail under any setup."""

    def __init__(self, run: Judged) -> None:
        kinds = run.state.kinds
        self._run, (self._left_out,) = run, (kinds["stream"] | kinds["fails"]).nonzero()
        of_all = run.state.outcomes[COUNTED]
        outcomes = (of_all - run.state.by_kind[self._left_out].sum(axis=0) if len(self._left_out) else of_all).tolist()
        self.ok: int = outcomes[OK]
        self.failed: int = sum(outcomes) - self.ok

    def longest_latency_ns(self) -> int:
        """The highest latency of a successful request; 0 if there is none."""
        state = self._run.state
        if not len(self._left_out):
            return int(state.cells["latency_max"][0])
        return int(np.delete(state.kinds["latency_max"], self._left_out).max())

    def latencies(self) -> Tail:
        """The latency histogram of the successful requests."""
        state = self._run.state
        if not self.ok:
            return Tail(NOTHING)
        histogram = state.histogram - state.kind_latency[self._left_out].sum(axis=0) if len(self._left_out) else state.histogram
        return counted(histogram, int(state.cells["latency_min"][0]), self.longest_latency_ns())

    def open_longer_than(self, ns: int) -> int:
        """The number of open requests that have waited for a response for longer than this."""
        return self._count_users(_find_open(self._run, ns))

    def count_overdue(self) -> int:
        """The number of open requests that are already late."""
        return self._count_users(_find_overdue(self._run))

    def count_timely(self, latencies: Tail) -> int:
        """The number of requests that succeeded before they were late. latencies: the result of `latencies`."""
        state, late_ns = self._run.state, int(self._run.state.cells["late"][0])
        limits_ns = state.kinds["late"].tolist()
        if set(limits_ns) <= {late_ns}:
            return latencies.within(late_ns)
        return sum(_get_latencies(state, kind).within(ns) for kind, ns in enumerate(limits_ns) if kind not in self._left_out)

    def _count_users(self, rows: np.ndarray) -> int:
        if not len(self._left_out):
            return len(rows)
        return int(np.isin(self._run.state.pool["kind"][rows], self._left_out, invert=True).sum())


def count_classes(run: Judged, count: int) -> tuple[ClassTotals, ...]:
    """The first `count` request classes."""
    if not count:
        return ()
    state, rows = run.state, _find_open(run, 0)
    kinds, ages_ns = state.pool["kind"][rows], run.now_ns + run.overrun_ns - state.pool["sent"][rows]
    failed = (state.by_kind.sum(axis=1) - state.by_kind[:, OK]).tolist()
    return tuple(ClassTotals(failed[kind], _get_latencies(state, kind), ages_ns[kinds == kind]) for kind in range(count))


def count_unrepeatable(run: Judged) -> Harmed | None:
    """The non-idempotent requests. None if they fare like all others, because there are none or nothing is ever repeated."""
    state = run.state
    if not state.rules["counts_repeats"][0]:
        return None
    key, rows = int(state.rules["method_key"][0]), state.pool[_find_overdue(run)]
    shares = state.kinds["non_idempotent"][rows["kind"]] if len(state.kinds) else state.rules["non_idempotent"].repeat(len(rows))
    drawn = zip(rows["k"].tolist(), shares.tolist(), strict=True)
    overdue = sum(not number >> FIRST_ATTACK and uniform(key, number) < share for number, share in drawn)
    return Harmed(int(state.cells["unrepeatable"][0]) + overdue, int(state.cells["unrepeatable_harmed"][0]) + overdue)


def _get_latencies(state: State, kind: int) -> Tail:
    if not state.by_kind[kind, OK]:
        return Tail(NOTHING)
    return counted(state.kind_latency[kind], int(state.kinds["latency_min"][kind]), int(state.kinds["latency_max"][kind]))


def _find_overdue(run: Judged) -> np.ndarray:
    state = run.state
    if not len(state.kinds):
        return _find_open(run, int(state.cells["late"][0]))
    rows = _find_open(run, 0)
    ages_ns = run.now_ns + run.overrun_ns - state.pool["sent"][rows]
    overdue: np.ndarray = rows[ages_ns > state.kinds["late"][state.pool["kind"][rows]]]
    return overdue


def _find_open(run: Judged, ns: int) -> np.ndarray:
    return queues.find_older_than(run.state, run.now_ns + run.overrun_ns, run.warm_ns, ns)
