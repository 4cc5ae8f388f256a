"""Builds the segments of a trace for the viewer: the messages and requests of each window, and periodic samples of the instances."""

from collections.abc import Callable, Iterable, Mapping
from functools import cached_property
from typing import NamedTuple

import numpy as np

from simulator.engine.clock import NEVER
from simulator.engine.simulation import Plan
from simulator.parts.jit.tables import Ints
from simulator.systems.architecture.kernel.enums import OUTCOME_NAMES, Outcome, Stage, Undelivered
from simulator.systems.architecture.kernel.layout import ExtractColumn, LogColumn, State, nodes_of
from simulator.systems.architecture.kernel.records import Task
from simulator.systems.architecture.results.backlog import Backlog, current_backlog
from simulator.systems.architecture.results.evidence import SAMPLES_PER_OBSERVATION
from simulator.systems.architecture.results.queues import pending
from simulator.systems.architecture.run import Run
from simulator.systems.architecture.tracing.call_log import ArrayQueue, take_log
from simulator.systems.architecture.tracing.call_messages import (
    CALL,
    is_in_window,
    messages_of,
)
from simulator.systems.architecture.tracing.call_sampler import CallSampler
from simulator.systems.architecture.tracing.figures import FigureTables, LiveFigures
from simulator.systems.architecture.tracing.recent import Recent
from simulator.systems.architecture.tracing.sample_buffer import SampleBuffer
from simulator.systems.architecture.tracing.sample_columns import (
    Columns,
    busy,
    count_columns,
    flattened,
    gauge_columns,
    latency_columns,
    level_columns,
)

MAX_MESSAGES, MAX_REQUESTS = 800, 50
"""In a segment. Beyond the first limit, only every second, fourth, ... request is kept, with all its calls."""
BATCH_WINDOWS, BATCH_CALLS, BATCH_BYTES = 16, 200_000, 8 << 20
"""A batch of windows is evaluated once it reaches any of these. The bytes are those of its samples."""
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
OPERATION_COLUMNS = np.array([LogColumn[name] for name in ("REQUEST", "NODE", "REQUEST_TYPE", "SENT", "DONE", "OUTCOME")])
_OPEN, _OK = Outcome.OPEN.value, Outcome.OK.value
TRACE_TABLES = ("health", "network", "notes", "actions", "breaches", "reached", "joined")


class _Window(NamedTuple):
    """A window that has ended, and whose samples have yet to be evaluated."""

    samples: slice  # of the batch
    from_ns: int
    sampler: CallSampler
    trace_rows: Mapping[str, object]


