"""Builds the kernel's state for time 0."""

from collections.abc import Sequence
from typing import TypedDict

import numpy as np

from simulator.engine.chance import key
from simulator.engine.clock import MS, S
from simulator.parts.balancing.strategies import MEMORY_COLUMNS, SHARED_CELLS, SLOTS, TRUTH_COLUMNS
from simulator.parts.jit.tables import Floats, Ints, Table, new_grid, new_table, table_of
from simulator.parts.load import laws
from simulator.parts.load.histogram import BUCKETS
from simulator.parts.load.rate_curve import cumulated
from simulator.parts.load.workload import THINKING, zipf_areas
from simulator.systems.architecture.config import Config
from simulator.systems.architecture.kernel.client_records import Client, RequestType
from simulator.systems.architecture.kernel.enums import OUTCOME_SLOTS, TIME_USES, NodeState, Phase
from simulator.systems.architecture.kernel.feature_records import Bucket, Connection, CoreSlot, PathEntry, SideEffect, Timeout, Violation
from simulator.systems.architecture.kernel.layout import ANONYMOUS, TRACKED_REQUESTS, WHEEL_SLOTS, State, nodes_of
from simulator.systems.architecture.kernel.records import Cells, Component, Event, Link, Node, Op, Task
from simulator.systems.architecture.options import diagram
from simulator.systems.architecture.options.diagram import Clients, Drawn, instance_count
from simulator.systems.architecture.translation.attacks import threat_table
from simulator.systems.architecture.translation.breakers import breaker_arrays
from simulator.systems.architecture.translation.cache_contents import cache_arrays
from simulator.systems.architecture.translation.call_log import log_arrays
from simulator.systems.architecture.translation.connection_pools import connection_pools
from simulator.systems.architecture.translation.endpoints import endpoint_table
from simulator.systems.architecture.translation.functions import MAX_FUNCTION_DURATION, function_arrays, redelivery_table, unreserved_limit
from simulator.systems.architecture.translation.gateways import rate_limiter_table, tracks_connections
from simulator.systems.architecture.translation.growth import free_rows
from simulator.systems.architecture.translation.probes import probe_table
from simulator.systems.architecture.translation.program import AUDIT, Program
from simulator.systems.architecture.translation.sample_tables import decks
from simulator.systems.architecture.translation.zones import zones

INITIAL_TASKS, INITIAL_ENTRIES, LOGGED_CALLS, MAX_VIOLATIONS = 4096, 12_288, 32_768, 64
UNLIMITED = 1 << 40
QUEUE_CORES = 4


