"""The kernel's arrays as a run finds them at time 0, and more room when they are full."""

from collections.abc import Sequence
from typing import Any

import numpy as np

from simulator.engine.chance import key
from simulator.engine.clock import MS, NEVER, S
from simulator.parts.balancing.strategies import MEMORY_COLUMNS, SHARED_CELLS, SLOTS, TRUTH_COLUMNS
from simulator.parts.load import laws
from simulator.parts.load.histogram import BUCKETS
from simulator.parts.load.rate_curve import cumulated
from simulator.parts.load.workload import THINKING
from simulator.systems.architecture import gateways
from simulator.systems.architecture.attacks import arrays
from simulator.systems.architecture.drawing import Drawn, Link
from simulator.systems.architecture.functions import LONGEST_CALL, pools, redeliveries, share_account
from simulator.systems.architecture.kernel import layout as at
from simulator.systems.architecture.kernel.layout import Array, State
from simulator.systems.architecture.program import AUDIT, Program
from simulator.systems.architecture.zones import zones

TASKS_AT_FIRST, ROWS, TROUBLES = 4096, 16_384, 64
MANY = 1 << 40


def new_state(program: Program, seed: int, warm_ns: int, keep: bool, recorded: Array) -> State:
    """The State of a Program before the first event. recorded: see recorded.py."""
    config = program.config
    parts, nodes = _parts(config)
    things = max([part.things for part in config.parts if part.kind == "clients"], default=1)
    things = max(things, int(recorded[2].max(initial=0)) + 1)
    people = sum(part.people for part in config.parts if part.kind == "clients")
    cookies = people if any(strategy.cookies for strategy in program.strategies) else 0
    state = State(**_work(program, len(parts), warm_ns, keep), **_load(program, seed), recorded=recorded, **_between(config, nodes),
                  **pools(config, nodes, seed, things), redeliveries=redeliveries(config),
                  **gateways.arrays(config, parts, things), **arrays(program, seed, people), **_stored(config, nodes, things),
                  **_balancing(program, nodes, cookies), parts=parts, nodes=nodes,
                  links=_links(program, seed), owned=np.full((at.STRANGER + 1 + people, 3), -1, np.int64), deeds=_deeds(program))
    state.cells["altered"], state.cells["people"], state.cells["cancels"] = state.extra.any(), people, not config.finishes_late_work
    state.cells["defers"] = any(_defers(part) for part in config.parts)
    state.links["layer"][state.informed] = np.arange(len(state.informed))
    share_account(state, config)
    for link, strategy in enumerate(program.strategies):
        values = strategy.params(program.chosen[link])
        state.params[link, :len(values)] = values
        state.links["learns"][link], state.links["serves"][link] = strategy.learns, strategy.serves
        state.links["tabled"][link] = people if strategy.cookies else 0
    for part in range(len(parts)):
        state = choosing_among(state, program, part, range(int(parts["first"][part]), int(parts["first"][part] + parts["count"][part])))
    return state


def choosing_among(state: State, program: Program, part: int, nodes: Sequence[int]) -> State:
    """`state`, in which the calls of a part go to these nodes; strategies that build a table build it anew."""
    first = int(state.parts["first"][part])
    mine = np.array(nodes, np.int64) - first
    state.eligible[part, :len(nodes)] = mine
    state.parts["eligible"][part] = len(nodes)
    for link, strategy in enumerate(program.strategies):
        if strategy.build is not None and nodes and state.links["target"][link] == part:
            key = int(state.links["pick_key"][link])
            built = np.asarray(strategy.build(mine, state.weight[first:], state.params[link], key), np.int64)
            if len(built) > state.table.shape[1]:
                state = state._replace(table=np.pad(state.table, ((0, 0), (0, len(built) - state.table.shape[1]))))
            state.table[link, :len(built)], state.links["tabled"][link] = built, len(built)
    return state


