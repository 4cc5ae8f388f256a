"""Takes many samples in one call of the kernel, while Python has nothing to do in between."""

from collections.abc import Callable, Sequence
from typing import Protocol

import numpy as np

from simulator.engine.simulation import Plan
from simulator.parts.jit.tables import Ints
from simulator.systems.load_balancer.judgement import Judged
from simulator.systems.load_balancer.layout import State
from simulator.systems.load_balancer.sample_rows import FAILED, FIRST_SERVER, OPEN, width


class Sampled(Judged, Protocol):
    """The attributes of a LoadBalancer that sampling needs."""

    cut: Plan
    note_sample: Callable[[int | State, Ints], object]

    @property
    def address(self) -> int | State:
        """The State as the kernel takes it."""

    @property
    def undisturbed(self) -> bool:
        """Whether nothing but the kernel's events is due."""

    def advance_through(self, stops: Ints, levels: Ints) -> None:
        """Advance to each of `stops`, and write its sample into `levels`."""


def take_now(run: Sampled) -> Ints:
    """The sample of this moment, as the only row."""
    rows = np.zeros((1, width(len(run.state.nodes))), np.int64)
    run.note_sample(run.address, rows[0])
    return rows


def take_before(run: Sampled, end_ns: int) -> None:
    """Advance through the recorder's samples before end_ns, as far as the kernel alone can take them. Nothing else may be due."""
    recorder, cut = run.recorder, run.cut
    window_end_ns = -(-recorder.next_ns // cut.window_ns) * cut.window_ns
    end_ns = min(end_ns, window_end_ns, cut.duration_ns, run.warm_ns if run.now_ns < run.warm_ns else end_ns)
    times = range(recorder.next_ns, end_ns, cut.sample_ns)[: recorder.before_touch]
    if len(times) > 1 and not run.state.cores.shape[1]:  # the queues for cores are in no row
        recorder.take_rows(times, _advance_through(run, times), run.state)


def open_and_failed_at(run: Sampled, times: Sequence[int]) -> list[tuple[int, int]]:
    """Advance through these ascending times in one kernel call, with the samples in between. Does nothing if Python has to intervene."""
    if not run.undisturbed or run.objective or run.now_ns < run.warm_ns or times[-1] >= run.cut.duration_ns:
        return []
    sampled = range(run.recorder.next_ns, times[-1] + 1, run.cut.sample_ns)
    stops = sorted({*times, *sampled})
    rows = _advance_through(run, stops)
    run.recorder.take_rows(sampled, rows[np.searchsorted(stops, sampled)], run.state)
    totals = rows[np.searchsorted(stops, times), :FIRST_SERVER]
    return [(row[OPEN], row[FAILED]) for row in totals.tolist()]


def _advance_through(run: Sampled, times: Sequence[int]) -> Ints:
    """Run the kernel alone through these ascending times, and return the sample of each."""
    rows = np.zeros((len(times), width(len(run.state.nodes))), np.int64)
    run.advance_through(np.array(times, np.int64), rows)
    return rows