def new_state(program: Program, seed: int, warm_ns: int, logs_calls: bool, recorded: Ints) -> State:
    """The state before the first event. recorded: see recorded.py."""
    config = program.config
    components, nodes, limiters = _components(config), _nodes(config), rate_limiter_table(config)
    keys = max([*(client.things for client in config.clients), int(recorded[2].max(initial=0)) + 1])
    users = sum(client.people for client in config.clients)
    addresses, extra_delay = ANONYMOUS + 1 + users, _cross_zone_delays(config, nodes)
    has_database = any(part.kind == "store" for part in config.parts)
    load, balancing = _load_arrays(program, seed), _balancing_arrays(program, seed, components, nodes, users)
    breakers, breaker_windows = breaker_arrays(program)
    caches, cache_entries = cache_arrays(config, seed, keys)
    state = State(
        cells=table_of(Cells, [_cells(config, warm_ns, logs_calls, bool(extra_delay.any()))]),
        tasks=free_rows(Task, INITIAL_TASKS),
        heap=new_table(Event, 4 * INITIAL_TASKS + sum(_closed_users(client) for client in config.clients)),
        wheel=np.zeros(WHEEL_SLOTS, np.int64),
        timeouts=new_table(Timeout, 2 * INITIAL_TASKS),
        path_entries=free_rows(PathEntry, INITIAL_ENTRIES),
        path_sums=np.zeros(len(components) * TIME_USES, np.int64),
        ops=table_of(Op, program.ops),
        demands=np.array(program.demands),
        samples=np.array([*program.samples, 0.0]),
        decks=decks(program, load["request_types"]),
        branches=np.array([*program.branches, 0], np.int64),
        endpoints=endpoint_table(program, logs_calls),
        components=components,
        nodes=nodes,
        recorded=recorded,
        cut=np.zeros((len(nodes), len(nodes)), np.int64),
        extra_delay=extra_delay,
        loss=np.zeros((len(nodes), len(nodes))),
        connection_pools=connection_pools(program, balancing["links"], components, nodes),
        probes=probe_table(program, nodes),
        versions=np.zeros((len(nodes), keys) if has_database else (1, 1), np.int64),
        last_writes=np.full((addresses, 3), -1, np.int64),
        side_effects=new_grid(SideEffect, max(1, len(program.effects)), TRACKED_REQUESTS if program.effects else 1),
        duplicates=np.zeros(max(1, len(program.effects)), np.int64),
        redelivery_policies=redelivery_table(config),
        rate_limiters=limiters,
        buckets=new_grid(Bucket, 2 * len(limiters), max(addresses, keys)),
        connections=new_grid(Connection, sum(map(tracks_connections, config.parts)), addresses),
        threats=threat_table(config, seed),
        tokens=np.full(addresses if config.threats.stolen.thieves else 0, -1, np.int64),
        critical_path=np.zeros(len(components) * TIME_USES, np.int64),
        failure_origins=np.zeros(len(components) * OUTCOME_SLOTS, np.int64),
        violations=new_table(Violation, MAX_VIOLATIONS),
        breakers=breakers,
        breaker_windows=breaker_windows,
        caches=caches,
        cache_entries=cache_entries,
        **log_arrays(LOGGED_CALLS if logs_calls else 0),
        **load,
        **balancing,
        **function_arrays(config, seed, keys),
    )
    for component_id in range(len(components)):
        instances = nodes_of(state, component_id)
        ready = instances.start + np.flatnonzero(nodes["phase"][instances] == Phase.READY.value)
        state = with_eligible(state, program, component_id, ready.tolist())
    return state


def with_eligible(state: State, program: Program, component_id: int, nodes: Sequence[int]) -> State:
    """The state in which calls of a component go to these nodes. Strategies with a lookup table rebuild it."""
    first = int(state.components["first_node"][component_id])
    instances = np.array(nodes, np.int64) - first
    state.eligible[component_id, : len(nodes)] = instances
    state.components["eligible_count"][component_id] = len(nodes)
    for link_id, strategy in enumerate(program.strategies):
        if strategy.build is not None and nodes and state.links["target"][link_id] == component_id:
            pick_key = int(state.links["pick_key"][link_id])
            table = np.asarray(strategy.build(instances, state.weight[first:], state.params[link_id], pick_key), np.int64)
            if len(table) > state.table.shape[1]:
                state = state._replace(table=np.pad(state.table, ((0, 0), (0, len(table) - state.table.shape[1]))))
            state.table[link_id, : len(table)], state.links["table_size"][link_id] = table, len(table)
    return state


def _cells(config: Config, warm_ns: int, logs_calls: bool, network_altered: bool) -> Cells:
    return Cells(
        free_rows=INITIAL_TASKS,
        free_entries=INITIAL_ENTRIES,
        logs_calls=logs_calls,
        warm_up_end=warm_ns,
        users=sum(client.people for client in config.clients),
        cancels_late_work=not config.finishes_late_work,
        may_defer=any(map(_may_defer, config.parts)),
        network_altered=network_altered,
        account_limit=config.functions_at_work or 0,
        unreserved_limit=unreserved_limit(config),
        bug_fresh_timeouts=config.faulty == "fresh_timeouts",
        bug_unbounded_burst=config.faulty == "saves_up_growth",
        bug_overcommit=config.faulty == "crowds_environments",
        bug_timeout_ignores_init=config.faulty == "overlooks_slow_starts",
    )