def with_more_tasks(state: State) -> State:
    """`state` with room for twice as many tasks."""
    size = len(state.tasks)
    tasks = np.concatenate([state.tasks, at.empty_tasks(size, size)])
    tasks["next"][-1] = state.cells["free_row"][0]
    state.cells["free_row"] = size
    state.cells["free_rows"] += size
    finished = np.pad(state.finished, ((0, size * int(state.cells["keep"][0])), (0, 0)))
    return with_more_events(state._replace(tasks=tasks, finished=finished, path=np.concatenate([state.path, np.zeros_like(state.path)])))


def with_more_events(state: State) -> State:
    """`state` with room for twice as many events to come."""
    return state._replace(heap=np.concatenate([state.heap, np.zeros_like(state.heap)]))


def _defers(part: Drawn) -> bool:
    """Whether calls or messages may be held there that wait for no core, thread or environment."""
    if part.kind == "gateway":
        return part.delay is not None and part.burst > part.delay
    return (part.kind == "queue" and part.events) or (part.kind == "cache" and part.shared)


def _work(program: Program, parts: int, warm_ns: int, keep: bool) -> dict[str, Array]:
    """What is to be done, what is under way, and what is told of it."""
    cells, faulty = np.zeros(1, at.CELLS), program.config.faulty
    closed = sum(part.arrivals.clients for part in program.config.parts if part.kind == "clients" and part.arrivals.law == "closed")
    cells["free_rows"], cells["keep"], cells["warm"] = TASKS_AT_FIRST, keep, warm_ns
    cells["first_ready"] = cells["last_ready"] = cells["event"] = -1
    cells["fresh"], cells["hoards"] = faulty == "fresh_timeouts", faulty == "saves_up_growth"
    return {
        "cells": cells, "tasks": at.empty_tasks(TASKS_AT_FIRST), "path": np.zeros((TASKS_AT_FIRST, parts * at.SPENT), np.int64),
        "heap": np.zeros(2 * TASKS_AT_FIRST + closed, at.EVENT), "ops": _records(at.OP, program.ops), "demands": np.array(program.works),
        "branches": np.array([*program.branches, 0], np.int64), "endpoints": _records(at.ENDPOINT, list(program.endpoints.values())),
        "blame": np.zeros(parts * at.SPENT, np.int64), "origins": np.zeros(parts * at.OUTCOME_SLOTS, np.int64),
        "finished": np.zeros((ROWS if keep else 0, len(at.KEPT)), np.int64),
        "troubles": np.zeros(TROUBLES, at.TROUBLE),
    }


def _load(program: Program, seed: int) -> dict[str, Array]:
    """Who sends what, and what has become of it."""
    clients, gaps, asks = _clients(program, seed)
    return {"clients": clients, "gaps": gaps, "asks": asks, "curves": _curves(program, clients),
            "outcomes": np.zeros((len(asks), at.OUTCOME_SLOTS), np.int64), "histogram": np.zeros((len(asks), BUCKETS, 2), np.int64)}


def _between(config: Any, nodes: Array) -> dict[str, Array]:
    """The network between the instances."""
    count = len(nodes)
    return {"cut": np.zeros((count, count), np.int64), "extra": _across(config, nodes), "loss": np.zeros((count, count))}


def _stored(config: Any, nodes: Array, things: int) -> dict[str, Array]:
    """What caches and stores hold."""
    shelves, stores = _shelves(config, nodes), any(part.kind == "store" for part in config.parts)
    return {"shelves": shelves, "entries": _entries(len(shelves), things),
            "versions": np.zeros((len(nodes), things) if stores else (1, 1), np.int64)}


def _balancing(program: Program, nodes: Array, cookies: int) -> dict[str, Array]:
    """What the strategies know, by link."""
    links, count = len(program.links), len(nodes)
    informed = [link for link, strategy in enumerate(program.strategies) if strategy.truthful]
    truth = np.zeros((max(1, len(informed)), count, TRUTH_COLUMNS))
    truth[:, :, SLOTS] = nodes["cores"]
    looked_at = np.isin(nodes["part"], [program.names.index(target) for link, (_source, target) in enumerate(program.links)
                                        if link in informed])
    nodes["slots"] = np.where(looked_at, nodes["cores"], 0)
    nodes["first"] = np.cumsum(nodes["slots"]) - nodes["slots"]
    return {"informed": np.array(informed, np.int64), "truth": truth, "slots": np.zeros(max(1, nodes["slots"].sum()), at.SLOT),
            "eligible": np.zeros((len(program.config.parts), count), np.int64), "in_flight": np.zeros((links, count), np.int64),
            "weight": nodes["cores"] / nodes["stretch"], "table": np.zeros((links, cookies), np.int64),
            "memory": np.zeros((links, count, MEMORY_COLUMNS)), "shared": np.zeros((links, SHARED_CELLS)), "params": np.zeros((links, 16))}


