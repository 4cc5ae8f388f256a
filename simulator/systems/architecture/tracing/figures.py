"""The live figures of a segment: rates, errors, latency and use of resources over a sliding window, for each sample.

They are stored in two tables, whose columns are flattened by sample. There is one row more than there are samples: the first is for the
start of the segment, which therefore needs no other. A column that is zero throughout is left out. The viewer reads them in figures.js.

- `figures`: `t_ns`, `span_ns` (the length of the window), and columns with a value for each component, link (`link_*`), request type
  (`type_*`), instance (`node_*`) or ThreatKind (`threat_*`). Counts are those in the window unless they describe the state at the sample.
- `failures`: failed requests of non-hostile clients by `row`, `component` of origin (-1: not recorded in the warm-up) and `outcome`.
- `meta.figures`: the names of links, request types and outcomes.
"""

from collections import Counter
from collections.abc import Sequence
from typing import NamedTuple

import numpy as np

from simulator.engine.clock import MS, S
from simulator.parts.jit.tables import Bools, Floats, Ints
from simulator.systems.architecture.bottlenecks.usage import (
    billed,
    busy_ns,
    component_utilisation,
    function_shares,
    functions_ns,
    unready_ns,
)
from simulator.systems.architecture.kernel.enums import OUTCOME_NAMES, OUTCOME_SLOTS, NodeState, Opcode, Outcome, Phase
from simulator.systems.architecture.results.queues import pending
from simulator.systems.architecture.run import Run
from simulator.systems.architecture.tracing.call_log import ArrayQueue
from simulator.systems.architecture.tracing.call_totals import KernelTotals
from simulator.systems.architecture.tracing.pool_figures import PoolFigures
from simulator.systems.architecture.tracing.sample_buffer import Samples
from simulator.systems.architecture.tracing.sample_columns import Columns, flattened
from simulator.systems.architecture.tracing.sliding_p99 import SlidingP99
from simulator.systems.architecture.tracing.sliding_window import SlidingWindow, window_for

Values = dict[str, Floats | Ints | Bools]

FULL = 0.9
"""As in the viewer's blocking.js."""
MANY_LATE = 0.05
"""If more than this share of calls is cancelled at the deadline, completions understate the capacity."""
WAITS = (Opcode.SLEEP, Opcode.FLUSH, Opcode.CONNECT, Opcode.RATE_LIMIT, Opcode.CACHE_GET)
"""Operations that take time without a core or a call."""


class FigureTables(NamedTuple):
    """The tables of a segment, and the two columns that its samples get for the timeline."""

    figures: Columns
    failures: Columns
    timeline: Columns


