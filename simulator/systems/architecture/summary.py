"""The numbers of a run: latencies by request, what time went on by part, how busy each part was, what it cost."""

from typing import Any

import numpy as np

from simulator.engine import ENGINE_VERSION
from simulator.engine.clock import MS, S
from simulator.engine.words import N_
from simulator.parts.load.histogram import Histogram
from simulator.systems.architecture import queues
from simulator.systems.architecture.attacks import metrics
from simulator.systems.architecture.judgement import judged
from simulator.systems.architecture.kernel import layout as at
from simulator.systems.architecture.outbox import unmatched
from simulator.systems.architecture.promises import at_stake
from simulator.systems.architecture.recording import message_totals
from simulator.systems.architecture.run import Run
from simulator.systems.architecture.usage import billed, busy_ns, function_shares, functions_ns

PERCENTILES = {"p50": 0.5, "p90": 0.9, "p99": 0.99}
MESSAGES = (("processed", "processed", N_("Messages processed")), ("dead", "dead_letters", N_("Dead letters")),
            ("lost", "lost", N_("Messages lost")), ("pending", "pending", N_("Pending messages")))
"""The metrics of a queue: (the end of its key, the name in `queues`, title)."""


def summary(run: Run) -> dict[str, Any]:
    """The summary of a run as it stands, as JSON; latencies are of answered requests that were sent after the warm-up."""
    state, telling = run.state, run.cluster.telling
    outcomes, span_s = state.outcomes.sum(axis=0), max(0, run.now_ns - run.warm_ns) / S
    ok, failed = int(outcomes[at.OK]), int(outcomes[at.OK + 1:].sum())
    parts = _parts(run, span_s)
    slowest = max(parts, key=lambda part: part["share"] or 0.0, default=None)
    busiest = max((part for part in parts if part["kind"] != "clients"), key=lambda part: part["utilisation"], default=None)
    return {
        "events": run.events, "messages": message_totals(state),
        "operations": {"ok": ok, "fail": failed, "info": 0, "open": int(state.cells["in_system"][0])},
        "latency_ms": _latency(run, None), "throughput_per_s": ok / span_s if span_s else 0.0,
        "requests": [{"name": name, "ok": int(state.outcomes[ask, at.OK]), "failed": int(state.outcomes[ask, at.OK + 1:].sum()),
                      "latency_ms": _latency(run, ask)}
                     for ask, name in enumerate(run.program.asked)],
        "outcomes": {name: int(count) for name, count in zip(at.OUTCOMES[2:], outcomes[2:], strict=False) if count},
        "parts": parts, "slowest": slowest["name"] if slowest and slowest["share"] else None,
        "busiest": busiest["name"] if busiest and busiest["utilisation"] else None,
        "queues": queues.outcomes(run),
        "breaches": list(telling.breaches.values()), "reached": {}, "promises": at_stake(run),
        "metrics": [{"key": key, "title": title, "value": value, "unit": unit} for key, title, value, unit in _metrics(run, parts, span_s)],
        **judged(run), "span_s": span_s, "engine_version": ENGINE_VERSION, "digest": run.trace.digest() if run.keep else None,
    }


def _latency(run: Run, ask: int | None) -> dict[str, Any]:
    """Of one kind of request, or of all, in ms; None where there is none."""
    state = run.state
    cells = state.histogram.sum(axis=0) if ask is None else state.histogram[ask]
    chosen = state.asks if ask is None else state.asks[ask:ask + 1]
    histogram = Histogram(cells, int(chosen["latency_min"].min()), int(chosen["latency_max"].max()))
    if not histogram.count:
        return {"mean": None, **dict.fromkeys(PERCENTILES), "max": None, "count": 0}
    return {"mean": histogram.mean / MS, **{name: histogram.quantile(q) / MS for name, q in PERCENTILES.items()},
            "max": histogram.maximum / MS, "count": histogram.count}


def _parts(run: Run, span_s: float) -> list[dict[str, Any]]:
    """Each part: how busy it was, and the share of the time of all requests that went on it, by what it did there."""
    state, found = run.state, []
    blame = state.blame.reshape(len(state.parts), at.SPENT)
    whole, ok = float(blame.sum()), int(state.outcomes[:, at.OK].sum())
    shares, longest = _utilisations(run), np.maximum(state.nodes["most_queued"], run.evidence.longest)
    for number, (part, drawn) in enumerate(zip(state.parts, run.config.parts, strict=True)):
        mine = slice(int(part["first"]), int(part["first"] + part["count"]))
        nodes, spent = state.nodes[mine], blame[number]
        found.append({
            "name": drawn.name, "kind": drawn.kind, "instances": len(nodes), "utilisation": float(shares[mine].mean()),
            "answered": int((nodes["done"] - nodes["failed"]).sum()), "failed": int(nodes["failed"].sum()),
            "longest_queue": int(longest[mine].max()),
            "share": float(spent.sum()) / whole if whole else None,
            **{name: float(spent[column]) / ok / MS if ok else None for name, column in (
                ("waited_ms", at.WAITED), ("worked_ms", at.WORKED), ("travelled_ms", at.TRAVELLED), ("in_vain_ms", at.IN_VAIN))},
            "cost": cost_per_h(run, drawn, len(nodes)) * span_s / 3600,
        })
    return found