def _may_defer(part: Drawn) -> bool:
    """Whether a component may hold back calls or messages that wait for no core, thread or environment."""
    if part.kind == "gateway":
        return part.delay is not None and part.burst > part.delay
    return (part.kind == "queue" and part.events) or (part.kind == "cache" and part.shared)


# Components and their instances


def _components(config: Config) -> Table[Component]:
    components, first_node, connection_row = [], 0, 0
    for part in config.parts:
        components.append(
            Component(
                first_node=first_node,
                node_count=instance_count(part),
                leader=first_node,
                connection_row=connection_row if tracks_connections(part) else 0,
            )
        )
        first_node += instance_count(part)
        connection_row += tracks_connections(part)
    return table_of(Component, components)


def _nodes(config: Config) -> Table[Node]:
    nodes = table_of(Node, [node for number, part in enumerate(config.parts) for node in [_node(number, part)] * instance_count(part)])
    for field, kind in (("cache", "cache"), ("pool", "function")):
        is_of_kind = np.array([part.kind == kind for part in config.parts])[nodes["component"]]
        nodes[field][is_of_kind] = np.arange(is_of_kind.sum())
    for number, part in enumerate(config.parts):
        if part.kind == "service" and instance_count(part) > part.instances:
            spare = np.flatnonzero(nodes["component"] == number)[part.instances :]
            nodes["state"][spare], nodes["phase"][spare] = NodeState.DOWN.value, Phase.OFF.value
    return nodes


def _node(component_id: int, part: Drawn) -> Node:
    """An instance of a component. Connections, memory and a queue's concurrent deliveries are all modelled as threads."""
    node = Node(component=component_id)
    if part.kind == "clients" or part.kind == "function":
        node.cores = UNLIMITED
    elif part.kind == "queue":
        node.cores, node.threads = QUEUE_CORES, -1 if part.events else part.at_once
    else:
        node.cores = part.cores
    if part.kind == "service" or part.kind == "store":
        node.time_slice = laws.whole((part.time_slice_ms or 0) * MS)
    if part.kind == "service":
        node.slowdown = 1.0 / part.speed
        node.threads = -1 if part.threads is None else part.threads
        node.backlog = -1 if part.backlog is None else part.backlog
        if part.calls_in_memory is not None:
            node.threads = min(part.threads or UNLIMITED, part.calls_in_memory)
            node.backlog = min(UNLIMITED if part.backlog is None else part.backlog, part.calls_in_memory - node.threads)
    elif (part.kind == "gateway" or part.kind == "store") and part.connections is not None:
        node.threads, node.backlog = part.connections, 0
    node.free_cores, node.free_threads = node.cores, node.threads
    return node


def _cross_zone_delays(config: Config, nodes: Table[Node]) -> Ints:
    """[node, node]: the additional delay between instances in different zones."""
    zone = np.array(zones(config, nodes["component"].tolist()))
    delays: Ints = (zone[:, None] != zone[None, :]) * np.int64(laws.whole(config.zones.cross_ms * MS))
    return delays


# Links and load balancing


class _BalancingArrays(TypedDict):
    links: Table[Link]
    eligible: Ints
    in_flight: Ints
    weight: Floats
    load_aware_links: Ints
    truth: Floats
    slots: Table[CoreSlot]
    table: Ints
    memory: Floats
    shared: Floats
    params: Floats


