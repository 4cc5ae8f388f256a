"""The probe of the actor kernel: gauges at the end of each window, and the clients' operations as they happened."""

from collections.abc import Iterable, Iterator, Mapping
from math import isfinite
from typing import cast

from simulator.engine.clock import S
from simulator.engine.cluster import Cluster
from simulator.engine.findings import LEADERS, Findings
from simulator.engine.metrics.timeline import START, Counts, Stall, Timeline, from_counts
from simulator.engine.telling import Operation
from simulator.engine.trace import Trace

IDLE_OPERATIONS = ("poll", "seek")
"""A consumer with nothing to read waits by design, so these say nothing about progress."""
MAX_OUTAGES = 200


class ActorProbe:
    """A timeline.Probe. The gauges of a custom system are read only if it declares findings."""

    def __init__(self, cluster: Cluster, trace: Trace, window_ns: int) -> None:
        self._cluster, self._trace, self.step_ns = cluster, trace, window_ns
        reporting = cluster.facts.reporting
        is_unused = cluster.facts.actors.check_nodes and reporting.findings == Findings()
        self._readers = {} if is_unused else {name: gauge[2] for name, gauge in reporting.gauges.items()} | dict(reporting.findings.gauges)
        self._gauges: dict[str, list[float | None]] = {name: [] for name in self._readers}

    def read(self) -> None:
        """Read every gauge."""
        for name, values in self._gauges.items():
            value = self._readers[name](self._cluster)
            values.append(round(float(value), 4) if value is not None and isfinite(value) else None)

    def timeline(self) -> Timeline:
        """The timeline so far. Gauges that were never above 0 are left out."""
        cluster = self._cluster
        operations = [operation for operation in cluster.operations if operation.f not in IDLE_OPERATIONS]
        pending = [operation.invoked_ns for operation in operations if operation.outcome is None]
        timeline = from_counts([*_counts(operations, cluster.now_ns)], self.step_ns)
        for stall in timeline["stalls"]:
            if stall["ended"] and _is_idle(stall, operations):
                stall["is_idle"] = True
        timeline["operations"], timeline["rejected"] = len(operations), sum(map(_is_rejected, operations))
        timeline["unknown"] = sum(operation.outcome == "info" for operation in operations)
        timeline["gauges"] = {name: values for name, values in self._gauges.items() if any(values)}
        timeline["outages"] = outages(self._trace.health())
        if leaders := cluster.ghost.get(LEADERS):
            timeline["leaders"] = list(leaders)
        if pending:
            timeline["oldest_pending_ns"] = min(pending)
            successes = (operation for operation in operations if operation.outcome == "ok")
            latencies = ((success.completed_ns or 0) - success.invoked_ns for success in successes)
            limit_ns = max(S, max(latencies, default=0))
            timeline["hanging"] = sum(cluster.now_ns - invoked_ns > limit_ns for invoked_ns in pending)
        return timeline


def outages(health: Iterable[Mapping[str, object]]) -> list[tuple[str, int, int | None]]:
    """Timeline.outages, from the rows of a trace's table `health`."""
    found: list[tuple[str, int, int | None]] = []
    down: dict[str, int] = {}
    for row in health:
        node, at_ns = str(row["node"]), cast(int, row["at_ns"])
        if row["state"] == "down" and node not in down and len(found) < MAX_OUTAGES:
            down[node] = len(found)
            found.append((node, at_ns, None))
        elif row["state"] not in ("down", "removed") and node in down:
            index = down.pop(node)
            found[index] = (node, found[index][1], at_ns)
    return found


def _is_rejected(operation: Operation) -> bool:
    return bool(operation.f == "cas" and operation.outcome == "fail")


def _is_served(operation: Operation) -> bool:
    return operation.outcome == "ok" or _is_rejected(operation)


def _is_idle(stall: Stall, operations: list[Operation]) -> bool:
    """Whether no client that was being served failed in the stall, or waited for half of it."""
    from_ns, until_ns = stall["from_ns"], stall["until_ns"]
    failing: set[str] = set()
    for operation in operations:
        if operation.invoked_ns >= until_ns:
            break
        ended_ns = until_ns if operation.completed_ns is None else operation.completed_ns
        if ended_ns <= from_ns and _is_served(operation):
            failing.discard(operation.client)
        elif ended_ns <= from_ns:
            failing.add(operation.client)
        elif operation.client not in failing:
            waited_ns = min(ended_ns, until_ns) - max(operation.invoked_ns, from_ns)
            if not _is_served(operation) or 2 * waited_ns >= until_ns - from_ns:
                return False
    return bool(failing)


def _counts(operations: list[Operation], end_ns: int) -> Iterator[Counts]:
    changes = [(operation.invoked_ns, 0, 0, 1) for operation in operations]
    for operation in operations:
        if operation.outcome is not None:
            is_ok = _is_served(operation)
            changes.append((operation.completed_ns or 0, int(is_ok), int(not is_ok), -1))
    counts = START
    yield counts
    for at_ns, ok, failed, pending in [*sorted(changes), (end_ns, 0, 0, 0)]:
        counts = Counts(at_ns, at_ns, counts.ok + ok, counts.failed + failed, counts.pending + pending)
        yield counts