class SegmentWriter:
    """Collects finished calls and samples of the state, and turns them into the tables of a segment.

    Evaluating samples takes hundreds of array operations, however few they are, so small windows can be evaluated as one batch.
    """

    def __init__(self, run: Run, cut: Plan) -> None:
        self._run, self._cut = run, cut
        self._step_ns = cut.sample_ns * (1 if run.keep else SAMPLES_PER_OBSERVATION)
        self.next_ns = min(self._step_ns, cut.duration_ns)  # time of the next sample
        self.at_most: int | None = MAX_MESSAGES  # None: keep every message
        self._from_ns = 0
        self._sampler = CallSampler()
        self._latency_keys, self._request_latencies = ArrayQueue(), ArrayQueue()  # that no segment's figures include yet
        self._batch_calls = 0
        self._message_counts = [(0, 0, 0)]  # sent, delivered and lost, at each sample of the buffer
        self._window_ends = [0]  # the number of samples in the batch, at its start and after each window
        self._wanted: list[_Window] = []
        self.recent = Recent(run)
        self._buffer = SampleBuffer(run.state, self.recent.backlog)
        self._targets: dict[str, list[str]] = {name: [] for name in run.program.names}
        for source, target in run.program.links:
            self._targets[source].append(target)
        self._detail_names = np.array([*OUTCOME_NAMES, *(name for _component, name in run.program.endpoints)], object)
        self._request_names = run.program.request_names
        self._client_nodes = [nodes_of(run.state, number).start for number, part in enumerate(run.config.parts) if part.kind == "clients"]

    @cached_property
    def _figures(self) -> LiveFigures:
        """Built on first use, which a run without a trace never makes."""
        return LiveFigures(self._run, self._cut.duration_ns)

    # Collecting

    def drain(self) -> None:
        """Empty the kernel's call log into the digest and the current window."""
        state, trace = self._run.state, self._run.trace
        log = take_log(state)
        if not len(log.checksums):
            return
        trace.block("calls", log.rows, len(log.checksums), log.checksums)
        self._sampler.count(log.messages, log.last_index)
        self._sampler.add(log.rows, log.extract[ExtractColumn.INDEX_AT_CLIENT], log.extract[ExtractColumn.MESSAGES], self.at_most)
        state.cells["stride"] = 1 if trace.needs_rows("calls") else self._sampler.stride
        self._latency_keys.add(log.latency_keys)
        self._request_latencies.add(log.request_latencies)
        self._batch_calls += len(log.checksums)

    def sample(self, backlog: Callable[[], Backlog]) -> None:
        """Take the sample at next_ns, if the run writes a trace, and schedule the next."""
        if self._run.keep:
            self.recent.sample(now := backlog())
            self._add_sample(now)
        self.next_ns = min(self.next_ns + self._step_ns, self._cut.duration_ns) if self.next_ns < self._cut.duration_ns else NEVER

    def _add_sample(self, backlog: Backlog) -> None:
        state = self._run.state
        cells, (lost, cut) = state.cells, _undelivered(state)
        self._message_counts.append((cells["sent"].item(), cells["delivered"].item(), lost + cut))
        self._buffer.add(self.next_ns, state, backlog)

    def open_calls(self) -> Ints:
        """The unfinished calls, as rows of the call log."""
        tasks = self._run.state.tasks[: self._run.state.cells["used_rows"][0]]
        rows = ((tasks["frame_id"] == tasks["id"]) & (tasks["id"] >= 0) & (tasks["call_message"] >= 0)).nonzero()[0]
        fields = np.asarray(tasks).view(np.int64).reshape(-1, len(TASK_FIELDS))  # copying whole records would take much longer
        calls = fields[rows[:, None], LOGGED_FIELDS]
        calls[tasks["parent"][rows] < 0, LogColumn.CALLER] = -1
        open_calls: Ints = calls[(calls[:, LogColumn.SENT] >= 0) & (calls[:, LogColumn.LINK] >= -1)]
        return open_calls

    # Keyframes

    def keyframe(self) -> dict[str, object]:
        """The complete visible state, as JSON."""
        run, nodes = self._run, self._run.state.nodes
        columns = {
            "busy": busy(run.state),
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
        node = self._run.cluster.ordered[node_id]
        if (slowdown := node.slow_factor * node.version_factor) != 1.0:
            fields["slower"] = slowdown
        if node.error_share:
            fields["error_share"] = node.error_share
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
            hits, misses, kept = (state.caches[name][nodes["cache"][node_id]] for name in ("hits", "misses", "entry_count"))
            fields |= {"hits": int(hits), "misses": int(misses), "kept": int(kept)}
        return fields

    # Tables

    def tables(self, trace_rows: Mapping[str, object], wanted: bool) -> dict[str, object]:
        """End the current window, and return its tables if they are wanted."""
        self.end_window(trace_rows, wanted)
        batch = list(self.take_batch()) if wanted or self.is_batch_full else []
        return batch[-1] if wanted else {}

    def end_window(self, trace_rows: Mapping[str, object], wanted: bool) -> None:
        """End the current window, and add it to the batch."""
        self.drain()
        sampler, self._sampler = self._sampler, CallSampler()
        from_ns, self._from_ns = self._from_ns, self._run.now_ns
        self._run.state.cells["window_start"] = self._from_ns
        self._run.state.cells["stride"] = self._sampler.stride
        self._window_ends.append(len(self._message_counts) - 1)
        if wanted:
            self._add_open_calls(sampler, from_ns)
            self._wanted.append(_Window(slice(*self._window_ends[-2:]), from_ns, sampler, trace_rows))

    @property
    def is_batch_full(self) -> bool:
        """Whether a further window would save little time, or take too much memory."""
        is_large = self._batch_calls >= BATCH_CALLS or self._buffer.copies.size_bytes >= BATCH_BYTES
        return is_large or len(self._window_ends) > BATCH_WINDOWS

    def take_batch(self) -> Iterable[dict[str, object]]:
        """The tables of the wanted windows that have ended since the last call. Each is built when it is asked for.

        The lists of a whole batch would set off the garbage collector.
        """
        windows, messages = self._wanted, self._message_counts
        self._wanted, self._message_counts, self._window_ends = [], messages[-1:], [0]
        self._batch_calls = 0
        samples, recent = self._buffer.take(self._run.state), self.recent.take()
        figures = self._figures.tables(samples, self._latency_keys, recent, [window.samples for window in windows])
        successes = np.diff(samples.state.clients["succeeded"].sum(axis=1))
        request_latencies = self._request_latencies.take(int(successes.sum()))
        if not windows:
            return []
        latencies = latency_columns(request_latencies, successes)
        totals = count_columns(samples, messages) | latencies | gauge_columns(samples, self.recent)
        levels = level_columns(self._run, samples, self._client_nodes) | recent
        levels["utilisation"] = levels["utilisation"].reshape(-1, len(self._run.config.parts))
        return (self._tables(window, own, totals, levels) for window, own in zip(windows, figures, strict=True))

    def _tables(self, window: _Window, figures: FigureTables, totals: Columns, levels: Columns) -> dict[str, object]:
        sampler, calls = window.sampler, window.sampler.calls()
        messages, bodies = self._messages(calls, window.from_ns)
        return {
            "messages": messages,
            "bodies": bodies,
            "timers": {name: np.zeros(0, dtype) for name, dtype in TIMER_COLUMNS},
            "samples": flattened(totals, window.samples) | figures.timeline,
            "levels": flattened(levels, window.samples),
            "figures": figures.figures,
            "failures": figures.failures,
            "operations": self._operations(calls),
            "changes": [],
            "disk": [],
            "writes": [],
            "meta": {
                "messages": {"seen": sampler.seen, "kept": len(bodies), "stride": sampler.stride},
                "figures": self._figures.meta(),
            },
            **{name: window.trace_rows.get(name, []) for name in TRACE_TABLES},
        }

    def _add_open_calls(self, sampler: CallSampler, from_ns: int) -> None:
        calls = self.open_calls()
        is_sent = calls[:, LogColumn.LINK] >= 0
        messages = is_in_window(calls, from_ns).sum(axis=0) * is_sent
        indexes = calls[:, LogColumn.REQUEST] // max(1, len(self._client_nodes))
        sampler.count(int(messages.sum()), int(indexes[is_sent].max(initial=0)))
        sampler.add(calls, indexes, messages, self.at_most)

    def _messages(self, calls: Ints, from_ns: int) -> tuple[Columns, list[list[int | str]]]:
        """The messages of these calls in the window, and their bodies."""
        messages = messages_of(calls, from_ns)
        dtypes = {"id": "f8", "sent_ns": "f8", "arrive_ns": "f8", "cause": "f8", "src": "u2", "dst": "u2", "kind": "u2", "fate": "u1"}
        columns: Columns = {name: getattr(messages, name).astype(dtype) for name, dtype in dtypes.items()}
        details = self._detail_names[messages.detail + len(OUTCOME_NAMES) * (messages.kind == CALL)]
        bodies = np.column_stack([messages.request, details, messages.attempt + 1]).tolist()
        return columns | {"hue": np.full(len(bodies), -1, "i4")}, bodies

    def _operations(self, calls: Ints) -> list[dict[str, object]]:
        """The first of the sampled requests, in the format of engine.telling.Operation."""
        requests = _requests(calls)[:MAX_REQUESTS]
        names, nodes, operations = self._request_names, self._run.cluster.ordered, list[dict[str, object]]()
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
    lost, cut = _undelivered(state)
    return {
        "sent": state.cells["sent"].item(),
        "delivered": state.cells["delivered"].item(),
        "lost": lost,
        "cut": cut,
        "down": 0,
        "dropped": 0,
    }


def _undelivered(state: State) -> tuple[int, int]:
    """The (dropped, cut off) messages that would have arrived by now."""
    lost, cut = state.cells["lost"].item(), state.cells["cut"].item()
    if not state.cells["lost_calls"].item():
        return lost, cut
    tasks = state.tasks[: state.cells["used_rows"][0]]
    rows = ((tasks["stage"] == Stage.LOST.value) & (tasks["due"] > state.cells["now"][0])).nonzero()[0]
    fates = np.minimum(tasks["arrived"][rows], tasks["done"][rows]).tolist()
    return lost - fates.count(Undelivered.DROPPED), cut - fates.count(Undelivered.LINK_DOWN)


def _requests(calls: Ints) -> Ints:
    """The rows that are requests of clients."""
    return calls[(calls[:, LogColumn.LINK] < 0) & (calls[:, LogColumn.REQUEST_TYPE] >= 0)]
