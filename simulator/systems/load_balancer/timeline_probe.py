"""The probe of a load balancer: its requests at every sample, and the queues that matter most."""

from bisect import bisect_left
from collections.abc import Sequence

import numpy as np
from numpy.typing import NDArray

from simulator.engine.metrics.timeline import START, Counts, Queue, Timeline, from_counts
from simulator.engine.simulation import Plan
from simulator.judges.backlog import LONG_PER_SLOT, OVERLOADED, OVERLOADED_TOGETHER, backlogs
from simulator.judges.idle_members import find_idle_members
from simulator.judges.lateness import count_late
from simulator.systems.load_balancer import bulk_samples
from simulator.systems.load_balancer.actions import STATES
from simulator.systems.load_balancer.effects import EffectProbe
from simulator.systems.load_balancer.judgement import Requests, departure_ns
from simulator.systems.load_balancer.layout import IN_SYSTEM, NOWHERE
from simulator.systems.load_balancer.sample_rows import FAILED_AFTER_WARM_UP, OPEN, SUCCEEDED

MAX_SERVERS = 3


class TimelineProbe:
    """A timeline.Probe. Failures of requests that were sent during the warm-up do not count."""

    def __init__(
        self, run: bulk_samples.Sampled, cut: Plan, step_ns: int = 0, scale_downs: Sequence[tuple[int, str, int, int]] = ()
    ) -> None:
        """step_ns: a window, if the run does not stop at every sample. scale_downs: the list that its autoscaler keeps."""
        self._run, self._cut, self.step_ns = run, cut, step_ns or cut.sample_ns
        self._servers: list[NDArray[np.int64]] = []  # by window: [sent or ok, server]
        self._slots_up: list[int] = []
        self._in_service: list[NDArray[np.bool_]] = []
        self._effects, self._scale_downs = EffectProbe(run), scale_downs

    def read(self) -> None:
        """Read the servers at the end of a window. The recorder samples the requests and the queues."""
        state, now_ns = self._run.state, self._run.now_ns
        if now_ns % self._cut.window_ns == 0 or now_ns == self._cut.duration_ns:
            self._servers.append(np.stack([state.nodes["sent"], state.nodes["ok"]]))
            is_up = state.nodes["state"] == STATES.index("up")
            self._slots_up.append(int(state.nodes["slots"][is_up].sum()))
            self._in_service.append(is_up & (state.nodes["backup"] == 0) & (state.nodes["disabled"] == 0))
            self._effects.read()

    def timeline(self) -> Timeline:
        """The timeline so far, with all queues together, and those of the servers at which requests waited longest."""
        timeline = from_counts(self._counts(), self._cut.window_ns)
        timeline["late"] = count_late(Requests(self._run), self._run.objective)
        if not self._servers:  # no window has ended yet
            return timeline
        self._effects.add_to(timeline)
        if self._scale_downs:
            timeline["scale_downs"] = list(self._scale_downs)
        timeline["queues"] = self._describe_queues(timeline["t_ns"])
        pending_since_ns = self._find_pending_send_times()
        if len(pending_since_ns):
            timeline["oldest_pending_ns"] = int(pending_since_ns.min())
        return timeline

    def _describe_queues(self, window_ends_ns: list[int]) -> list[Queue]:
        """All queues together come first."""
        recorder = self._run.recorder
        waiting = recorder.waiting(0, len(self._run.state.nodes))  # [sample, server]
        samples = [bisect_left(recorder.times, end_ns) for end_ns in window_ends_ns]
        queues = [self._describe_total(waiting, samples)]
        queues += [self._describe_server(server, waiting[:, server], samples) for server in self._choose_servers(waiting)]
        self._add_idle_servers(queues, window_ends_ns)
        return queues

    def _describe_total(self, waiting: NDArray[np.int64], samples: list[int]) -> Queue:
        recorder = self._run.recorder
        total = waiting.sum(axis=1)
        if recorder.inside:  # the requests that are queued in the balancers
            total = total + np.array(recorder.inside).sum(axis=1)
        # A queue is long for the slots that were up at its peak. If none was, one server's must do.
        peak_window = min(len(self._slots_up) - 1, bisect_left(samples, int(total.argmax())))
        slots = self._slots_up[peak_window] or int(self._run.state.nodes["slots"].max())
        return self._describe_queue("", total, samples, slots * LONG_PER_SLOT // 2)

    def _choose_servers(self, waiting: NDArray[np.int64]) -> list[int]:
        """Those with the longest waits, and the one with the most queued requests for each slot."""
        peaks, at_end = waiting.max(axis=0), waiting[-1]
        # A queue that is still there at the end counts twice, and with the 1, a slow server ranks high even without a queue.
        waits_ns = (peaks + at_end + 1) * departure_ns(self._run)
        slowest = np.argsort(-waits_ns, kind="stable")[:MAX_SERVERS].tolist()
        deepest = int((peaks / self._run.state.nodes["slots"]).argmax())
        return list(dict.fromkeys([*slowest, deepest]))

    def _describe_server(self, server: int, lengths: NDArray[np.int64], samples: list[int]) -> Queue:
        nodes = self._run.state.nodes
        # A limit may stop a run within a window, which then has no reading yet.
        readings = [*self._servers, np.stack([nodes["sent"], nodes["ok"]])][: len(samples)]
        # A server that was added later is missing from the earlier readings.
        counts = [reading[:, server] if server < reading.shape[1] else (0, 0) for reading in readings]
        sent, ok = np.array(counts).T.tolist()
        queue = self._describe_queue(f"server-{server}", lengths, samples, LONG_PER_SLOT * int(nodes["slots"][server]))
        return queue | {"sent": sent, "ok": ok, "pauses": bool(nodes["stops"][server])}

    def _describe_queue(self, name: str, lengths: NDArray[np.int64], samples: list[int], long: int) -> Queue:
        """Backlogs are found in all samples, but only the lengths at `samples`, the ends of the windows, are kept."""
        found = backlogs(self._run.recorder.times, lengths.tolist(), long, OVERLOADED if name else OVERLOADED_TOGETHER)
        return Queue(name=name, long=long, lengths=lengths[samples].tolist(), backlogs=found)

    def _find_pending_send_times(self) -> NDArray[np.int64]:
        """When each open request was sent. Only the row of its first attempt stands for a request."""
        pool = self._run.state.pool
        is_pending = (pool["stage"] != NOWHERE) & (pool["attempt"] == 0) & (pool["outcome"] == IN_SYSTEM)
        return pool["sent"][is_pending]

    def _add_idle_servers(self, queues: list[Queue], times_ns: list[int]) -> None:
        """To the first queue, which is that of all servers. Those that were added later are padded."""
        if not (periods := [backlog for queue in queues for backlog in queue["backlogs"]]):
            return
        width, times_ns = len(self._in_service[-1]), times_ns[: len(self._servers)]
        sent = np.array([np.pad(row[0], (0, width - row.shape[1])) for row in self._servers])
        in_service = np.array([np.pad(row, (0, width - len(row))) for row in self._in_service])
        if idle := find_idle_members(times_ns, sent, in_service, periods):
            queues[0]["idle"] = idle

    def _counts(self) -> list[Counts]:
        run, counts = self._run, [START]
        totals = run.recorder.totals
        if run.now_ns == self._cut.duration_ns:  # a graceful stop finishes requests after the last sample
            totals = [*totals[:-1], bulk_samples.take_now(run)[0].tolist()]
        for at_ns, row in zip(run.recorder.times, totals, strict=True):
            counts.append(Counts(at_ns, counts[-1].at_ns, row[SUCCEEDED], row[FAILED_AFTER_WARM_UP], row[OPEN]))
        return counts