def _records(kind: np.dtype[Any], rows: list[dict[str, Any]]) -> Array:
    found = np.zeros(len(rows), kind)
    for record, row in zip(found, rows, strict=True):
        for name, value in row.items():
            record[name] = value
    return found


def _parts(config: Any) -> tuple[Array, Array]:
    parts = np.zeros(len(config.parts), at.PART)
    counts = [getattr(part, "instances", 1) for part in config.parts]
    parts["count"], parts["first"] = counts, np.cumsum(counts) - counts
    parts["leader"] = parts["first"]
    nodes = np.zeros(sum(counts), at.NODE)
    nodes["part"] = np.repeat(np.arange(len(parts)), counts)
    nodes["threads"] = nodes["backlog"] = nodes["shelf"] = nodes["pool"] = -1
    nodes["stretch"], nodes["cores"] = 1.0, 1
    for number, part in enumerate(config.parts):
        mine = nodes[parts["first"][number]:parts["first"][number] + counts[number]]
        _equip(mine, part)
        mine["free"], mine["idle"] = mine["cores"], mine["threads"]
    return parts, nodes


def _equip(nodes: Array, part: Any) -> None:
    """What the instances of a part have."""
    nodes["cores"] = MANY if part.kind == "clients" else getattr(part, "cores", 4)
    if part.kind == "service":
        nodes["stretch"] = 1.0 / part.speed
        nodes["threads"] = -1 if part.threads is None else part.threads
        nodes["backlog"] = -1 if part.backlog is None else part.backlog
        if part.calls_in_memory is not None:
            nodes["threads"] = threads = min(part.threads or MANY, part.calls_in_memory)
            nodes["backlog"] = min(MANY if part.backlog is None else part.backlog, part.calls_in_memory - threads)
    elif part.kind == "gateway" and part.connections is not None:
        nodes["threads"], nodes["backlog"] = part.connections, 0
    elif part.kind == "function":
        nodes["cores"] = MANY
    elif part.kind == "store" and part.connections is not None:
        nodes["threads"], nodes["backlog"] = part.connections, 0
    elif part.kind == "queue":
        nodes["threads"] = -1 if part.events else part.at_once


def _links(program: Program, seed: int) -> Array:
    drawn = {(link.source, link.target): link for link in program.config.links}
    links, balancers = np.zeros(len(program.links), at.LINK), [*(part.name for part in program.config.parts if part.kind == "balancer"), ""]
    for link, (source, target) in zip(links, program.links, strict=True):
        one = drawn.get((source, target), Link())
        link["source"], link["target"] = program.names.index(source), program.names.index(target)
        link["law"], link["a"], link["b"] = laws.delay_law(one.delay)
        link["timeout"] = -1 if one.timeout_ms is None else laws.whole(one.timeout_ms * MS)
        if getattr(program.parts[source], "events", False):
            link["timeout"] = LONGEST_CALL
        link["tries"] = program.parts[source].tries if program.parts[source].kind == "queue" else one.tries
        link["backoff"], link["most"], link["multiplier"] = one.backoff_ms * MS, one.backoff_most_ms * MS, one.multiplier
        link["tokens"] = link["full"] = one.budget
        link["ratio"], link["grpc_jitter"] = one.ratio, one.grpc_jitter
        link["pins"] = laws.whole((getattr(program.parts[source], "connection_s", None) or 0) * S)
        for name in ("key", "backoff_key", "pick_key"):
            link[name] = key(seed, f"{name}/{source}->{target}")
        if source == balancers[0]:  # as the load balancer draws
            link["pick_key"] = key(seed, "strategy")
    return links


