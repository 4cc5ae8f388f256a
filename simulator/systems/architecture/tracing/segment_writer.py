"""Builds the segments of a trace for the viewer: the messages and requests of each window, and periodic samples of the instances."""

from collections.abc import Callable, Mapping
from functools import cached_property
from typing import NamedTuple

import numpy as np
from numpy.typing import NDArray

from simulator.engine.clock import MS, NEVER
from simulator.engine.simulation import Plan
from simulator.parts.jit.tables import Ints
from simulator.systems.architecture.kernel.enums import OUTCOME_NAMES, NodeState, Outcome, Stage, Undelivered
from simulator.systems.architecture.kernel.layout import ExtractColumn, LogColumn, State, nodes_of
from simulator.systems.architecture.kernel.records import Task
from simulator.systems.architecture.results.backlog import Backlog, current_backlog
from simulator.systems.architecture.results.queues import pending
from simulator.systems.architecture.run import Run
from simulator.systems.architecture.tracing.call_checksums import checksums
from simulator.systems.architecture.tracing.call_messages import CALL, INBOUND, OUTBOUND, RESPONSE, is_in_window, message_rows
from simulator.systems.architecture.tracing.call_messages import Direction as Direction
from simulator.systems.architecture.tracing.call_sampler import NO_CALLS as NO_CALLS
from simulator.systems.architecture.tracing.call_sampler import CallSampler
from simulator.systems.architecture.tracing.figures import LiveFigures
from simulator.systems.architecture.tracing.recent import Recent
from simulator.systems.architecture.tracing.sample_buffer import SampleBuffer, Samples

Columns = dict[str, NDArray[np.number]]

