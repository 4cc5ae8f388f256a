"""Builds the segments of a trace for the viewer: the messages and requests of each window, and periodic samples of the instances."""

from collections.abc import Callable, Mapping
from typing import NamedTuple

import numpy as np
from numpy.typing import NDArray

from simulator.engine.clock import MS, NEVER
from simulator.engine.rows import CUT, DELIVERED, IN_FLIGHT, LOST
from simulator.engine.simulation import Plan
from simulator.parts.jit.tables import Bools, Ints
from simulator.systems.architecture.backlog import Backlog, current_backlog
from simulator.systems.architecture.kernel.enums import OUTCOME_NAMES, NodeState, Outcome, Stage, Undelivered
from simulator.systems.architecture.kernel.layout import LogColumn, State, nodes_of
from simulator.systems.architecture.queues import pending
from simulator.systems.architecture.recent import Recent
from simulator.systems.architecture.run import Run

Columns = dict[str, NDArray[np.number]]

MAX_MESSAGES, MAX_REQUESTS = 800, 50
"""In a segment. Beyond the first limit, only every second, fourth, ... request is kept, with all its calls."""
CALL, RESPONSE = range(2)
"""The `kind` of a message: indexes of the system's `messages`."""
EMPTY = np.zeros(0, np.int64)
TIMER_COLUMNS = (("id", "f8"), ("set_ns", "f8"), ("due_ns", "f8"), ("cause", "f8"), ("node", "u2"), ("kind", "u2"), ("fate", "u1"),
                 ("end_ns", "f8"))
"""The table of timers is always empty."""
LEVELS = ("busy", "waiting", "outside", "taken", "environments", "dead_letters", "pending")
"""Sampled for each instance. outside: calls queued for a thread; waiting: other queued calls; taken: threads in use."""
TRACE_TABLES = ("health", "network", "notes", "actions", "breaches", "reached", "joined")


class Direction(NamedTuple):
    """The columns of the call log that describe a call's message, or its response's."""

    sent: LogColumn
    arrived: LogColumn
    number: LogColumn
    cause: LogColumn
    source: LogColumn
    target: LogColumn


OUTBOUND = Direction(LogColumn.SENT, LogColumn.ARRIVED, LogColumn.CALL_MESSAGE, LogColumn.CALL_CAUSE, LogColumn.CALLER, LogColumn.NODE)
INBOUND = Direction(LogColumn.LEFT, LogColumn.DONE, LogColumn.RESPONSE_MESSAGE, LogColumn.RESPONSE_CAUSE, LogColumn.NODE, LogColumn.CALLER)


class SampledMessages(NamedTuple):
    """The messages that a segment keeps."""

    columns: Columns
    bodies: list[list[int | str]]
    stride: int  # every `stride`th request of each client is kept
    seen: int  # messages before sampling


