"""Advances a simulation in the steps of its probe, and completes the probe's timeline."""

from collections.abc import Callable
from functools import cached_property

from simulator.engine.metrics.timeline import MAX_FAILURE_TIMES, Anomaly, Probe, Timeline
from simulator.engine.simulation import Simulation

Row = dict[str, object]
LOG_OPERATIONS = ("send", "poll")


class Probing:
    """A simulation with its probe. Stopping for a reading does not change a run."""

    def __init__(self, simulation: Simulation, duration_ns: int, late_limit_ms: Callable[[], float | None] | None = None) -> None:
        """late_limit_ms(): see Timeline. Most executions are never asked for theirs."""
        self._simulation, self._duration_ns, self._read_ns = simulation, duration_ns, 0
        self._late_limit_ms = late_limit_ms

    @cached_property
    def _probe(self) -> Probe | None:
        """None without a trace, and for a recorded program, whose workload has checks of its own."""
        facts = getattr(self._simulation, "facts", None)
        is_wanted = getattr(self._simulation, "keep", False) and not (facts and facts.replays_program)
        create = getattr(self._simulation, "probe", None)
        return create() if is_wanted and create else None

    def advance(self, until_ns: int) -> None:
        """Simulation.advance, with the readings that are due."""
        probe = self._probe
        while probe and self._read_ns < (due_ns := min(self._read_ns + probe.step_ns, self._duration_ns)) <= until_ns:
            self._simulation.advance(due_ns)
            probe.read()
            self._read_ns = due_ns
            if due_ns == until_ns:
                return
        self._simulation.advance(until_ns)

    def timeline(self, skipped: list[int], history: Callable[[], list[Row]]) -> Timeline | None:
        """The timeline so far, or None before the first reading. skipped: see Timeline. history(): the operations to check."""
        if not (self._probe and self._read_ns):
            return None
        timeline = self._probe.timeline()
        timeline["skipped"] = skipped
        if self._late_limit_ms and (limit_ms := self._late_limit_ms()):
            timeline["late_limit_ms"] = limit_ms
        if timeline.get("operations") and (operations := history()):
            timeline["anomalies"] = _anomalies(operations)
        return timeline


def _anomalies(operations: list[Row]) -> dict[str, Anomaly]:
    """Stale reads, and lost and duplicated writes: what the flags on the stage's timeline show. A log counts its own losses."""
    if any(operation["f"] in LOG_OPERATIONS for operation in operations):
        return {}
    from simulator.judges.consistency.flags import every_flag
    from simulator.judges.consistency.history import of_rows

    times: dict[str, list[int]] = {}
    for flag in every_flag(of_rows(operations)):
        times.setdefault(flag["kind"], []).append(flag["at_ns"])
    return {kind: Anomaly(count=len(found), times_ns=found[:MAX_FAILURE_TIMES]) for kind, found in times.items()}