def _clients(program: Program, seed: int) -> tuple[Array, Array, Array]:
    drawn = [part for part in program.config.parts if part.kind == "clients"]
    clients, gaps = np.zeros(len(drawn), at.CLIENT), np.zeros((max(1, len(drawn)), 8))
    asks: list[dict[str, Any]] = []
    for number, part in enumerate(drawn):
        client = clients[number]
        law = key(seed, "arrivals" if number == 0 else f"arrivals/{part.name}")
        client["law"], values = laws.arrival_law(part.arrivals, law)
        gaps[number, :len(values)] = values
        client["first"], client["asks"] = len(asks), max(1, len(part.asks))
        shares = np.cumsum([ask.share for ask in part.asks] or [1.0])
        for place, share in enumerate(shares):
            asks.append({"endpoint": program.number(part.name, str(place)), "client": number, "latency_min": NEVER,
                         "until": share / (shares[-1] or 1.0)})
        client["patience"] = -1 if part.patience_ms is None else laws.whole(part.patience_ms * MS)
        client["factor"], client["keys"], client["skew"], client["population"] = 1.0, part.things, part.skew, part.people
        client["addresses"] = at.STRANGER + 1 + sum(other.people for other in drawn[:number])
        client["resets"], client["anonymous"], client["hostile"] = part.resets, part.anonymous, part.hostile
        client["key"], client["audit"] = law, program.number(part.name, AUDIT) if program.audited else -1
        for name in ("ask_key", "key_key", "source_key", "draw_key"):
            client[name] = key(seed, f"{name}/{part.name}")
        if number == 0:
            client["source_key"] = key(seed, "source")
        if part.arrivals.law == "closed":
            client["closed"], client["think"] = part.arrivals.clients, part.arrivals.think_ms * MS
            client["think_law"], client["think_key"] = THINKING.index(part.arrivals.think), key(seed, f"think/{part.name}")
    return clients, gaps, _records(at.ASK, asks)


def _curves(program: Program, clients: Array) -> Array:
    """How the rate of each client goes, where somebody has drawn it."""
    drawn = {number: cumulated(part.arrivals) for number, part in enumerate(part for part in program.config.parts if part.kind == "clients")
             if part.arrivals.law == "curve"}
    curves = np.full((max(1, len(clients)), 4, max([curve.shape[1] for curve, *_repeats in drawn.values()], default=1)), np.inf)
    for number, (curve, repeat, each) in drawn.items():
        curves[number, :, :curve.shape[1]] = curve
        clients["curved"][number], clients["repeat"][number], clients["each"][number] = 1, repeat, each
    return curves


def _across(config: Any, nodes: Array) -> Array:
    """How much longer messages take because the instances are in different zones."""
    at_zone = np.array(zones(config, nodes["part"].tolist()))
    return (at_zone[:, None] != at_zone[None, :]) * np.int64(laws.whole(config.zones.cross_ms * MS))


def _shelves(config: Any, nodes: Array) -> Array:
    caches = [(node, config.parts[part]) for node, part in enumerate(nodes["part"].tolist()) if config.parts[part].kind == "cache"]
    shelves = np.zeros(max(1, len(caches)), at.SHELF)
    for place, (node, part) in enumerate(caches):
        nodes["shelf"][node], shelf = place, shelves[place]
        shelf["ttl"] = -1 if part.ttl_s is None else laws.whole(part.ttl_s * S)
        shelf["capacity"] = -1 if part.capacity is None else part.capacity
        shelf["lru"], shelf["shared"], shelf["newest"], shelf["oldest"] = 1, part.shared, -1, -1
        shelf["share"] = -1.0 if part.hit_share is None else part.hit_share
    return shelves


def _entries(shelves: int, things: int) -> Array:
    entries = np.zeros((shelves, things), at.ENTRY)
    entries["expires"] = -1
    return entries


def _deeds(program: Program) -> Array:
    deeds = np.zeros((max(1, len(program.deeds)), at.DEEDS_AT_ONCE if program.deeds else 1), at.DEED)
    deeds["request"] = -1
    return deeds