class SegmentWriter:
    """Collects finished calls and samples of the state, and turns them into the tables of a segment."""

    def __init__(self, run: Run, cut: Plan) -> None:
        self._run, self._cut = run, cut
        self.next_ns = min(cut.sample_ns, cut.duration_ns)  # time of the next sample
        self.at_most: int | None = MAX_MESSAGES  # None: keep every message
        self._from_ns = 0
        self._calls: list[Ints] = []
        self._latencies: list[Ints] = []
        self._samples: list[tuple[float, ...]] = []
        self._levels: list[Ints] = []
        self._critical_paths: list[Ints] = []
        self._last_counts = self._counts()
        self.recent = Recent(run)
        self._client_nodes = [nodes_of(run.state, number).start for number, part in enumerate(run.config.parts) if part.kind == "clients"]

    # Collecting

    def drain(self) -> None:
        """Empty the kernel's call log into the digest and the current window."""
        state = self._run.state
        count = int(state.cells["logged_calls"][0])
        if count:
            calls = state.call_log[:count].copy()
            state.cells["logged_calls"] = 0
            self._run.trace.block("calls", calls, count)
            self._calls.append(calls)
            succeeded = _requests(calls[calls[:, LogColumn.OUTCOME] == Outcome.OK.value])
            self._latencies.append(succeeded[:, LogColumn.DONE] - succeeded[:, LogColumn.SENT])

    def sample(self, backlog: Callable[[], Backlog]) -> None:
        """Take the sample at next_ns, if the run writes a trace, and schedule the next."""
        if self._run.keep:
            self.recent.sample(backlog())
            self._add_sample(backlog())
        self.next_ns = min(self.next_ns + self._cut.sample_ns, self._cut.duration_ns) if self.next_ns < self._cut.duration_ns else NEVER

    def _add_sample(self, backlog: Backlog) -> None:
        self.drain()
        state, counts = self._run.state, self._counts()
        change, in_flight = (counts - self._last_counts).tolist(), int(counts[0] - counts[1] - counts[2])
        latencies, self._latencies = np.concatenate([EMPTY, *self._latencies]), []
        gauges = [measure(self._run.cluster) for _title, _unit, measure in self._run.facts.gauges.values()]
        self._samples.append((self.next_ns, *change[:3], in_flight, *change[3:5], 0, *change[5:], *_mean_and_p99_ms(latencies), *gauges))
        nodes, queued, environments = state.nodes, backlog.length - backlog.threads, np.zeros(len(state.nodes), np.int64)
        queued[self._client_nodes] = state.clients["outstanding"]
        environments[nodes["pool"] >= 0] = state.pools["environments"]
        threads = np.where(nodes["threads"] < 0, 0, nodes["threads"] - nodes["free_threads"])
        self._levels.append(np.array([_busy(state), queued, backlog.threads, threads, environments, nodes["dead_letters"], pending(nodes)]))
        self._critical_paths.append(state.critical_path.copy())
        self._last_counts = counts

    def _counts(self) -> Ints:
        """Messages sent, delivered and lost; requests succeeded and failed; the same two for non-hostile clients, with the warm-up."""
        state = self._run.state
        outcomes, totals = state.outcomes.sum(axis=0), message_totals(state)
        messages = totals["sent"], totals["delivered"], totals["lost"] + totals["cut"]
        honest = [state.clients[name][state.clients["hostile"] == 0].sum() for name in ("succeeded", "failed")]
        return np.array([*messages, outcomes[Outcome.OK], outcomes[Outcome.OK + 1:].sum(), *honest], np.int64)

    def open_calls(self) -> Ints:
        """The unfinished calls, as rows of the call log."""
        tasks = self._run.state.tasks
        calls = tasks[(tasks["id"] >= 0) & (tasks["frame_id"] == tasks["id"]) & (tasks["sent"] >= 0)
                      & (tasks["link"] >= -1) & (tasks["call_message"] >= 0)]
        if not len(calls):
            return np.zeros((0, len(LogColumn)), np.int64)
        rows = np.stack([calls[column.name.lower()] for column in LogColumn], axis=1)
        rows[calls["parent"] < 0, LogColumn.CALLER] = -1
        return rows

    # Keyframes

    def keyframe(self) -> dict[str, object]:
        """The complete visible state, as JSON."""
        run, nodes = self._run, self._run.state.nodes
        columns = {"busy": _busy(run.state), "cores": nodes["cores"], "waiting": current_backlog(run.state).length,
                   "calls": run.state.in_flight.sum(axis=0), "answered": nodes["responses"] - nodes["failed"], "failed": nodes["failed"]}
        counters = [dict(zip(columns, values, strict=True)) for values in np.array([*columns.values()]).T.tolist()]
        return {
            "nodes": [{"id": node.id, "role": node.role, "state": node.state, "slow_ms": 0.0, "skew_ms": 0.0, "drift_ppm": 0.0,
                       "fsync_ms": 0.0, "durable": {}, "fields": self._fields(node.index, node.role, counters[node.index])}
                      for node in run.cluster.ordered],
            **run.cluster.network_faults(), "totals": message_totals(run.state), "open": []}

    def _fields(self, node_id: int, role: str, counters: Mapping[str, int]) -> dict[str, object]:
        """The visible fields of an instance."""
        state, part = self._run.state, self._run.program.components[role]
        nodes = state.nodes
        fields: dict[str, object] = {"kind": part.kind, "asks": [target for source, target in self._run.program.links if source == role]}
        if part.kind == "clients":
            return fields | {"waiting": int(state.clients["outstanding"][self._client_nodes.index(node_id)])}
        fields |= counters
        slowdown = float(nodes["slowdown"][node_id]) * (part.speed if part.kind == "service" else 1.0)
        if slowdown != 1.0:
            fields["slower"] = slowdown
        if (threads := int(nodes["threads"][node_id])) >= 0:
            fields |= {"taken": threads - int(nodes["free_threads"][node_id]), "threads": threads}
        if part.kind == "function":
            pool = state.pools[int(nodes["pool"][node_id])]
            fields |= {"environments": int(pool.environments), "idle": int(pool.idle), "refused": int(pool.refused),
                       "limit": int(pool.limit)}
        elif part.kind == "queue":
            fields |= {"dead_letters": int(nodes["dead_letters"][node_id]), "pending": int(pending(nodes)[node_id])}
        elif part.kind == "store":
            fields["leads"] = int(state.components["leader"][nodes["component"][node_id]]) == node_id
        elif part.kind == "cache":
            cache = state.caches[int(nodes["cache"][node_id])]
            fields |= {"hits": int(cache.hits), "misses": int(cache.misses), "kept": int(cache.entry_count)}
        return fields

    # Tables

    def tables(self, trace_rows: Mapping[str, object], wanted: bool) -> dict[str, object]:
        """End the current window, and return its tables if they are wanted."""
        self.drain()
        finished, self._calls = self._calls, []
        samples, self._samples = self._samples, []
        levels, self._levels = self._levels, []
        critical_paths, self._critical_paths = self._critical_paths, []
        recent = self.recent.take()
        from_ns, self._from_ns = self._from_ns, self._run.now_ns
        if not wanted:
            return {}
        calls = np.concatenate([*finished, self.open_calls()])
        messages = self._messages(calls, from_ns)
        return {
            "messages": messages.columns,
            "bodies": messages.bodies,
            "timers": {name: np.zeros(0, dtype) for name, dtype in TIMER_COLUMNS},
            "samples": _sample_columns(samples, tuple(self._run.facts.gauges)),
            "levels": _level_columns(levels, critical_paths) | recent,
            "operations": self._operations(calls, messages.stride),
            "changes": [], "disk": [], "writes": [],
            "meta": {"messages": {"seen": messages.seen, "kept": len(messages.bodies), "stride": messages.stride}},
            **{name: trace_rows.get(name, []) for name in TRACE_TABLES}}

    def _messages(self, calls: Ints, from_ns: int) -> SampledMessages:
        """The messages of these calls in the window, thinned out to at most `at_most`."""
        calls = calls[calls[:, LogColumn.LINK] >= 0]
        index, stride = self._index_at_client(calls), 1
        in_window = [_is_in_window(calls, direction, from_ns) for direction in (OUTBOUND, INBOUND)]
        count = in_window[0].astype(np.int64) + in_window[1]
        while self.at_most is not None and stride <= index.max(initial=0) and int(count[index % stride == 0].sum()) > self.at_most:
            stride *= 2
        is_kept = index % stride == 0
        calls = calls[is_kept]
        rows = np.concatenate([_message_rows(calls, OUTBOUND, CALL, LogColumn.ENDPOINT),
                               _message_rows(calls, INBOUND, RESPONSE, LogColumn.OUTCOME)])
        rows = rows[np.concatenate([mask[is_kept] for mask in in_window])]
        rows = rows[np.argsort(rows[:, 0], kind="stable")]
        dtypes = {"id": "f8", "sent_ns": "f8", "arrive_ns": "f8", "cause": "f8", "src": "u2", "dst": "u2", "kind": "u2", "fate": "u1"}
        columns: Columns = {name: rows[:, column].astype(dtype) for column, (name, dtype) in enumerate(dtypes.items())}
        endpoints = [name for _component, name in self._run.program.endpoints]
        bodies = [[request, endpoints[detail] if kind == CALL else OUTCOME_NAMES[detail], attempt + 1]
                  for kind, request, detail, attempt in rows[:, [6, 8, 9, 10]].tolist()]
        return SampledMessages(columns | {"hue": np.full(len(rows), -1, "i4")}, bodies, stride, int(count.sum()))

    def _index_at_client(self, calls: Ints) -> Ints:
        """The index of each call's request among those of its client. Sampling by the request's number would skip whole clients."""
        return calls[:, LogColumn.REQUEST] // len(self._client_nodes)

    def _operations(self, calls: Ints, stride: int) -> list[dict[str, object]]:
        """The first of the sampled requests, in the format of engine.telling.Operation."""
        requests = _requests(calls)
        requests = requests[self._index_at_client(requests) % stride == 0][:MAX_REQUESTS]
        names, nodes, operations = self._run.program.request_names, self._run.cluster.ordered, list[dict[str, object]]()
        for row in requests.tolist():
            outcome = row[LogColumn.OUTCOME]
            is_open, is_ok = outcome == Outcome.OPEN, outcome == Outcome.OK
            operations.append({
                "id": row[LogColumn.REQUEST], "client": nodes[row[LogColumn.NODE]].id, "f": names[row[LogColumn.REQUEST_TYPE]],
                "key": None, "value": None, "invoked_ns": row[LogColumn.SENT], "completed_ns": None if is_open else row[LogColumn.DONE],
                "outcome": None if is_open else "ok" if is_ok else "fail", "result": None if is_open or is_ok else OUTCOME_NAMES[outcome]})
        return operations

    def columns(self, calls: Ints) -> dict[str, list[int | str | None]]:
        """Rows of the call log as columns of JSON values. A time that was not reached is None."""
        endpoints = [f"{component}.{name}" for component, name in self._run.program.endpoints]
        nodes = [node.id for node in self._run.cluster.ordered]
        times = (LogColumn.SENT, LogColumn.ARRIVED, LogColumn.BEGAN, LogColumn.LEFT, LogColumn.DONE)
        return {
            "request": calls[:, LogColumn.REQUEST].tolist(),
            "caller": [nodes[node_id] if node_id >= 0 else None for node_id in calls[:, LogColumn.CALLER].tolist()],
            "instance": [nodes[node_id] if node_id >= 0 else None for node_id in calls[:, LogColumn.NODE].tolist()],
            "endpoint": [endpoints[endpoint] for endpoint in calls[:, LogColumn.ENDPOINT].tolist()],
            "attempt": (calls[:, LogColumn.ATTEMPT] + 1).tolist(),
            "outcome": [OUTCOME_NAMES[outcome] for outcome in calls[:, LogColumn.OUTCOME].tolist()],
            **{f"{column.name.lower()}_ns": [None if ns < 0 else ns for ns in calls[:, column].tolist()] for column in times}}


