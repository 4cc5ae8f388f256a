"""The events, memory and CPU time that a run of a diagram needs."""

from collections.abc import Iterator, Mapping
from types import SimpleNamespace

import numpy as np

from simulator.engine.clock import MS, S
from simulator.engine.cost import Cost, never_advances
from simulator.engine.words import N_
from simulator.parts.balancing.strategies import named
from simulator.parts.costs import lookup_table
from simulator.parts.load import laws
from simulator.systems.architecture.config import Config
from simulator.systems.architecture.estimates.call_graph import CallGraph
from simulator.systems.architecture.estimates.flow import Flow
from simulator.systems.architecture.kernel.feature_records import Bucket, CacheEntry, Function, PathEntry, SideEffect
from simulator.systems.architecture.kernel.layout import HISTOGRAM_MINUTES, TRACKED_REQUESTS, LogColumn
from simulator.systems.architecture.kernel.records import Event, Task
from simulator.systems.architecture.options.diagram import Clients, instance_count
from simulator.systems.architecture.options.threats import is_active
from simulator.systems.architecture.options.wiring import routes_of
from simulator.systems.architecture.translation.probes import probes_of
from simulator.systems.architecture.translation.publications import publications
from simulator.systems.architecture.translation.recorded import recorded

EVENTS_PER_CALL, CALL_S, PROBE_S = 3, 5e-7, 1e-4

FEWER_PARALLEL_CALLS = N_("a single request from {field} fans out into too many parallel calls, so use fewer branches or fewer layers")
FEWER_CALLS = N_("a single request from {field} causes too many calls, so use fewer repeats, retries or layers")
FEWER_PROBES = N_("raise {field}, or use fewer instances")
FEWER_KEYS = N_("lower {field}, or use fewer instances of caches and databases, or fewer functions")
FEWER_USERS = N_("lower {field}, or use fewer links and rate limits")
FEWER_SIDE_EFFECTS = N_("use fewer side effects and write-and-publish steps in {field}")


def expected_events(config: Config, duration_ns: int, inputs: Mapping[str, object]) -> float:
    """Events of all requests and of every call and delivery that they cause, and one for each time slice."""
    graph = CallGraph(config, duration_ns / S)
    flow = Flow(graph, expected_requests(config, graph, duration_ns, inputs), duration_ns / S)
    return EVENTS_PER_CALL * flow.calls() + flow.time_slices()


def overload(config: Config, duration_ns: int, inputs: Mapping[str, object]) -> float:
    """The requests of all clients over those that can be answered."""
    graph = CallGraph(config, duration_ns / S)
    return Flow(graph, expected_requests(config, graph, duration_ns, inputs), duration_ns / S).overload()


def costs(config: Config, duration_ns: int, inputs: Mapping[str, object]) -> Iterator[Cost]:
    """Tasks that one request starts at once, and the arrays of state.py that can be large."""
    graph = CallGraph(config, duration_ns / S)
    requests = expected_requests(config, graph, duration_ns, inputs)
    task_bytes = Task.dtype.itemsize + 8 * len(LogColumn) + 2 * Event.dtype.itemsize + 4 * PathEntry.dtype.itemsize
    clients = {index: part for index, part in enumerate(config.parts) if part.kind == "clients"}
    for index, part in clients.items():
        if part.arrivals.law == "closed" and not _cycle_ns(config, graph, part) and _all_times_known(config):
            yield never_advances(f"parts.{index}.arrivals.think_ms")
    if clients:
        tasks = {index: graph.profiles[part.name, ""].width * min(1.0, requests[part.name]) for index, part in clients.items()}
        widest = max(tasks, key=tasks.__getitem__)
        yield Cost(f"parts.{widest}", tasks[widest] * task_bytes, advice=FEWER_PARALLEL_CALLS)
        busiest = max(clients, key=lambda index: graph.profiles[clients[index].name, ""].calls * min(1.0, requests[clients[index].name]))
        one_each = Flow(graph, {name: min(1.0, count) for name, count in requests.items()}, duration_ns / S)
        yield Cost(f"parts.{busiest}", cpu_s=one_each.calls() * CALL_S, advice=FEWER_CALLS)
        yield from _per_key_and_user(config, graph, clients)
    yield from _tables(config, graph)
    yield from _probes(config, duration_ns)
    endpoints = [endpoint for part in config.parts if part.kind == "service" for endpoint in part.endpoints]
    effects = {name for endpoint in endpoints for name in (endpoint.deed, endpoint.undoes) if name}
    ledgers = len(effects) + 2 * len(publications(config.parts))
    yield Cost("parts", ledgers * TRACKED_REQUESTS * SideEffect.dtype.itemsize, advice=FEWER_SIDE_EFFECTS)