MAX_MESSAGES, MAX_REQUESTS = 800, 50
"""In a segment. Beyond the first limit, only every second, fourth, ... request is kept, with all its calls."""
TASK_FIELDS = Task.dtype.names or ()
LOGGED_FIELDS = np.array([TASK_FIELDS.index(column.name.lower()) for column in LogColumn])
TIMER_COLUMNS = (
    ("id", "f8"),
    ("set_ns", "f8"),
    ("due_ns", "f8"),
    ("cause", "f8"),
    ("node", "u2"),
    ("kind", "u2"),
    ("fate", "u1"),
    ("end_ns", "f8"),
)
"""The table of timers is always empty."""
LEVELS = ("busy", "waiting", "outside", "taken", "environments", "dead_letters", "pending")
"""The columns that every segment has for each instance and sample."""
OPERATION_COLUMNS = np.array([LogColumn[name] for name in ("REQUEST", "NODE", "REQUEST_TYPE", "SENT", "DONE", "OUTCOME")])
_OPEN, _OK = Outcome.OPEN.value, Outcome.OK.value
TRACE_TABLES = ("health", "network", "notes", "actions", "breaches", "reached", "joined")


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
        self._sampler = CallSampler()
        self._drained = 0  # rows of the call log so far
        self._extracts = [run.state.log_extract[:, :0]]  # of the calls that no segment's figures include yet
        self._samples: list[tuple[float, ...]] = []  # the totals of messages, then the gauges
        self._last_messages: tuple[int, ...] = (0, 0, 0)
        self.recent = Recent(run)
        self._buffer = SampleBuffer(run.state, self.recent.backlog)
        self._targets: dict[str, list[str]] = {name: [] for name in run.program.names}
        for source, target in run.program.links:
            self._targets[source].append(target)
        self._client_nodes = [nodes_of(run.state, number).start for number, part in enumerate(run.config.parts) if part.kind == "clients"]

    @cached_property
    def _figures(self) -> LiveFigures:
        """Built on first use, which a run without a trace never makes."""
        return LiveFigures(self._run, self._cut.duration_ns)

    # Collecting

    def drain(self) -> None:
        """Empty the kernel's call log into the digest and the current window."""
        state = self._run.state
        count = int(state.cells["logged_calls"][0])
        if count:
            calls, extract = state.call_log[:count], state.log_extract[:, :count].copy()
            state.cells["logged_calls"] = 0
            self._run.trace.block("calls", calls, count, checksums(calls))
            self._sampler.add(calls, extract[ExtractColumn.INDEX_AT_CLIENT], extract[ExtractColumn.MESSAGES], self.at_most)
            self._extracts.append(extract)
            self._drained += count

    def sample(self, backlog: Callable[[], Backlog]) -> None:
        """Take the sample at next_ns, if the run writes a trace, and schedule the next."""
        if self._run.keep:
            self.recent.sample(now := backlog())
            self._add_sample(now)
        self.next_ns = min(self.next_ns + self._cut.sample_ns, self._cut.duration_ns) if self.next_ns < self._cut.duration_ns else NEVER

    def _add_sample(self, backlog: Backlog) -> None:
        state, cluster, totals = self._run.state, self._run.cluster, message_totals(self._run.state)
        gauges = [measure(cluster) for _title, _unit, measure in self._run.facts.gauges.values()]
        self._samples.append((totals["sent"], totals["delivered"], totals["lost"] + totals["cut"], *gauges))
        self._buffer.add(self.next_ns, state, backlog, self._drained + int(state.cells["logged_calls"][0]))

    def open_calls(self) -> Ints:
        """The unfinished calls, as rows of the call log."""
        tasks = self._run.state.tasks[: self._run.state.cells["used_rows"][0]]
        rows = (tasks["frame_id"] == tasks["id"]).nonzero()[0]
        fields = np.asarray(tasks).view(np.int64).reshape(-1, len(TASK_FIELDS))  # copying whole records would take much longer
        calls, parents, ids = fields[rows[:, None], LOGGED_FIELDS], tasks["parent"][rows], tasks["id"][rows]
        calls[parents < 0, LogColumn.CALLER] = -1
        is_sent = (calls[:, LogColumn.SENT] >= 0) & (calls[:, LogColumn.LINK] >= -1) & (calls[:, LogColumn.CALL_MESSAGE] >= 0)
        open_calls: Ints = calls[(ids >= 0) & is_sent]
        return open_calls

    # Keyframes

    def keyframe(self) -> dict[str, object]:
        """The complete visible state, as JSON."""
        run, nodes = self._run, self._run.state.nodes
        columns = {
            "busy": _busy(run.state),
            "cores": nodes["cores"],
            "waiting": current_backlog(run.state).length,
            "calls": run.state.in_flight.sum(axis=0),
            "answered": nodes["responses"] - nodes["failed"],
            "failed": nodes["failed"],
        }
        counters = [dict(zip(columns, values, strict=True)) for values in np.array([*columns.values()]).T.tolist()]
        return {
            "nodes": [
                {
                    "id": node.id,
                    "role": node.role,
                    "state": node.state,
                    "slow_ms": 0.0,
                    "skew_ms": 0.0,
                    "drift_ppm": 0.0,
                    "fsync_ms": 0.0,
                    "durable": {},
                    "fields": self._fields(node.index, node.role, counters[node.index]),
                }
                for node in run.cluster.ordered
            ],
            **run.cluster.network_faults(),
            "totals": message_totals(run.state),
            "open": [],
        }

    def _fields(self, node_id: int, role: str, counters: Mapping[str, int]) -> dict[str, object]:
        """The visible fields of an instance."""
        state, part = self._run.state, self._run.program.components[role]
        nodes = state.nodes
        fields: dict[str, object] = {"kind": part.kind, "asks": self._targets[role]}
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
            fields |= {
                "environments": int(pool.environments),
                "idle": int(pool.idle),
                "refused": int(pool.refused),
                "limit": int(pool.limit),
            }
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
        sampler, self._sampler = self._sampler, CallSampler()
        rows, self._samples = self._samples, []
        samples = self._buffer.take(self._run.state)
        extract, count = np.concatenate(self._extracts, axis=1), samples.logged[-1] - samples.logged[0]
        sampled, self._extracts = extract[:, :count], [extract[:, count:]]
        sample_of_call = np.arange(1, len(samples.t_ns)).repeat(np.diff(samples.logged))
        recent = self.recent.take()
        figures = self._figures.tables(samples, sampled, sample_of_call, recent)
        counts = self._sample_counts(samples, rows)
        from_ns, self._from_ns = self._from_ns, self._run.now_ns
        self._run.state.cells["window_start"] = self._from_ns
        if not wanted:
            return {}
        self._add_open_calls(sampler, from_ns)
        calls = sampler.calls()
        messages = self._messages(calls, sampler, from_ns)
        return {
            "messages": messages.columns,
            "bodies": messages.bodies,
            "timers": {name: np.zeros(0, dtype) for name, dtype in TIMER_COLUMNS},
            "samples": counts | _latency_columns(sampled, sample_of_call, len(rows)) | self._gauge_columns(rows) | figures.timeline,
            "levels": self._level_columns(samples) | recent,
            "figures": figures.figures,
            "failures": figures.failures,
            "operations": self._operations(calls),
            "changes": [],
            "disk": [],
            "writes": [],
            "meta": {
                "messages": {"seen": messages.seen, "kept": len(messages.bodies), "stride": messages.stride},
                "figures": self._figures.meta(),
            },
            **{name: trace_rows.get(name, []) for name in TRACE_TABLES},
        }

    def _sample_counts(self, samples: Samples, rows: list[tuple[float, ...]]) -> Columns:
        """Messages and requests since the previous sample. The `honest_` ones are those of non-hostile clients, with the warm-up."""
        totals = np.array([self._last_messages, *(row[:3] for row in rows)], np.int64)
        self._last_messages = tuple(totals[-1].tolist())
        sent, delivered, lost = totals.T
        clients, outcomes = samples.state.clients, samples.state.outcomes.sum(axis=1)
        honest_ok, honest_failed = ((clients[name] * (clients["hostile"] == 0)).sum(axis=1) for name in ("succeeded", "failed"))
        so_far = np.array([sent, delivered, lost, outcomes[:, _OK], outcomes[:, _OK + 1 :].sum(axis=1), honest_ok, honest_failed])
        new = (so_far[:, 1:] - so_far[:, :-1]).astype("u4")
        return {
            "t_ns": samples.t_ns[1:].astype("f8"),
            "sent": new[0],
            "delivered": new[1],
            "lost": new[2],
            "in_flight": (sent - delivered - lost)[1:].astype("u4"),
            "ok": new[3],
            "failed": new[4],
            "unknown": np.zeros(len(rows), "u4"),
            "honest_ok": new[5],
            "honest_failed": new[6],
        }

    def _gauge_columns(self, rows: list[tuple[float, ...]]) -> Columns:
        return {name: np.array([row[column] for row in rows], "f4") for column, name in enumerate(self._run.facts.gauges, 3)}

    def _level_columns(self, samples: Samples) -> Columns:
        """Flattened by sample: a value for each instance, and the total critical path so far, with TIME_USES values for each component.

        outside: calls queued for a thread; waiting: other queued calls; taken: threads in use.
        Only if the diagram uses them: the Phase of each instance, and the BreakerState of each link.
        """
        state, nodes = samples.state, samples.state.nodes
        waiting, environments = samples.queued - samples.queued_for_thread, np.zeros_like(samples.queued)
        waiting[:, self._client_nodes] = state.clients["outstanding"]
        environments[nodes["pool"] >= 0] = state.pools["environments"].reshape(-1)
        taken = np.where(nodes["threads"] < 0, 0, nodes["threads"] - nodes["free_threads"])
        levels = (_busy(state), waiting, samples.queued_for_thread, taken, environments, nodes["dead_letters"], pending(nodes))
        columns: Columns = {name: column[1:].astype("u4").reshape(-1) for name, column in zip(LEVELS, levels, strict=True)}
        if self._run.replica_sets:
            columns["phase"] = nodes["phase"][1:].astype("u1").reshape(-1)
        if len(self._run.state.breakers):
            columns["breaker"] = state.breakers["state"][1:].astype("u1").reshape(-1)
        return columns | {"blame_ms": (state.critical_path[1:] / MS).astype("f4").reshape(-1)}

    def _add_open_calls(self, sampler: CallSampler, from_ns: int) -> None:
        calls = self.open_calls()
        messages = is_in_window(calls, OUTBOUND, from_ns).astype(np.int64) + is_in_window(calls, INBOUND, from_ns)
        indexes = calls[:, LogColumn.REQUEST] // max(1, len(self._client_nodes))
        sampler.add(calls, indexes, np.where(calls[:, LogColumn.LINK] >= 0, messages, -1), self.at_most)

    def _messages(self, calls: Ints, sampler: CallSampler, from_ns: int) -> SampledMessages:
        """The messages in the window of the calls that a sampler has kept."""
        in_window = [is_in_window(calls, direction, from_ns) & (calls[:, LogColumn.LINK] >= 0) for direction in (OUTBOUND, INBOUND)]
        rows = np.concatenate(
            [message_rows(calls, OUTBOUND, CALL, LogColumn.ENDPOINT), message_rows(calls, INBOUND, RESPONSE, LogColumn.OUTCOME)]
        )
        rows = rows[np.concatenate(in_window)]
        rows = rows[np.argsort(rows[:, 0], kind="stable")]
        dtypes = {"id": "f8", "sent_ns": "f8", "arrive_ns": "f8", "cause": "f8", "src": "u2", "dst": "u2", "kind": "u2", "fate": "u1"}
        columns: Columns = {name: rows[:, column].astype(dtype) for column, (name, dtype) in enumerate(dtypes.items())}
        endpoints = [name for _component, name in self._run.program.endpoints]
        bodies = [
            [request, endpoints[detail] if kind == CALL else OUTCOME_NAMES[detail], attempt + 1]
            for kind, request, detail, attempt in zip(*rows.T[[6, 8, 9, 10]].tolist(), strict=True)
        ]
        return SampledMessages(columns | {"hue": np.full(len(rows), -1, "i4")}, bodies, sampler.stride, sampler.seen)

    def _operations(self, calls: Ints) -> list[dict[str, object]]:
        """The first of the sampled requests, in the format of engine.telling.Operation."""
        requests = _requests(calls)[:MAX_REQUESTS]
        names, nodes, operations = self._run.program.request_names, self._run.cluster.ordered, list[dict[str, object]]()
        for request, node, request_type, sent_ns, done_ns, outcome in requests[:, OPERATION_COLUMNS].tolist():
            is_open, is_ok = outcome == _OPEN, outcome == _OK
            operations.append(
                {
                    "id": request,
                    "client": nodes[node].id,
                    "f": names[request_type],
                    "key": None,
                    "value": None,
                    "invoked_ns": sent_ns,
                    "completed_ns": None if is_open else done_ns,
                    "outcome": None if is_open else "ok" if is_ok else "fail",
                    "result": None if is_open or is_ok else OUTCOME_NAMES[outcome],
                }
            )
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
            **{f"{column.name.lower()}_ns": [None if ns < 0 else ns for ns in calls[:, column].tolist()] for column in times},
        }


