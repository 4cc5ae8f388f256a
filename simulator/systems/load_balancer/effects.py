"""Measures what a load balancer's mechanisms did, for its timeline: its cache, and the traffic that it sent to a slow server."""

from collections.abc import Iterator
from typing import NamedTuple

import numpy as np

from simulator.engine.metrics.timeline import BASELINE_SUCCESSES, Effect, Timeline
from simulator.judges.cold_cache import add_hit_rates
from simulator.systems.load_balancer.judgement import Judged


class _Sent(NamedTuple):
    """The attempts so far, to one server and to all."""

    at_ns: int
    own: int
    total: int


class EffectProbe:
    """Reads a run at the end of each window."""

    def __init__(self, run: Judged) -> None:
        self._run = run
        self._lookups: list[tuple[int, int]] = []
        self._slow = -1  # the first server that an action slowed down
        self._sent: list[_Sent] = []  # at the consecutive readings at which it was slow
        self._has_recovered = False

    def read(self) -> None:
        """Take a reading now."""
        fronts, nodes = self._run.state.fronts, self._run.state.nodes
        self._lookups.append((int(fronts["hits"].sum()), int(fronts["lookups"].sum())))
        if self._slow < 0 and len(slow := np.flatnonzero(nodes["slow"] > 1)):
            self._slow = int(slow[0])
        if self._slow < 0 or self._has_recovered:
            return
        if nodes["slow"][self._slow] > 1:
            self._sent.append(_Sent(self._run.now_ns, int(nodes["sent"][self._slow]), int(nodes["sent"].sum())))
        else:
            self._has_recovered = True

    def add_to(self, timeline: Timeline) -> None:
        """Add the effects and the hit rates, if there are any."""
        add_hit_rates(timeline, self._lookups)
        if effects := [*self._find_traffic()]:
            timeline["effects"] = effects

    def _find_traffic(self) -> Iterator[Effect]:
        """The slow server's share of all attempts, if there were enough before and then. Those of the warm-up are not counted."""
        if not self._sent:
            return
        start, end = self._sent[0], self._sent[-1]
        if min(start.total, end.total - start.total) >= BASELINE_SUCCESSES:
            effect = Effect(kind="traffic", name=f"server-{self._slow}", from_ns=start.at_ns, until_ns=end.at_ns)
            yield effect | {"before": start.own / start.total, "value": (end.own - start.own) / (end.total - start.total)}
