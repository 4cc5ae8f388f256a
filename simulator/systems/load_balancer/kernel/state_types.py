"""Static types for the fields of layout.State that typed kernel modules use. layout.py and proxy_state.py document the fields."""

from collections.abc import MutableSequence, Sequence
from typing import Protocol, TypeVar, overload

import numpy as np

Row = np.uint64
"""The index of an attempt in the pool. Unsigned indices spare compiled code the check for negative ones."""
Index = int | np.uint64
Item = TypeVar("Item")
Record = TypeVar("Record", covariant=True)


class Array(Protocol[Record]):
    """A one-dimensional array of records."""

    def __getitem__(self, index: Index, /) -> Record: ...

    def __len__(self) -> int: ...


class Grid(Protocol[Item]):
    """A two-dimensional array, usually by balancer and server."""

    shape: tuple[int, int]

    def __getitem__(self, index: tuple[Index, Index], /) -> Item: ...

    def __setitem__(self, index: tuple[Index, Index], value: Item, /) -> None: ...


class Lists(Protocol[Item]):
    """A two-dimensional array whose rows are also used as a whole."""

    @overload
    def __getitem__(self, index: tuple[Index, Index], /) -> Item: ...

    @overload
    def __getitem__(self, index: Index, /) -> MutableSequence[Item]: ...

    def __setitem__(self, index: tuple[Index, Index], value: Item, /) -> None: ...


class Cells(Protocol):
    """layout.CELLS."""

    now: int
    warm: int
    dispatching: int
    repeated: int
    late: int
    counts_late: int
    sampled: int
    unrepeatable: int
    unrepeatable_harmed: int
    in_system: int
    next_k: int
    others: int
    events: int
    attempts: int
    retries: int
    hedges: int
    latency_min: int
    latency_max: int


class Rules(Protocol):
    """layout.RULES."""

    several: int
    retrier: int
    fan_out: int
    fronted: int
    pooled: int
    routed: int
    zoned: int
    cancels: int
    narrows: int
    reuses: int
    pool_size: int
    reuses_oldest: int
    selects: int
    guarded: int
    serves: int
    indexed: int
    follows_load: int
    tables: int
    max_age: int
    session_mean: float
    kinds: int
    miss_work: float
    streamed_above: float
    non_idempotent: float
    error_key: int
    session_key: int
    strategy_key: int
    method_key: int


class Policy(Protocol):
    """proxy_state.POLICY."""

    queues: int
    queue_limit: int
    queue_timeout: int
    max_in_flight: int
    when_full: int
    first_backup: int
    passive: int
    skips_full: int
    has_backups: int
    disabled: int


class Route(Protocol):
    """route_state.ROUTE."""

    try_timeout: int
    connect_timeout: int
    tries: int
    retry_on: int
    retry_statuses: int
    idempotent_only: int
    failures: int
    wait: int
    wait_always: int
    within: int
    target: int
    redispatch_every: int


class Attempt(Protocol):
    """layout.REQUEST."""

    k: int
    sent: int
    at_balancer: int
    picked: int
    server: int
    balancer: int
    source: int
    kind: int
    route: int
    stage: int
    answer: int
    outcome: int
    attempt: int
    made: int
    next: int
    in_flight: int
    given_up: int
    is_retry: int
    try_timer: int
    hedge_timer: int
    deadline_sequence: int
    tried_low: int
    tried_high: int
    stays_at: int
    stays_on_route: int
    avoids: int
    line: int
    queued_at: int
    queue_timer: int
    start: int
    depart: int
    closes: int
    of: int
    at_server: int
    back: int
    priority: int
    status: int
    silent_since: int
    delivered: int
    via: int
    demand: float


class Alarm(Protocol):
    """layout.ALARM."""

    time: int
    sequence: int
    entry_time: int
    entry: int


class Node(Protocol):
    """layout.NODE."""

    state: int
    group: int
    zone: int
    sent: int
    backup: int
    disabled: int
    discipline: int
    slots: int
    free: int
    queued: int
    head: int
    unreachable: int
    speed: float
    errors: float
    status: int
    after_work: int
    oldest_check: int
    checks_until: int
    left: int
    busy_area: int


class Slot(Protocol):
    """layout.SLOT."""

    server: int


class ServerCache(Protocol):
    """layout.SERVER_CACHE."""

    held: int
    lookups: int
    hits: int
    lookups_counted: int
    hits_counted: int


class CacheEntry(Protocol):
    """layout.CACHE_ENTRY."""

    key: int
    chain: int
    newer: int
    older: int
    bucket: int


class Link(Protocol):
    """layout.LINK."""

    last: int
    server: int
    timer: int


class Group(Protocol):
    """layout.GROUP."""

    max_connections: int
    max_fails: int
    fail_timeout: int
    keep_alive: int
    idle_lifetime: int


class Kind(Protocol):
    """layout.KIND."""

    group: int
    route: int
    stream: int
    fails: int
    late: int
    non_idempotent: float
    streamed_above: float


class Front(Protocol):
    """layout.FRONT."""

    epoch: int
    pending: int
    queued: int
    signalled: int
    freed_from: int
    freed_to: int
    in_flight: int
    candidates: int
    listed_until: int
    entries: int


class Standing(Protocol):
    """server_health.STANDING."""

    down: int
    ejected: int
    failures: int
    failed_at: int
    checked_at: int
    suspended: int
    queued_check: int
    queued_at: int


class Guard(Protocol):
    """server_health.GUARD."""

    check_out_key: int


class Line(Protocol):
    """proxy_state.LINE."""

    head: int
    tail: int
    length: int
    freed: int


class IdlePool(Protocol):
    """layout.IDLE_POOL."""

    oldest: int
    length: int


class IdleConnection(Protocol):
    """layout.IDLE_CONNECTION."""

    since: int
    closes: int


class Kernel(Protocol):
    """layout.State, as the kernel's functions see it."""

    cells: Sequence[Cells]
    rules: Sequence[Rules]
    policy: Sequence[Policy]
    guards: Sequence[Guard]
    pool: Array[Attempt]
    alarms: Grid[Alarm]
    nodes: Array[Node]
    groups: Array[Group]
    kinds: Array[Kind]
    routes: Array[Route]
    fronts: Array[Front]
    choice: Array[int]
    pooled: MutableSequence[int]
    eligible: Lists[int]
    candidates: Lists[int]
    shared: Grid[MutableSequence[float]]
    in_flight: Grid[int]
    sources: Grid[int]
    standing: Grid[Standing]
    lines: Grid[Line]
    idle_pools: Grid[IdlePool]
    idle: Grid[IdleConnection]
    slots: Array[Slot]
    links: Grid[Link]
    table: Grid[int]
    outcomes: Grid[int]
    histogram: Grid[int]
    session_ends: MutableSequence[int]
    server_caches: Array[ServerCache]
    cache_entries: Grid[CacheEntry]

    def pick(self, draws: int, source: int, b: Index, route: int, count: int, /) -> int:
        """Call the strategy."""