class LiveFigures:
    """Turns consecutive batches of samples and calls into FigureTables."""

    def __init__(self, run: Run, duration_ns: int) -> None:
        state, parts = run.state, run.config.parts
        self._run, self._calls = run, KernelTotals(state)
        self._window = SlidingWindow(window_for(duration_ns))
        self._percentile = SlidingP99(len(parts) + 1)
        self._first, self._source = state.components["first_node"].astype(np.intp), state.links["source"].copy()
        kinds = np.array([part.kind for part in parts])
        self._is_database, self._is_client, self._is_function = kinds == "store", kinds == "clients", kinds == "function"
        self._is_awaited = ~np.isin(kinds[self._source], ("queue", "store"))  # these make their calls after they have responded
        self._outgoing = (self._source[:, None] == np.arange(len(parts))) & self._is_awaited[:, None]
        owner = state.endpoints["component"][np.searchsorted(state.endpoints["first_op"], np.arange(len(state.ops)), "right") - 1]
        self._waits = np.isin(np.arange(len(parts)), owner[np.isin(state.ops["code"], WAITS)])
        applies = state.ops["code"] == Opcode.APPLY_EFFECT.value
        self._applied_by = np.zeros((state.side_effects.shape[0], len(parts)), np.int64)
        self._applied_by[state.ops["operand"][applies], owner[applies]] = 1
        self._is_origin = _awaited_by_users(run).repeat(OUTCOME_SLOTS)
        self._last_diagnosis = {"bottleneck": -1, "bottleneck_resource": 0, "saturated": 0, "queued_at": -1}
        self._pools = PoolFigures(state) if len(state.connection_pools) else None
        if self._pools:
            self._last_diagnosis["bottleneck_target"] = -1
        self._links, self._requests = [list(ends) for ends in run.program.links], _request_labels(run)

    def meta(self) -> dict[str, object]:
        """What the viewer needs to read the columns. slo_ms: the latency threshold of the run's SLO, if that is about the p99."""
        slo = self._run.objective
        return {
            "links": self._links,
            "requests": self._requests,
            "outcomes": list(OUTCOME_NAMES if self._pools else OUTCOME_NAMES[: Outcome.POOL_TIMEOUT]),
            "slo_ms": slo.below_ms if slo and slo.percentile == 0.99 else None,
        }

    def tables(self, samples: Samples, latency_keys: ArrayQueue, diagnoses: Columns, segments: Sequence[slice]) -> list[FigureTables]:
        """The tables of some segments of a batch, each given by its range of the new samples.

        latency_keys: those up to the last sample are taken from it. diagnoses: of Recent.
        """
        totals = self._calls.totals(samples.state)
        span_ns, recent = self._window.advance(samples.t_ns, totals | self._counters(samples, totals))
        served, failed = recent["type_ok"].sum(axis=1), recent["type_failed"].sum(axis=1)
        logged = (totals["served"].sum(axis=1) + totals["type_ok"].sum(axis=1)).astype(np.int64)
        keys = latency_keys.take(int(logged[-1] - logged[0]))
        p99_ms = self._percentile.advance(keys, logged, np.column_stack([recent["served"], served]).astype(np.int64)) / MS
        span = np.maximum(span_ns, 1)[:, None]
        counts = self._traffic(samples, totals, recent) | self._levels(samples, recent)
        means = {
            "p99_ms": p99_ms[:, :-1],
            "users_p99_ms": p99_ms[:, -1],
            **self._latency(recent),
            **self._use(samples, recent, span),
            **self._functions(samples, recent, span),
        }
        if self._pools:
            counts |= self._pools.counts(samples.state, recent)
            means |= self._pools.means(samples.state, recent, span)
        times = {"t_ns": samples.t_ns.astype("f8"), "span_ns": span_ns.astype("f8")}
        stored = [
            (name, column.astype(dtype), column)
            for values, dtype in ((counts, "i4"), (means, "f4"))
            for name, column in values.items()
            if np.count_nonzero(column)
        ]
        goodput = np.where(served + failed > 0, _ratio(served, served + failed), np.nan)
        timeline = {"recent_p99_ms": p99_ms[1:, -1].astype("f4"), "recent_goodput": goodput[1:].astype("f4")}
        failures = np.concatenate([recent["warm_up_outcomes"], recent["origins"] * self._is_origin], axis=1)
        diagnosed, tables = self._diagnosis_columns(diagnoses), []
        for segment in segments:
            rows = slice(segment.start, segment.stop + 1)
            used = {name: column[rows].ravel() for name, column, exact in stored if np.count_nonzero(exact[rows])}
            figures = flattened(times, rows) | used | flattened(diagnosed, rows)
            tables.append(FigureTables(figures, _failures(failures[rows]), flattened(timeline, segment)))
        return tables

    def _diagnosis_columns(self, diagnoses: Columns) -> Columns:
        """With the last sample of the previous batch in front."""
        columns = {name: np.concatenate([[last], diagnoses[name]]).astype("i4") for name, last in self._last_diagnosis.items()}
        self._last_diagnosis = {name: int(column[-1]) for name, column in columns.items()}
        return columns

    def _sum(self, by_node: Floats | Ints | Bools) -> Floats:
        """[sample, component] from [sample, node]."""
        return np.add.reduceat(by_node, self._first, axis=1, dtype=float)

    def _of(self, is_of_kind: Bools, values: Floats | Ints) -> Floats:
        """[sample, component] from values for the components of one kind."""
        spread = np.zeros((len(values), len(is_of_kind)))
        if values.size:
            spread[:, is_of_kind] = values
        return spread

    def _counters(self, samples: Samples, logged: dict[str, Floats]) -> dict[str, Floats | Ints]:
        """The kernel's running totals."""
        state, now = samples.state, samples.t_ns[:, None]
        nodes, links, pools, clients = state.nodes, state.links, state.pools, state.clients
        attack = logged["attack"] + samples.attack_open
        cache_of = nodes["cache"][0]
        busy_s, provisioned_s, invocations = billed(state)
        return {
            "sent": links["attempts"] - attack,
            "attack_sent": attack,
            "ended": links["ended"],
            "wait_ns": links["wait_time"],
            "retries": links["retries"] - logged["attack_retries"] - samples.attack_retries_open,
            "requests": clients["sent"],
            "requests_failed": clients["failed"],
            "origins": state.failure_origins,
            "busy_ns": busy_ns(state),
            "unready_ns": unready_ns(state),
            "core_queue_ns": nodes["core_queue_area"] + nodes["core_queue"] * now,
            "threads_ns": nodes["thread_area"] + (nodes["threads"] - nodes["free_threads"]) * now,
            "thread_queue_ns": nodes["thread_queue_area"] + nodes["thread_queue"] * now,
            "responses": nodes["responses"],
            "held": nodes["threads"] - nodes["free_threads"],
            "open": links["attempts"] - attack - logged["logged"],
            **{name: self._sum(state.caches[name][:, cache_of] * (cache_of >= 0)) for name in ("hits", "misses")},
            **{name: pools[name] for name in ("cold", "waited", "warm", "refused")},
            "invoked_ns": functions_ns(state)[1],
            "billed_s": busy_s,
            "provisioned_s": provisioned_s,
            "invocations": invocations,
            **(self._pools.counters(state) if self._pools else {}),
        }

    def _traffic(self, samples: Samples, totals: dict[str, Floats], recent: dict[str, Floats]) -> Values:
        """Counts of calls. A link's `open` attempts are unfinished at the sample, and `waiting` were so at the window's start too."""
        open_now = samples.state.links["attempts"] - totals["attack"] - samples.attack_open - totals["logged"]
        return {
            "link_sent": recent["sent"],
            "link_retries": recent["retries"],
            "link_attack": recent["attack_sent"],
            "link_ended": recent["ended"],
            "link_failed": np.maximum(0, recent["ended"] - recent["in_time"]),
            "link_rejected": recent["rejected"],
            "link_open": open_now,
            "link_waiting": np.minimum(open_now, open_now - recent["open"]),
            "requests": self._of(self._is_client, recent["requests"]),
            "requests_failed": self._of(self._is_client, recent["requests_failed"]),
            "ended": recent["all_admitted"],
            **{name: recent[name] for name in ("served", "begun", "hits", "misses", "type_ok", "type_failed")},
            **{name: self._of(self._is_function, recent[name]) for name in ("cold", "waited", "warm", "refused")},
        }

    def _levels(self, samples: Samples, recent: dict[str, Floats]) -> Values:
        """The state at each sample. An instance hangs if all its threads were taken throughout the window and it responded to nothing."""
        state = samples.state
        nodes, pools = state.nodes, state.pools
        has_pool = (nodes["threads"] >= 0) & (nodes["state"] != NodeState.DOWN.value)
        starting = self._sum(samples.starting)
        return {
            "queued": self._sum(samples.queued),
            "queued_for_thread": self._sum(samples.queued_for_thread),
            "queue_limit": np.minimum(self._sum(has_pool * np.maximum(nodes["backlog"], 0)), 2**31 - 1),
            "threads": self._sum(has_pool * (nodes["threads"] - nodes["free_threads"])),
            "thread_limit": np.minimum(self._sum(has_pool * nodes["threads"]), 2**31 - 1),
            "attack_threads": self._sum(samples.attack_threads),
            "outstanding": self._of(self._is_client, state.clients["outstanding"]),
            "primary": (state.components["leader"] + 1) * self._is_database,  # 0: none
            "dead_letters": self._sum(nodes["dead_letters"]),
            "threat_accepted": state.threats["accepted"],
            "duplicates": state.duplicates @ self._applied_by,
            "backlog": self._sum(pending(nodes)),
            "busy": self._of(self._is_function, pools["busy"]) - starting,
            "starting": starting,
            "idle": self._of(self._is_function, pools["idle"]),
            "cold_starts": self._of(self._is_function, pools["cold"]),
            "link_breaker": state.breakers["state"],
            "node_draining": nodes["phase"] == Phase.DRAINING.value,
            "node_condition": nodes["condition"],
            "node_hangs": has_pool & (nodes["free_threads"] == 0) & (recent["held"] == 0) & (recent["responses"] == 0),
        }

    def _latency(self, recent: dict[str, Floats]) -> Values:
        """The mean latency of the calls that a component admitted, and its parts, which add up to it.

        The mean and the wait for a thread or an environment are those of the calls that ended. The rest is divided by Little's law, and
        scaled to fit: parallel calls overlap, and while a queue changes, the calls in it are not those that end.
        """
        calls = recent["timed"]
        mean, entry = _ratio(recent["inside_ns"], calls), _ratio(recent["entry_ns"], calls)
        cpu = np.minimum(mean - entry, _ratio(self._sum(recent["busy_ns"]), recent["all_admitted"]))
        cores = _ratio(self._sum(recent["core_queue_ns"]), recent["all_admitted"])
        links = _ratio(recent["wait_ns"] * self._is_awaited, calls[:, self._source])
        pools = _ratio(self._pools.wait_ns(recent), calls[:, self._source]) if self._pools else np.zeros_like(links)
        waits = cores + (links + pools) @ self._outgoing
        scale = _ratio(mean - entry - cpu, waits)
        scale = np.where(self._waits, np.minimum(scale, 1.0), scale)
        return {
            "mean_ms": mean / MS,
            "queue_ms": (entry + cores * scale) / MS,
            "link_wait_ms": links * scale[:, self._source] / MS,
            "link_connection_ms": pools * scale[:, self._source] / MS,
        }

    def _use(self, samples: Samples, recent: dict[str, Floats], span: Ints) -> Values:
        """Utilisation, and `completed`: the calls of all clients that its work in the window amounts to, per second.

        of_busiest: `utilisation` is that of the busiest instance, and above the mean. node_full: its cores or threads are nearly all used.
        """
        state, nodes, unready = samples.state, samples.state.nodes, recent["unready_ns"] / span
        busy, held = recent["busy_ns"] / span / np.maximum(nodes["cores"], 1), recent["threads_ns"] / span / np.maximum(nodes["threads"], 1)
        cores = component_utilisation(state, busy, recent["core_queue_ns"] / span, self._is_database, unready)
        pool = component_utilisation(state, held, recent["thread_queue_ns"] / span, self._is_database, unready)
        of_busiest = cores > component_utilisation(state, busy, np.zeros_like(busy), np.zeros_like(self._is_database), unready) + 0.005
        is_full = (busy >= FULL) | ((held >= FULL) & (nodes["threads"] > 0))
        if state.pools["busy"].size:
            shares = function_shares(self._run.state, recent["billed_s"] * S / span, recent["invoked_ns"] / span)
            cores[:, self._is_function] = pool[:, self._is_function] = np.minimum(shares, 1.0)
        cores[:, self._is_client] = 0.0
        admitted, late = recent["all_admitted"], recent["all_late"]
        by_work = _ratio(self._sum(recent["busy_ns"] / nodes["slowdown"]) * admitted, recent["all_cpu_ns"])
        completed = np.where((late > MANY_LATE * admitted) & (by_work > 0), by_work, admitted - late)
        return {
            "utilisation": cores,
            "pool_utilisation": pool,
            "completed": completed * S / span,
            "of_busiest": of_busiest,
            "node_full": is_full,
        }

    def _functions(self, samples: Samples, recent: dict[str, Floats], span: Ints) -> Values:
        """The cost of functions since time 0, and per hour at the rate of the window."""
        if not self._is_function.any():
            return {}
        prices = np.array(
            [
                (
                    part.memory_gb * part.price_gb_s,
                    part.memory_gb * (part.price_ready_busy_gb_s - part.price_gb_s),
                    part.price_per_million / 1e6,
                    part.memory_gb * part.provisioned * part.price_ready_gb_s,
                )
                for part in self._run.config.functions
            ]
        ).T[:, None, :]
        so_far = (prices[:3] * billed(samples.state)).sum(axis=0) + prices[3] * samples.t_ns[:, None] / S
        per_s = (prices[:3] * [recent["billed_s"], recent["provisioned_s"], recent["invocations"]]).sum(axis=0) * S / span + prices[3]
        return {"cost": self._of(self._is_function, so_far), "cost_per_h": self._of(self._is_function, 3600 * per_s)}