def message_totals(state: State) -> dict[str, int]:
    """Calls and responses so far, by fate. A message that will not arrive counts as in flight until it would have."""
    totals = {name: state.cells[name].item() for name in ("sent", "delivered", "lost", "cut")} | {"down": 0, "dropped": 0}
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
    busy[nodes["pool"] >= 0] = state.pools["busy"].reshape(-1)
    return busy


def _requests(calls: Ints) -> Ints:
    """The rows that are requests of clients."""
    return calls[(calls[:, LogColumn.LINK] < 0) & (calls[:, LogColumn.REQUEST_TYPE] >= 0)]


def _latency_columns(extract: Ints, sample_of_call: Ints, samples: int) -> Columns:
    """The mean and the p99 of the requests that succeeded since the previous sample; NaN without any."""
    rows = (extract[ExtractColumn.REQUEST_NS] >= 0).nonzero()[0]
    latencies, sample = extract[ExtractColumn.REQUEST_NS][rows], sample_of_call[rows] - 1
    counts, (mean, p99) = np.bincount(sample, minlength=samples), np.full((2, samples), np.nan)
    known = counts > 0
    mean[known] = np.bincount(sample, latencies, samples)[known] / counts[known]
    bound = latencies.max(initial=0) + 1  # sorting one key is ten times as fast as `lexsort`
    p99[known] = np.sort(sample * bound + latencies)[(counts.cumsum() - counts // 100 - 1)[known]] % bound
    return {"mean_ms": (mean / MS).astype("f4"), "p99_ms": (p99 / MS).astype("f4")}
