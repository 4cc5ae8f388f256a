"""The columns of the tables `samples` and `levels`, for a batch of samples. Their first axis is the sample."""

from collections.abc import Mapping, Sequence

import numpy as np
from numpy.typing import NDArray

from simulator.engine.clock import MS
from simulator.parts.indices import as_indices
from simulator.parts.jit.tables import Ints
from simulator.systems.architecture.kernel.enums import NodeState, Outcome
from simulator.systems.architecture.kernel.layout import State
from simulator.systems.architecture.results.queues import pending
from simulator.systems.architecture.run import Run
from simulator.systems.architecture.tracing.recent import Recent
from simulator.systems.architecture.tracing.sample_buffer import Samples

Columns = dict[str, NDArray[np.number]]

LEVELS = ("busy", "waiting", "outside", "taken", "environments", "dead_letters", "pending")
"""The columns that every segment has for each instance and sample."""
_OK = Outcome.OK.value


def flattened(columns: Mapping[str, NDArray[np.number]], samples: slice) -> Columns:
    """A range of samples of each column, as a segment stores it."""
    return {name: column[samples].ravel() for name, column in columns.items()}


def count_columns(samples: Samples, messages: Sequence[tuple[int, int, int]]) -> Columns:
    """Messages and requests since the previous sample. The `honest_` ones are those of non-hostile clients, with the warm-up.

    messages: those sent, delivered and lost up to each sample.
    """
    sent, delivered, lost = np.array(messages, np.int64).T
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
        "unknown": np.zeros_like(new[0]),
        "honest_ok": new[5],
        "honest_failed": new[6],
    }


def latency_columns(latencies: Ints, counts: Ints) -> Columns:
    """The mean and the p99 of the requests that succeeded since the previous sample; NaN without any. counts: of them, by sample."""
    samples = len(counts)
    sample, (mean, p99) = np.arange(samples).repeat(as_indices(counts)), np.full((2, samples), np.nan)
    known = counts > 0
    mean[known] = np.bincount(sample, latencies, samples)[known] / counts[known]
    bound = latencies.max(initial=0) + 1  # sorting one key is ten times as fast as `lexsort`
    p99[known] = np.sort(sample * bound + latencies)[(counts.cumsum() - counts // 100 - 1)[known]] % bound
    return {"mean_ms": (mean / MS).astype("f4"), "p99_ms": (p99 / MS).astype("f4")}


def gauge_columns(samples: Samples, recent: Recent) -> Columns:
    """The measures.GAUGES at each sample. Those of messages are NaN without a queue."""
    nodes, count = samples.state.nodes[1:], len(samples.t_ns) - 1
    unknown = np.full(count, np.nan)
    gauges = {
        "waiting": samples.queued[1:].sum(axis=1),
        "busiest": np.array([100.0 * finding.highest for finding in recent.findings(count)]),
        "dead_letters": nodes["dead_letters"].sum(axis=1) if recent.has_queue else unknown,
        "pending_messages": pending(nodes).sum(axis=1) if recent.has_queue else unknown,
    }
    return {name: column.astype("f4") for name, column in gauges.items()}


def level_columns(run: Run, samples: Samples, client_nodes: Sequence[int]) -> Columns:
    """By sample: a value for each instance, and the total critical path so far, with TIME_USES values for each component.

    outside: calls queued for a thread; waiting: other queued calls; taken: threads in use.
    Only if the diagram uses them: the Phase of each instance, and the BreakerState of each link.
    """
    state, nodes = samples.state, samples.state.nodes
    waiting, environments = samples.queued - samples.queued_for_thread, np.zeros_like(samples.queued)
    waiting[:, client_nodes] = state.clients["outstanding"]
    environments[nodes["pool"] >= 0] = state.pools["environments"].reshape(-1)
    taken = np.where(nodes["threads"] < 0, 0, nodes["threads"] - nodes["free_threads"])
    levels = (busy(state), waiting, samples.queued_for_thread, taken, environments, nodes["dead_letters"], pending(nodes))
    columns: Columns = {name: column[1:].astype("u4") for name, column in zip(LEVELS, levels, strict=True)}
    if run.replica_sets:
        columns["phase"] = nodes["phase"][1:].astype("u1")
    if len(run.state.breakers):
        columns["breaker"] = state.breakers["state"][1:].astype("u1")
    return columns | {"blame_ms": (state.critical_path[1:] / MS).astype("f4")}


def busy(state: State) -> Ints:
    """[node]: busy cores, or the busy environments of a function."""
    nodes = state.nodes
    counts: Ints = (nodes["cores"] - nodes["free_cores"]) * (nodes["state"] == NodeState.UP.value)
    counts[nodes["pool"] >= 0] = state.pools["busy"].reshape(-1)
    return counts
