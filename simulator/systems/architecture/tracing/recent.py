"""Utilisation and the bottleneck over the last two seconds, for each sample that the viewer gets."""

from collections import deque
from math import isnan, nan

import numpy as np
from numpy.typing import NDArray

from simulator.engine.clock import S
from simulator.systems.architecture.bottlenecks.bottleneck import RESOURCES, Bottleneck
from simulator.systems.architecture.bottlenecks.diagnosis import diagnose
from simulator.systems.architecture.bottlenecks.usage import calm_utilisations, snapshot
from simulator.systems.architecture.kernel.layout import nodes_of
from simulator.systems.architecture.results.backlog import Backlog, current_backlog
from simulator.systems.architecture.run import Run

WINDOW_NS = 2 * S
SAMPLES_PER_DIAGNOSIS = 5
"""A diagnosis costs as much as several samples. After an action there is one at the next sample."""
SAMPLES_PER_CALM_DIAGNOSIS = 40
"""While nothing is saturated, a diagnosis only names what would saturate first, and the utilisation needs none."""
COLUMNS = {
    "bottleneck": "i4",
    "bottleneck_resource": "u1",
    "bottleneck_utilisation": "f4",
    "saturated": "u1",
    "queued_at": "i4",
    "queued": "u4",
    "refused_at": "i4",
    "refused_share": "f4",
    "bottleneck_target": "i4",  # only in diagrams with connection pools
}
NONE = Bottleneck(-1, RESOURCES[0], nan, False)


class Recent:
    """A sliding window over a run. backlog: at the last sample. utilisation: of each component; NaN for clients.

    highest: the highest of those. bottleneck: that of the last diagnosis.
    """

    def __init__(self, run: Run, skipped_samples: int = 0) -> None:
        self._run, self.backlog = run, current_backlog(run.state)
        self.utilisation, self.highest = [nan] * len(run.config.parts), nan
        self.has_queue = any(part.kind == "queue" for part in run.config.parts)
        self._snapshots = deque([snapshot(run.state, self.backlog)])
        self.bottleneck, self._samples, self._last_action_ns = NONE, skipped_samples, -1
        self._rows: list[tuple[float, ...]] = []
        self._utilisations: list[list[float]] = []

    def sample(self, backlog: Backlog) -> None:
        """Add a row for this moment."""
        run, self.backlog = self._run, backlog
        if self._samples % SAMPLES_PER_DIAGNOSIS == 0 or run.state.cells["last_action"][0] != self._last_action_ns:
            self._diagnose()
        self._samples += 1
        bottleneck = self.bottleneck
        queued = int(backlog.total[nodes_of(run.state, bottleneck.queued_at)].sum()) if bottleneck.queued_at >= 0 else 0
        self._rows.append(
            (
                bottleneck.component,
                RESOURCES.index(bottleneck.resource),
                bottleneck.utilisation,
                bottleneck.saturated,
                bottleneck.queued_at,
                queued,
                bottleneck.refused_at,
                bottleneck.refused_share,
                bottleneck.target,
            )
        )
        self._utilisations.append(self.utilisation)

    def take(self) -> dict[str, NDArray[np.number]]:
        """The columns of the samples since the last call; `utilisation` has a value for each sample and component."""
        rows, utilisations = np.array(self._rows, float).reshape(-1, len(COLUMNS)), np.array(self._utilisations, "f4").reshape(-1)
        self._rows, self._utilisations = [], []
        columns = {name: rows[:, column].astype(kind) for column, (name, kind) in enumerate(COLUMNS.items())}
        if not len(self._run.state.connection_pools):
            del columns["bottleneck_target"]
        return columns | {"utilisation": utilisations}

    def _diagnose(self) -> None:
        now, earlier = snapshot(self._run.state, self.backlog), self._snapshots
        while len(earlier) > 1 and earlier[1].at_ns <= now.at_ns - WINDOW_NS:
            earlier.popleft()
        run, last_action_ns, calm = self._run, int(self._run.state.cells["last_action"][0]), None
        is_due = self._samples % SAMPLES_PER_CALM_DIAGNOSIS == 0 or last_action_ns != self._last_action_ns
        if not is_due and self.bottleneck is not NONE and not self.bottleneck.saturated:
            calm = calm_utilisations(run.state, run.config.parts, earlier[0], now)
        if calm is None:
            components, diagnosis = diagnose(run, earlier[0], now)
            self.bottleneck, self._last_action_ns = diagnosis.bottleneck() or NONE, last_action_ns
        earlier.append(now)
        shares = [used.utilisation for used in components] if calm is None else calm.tolist()
        self.utilisation = [nan if part.kind == "clients" else share for part, share in zip(run.config.parts, shares, strict=True)]
        self.highest = max((share for share in self.utilisation if not isnan(share)), default=nan)
