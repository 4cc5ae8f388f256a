"""A naive reader of a branch's trace, for checking sentences. It shares no code with the reports, and never opens the timeline."""

from collections.abc import Callable, Iterable
from dataclasses import dataclass
from functools import cached_property
from math import ceil, inf, nan

import numpy as np

from simulator.engine.clock import S
from simulator.engine.simulation import plan
from simulator.engine.tracing.field_diff import whole_changes
from tests.reports.claims_text import Shown
from tests.reports.recorded_branch import Branch

Span = tuple[float, float]
EVERYWHERE = "the system"


@dataclass
class Requests:
    """Requests or operations, by column. One that is pending has an infinite `done`."""

    number: np.ndarray
    sent: np.ndarray
    done: np.ndarray
    outcome: np.ndarray

    def __len__(self) -> int:
        return len(self.sent)

    def where(self, mask: np.ndarray) -> "Requests":
        """A subset."""
        return Requests(self.number[mask], self.sent[mask], self.done[mask], self.outcome[mask])

    def ended(self, from_ns: float, until_ns: float) -> "Requests":
        """Those that ended in a closed interval."""
        return self.where((from_ns <= self.done) & (self.done <= until_ns))

    def having(self, *outcomes: str) -> "Requests":
        """Those with one of the outcomes."""
        return self.where(np.isin(self.outcome, outcomes))

    @cached_property
    def ok(self) -> "Requests":
        """Those that succeeded."""
        return self.having("ok")

    @cached_property
    def failed(self) -> "Requests":
        """Those that ended without success, including those whose outcome is unknown."""
        return self.where((self.outcome != "ok") & (self.done < inf))

    @cached_property
    def pending(self) -> "Requests":
        """Those that had not ended at the end of the run."""
        return self.where(self.done == inf)

    def latency_ns(self, statistic: str) -> float:
        """ "mean", "max" or a percentile such as "p99.9", by nearest rank, of those that succeeded; NaN if none did."""
        times = np.sort(self.ok.done - self.ok.sent)
        if not len(times):
            return nan
        if statistic == "mean":
            return times.mean()
        return times[-1 if statistic == "max" else ceil(round(len(times) * float(statistic[1:]) / 100, 6)) - 1]


@dataclass
class Levels:
    """A quantity over time: from t[i] to t[i + 1] it goes linearly from first[i] to last[i]."""

    t: np.ndarray
    first: np.ndarray
    last: np.ndarray

    def between(self, from_ns: float, until_ns: float) -> np.ndarray:
        """The values at both ends of each piece that overlaps a closed interval."""
        start, stop = max(0, self.t.searchsorted(from_ns) - 1), max(1, self.t.searchsorted(until_ns, "right"))
        return np.concatenate([self.first[start:stop], self.last[start:stop]])

    def near(self, moment: Shown, slack_ns: float) -> np.ndarray:
        """The values around a moment."""
        return self.between(moment.low - slack_ns, moment.high + slack_ns)

    @property
    def final(self) -> float:
        """The value at the end of the run."""
        return self.last[-1]

    @property
    def peak(self) -> float:
        """The highest value."""
        return np.nanmax(np.append(self.last, 0))

    def above(self, limit: float) -> list[Span]:
        """The periods in which it exceeds a limit."""
        return spans(zip(self.t, self.last > limit, strict=True))


def spans(history: Iterable[tuple[float, object]]) -> list[Span]:
    """The periods in which a condition holds, from (time, whether it holds from then on). The last may end at infinity."""
    found: list[Span] = []
    for at_ns, holds in history:
        is_open = found and found[-1][1] == inf
        if holds and not is_open:
            found.append((at_ns, inf))
        elif is_open and not holds:
            found[-1] = (found[-1][0], at_ns)
    return found