def _failures(counts: Floats) -> Columns:
    rows, columns = counts.nonzero()
    return {
        "row": rows.astype("i4"),
        "component": (columns // OUTCOME_SLOTS - 1).astype("i4"),
        "outcome": (columns % OUTCOME_SLOTS).astype("u1"),
        "count": counts[rows, columns].astype("i4"),
    }


def _ratio(dividend: Floats, divisor: Floats) -> Floats:
    """0 where the divisor is."""
    ratio: Floats = np.divide(dividend, divisor, out=np.zeros(dividend.shape), where=divisor > 0)
    return ratio


def _awaited_by_users(run: Run) -> Bools:
    """[component]: whether a request can wait for it. Failures that arise elsewhere are dead letters."""
    reached = [client.name for client in run.config.clients if not client.hostile]
    for name in reached:
        if run.program.components[name].kind != "queue":
            reached += [target for source, target in run.program.links if source == name and target not in reached]
    return np.isin(run.program.names, reached)


def _request_labels(run: Run) -> list[str]:
    """A short name for each request type: its endpoint or else its component, or the full name if that is ambiguous."""
    asks = [ask for client in run.config.clients for ask in [(own.part, own.endpoint) for own in client.asks] or [(client.name, "")]]
    uses = Counter(endpoint or part for part, endpoint in dict.fromkeys(asks))
    return [endpoint or part if uses[endpoint or part] == 1 else f"{part}.{endpoint}".rstrip(".") for part, endpoint in asks]
