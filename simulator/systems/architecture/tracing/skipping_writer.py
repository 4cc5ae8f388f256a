"""Writes one late segment of a run without the work for most earlier ones. The result is the same, byte for byte."""

from collections.abc import Callable, Mapping

from simulator.engine.simulation import Plan
from simulator.systems.architecture.results.backlog import Backlog
from simulator.systems.architecture.run import Run
from simulator.systems.architecture.tracing.call_log import take_log
from simulator.systems.architecture.tracing.recent import SAMPLES_PER_CALM_DIAGNOSIS, SAMPLES_PER_DIAGNOSIS, WINDOW_NS, Recent
from simulator.systems.architecture.tracing.sample_buffer import SampleBuffer
from simulator.systems.architecture.tracing.segment_writer import SegmentWriter
from simulator.systems.architecture.tracing.sliding_window import window_for

NO_ROWS = 1 << 62
"""A stride that keeps only the first request of each client."""


class SkippingWriter(SegmentWriter):
    """Takes no samples and discards the calls until the sliding windows that end at `from_ns` begin."""

    def __init__(self, run: Run, cut: Plan, from_ns: int) -> None:
        super().__init__(run, cut)
        diagnosed_ns = WINDOW_NS + (SAMPLES_PER_CALM_DIAGNOSIS + 2 * SAMPLES_PER_DIAGNOSIS) * cut.sample_ns
        needed_ns = max(diagnosed_ns, window_for(cut.duration_ns) + cut.sample_ns)
        self._start_ns = (from_ns - needed_ns) // cut.window_ns * cut.window_ns
        self._is_skipping = self._start_ns > 0

    def drain(self) -> None:
        """See SegmentWriter."""
        if self._is_skipping:
            take_log(self._run.state)
            self._run.state.cells["stride"] = NO_ROWS
        else:
            super().drain()

    def sample(self, backlog: Callable[[], Backlog]) -> None:
        """See SegmentWriter."""
        if self._is_skipping:
            self.next_ns += self._cut.sample_ns
        else:
            super().sample(backlog)

    def end_window(self, trace_rows: Mapping[str, object], wanted: bool) -> None:
        """See SegmentWriter."""
        if not self._is_skipping:
            super().end_window(trace_rows, wanted)
            return
        self.drain()
        if self._run.now_ns == self._start_ns:
            self._is_skipping, self.recent = False, Recent(self._run, self._start_ns // self._cut.sample_ns)
            self._buffer = SampleBuffer(self._run.state, self.recent.backlog, self._start_ns)
            self._run.state.cells["stride"] = self._sampler.stride
