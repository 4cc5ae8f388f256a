"""The `gauges` table of a segment: every change of a gauge, at the instant at which it happened.

Samples are taken at even times and the stage can stop between two of them. With this table it shows the gauges of the same instant as
the nodes. The table is no part of the digest, and the samples, the charts and the exported series do not depend on it.
"""

from array import array
from collections.abc import Callable
from math import isnan, nan

from simulator.engine.clock import MS, NEVER, S
from simulator.engine.cluster import Cluster

READINGS_PER_WINDOW = 2_000
WORK_PER_WINDOW = 400_000
"""Readings times the size of the state (`_size`), since a gauge may visit every node and key. After either limit, the rest of the
window has readings only at samples and actions."""

UNITS_PER_SECOND = {"s": 1.0, "ms": 1000.0}
"""Time units. A gauge with such a unit may measure an age, which grows between events."""

AGE_TOLERANCE = 0.1
"""How far from one second per second an age may grow: the clocks of nodes drift."""

NOTHING_TO_MEASURE = (ArithmeticError, AssertionError, AttributeError, LookupError, StopIteration, TypeError, ValueError)

Gauge = Callable[[Cluster], float | None]


class GaugeLog:
    """Runs a cluster instant by instant and reads its gauges after each instant that changed a node or added a row to the trace."""

    def __init__(self, cluster: Cluster) -> None:
        self._cluster = cluster
        self._gauges: list[tuple[Gauge, float]] = [
            (gauge, UNITS_PER_SECOND.get(unit, 0.0)) for _title, unit, gauge in cluster.facts.reporting.gauges.values()
        ]
        self._ages = [index for index, (_gauge, units_per_second) in enumerate(self._gauges) if units_per_second]
        self._values: list[float] = []  # those of the latest reading in this window
        self._rows: list[tuple[int, int, float, float]] = []
        self._latest: dict[int, tuple[int, float, float]] = {}
        self._revision = -1
        self._readings_left = 0
        self._exact_until_ns = NEVER
        self._open = False

    def open(self) -> None:
        """Begin a window with the value of every gauge, unless one has begun."""
        if self._open or not self._gauges:
            return
        self._open, self._rows, self._latest, self._values, self._exact_until_ns = True, [], {}, [], NEVER
        self._readings_left = min(READINGS_PER_WINDOW, WORK_PER_WINDOW // _size(self._cluster))
        self.read()

    def close(self) -> None:
        """Take no readings until the next `open`."""
        self._open, self._rows = False, []

    def run(self, until_ns: int) -> None:
        """`Cluster.run`, with readings on the way."""
        cluster, heap, telling = self._cluster, self._cluster.heap, self._cluster.telling
        while self._open and self._exact_until_ns == NEVER:
            next_ns = heap[0][0] if heap else NEVER
            if telling.revision != self._revision and next_ns > cluster.now_ns:
                self._read_within_budget()
            if next_ns > until_ns:
                break
            cluster.run(next_ns)
        cluster.run(until_ns)

    def _read_within_budget(self) -> None:
        if self._readings_left:
            self._readings_left -= 1
            self.read()
        else:
            self._exact_until_ns = self._cluster.now_ns

    def read(self, values: list[float] | None = None) -> None:
        """Add a row for each gauge that its latest row no longer predicts. values: those of all gauges, if the caller has them."""
        if not self._open:
            return
        cluster, latest = self._cluster, self._latest
        now_ns, self._revision = cluster.now_ns, cluster.telling.revision
        if values is None:
            try:
                values = [nan if (value := gauge(cluster)) is None else float(value) for gauge, _units in self._gauges]
            except NOTHING_TO_MEASURE:
                values = [_value(gauge, cluster) for gauge, _units in self._gauges]
        unchanged, self._values = values == self._values, values
        for index in self._ages if unchanged else range(len(values)):
            value, (gauge, units_per_second) = values[index], self._gauges[index]
            per_s = _growth(gauge, cluster, value, units_per_second) if units_per_second else 0.0
            row = latest.get(index)
            if row is None or not ((value == row[1] and not per_s and not row[2]) or _predicts(row, now_ns, value, per_s)):
                latest[index] = now_ns, value, per_s
                self._rows.append((now_ns, index, value, per_s))

    def take(self) -> tuple[dict[str, dict[str, "array[float]"]], dict[str, dict[str, object]]]:
        """(tables, meta) of the window that ends now, both empty for a system without gauges; the next window begins.

        From `at_ns` on, the gauge `names[gauge]` is `value` plus `per_s` for each second since. `exact_until_ns`: from then on
        changes may be missing; None if none is.
        """
        if not self._open:
            return {}, {}
        columns = {
            name: array(kind, [row[place] for row in self._rows])
            for place, (name, kind) in enumerate((("at_ns", "d"), ("gauge", "H"), ("value", "d"), ("per_s", "d")))
        }
        meta: dict[str, object] = {
            "names": list(self._cluster.facts.reporting.gauges),
            "exact_until_ns": None if self._exact_until_ns == NEVER else self._exact_until_ns,
        }
        self.close()
        self.open()
        return {"gauges": columns}, {"gauges": meta}


def _size(cluster: Cluster) -> int:
    """The number of nodes plus the entries of their dicts; at least 1."""
    entries = [len(value) for node in cluster.ordered for value in vars(node).values() if isinstance(value, dict)]
    return 1 + len(cluster.ordered) + sum(entries)


def _value(gauge: Gauge, cluster: Cluster) -> float:
    """NaN where the gauge has nothing to measure, such as a maximum over no nodes. At a sample the same error fails the run."""
    try:
        value = gauge(cluster)
    except NOTHING_TO_MEASURE:
        return nan
    return nan if value is None else float(value)


def _growth(gauge: Gauge, cluster: Cluster, value: float, units_per_second: float) -> float:
    """The rate at which an age grows per second; 0 for any other gauge."""
    cluster.now_ns += MS
    try:
        per_s = (_value(gauge, cluster) - value) * (S / MS)
    finally:
        cluster.now_ns -= MS
    return round(per_s, 6) if abs(per_s / units_per_second - 1) < AGE_TOLERANCE else 0.0


def _predicts(row: tuple[int, float, float], now_ns: int, value: float, per_s: float) -> bool:
    at_ns, known, known_per_s = row
    if isnan(known) or isnan(value):
        return isnan(known) and isnan(value)
    return per_s != 0 and per_s == known_per_s and abs(known + per_s * (now_ns - at_ns) / S - value) < 1e-9 * per_s