def expected_requests(config: Config, graph: CallGraph, duration_ns: int, inputs: Mapping[str, object]) -> dict[str, float]:
    """Requests of each client."""
    replayed = float(np.searchsorted(recorded(config, inputs)[0], duration_ns, "right"))

    def sent(part: Clients) -> float:
        if part.arrivals.law == "recorded":
            return replayed
        if part.arrivals.law != "closed":
            return float(laws.expected_arrivals(SimpleNamespace(arrivals=part.arrivals), duration_ns, 0.0))
        return float(part.arrivals.clients * duration_ns / max(_cycle_ns(config, graph, part) or MS, 1.0))

    return {part.name: sent(part) for part in config.parts if part.kind == "clients"}


def _cycle_ns(config: Config, graph: CallGraph, clients: Clients) -> float:
    """From one request of a closed-loop client to its next."""
    return float((vars(clients.arrivals)["think_ms"] + config.zones.cross_ms) * MS + graph.profiles[clients.name, ""].latency_s * S)


def _all_times_known(config: Config) -> bool:
    """The call graph omits cold starts, defences against threats, and recorded work."""
    recording = any(part.kind == "clients" and part.arrivals.law == "recorded" for part in config.parts)
    return not (recording or is_active(config.threats) or any(part.kind == "function" for part in config.parts))


def _per_key_and_user(config: Config, graph: CallGraph, clients: Mapping[int, Clients]) -> Iterator[Cost]:
    most_keys = max(clients, key=lambda index: clients[index].things)
    caches = sum(part.instances for part in config.parts if part.kind == "cache")
    versions = any(part.kind == "store" for part in config.parts) * sum(map(instance_count, config.parts))
    functions = config.functions
    history_bytes = Function.dtype.itemsize + 8 * HISTOGRAM_MINUTES * any(part.learns for part in functions)
    key_bytes = caches * CacheEntry.dtype.itemsize + 8 * versions
    key_bytes += len(functions) * history_bytes * any(part.each_thing for part in functions)
    yield Cost(f"parts.{most_keys}.things", clients[most_keys].things * key_bytes, advice=FEWER_KEYS)
    most_users = max(clients, key=lambda index: clients[index].people)
    limits = sum(bool(part.rate_per_s) + bool(part.account_rate_per_s) for part in config.parts if part.kind == "gateway")
    cookies = any(named(part.strategy.name).cookies for part in config.parts if part.kind == "balancer")
    user_bytes = 8 * _links(graph) * cookies + 2 * limits * Bucket.dtype.itemsize
    yield Cost(f"parts.{most_users}.people", sum(part.people for part in clients.values()) * user_bytes, advice=FEWER_USERS)


def _probes(config: Config, duration_ns: int) -> Iterator[Cost]:
    """Python sends and checks each probe, which costs far more than a call."""
    services = {index: part for index, part in enumerate(config.parts) if part.kind == "service"}
    for index, part in services.items():
        for kind, probe in probes_of(part).items():
            count = part.max_instances * duration_ns / S / probe.period_s
            yield Cost(f"parts.{index}.{kind.name.lower()}_probe.period_s", cpu_s=count * PROBE_S, advice=FEWER_PROBES)


def _tables(config: Config, graph: CallGraph) -> Iterator[Cost]:
    """Every link has a row as long as the longest lookup table."""
    tables = {
        (index, route.target): lookup_table(part.strategy, instance_count(graph.parts[route.target]))
        for index, part in enumerate(config.parts)
        if part.kind == "balancer"
        for route in routes_of(part)
    }
    if tables:
        longest = max(tables, key=lambda link: tables[link][1])
        option, entries, _build_s = tables[longest]
        yield Cost(f"parts.{longest[0]}.strategy.{option}", 8 * entries * _links(graph), sum(table[2] for table in tables.values()))


def _links(graph: CallGraph) -> int:
    return len({(key[0], callee[0]) for key, profile in graph.profiles.items() for callee in profile.later})