def _utilisations(run: Run) -> at.Array:
    """float64[n]: the share of its cores that each instance has used, and a function of its concurrency limit."""
    state, now_ns = run.state, max(1, run.now_ns)
    found: at.Array = busy_ns(state) / state.nodes["cores"] / now_ns
    found[state.nodes["pool"] >= 0] = function_shares(state, *functions_ns(state) / now_ns)
    return found


def cost_per_h(run: Run, drawn: Any, instances: int) -> float:
    """What a part costs: its instances by the hour, functions by their calls and by memory and time after the warm-up."""
    if drawn.kind != "function":
        return float(getattr(drawn, "price", 0.0) * instances)
    hours = (run.now_ns - run.warm_ns) / S / 3600
    if hours <= 0:
        return 0.0
    place = [part.name for part in run.config.parts if part.kind == "function"].index(drawn.name)
    busy_s, ready_s, calls = (billed(run.state) - run.evidence.billed_in_warm_up)[:, place].tolist()
    by_time = (busy_s - ready_s) * drawn.price_gb_s + ready_s * drawn.price_ready_busy_gb_s
    by_calls = calls * drawn.price_per_million / 1_000_000
    return float(drawn.memory_gb * (by_time / hours + drawn.provisioned * 3600 * drawn.price_ready_gb_s) + by_calls / hours)


def _environments(pool: Any, part: Any, now_ns: int) -> list[tuple[str, str, Any, str]]:
    """Who started environments, who waited for one, and how many there were on average."""
    calls, span_ns = int(pool["cold"] + pool["waited"] + pool["warm"]), now_ns or 1
    found: list[tuple[str, str, Any, str]] = [
        (f"{part.name}_cold", N_("Cold starts"), int(pool["cold"]) / calls if calls else None, "share")]
    if part.concurrency or part.wait_s:
        found.append((f"{part.name}_waited", N_("Calls queued for an environment"),
                      int(pool["waited"]) / calls if calls else None, "share"))
    found += [
        (f"{part.name}_busy", N_("Busy environments"), float(pool["busy_area"] + pool["busy"] * now_ns) / span_ns, ""),
        (f"{part.name}_idle", N_("Idle environments"), float(pool["rested_area"] + pool["resting"] * now_ns) / span_ns, ""),
        (f"{part.name}_refused", N_("Calls throttled"), int(pool["refused"]), ""),
    ]
    if part.each_thing or part.learns:
        found.append((f"{part.name}_idle_memory", N_("Cumulative idle memory"),
                      part.memory_gb * float(pool["rested_area"] + pool["resting"] * now_ns) / S, "GB s"))
    if part.timeout_s:
        found.append((f"{part.name}_cut_off", N_("Function timeouts"), int(pool["overrun"]), ""))
    return found


def _metrics(run: Run, parts: list[dict[str, Any]], span_s: float) -> list[tuple[str, str, Any, str]]:
    state, shelves = run.state, run.state.shelves
    looked = int(shelves["hits"].sum() + shelves["misses"].sum())
    found: list[tuple[str, str, Any, str]] = [("retries", N_("Retries"), int(state.links["retries"].sum()), "")]
    if looked:
        found.append(("hits", N_("Cache hit rate"), int(shelves["hits"].sum()) / looked, "share"))
    for pool, part in zip(state.pools, [part for part in run.config.parts if part.kind == "function"], strict=True):
        found += _environments(pool, part, run.now_ns)
    for queue in queues.outcomes(run):
        found += [(f"{queue['name']}_{key}", title, queue[name], "") for key, name, title in MESSAGES if name != "lost" or queue[name]]
    if run.program.publications:
        rows, messages = unmatched(run)
        found += [("unpublished", N_("Written, not published"), rows, ""), ("unwritten", N_("Published, not written"), messages, "")]
    found += metrics(run, span_s)
    cost = sum(part["cost"] for part in parts)
    if cost:
        found.append(("cost_per_h", N_("Cost per hour"), cost / span_s * 3600 if span_s else 0.0, ""))
    return found