class Trace:
    """One run. step_ns: how exactly a sentence about clients must give a time, which is one sample for a system under load."""

    def __init__(self, branch: Branch) -> None:
        self.branch, self.document, self.segments = branch, branch.document, branch.segments
        self.system, self.end_ns = self.document.system, self.document.duration_ns
        self.under_load = bool(branch.exported)
        self.window_ns = plan(self.end_ns).window_ns
        self.step_ns = plan(self.end_ns).sample_ns if self.under_load else 0
        self.parts = {part["name"]: part for part in self.document.config.get("parts", [])}
        self.metrics = {metric["key"]: metric for metric in branch.summary.get("metrics", [])}
        self.actions = [row for row in self.rows("actions") if not row.get("refused")]

    def rows(self, table: str) -> list[dict]:
        """All rows of a table."""
        return [row for segment in self.segments for row in segment.tables.get(table, [])]

    @cached_property
    def operations(self) -> list[dict]:
        """The last row of each operation, in the order of invocation."""
        return sorted({row["id"]: row for row in self.rows("operations")}.values(), key=lambda row: row["id"])

    @cached_property
    def all_requests(self) -> Requests:
        """What legitimate clients sent, also in the warm-up. Of a log, that is the writes."""
        table = self.branch.exported
        if self.system == "load_balancer":
            return Requests(table["k"], table["sent_ns"], table["done_ns"], table["outcome"]).where(table["attempt"] == 0)
        if self.system == "architecture":
            users = [name for name, part in self.parts.items() if part["kind"] == "clients" and not part["hostile"]]
            calls = Requests(table["request"], table["sent_ns"], table["done_ns"], table["outcome"])
            is_request = (table["caller"] == "") & ~np.char.endswith(table["endpoint"], ")")  # background tasks have names in brackets
            return calls.where(is_request & np.isin(self.callees, users))
        rows = [row for row in self.operations if row["f"] not in ("poll", "seek")]
        return Requests(
            np.array([row["id"] for row in rows]),
            np.array([row["invoked_ns"] for row in rows], float),
            np.array([row["completed_ns"] if row["outcome"] else inf for row in rows], float),
            np.array([row["outcome"] or "" for row in rows], str),
        )

    @cached_property
    def requests(self) -> Requests:
        """Those that were sent after the warm-up."""
        return self.all_requests.where(self.all_requests.sent >= self.document.warm_up_ns)

    @cached_property
    def callees(self) -> np.ndarray:
        """The component that each call of an architecture went to."""
        endpoints, places = np.unique(self.branch.exported["endpoint"], return_inverse=True)
        return np.array([endpoint.partition(".")[0] for endpoint in endpoints])[places]

    @cached_property
    def outages(self) -> list[Span]:
        """The periods without a success, each from when a client was first waiting in it. The last may end at infinity."""
        requests = self.all_requests
        ends = np.append(np.sort(requests.ok.done), inf)
        order = np.argsort(requests.done)
        earliest = np.append(np.minimum.accumulate(requests.sent[order][::-1])[::-1], inf)
        starts = np.append(0, ends[:-1])
        starts = np.maximum(starts, earliest[requests.done[order].searchsorted(starts, "right")])
        return [(start, end) for start, end in zip(starts.tolist(), ends.tolist(), strict=True) if start < end]

    @cached_property
    def sample_times(self) -> np.ndarray:
        """The time of each sample."""
        return np.concatenate([segment.tables["samples"]["t_ns"] for segment in self.segments])

    def figure(self, name: str, width: int | None = None) -> np.ndarray:
        """[sample, component] of an architecture's `figures` table."""
        blocks = []
        for segment in self.segments:
            figures = segment.tables["figures"]
            shape = len(figures["t_ns"]), width or len(self.parts)
            blocks.append(np.reshape(figures[name], shape)[1:] if name in figures else np.zeros(shape)[1:])
        return np.concatenate(blocks).astype(float)

    def sampled(self, values: np.ndarray) -> Levels:
        """Levels from a value for each sample."""
        values = np.append(0.0, values)
        return Levels(np.append(0, self.sample_times), values, values)

    @cached_property
    def queues(self) -> dict[str, Levels]:
        """The sampled queue length of each server or component, and their sum under EVERYWHERE."""
        if self.system == "architecture":
            columns = dict(zip(self.parts, self.figure("queued").T, strict=True))
            columns = {name: column for name, column in columns.items() if self.parts[name]["kind"] != "clients"}
        else:
            tables = [segment.tables for segment in self.segments]
            blocks = [table["servers"]["queue"].reshape(len(table["samples"]["t_ns"]), -1) for table in tables]
            width = blocks[-1].shape[1]
            servers = np.concatenate([np.pad(block, ((0, 0), (0, width - block.shape[1]))) for block in blocks])
            columns = {f"server-{number}": column for number, column in enumerate(servers.T)}
            columns["the load balancer"] = np.concatenate([t["samples"].get("pending", 0 * t["samples"]["queued"]) for t in tables])
        columns[EVERYWHERE] = np.sum(list(columns.values()), axis=0)
        return {name: self.sampled(column) for name, column in columns.items()}

    def gauge(self, name: str) -> Levels:
        """A gauge of a protocol, with every change."""
        index = list(self.document.facts.reporting.gauges).index(name)
        tables = [segment.tables["gauges"] for segment in self.segments]
        t, gauge, value, per_s = (np.concatenate([table[key] for table in tables]) for key in ("at_ns", "gauge", "value", "per_s"))
        t, value, per_s = (column[gauge == index] for column in (t, value, per_s))
        return Levels(t, value, value + per_s * np.diff(t, append=self.end_ns) / S)

    @cached_property
    def health(self) -> dict[str, list[dict]]:
        """By node, its state and slowdowns at the start and after each change."""
        keyframe = self.segments[0].keyframe
        if self.system == "load_balancer":
            nodes = [*keyframe["servers"], *keyframe["balancers"]]
            rows = [row | {"node": f"server-{row['server']}"} for row in self.rows("changes")]
            rows += [row | {"node": f"balancer-{row['balancer']}"} for row in self.rows("balancer_changes")]
        else:
            nodes, rows = [*keyframe["nodes"], *(row["node"] for row in self.rows("joined"))], self.rows("health")
        found = {node["id"]: [node | {"at_ns": 0}] for node in nodes}
        for row in rows:
            found.setdefault(row["node"], []).append(row)
        return found

    def while_node(self, node: str, condition: Callable[[dict], object]) -> list[Span]:
        """The periods in which a row of `health` meets a condition."""
        return spans((row["at_ns"], condition(row)) for row in self.health.get(node, []))

    def field(self, name: str) -> list[dict]:
        """Every change of a field at any node, with its whole value."""
        found = []
        for segment in self.segments:
            nodes = [*segment.keyframe["nodes"], *(row["node"] for row in segment.tables["joined"])]
            found += whole_changes(nodes, [row for row in segment.tables["changes"] if row["field"] == name])
        return found


@dataclass
class Reading:
    """A trace, and what the earlier sentences of a finding have named: later ones say "in that time" or "its peak"."""

    trace: Trace
    period: tuple[Shown, Shown] | None = None
    moment: Shown | None = None
    place: str = EVERYWHERE
    levels: Levels | None = None
    amount: Shown | None = None
    subject: str = ""
    values: tuple = ()

    @property
    def end(self) -> Shown:
        """The end of the run."""
        return Shown(self.trace.end_ns, 0)
