"""The kernel's state: all its arrays, and the constants that determine their sizes."""

from collections.abc import Callable
from typing import NamedTuple

import numpy as np
from numpy.typing import NDArray

from simulator.parts.jit.tables import Floats, Grid, Ints, KernelEnum, Table
from simulator.systems.architecture.kernel.client_records import Client, RequestType
from simulator.systems.architecture.kernel.feature_records import (
    Breaker,
    Bucket,
    Cache,
    CacheEntry,
    Connection,
    ConnectionPool,
    CoreSlot,
    Environment,
    Function,
    PathEntry,
    Pool,
    Probe,
    RateLimiter,
    RedeliveryPolicy,
    SideEffect,
    Threat,
    Timeout,
    Violation,
)
from simulator.systems.architecture.kernel.records import Cells, Component, Endpoint, Event, Link, Node, Op, Task

ANONYMOUS = 0
"""The address of all users who send only one request. Nothing is remembered about it."""
TRACKED_REQUESTS = 1 << 14
"""Side effects are tracked for this many of the latest requests. A power of two."""
AUTOSCALER_INTERVAL, AUTOSCALER_TICKS = 5_000_000_000, 12
"""The time between two ticks of the autoscaler, and the number of ticks over which it averages."""
HISTOGRAM_MINUTES = 240
"""The range of the keep-alive policy's histogram of idle times, which has one bin a minute."""
SLOT_BITS, WHEEL_SLOTS = 22, 1 << 14
"""A slot of the timing wheel covers 2^22 ns, about 4 ms, and the wheel 69 s. Later timeouts go to the heap."""
TIMEOUT_BLOCK = 16
"""Rows of `timeouts` are allocated in blocks of this size, so that a slot is read sequentially. A power of two."""
LATENCY_BITS = 54
"""A sort key holds a latency of up to 208 days in this many bits, and its group above them. Keys order a group's longest first."""
LONGEST_LATENCY = (1 << LATENCY_BITS) - 1
SAMPLED_ROWS = 2048
"""After this many rows of the call log, `loop.run` returns so that the sampler can raise the stride."""
TASKS_PER_STEP, EVENTS_PER_STEP = 20, 40
"""Upper bounds for the task rows and events that one step adds. `loop.run` allows for two exceptions: a write is replicated to every
instance of its database, and a free core or a crash may end every task."""


class LogColumn(KernelEnum):
    """The columns of the call log. Each holds the field of Task with the same name. The digest of a trace depends on their order."""

    CALL_MESSAGE = 0
    RESPONSE_MESSAGE = 1
    CALL_CAUSE = 2
    RESPONSE_CAUSE = 3
    REQUEST = 4
    REQUEST_TYPE = 5
    CALLER = 6  # -1 for a root
    NODE = 7
    ENDPOINT = 8
    ATTEMPT = 9
    OUTCOME = 10
    LINK = 11
    SENT = 12
    ARRIVED = 13
    BEGAN = 14
    LEFT = 15
    DONE = 16
    DUE = 17  # for a lost message, when it would have arrived


class ExtractColumn(KernelEnum):
    """What the sampler needs of each row of the call log. Each is contiguous in `log_extract`."""

    INDEX_AT_CLIENT = 0  # of its request among those of its client
    MESSAGES = 1  # how many of the call's two messages belong to the current segment