def _balancing_arrays(program: Program, seed: int, components: Table[Component], nodes: Table[Node], users: int) -> _BalancingArrays:
    """The links and the arrays of their strategies. Also assigns layers and core slots to what is behind load-aware strategies."""
    options = {(link.source, link.target): link for link in program.config.links}
    links = [_link(program, seed, *ends, options.get(ends) or diagram.Link()) for ends in program.links]
    params = np.zeros((len(links), 16))
    for link_id, (link, strategy) in enumerate(zip(links, program.strategies, strict=True)):
        values = strategy.params(program.strategy_options[link_id])[: params.shape[1]]
        params[link_id, : len(values)] = values
        link.calls_observe, link.calls_served = strategy.learns, strategy.serves
        link.table_size = users if strategy.cookies else 0
    load_aware = [link_id for link_id, strategy in enumerate(program.strategies) if strategy.truthful]
    load_aware.sort(key=lambda link_id: (links[link_id].target, link_id))
    for layer, link_id in enumerate(load_aware):
        links[link_id].truth_layer = layer
    targets = [links[link_id].target for link_id in load_aware]
    components["first_layer"] = np.searchsorted(targets, np.arange(len(components)), "left")
    components["end_layer"] = np.searchsorted(targets, np.arange(len(components)), "right")
    truth = np.zeros((max(1, len(load_aware)), len(nodes), TRUTH_COLUMNS))
    truth[:, :, SLOTS] = nodes["cores"]
    nodes["slots"] = np.where(np.isin(nodes["component"], targets), nodes["cores"], 0)
    most_instances = int(np.bincount(nodes["component"], minlength=1).max())
    index_cells = max((strategy.count_index_cells(most_instances) for strategy in program.strategies), default=0)
    nodes["first"] = np.cumsum(nodes["slots"]) - nodes["slots"]
    return _BalancingArrays(
        links=table_of(Link, links),
        eligible=np.zeros((len(program.names), len(nodes)), np.int64),
        in_flight=np.zeros((len(links), len(nodes)), np.int64),
        weight=nodes["cores"] / nodes["slowdown"],
        load_aware_links=np.array(load_aware, np.int64),
        truth=truth,
        slots=new_table(CoreSlot, max(1, int(nodes["slots"].sum()))),
        table=np.zeros((len(links), max((link.table_size for link in links), default=0)), np.int64),
        memory=np.zeros((len(links), len(nodes), MEMORY_COLUMNS)),
        shared=np.zeros((len(links), SHARED_CELLS + index_cells)),
        params=params,
    )


def _link(program: Program, seed: int, source: str, target: str, options: diagram.Link) -> Link:
    link = Link(
        source=program.names.index(source),
        target=program.names.index(target),
        timeout=-1 if options.timeout_ms is None else laws.whole(options.timeout_ms * MS),
        total_timeout=-1 if options.total_timeout_ms is None else laws.whole(options.total_timeout_ms * MS),
        max_attempts=options.tries,
        backoff=int(options.backoff_ms * MS),
        max_backoff=int(options.backoff_most_ms * MS),
        backoff_multiplier=options.multiplier,
        grpc_jitter=options.grpc_jitter,
        retry_tokens=options.budget,
        max_retry_tokens=options.budget,
        token_ratio=options.ratio,
        has_breaker=options.circuit_breaker is not None,
        slow_start=laws.whole((options.slow_start_s or 0) * S),
        health_key=key(seed, f"health_key/{source}->{target}"),
        delay_key=key(seed, f"key/{source}->{target}"),
        backoff_key=key(seed, f"backoff_key/{source}->{target}"),
        pick_key=key(seed, f"pick_key/{source}->{target}"),
    )
    link.delay_distribution, link.delay_a, link.delay_b = laws.delay_law(options.delay)
    caller = program.components[source]
    link.drops_deadline = caller.kind == "clients" and not caller.propagates_deadline and caller.patience_ms is not None
    if caller.kind == "queue":
        link.max_attempts = caller.tries
        if caller.events:
            link.timeout = MAX_FUNCTION_DURATION
    elif caller.kind == "balancer":
        link.connection_lifetime = laws.whole((caller.connection_s or 0) * S)
        if caller is next(part for part in program.config.parts if part.kind == "balancer"):
            link.pick_key = key(seed, "strategy")  # the first balancer draws as the load balancer system does
    return link


