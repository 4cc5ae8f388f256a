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
from simulator.systems.load_balancer import sample_rows
from simulator.systems.load_balancer.actions import STATES
from simulator.systems.load_balancer.effects import EffectProbe
from simulator.systems.load_balancer.judgement import Judged, Requests, departure_ns
from simulator.systems.load_balancer.layout import IN_SYSTEM, NOWHERE
from simulator.systems.load_balancer.sample_rows import FAILED_AFTER_WARM_UP, OPEN, SUCCEEDED

MAX_SERVERS = 3


class TimelineProbe:
    """A timeline.Probe. Failures of requests that were sent during the warm-up do not count."""

    def __init__(self, run: Judged, cut: Plan, step_ns: int = 0, scale_downs: Sequence[tuple[int, str, int, int]] = ()) -> None:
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
        timeline, recorder, nodes = from_counts(self._counts(), self._cut.window_ns), self._run.recorder, self._run.state.nodes
        timeline["late"] = count_late(Requests(self._run), self._run.objective)
        if not self._servers:
            return timeline
        self._effects.add_to(timeline)
        if self._scale_downs:
            timeline["scale_downs"] = list(self._scale_downs)
        waiting = recorder.waiting(0, len(nodes))
        rows = [bisect_left(recorder.times, at_ns) for at_ns in timeline["t_ns"]]

        def queue(name: str, lengths: NDArray[np.int64], long: int) -> Queue:
            found = backlogs(recorder.times, lengths.tolist(), long, OVERLOADED if name else OVERLOADED_TOGETHER)
            return Queue(name=name, long=long, lengths=lengths[rows].tolist(), backlogs=found)

        total = waiting.sum(axis=1) + (np.array(recorder.inside).sum(axis=1) if recorder.inside else 0)
        slots = self._slots_up[min(len(self._slots_up) - 1, bisect_left(rows, int(total.argmax())))] or int(nodes["slots"].max())
        queues = [queue("", total, slots * LONG_PER_SLOT // 2)]
        waits = (waiting.max(axis=0) + waiting[-1] + 1) * departure_ns(self._run)
        by_window = [*self._servers, np.stack([nodes["sent"], nodes["ok"]])][: len(rows)]  # a limit may stop a run within a window
        deepest = int((waiting.max(axis=0) / nodes["slots"]).argmax())
        for server in dict.fromkeys([*np.argsort(-waits, kind="stable")[:MAX_SERVERS].tolist(), deepest]):
            sent, ok = np.array([row[:, server] if server < row.shape[1] else (0, 0) for row in by_window]).T.tolist()
            found = queue(f"server-{server}", waiting[:, server], LONG_PER_SLOT * int(nodes["slots"][server]))
            queues.append(found | {"sent": sent, "ok": ok, "pauses": bool(nodes["stops"][server])})
        self._add_idle_servers(queues, timeline["t_ns"])
        timeline["queues"], pool = queues, self._run.state.pool
        if len(sent_ns := pool["sent"][(pool["stage"] != NOWHERE) & (pool["attempt"] == 0) & (pool["outcome"] == IN_SYSTEM)]):
            timeline["oldest_pending_ns"] = int(sent_ns.min())
        return timeline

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
            totals = [*totals[:-1], sample_rows.read(run.state).tolist()]
        for at_ns, row in zip(run.recorder.times, totals, strict=True):
            counts.append(Counts(at_ns, counts[-1].at_ns, row[SUCCEEDED], row[FAILED_AFTER_WARM_UP], row[OPEN]))
        return counts