def message_totals(state: State) -> dict[str, int]:
    """Calls and responses so far, by fate. A message that will not arrive counts as in flight until it would have."""
    totals = {name: int(state.cells[name][0]) for name in ("sent", "delivered", "lost", "cut")} | {"down": 0, "dropped": 0}
    if totals["lost"] or totals["cut"]:
        lost = state.tasks[state.tasks["stage"] == Stage.LOST.value]
        fates = np.minimum(lost["arrived"], lost["done"])[lost["due"] > state.cells["now"][0]].tolist()
        totals["lost"] -= fates.count(Undelivered.DROPPED)
        totals["cut"] -= fates.count(Undelivered.LINK_DOWN)
    return totals


def _busy(state: State) -> Ints:
    """[node]: busy cores, or the busy environments of a function."""
    nodes = state.nodes
    busy: Ints = (nodes["cores"] - nodes["free_cores"]) * (nodes["state"] == NodeState.UP.value)
    busy[nodes["pool"] >= 0] = state.pools["busy"]
    return busy


def _requests(calls: Ints) -> Ints:
    """The rows that are requests of clients."""
    return calls[(calls[:, LogColumn.LINK] < 0) & (calls[:, LogColumn.REQUEST_TYPE] >= 0)]


def _is_in_window(calls: Ints, direction: Direction, from_ns: int) -> Bools:
    """Whether each call's message in this direction was sent, and arrived or would have arrived after from_ns."""
    arrived = calls[:, direction.arrived]
    is_later = (np.where(arrived >= 0, arrived, calls[:, LogColumn.DUE]) > from_ns) | (arrived == -1) | (from_ns == 0)
    mask: Bools = is_later & (calls[:, direction.sent] >= 0) & (calls[:, direction.source] >= 0) & (calls[:, direction.target] >= 0)
    return mask