# Clients


class _LoadArrays(TypedDict):
    clients: Table[Client]
    request_types: Table[RequestType]
    gaps: Floats
    curves: Floats
    outcomes: Ints
    warm_up_outcomes: Ints
    histogram: Ints


def _load_arrays(program: Program, seed: int) -> _LoadArrays:
    """The clients, their request types and the statistics of these."""
    parts = program.config.clients
    clients = [_client(program, seed, client_id, part) for client_id, part in enumerate(parts)]
    gaps, request_types = np.zeros((max(1, len(parts)), 8)), list[RequestType]()
    for client_id, (client, part) in enumerate(zip(clients, parts, strict=True)):
        client.arrival_distribution, parameters = laws.arrival_law(part.arrivals, client.arrival_key)
        gaps[client_id, : len(parameters)] = parameters
        client.first_request_type = len(request_types)
        shares = np.cumsum([ask.share for ask in part.asks] or [1.0])
        request_types += [
            RequestType(
                endpoint=program.endpoint_id(part.name, str(number)), client=client_id, cumulative_share=share / (shares[-1] or 1.0)
            )
            for number, share in enumerate(shares)
        ]
    curves = _rate_curves(parts, clients)
    return _LoadArrays(
        clients=table_of(Client, clients),
        request_types=table_of(RequestType, request_types),
        gaps=gaps,
        curves=curves,
        outcomes=np.zeros((len(request_types), OUTCOME_SLOTS), np.int64),
        warm_up_outcomes=np.zeros((len(request_types), OUTCOME_SLOTS), np.int64),
        histogram=np.zeros((len(request_types), BUCKETS, 2), np.int64),
    )


def _client(program: Program, seed: int, client_id: int, part: Clients) -> Client:
    """The first client uses the random streams of the load balancer system, and so sends the same requests."""
    client = Client(
        request_type_count=max(1, len(part.asks)),
        timeout=-1 if part.patience_ms is None else laws.whole(part.patience_ms * MS),
        propagates_deadline=part.propagates_deadline,
        keys=part.things,
        skew=part.skew,
        users=part.people,
        first_address=ANONYMOUS + 1 + sum(earlier.people for earlier in program.config.clients[:client_id]),
        audit_endpoint=program.endpoint_id(part.name, AUDIT) if program.is_audited else -1,
        resets=part.resets,
        anonymous=part.anonymous,
        hostile=part.hostile,
        arrival_key=key(seed, "arrivals" if client_id == 0 else f"arrivals/{part.name}"),
        user_key=key(seed, "source" if client_id == 0 else f"source_key/{part.name}"),
        request_type_key=key(seed, f"ask_key/{part.name}"),
        item_key=key(seed, f"key_key/{part.name}"),
        draw_key=key(seed, f"draw_key/{part.name}"),
    )
    client.zipf_low, client.zipf_high = zipf_areas(part.things, part.skew)
    if part.arrivals.law == "closed":
        client.closed_users, client.think = part.arrivals.clients, part.arrivals.think_ms * MS
        client.think_law, client.think_key = THINKING.index(part.arrivals.think), key(seed, f"think/{part.name}")
    return client


def _closed_users(part: Clients) -> int:
    return part.arrivals.clients if part.arrivals.law == "closed" else 0


def _rate_curves(parts: list[Clients], clients: list[Client]) -> Floats:
    """The rate curves of the clients that have one. Also sets the fields of those clients that describe it."""
    pieces = {client_id: cumulated(part.arrivals) for client_id, part in enumerate(parts) if part.arrivals.law == "curve"}
    curves = np.full((max(1, len(clients)), 4, max((curve.shape[1] for curve, *_period in pieces.values()), default=1)), np.inf)
    for client_id, (curve, period, requests) in pieces.items():
        curves[client_id, :, : curve.shape[1]] = curve
        client = clients[client_id]
        client.has_curve, client.curve_period, client.curve_requests = True, period, requests
    return curves