class State(NamedTuple):
    """All arrays of the kernel, each with its shape. ../state.py creates them. Arrays of unused features are minimal or empty."""

    # Execution
    cells: Table[Cells]  # [1]
    tasks: Table[Task]
    heap: Table[Event]
    wheel: Ints  # [WHEEL_SLOTS]: the top row of each slot in `timeouts`
    timeouts: Table[Timeout]
    path_entries: Table[PathEntry]
    path_sums: Ints  # like `critical_path`; zero except while the entries of a path are merged

    # The diagram
    ops: Table[Op]  # the programs of all endpoints
    demands: Floats  # [op, 4]: parameters of its distribution
    samples: Floats  # empirical durations, and ranges of a callee's samples (samples.py)
    decks: Ints  # the samples of each request type, which are shuffled as they are used
    branches: Ints  # the first operation of each branch of each FORK
    endpoints: Table[Endpoint]
    components: Table[Component]
    nodes: Table[Node]
    links: Table[Link]
    breakers: Table[Breaker]  # [link], or empty if no link has one
    breaker_windows: Ints  # the ring buffers of all breakers: 1 for a failure, 0 for a success
    connection_pools: Table[ConnectionPool]  # see `Link.first_pool`
    probes: Table[Probe]  # [node * PROBE_KINDS + ProbeKind], or empty if no service has one

    # Load
    clients: Table[Client]
    request_types: Table[RequestType]
    gaps: Floats  # [client, 8]: parameters and state of its arrival process
    curves: Floats  # [client, 4, piece]: its rate curve (parts/load/rate_curve.py)
    recorded: Ints  # [3, request]: time, work and key of each recorded request

    # Network
    cut: Ints  # [node, node]: 1 if the link has failed in this direction
    extra_delay: Ints  # [node, node]
    loss: Floats  # [node, node]: probability that a message is dropped

    # Load balancing; parts/balancing/strategies describes the arrays that strategies get
    eligible: Ints  # [component, node]: the instances that may be called, numbered within the component
    in_flight: Ints  # [link, node]
    weight: Floats  # [node]: its capacity, as strategies see it
    load_aware_links: Ints  # [layer]: the links whose strategies read `truth`, ordered by their targets
    truth: Floats  # [layer, node, 64]: what only the instances know; at least one layer
    slots: Table[CoreSlot]  # the cores of the instances behind those links
    table: Ints  # [link, entry]: a strategy's lookup table or cookies
    memory: Floats  # [link, node, 4]: a strategy's state for each instance
    shared: Floats  # [link, 512]: its other state
    params: Floats  # [link, 16]: its options

    # Storage
    caches: Table[Cache]
    cache_entries: Grid[CacheEntry]  # [cache, key]
    versions: Ints  # [node, key]: the version on each database replica
    last_writes: Ints  # [address, 3]: key and version of each user's last write, and when it was acknowledged
    side_effects: Grid[SideEffect]  # [side effect, request % TRACKED_REQUESTS]
    duplicates: Ints  # [side effect]: the repetitions in `side_effects` that are not compensated
    redelivery_policies: Table[RedeliveryPolicy]  # [queue]

    # Gateways and threats
    rate_limiters: Table[RateLimiter]
    buckets: Grid[Bucket]  # [2 * rate limiter, address or key]; the second half is always by address, to check fairness
    connections: Grid[Connection]  # [Component.connection_row, address]
    threats: Table[Threat]  # [ThreatKind]
    tokens: Ints  # [address]: the generation of the token that the user presented last; -1: none yet

    # Functions
    pools: Table[Pool]
    cold_starts: Floats  # [pool, 4]: parameters of the distribution of the cold start time
    environments: Grid[Environment]  # [pool, environment]
    available: Grid[Event]  # [pool, entry]: a heap of available environments, with stale entries
    functions: Grid[Function]  # [pool, key], or one column
    idle_histograms: Ints  # [pool, function, minute]
    calls_area_history: Ints  # [pool, AUTOSCALER_TICKS]: the integral of its calls at each of the last ticks

    # Results
    outcomes: Ints  # [request type, Outcome]: measured requests
    warm_up_outcomes: Ints  # the same for requests sent in the warm-up
    histogram: Ints  # [request type, bucket, 2]: count and sum of the latencies of the successful ones
    critical_path: Ints  # [component * TIME_USES + TimeUse]: the sum of their paths
    failure_origins: Ints  # [component * OUTCOME_SLOTS + Outcome]: measured failures and dead letters, by where and how they arose
    call_checksums: NDArray[np.uint64]  # of the finished calls that have not been collected
    call_log: Ints  # [call, LogColumn]: those of them that are sampled
    log_extract: Ints  # [ExtractColumn, call]: of the same rows
    latency_keys: Ints  # of those that succeeded for non-hostile clients, from arrival to response: see LATENCY_BITS
    request_latencies: Ints  # of those that are successful requests
    violations: Table[Violation]


class View(State):
    """The static type of `s` in kernel functions: the arrays, and the strategy of each link (strategy_calls.py). It has no instances."""

    pick: Callable[[int, int, int, int], int]  # (draw, link, source, eligible count) -> node
    observe: Callable[[int, int, int, int], None]  # (node, link, latency, outcome)
    served: Callable[[int, int, int, int, int], None]  # (node, link, sojourn time, load on arrival, outcome)


RunKernel = Callable[[State, int, int, int, float], int]
"""`loop.run` as Python calls it, compiled or interpreted: (state, until, Command, target, factor) -> Status."""


def nodes_of(state: State, component_id: int) -> slice:
    """The rows of `nodes` that are the instances of a component."""
    first = int(state.components["first_node"][component_id])
    return slice(first, first + int(state.components["node_count"][component_id]))