def _message_rows(calls: Ints, direction: Direction, kind: int, detail: LogColumn) -> Ints:
    """(number, sent, arrives, cause, source, target, kind, fate, request, detail, attempt) of each call's message in this direction."""
    arrived = calls[:, direction.arrived]
    undelivered = np.where(arrived == Undelivered.LINK_DOWN.value, CUT, np.where(arrived == Undelivered.DROPPED.value, LOST, IN_FLIGHT))
    return np.column_stack([
        calls[:, direction.number], calls[:, direction.sent], np.where(arrived >= 0, arrived, calls[:, LogColumn.DUE]),
        calls[:, direction.cause], calls[:, direction.source], calls[:, direction.target], np.full(len(calls), kind),
        np.where(arrived >= 0, DELIVERED, undelivered), calls[:, LogColumn.REQUEST], calls[:, detail], calls[:, LogColumn.ATTEMPT]])


def _mean_and_p99_ms(latencies: Ints) -> tuple[float, float]:
    if not len(latencies):
        return float("nan"), float("nan")
    rank = -(-len(latencies) * 99 // 100) - 1
    return float(latencies.mean()) / MS, float(np.partition(latencies, rank)[rank]) / MS


def _sample_columns(samples: list[tuple[float, ...]], gauges: tuple[str, ...]) -> Columns:
    counters = ("sent", "delivered", "lost", "in_flight", "ok", "failed", "unknown", "honest_ok", "honest_failed")
    dtypes = {"t_ns": "f8"} | dict.fromkeys(counters, "u4") | dict.fromkeys(("mean_ms", "p99_ms", *gauges), "f4")
    rows = np.array(samples, "f8").reshape(-1, len(dtypes))
    return {name: rows[:, column].astype(dtype) for column, (name, dtype) in enumerate(dtypes.items())}


def _level_columns(levels: list[Ints], critical_paths: list[Ints]) -> Columns:
    """Flattened by sample: LEVELS for each instance, and the total critical path so far, with TIME_USES values for each component."""
    rows = np.array(levels, np.int64).reshape(len(levels), len(LEVELS), -1)
    columns: Columns = {name: rows[:, column].astype("u4").reshape(-1) for column, name in enumerate(LEVELS)}
    return columns | {"blame_ms": (np.array(critical_paths, "f8") / MS).astype("f4").reshape(-1)}
