"""Utilisation and the bottleneck over the last two seconds, for each sample that the viewer gets."""

from collections import deque
from collections.abc import Callable
from math import nan
from operator import attrgetter
from typing import NamedTuple

import numpy as np
from numpy.typing import NDArray

from simulator.engine.clock import S
from simulator.parts.jit.tables import Ints
from simulator.systems.architecture.bottlenecks.bottleneck import RESOURCES, Bottleneck
from simulator.systems.architecture.bottlenecks.deadlock import Edges, wait_for_graph
from simulator.systems.architecture.bottlenecks.diagnosis import diagnose_window
from simulator.systems.architecture.bottlenecks.usage import SNAPSHOT_ARRAYS, Snapshot, UsageSeries, snapshot, snapshots
from simulator.systems.architecture.results.backlog import Backlog, current_backlog
from simulator.systems.architecture.run import Run
from simulator.systems.architecture.tracing.state_copies import StateCopies

WINDOW_NS = 2 * S
SAMPLES_PER_DIAGNOSIS = 5
"""A diagnosis costs as much as several samples. After an action there is one at the next sample."""
SAMPLES_PER_CALM_DIAGNOSIS = 40
"""While nothing is saturated, a diagnosis only names what would saturate first, and the utilisation needs none."""
COLUMNS: dict[str, tuple[str, Callable[[Bottleneck], float]]] = {
    "bottleneck": ("i4", attrgetter("component")),
    "bottleneck_resource": ("u1", lambda bottleneck: RESOURCES.index(bottleneck.resource)),
    "bottleneck_utilisation": ("f4", attrgetter("utilisation")),
    "saturated": ("u1", attrgetter("saturated")),
    "queued_at": ("i4", attrgetter("queued_at")),
    "queued": ("u4", attrgetter("queued")),
    "refused_at": ("i4", attrgetter("refused_at")),
    "refused_share": ("f4", attrgetter("refused_share")),
    "bottleneck_target": ("i4", attrgetter("target")),  # only in diagrams with connection pools
}
"""The type of each column, and its value for a Bottleneck."""
NONE = Bottleneck(-1, RESOURCES[0], nan, False)
DIAGNOSED = (*SNAPSHOT_ARRAYS, "components")
"""The arrays of the state that a diagnosis reads."""


class Finding(NamedTuple):
    """The result of a diagnosis, which holds until the next one."""

    bottleneck: Bottleneck
    utilisation: list[float]  # of each component; NaN for clients
    highest: float  # of those


class _Pending(NamedTuple):
    """A sample that awaits its diagnosis."""

    backlog: Backlog
    waits: Edges | None
    is_due: bool  # the bottleneck is determined even if the window is calm


class Recent:
    """A sliding window over a run. A sample only copies; the diagnoses are made together when one is needed.

    backlog: at the last sample.
    """

    def __init__(self, run: Run, skipped_samples: int = 0) -> None:
        self._run, self.backlog = run, current_backlog(run.state)
        self.has_queue = any(part.kind == "queue" for part in run.config.parts)
        self._is_client = np.array([part.kind == "clients" for part in run.config.parts])
        self._snapshots = deque([snapshot(run.state, self.backlog)])
        self._samples, self._last_action_ns = skipped_samples, -1
        self._copies = StateCopies(run.state, DIAGNOSED)
        self._pending: list[_Pending] = []
        self._findings = [Finding(NONE, [nan] * len(run.config.parts), nan)]
        self._finding_of_sample: list[int] = []
        self._queues: list[Ints] = []  # Backlog.total of the samples since the last `take`

    def sample(self, backlog: Backlog) -> None:
        """Add a row for this moment."""
        state, self.backlog = self._run.state, backlog
        last_action_ns = state.cells["last_action"].item()
        is_due = self._samples % SAMPLES_PER_CALM_DIAGNOSIS == 0 or last_action_ns != self._last_action_ns
        if is_due or self._samples % SAMPLES_PER_DIAGNOSIS == 0:
            self._copies.add(state)
            self._pending.append(_Pending(backlog, wait_for_graph(state), is_due))
            self._last_action_ns = last_action_ns
        self._samples += 1
        self._finding_of_sample.append(len(self._findings) + len(self._pending) - 1)
        self._queues.append(backlog.total)

    def findings(self, samples: int) -> list[Finding]:
        """The finding at each of the last `samples` samples."""
        self._diagnose_pending()
        return [self._findings[index] for index in self._finding_of_sample[len(self._finding_of_sample) - samples :]]

    def take(self) -> dict[str, NDArray[np.number]]:
        """The columns of the samples since the last call; `utilisation` has a value for each sample and component."""
        state, findings = self._run.state, self.findings(len(self._queues))
        columns = {name: np.array([read(finding.bottleneck) for finding in findings], kind) for name, (kind, read) in COLUMNS.items()}
        queues, self._queues = np.array(self._queues).reshape(-1, len(state.nodes)), []
        columns["queued"][:] = queues.sum(axis=1, where=state.nodes["component"] == columns["queued_at"][:, None])
        if not len(state.connection_pools):
            del columns["bottleneck_target"]
        return columns | {"utilisation": np.array([finding.utilisation for finding in findings], "f4").reshape(-1)}

    def _diagnose_pending(self) -> None:
        if not self._pending:
            return
        run, stacked = self._run, self._copies.take(self._run.state)
        ends = snapshots(stacked, [sample.backlog for sample in self._pending])
        starts = [self._slide_to(end) for end in ends]
        series = UsageSeries(stacked, run.config.parts, starts, ends)
        utilisations = np.where(self._is_client, nan, series.utilisations())
        highest, is_calm = np.fmax.reduce(utilisations, axis=1).tolist(), series.is_calm().tolist()
        bottleneck = self._findings[-1].bottleneck
        for index, sample in enumerate(self._pending):
            if sample.is_due or bottleneck is NONE or bottleneck.saturated or not is_calm[index]:
                state = self._copies.select(stacked, index)
                diagnosis = diagnose_window(run, state, sample.waits, series.components(index), starts[index], ends[index])
                bottleneck = diagnosis.bottleneck() or NONE
            self._findings.append(Finding(bottleneck, utilisations[index].tolist(), highest[index]))
        self._pending = []

    def _slide_to(self, end: Snapshot) -> Snapshot:
        """Move the window's end to this snapshot, and return its start."""
        earlier = self._snapshots
        while len(earlier) > 1 and earlier[1].at_ns <= end.at_ns - WINDOW_NS:
            earlier.popleft()
        earlier.append(end)
        return earlier[0]
