"""The records of optional features: caches, side effects, gateways, queues, threats and functions. Conventions are as in records.py."""

from simulator.parts.jit.tables import Record, StreamKey
from simulator.systems.architecture.kernel.enums import BreakerState, Invariant, Outcome, ReuseOrder


class CoreSlot(Record):
    """A core of an instance, as load-aware strategies see it (instance_load.py)."""

    until: int = 0  # when it will have finished all work assigned to it; while the instance is paused, the remaining work


class Breaker(Record):
    """The circuit breaker of a link (breakers.py)."""

    state: BreakerState = BreakerState.NONE
    since: int = 0  # when it entered the state
    window: int = 0  # outcomes that it remembers while it is closed
    min_calls: int = 0
    threshold: float = 1.0  # of the failure rate
    open_duration: int = 0
    trial_calls: int = 0  # attempts that it permits, and outcomes that it remembers, while it is half-open
    first_slot: int = 0  # of its ring buffer in `breaker_windows`
    recorded: int = 0  # outcomes since it entered the state
    failures: int = 0  # among those that it remembers
    permits: int = 0  # trial calls that are left
    openings: int = 0
    short_circuits: int = 0  # attempts that it did not permit
    time_not_closed: int = 0  # before `since`


class ConnectionPool(Record):
    """The connections of one instance over one link (connection_pools.py)."""

    link: int = 0
    node: int = 0  # the calling instance
    limit: int = 0  # its size
    timeout: int = -1  # of the wait for a connection; -1: none
    is_lazy: bool = False  # it opens a connection only for a call
    opened: int = 0  # below `limit` while tasks are queued only if the database has no connections left
    busy: int = 0
    queued: int = 0  # tasks, linked through `Task.next` and `Task.previous`
    head: int = -1
    tail: int = -1
    busy_area: int = 0
    queue_area: int = 0
    acquired: int = 0
    waits: int = 0  # attempts that did not get a connection at once
    refusals: int = 0  # of those: because the database refused another connection
    timeouts: int = 0
    expired: int = 0  # tasks whose deadline ended their wait


class Cache(Record):
    """An instance of a cache."""

    ttl: int = -1  # -1: entries do not expire
    ttl_jitter: float = 0.0
    jitter_key: StreamKey = 0
    puts: int = 0  # so far: the index of the next draw
    stale: int = 0  # an entry is served for this long after its TTL
    capacity: int = -1  # -1: no limit
    lru: bool = True  # a hit makes its entry the newest
    single_flight: bool = False  # concurrent misses of a key share one fetch
    hit_ratio: float = -1.0  # if not negative, hits are drawn at random with this probability and no keys are stored
    newest: int = -1  # key at the head of the eviction list
    oldest: int = -1  # key at its tail
    entry_count: int = 0
    hits: int = 0
    stale_hits: int = 0  # of those
    misses: int = 0


class CacheEntry(Record):
    """A key in a cache."""

    expires: int = -1  # the end of its TTL and of the time in which it is stale; -1: the key is not cached
    is_refreshing: bool = False
    version: int = 0
    newer: int = 0  # its neighbours in the eviction list
    older: int = 0
    waiters: int = 0  # single-flight: 0: no fetch is running; -1: one is, and no task waits; else 1 + the row of the latest waiter


class SideEffect(Record):
    """The history of one side effect, or of one saga, for one request."""

    request: int = -1
    applied: int = 0  # how often; of a saga, 1 once it has committed
    undone: int = 0  # how often; of a saga, 1 once it has been compensated
    started: int = 0  # when it was last applied; of a saga, 1 once it has begun


class Connection(Record):
    """The connection of one address to a gateway, or through a layer 4 balancer."""

    closes_at: int = 0
    node: int = 0  # the instance that it is pinned to
    streams: int = 0  # calls that count against its stream limit


class RateLimiter(Record):
    """A limit like NGINX's limit_req. Amounts are in thousandths of a request."""

    rate: int = 0  # per second
    burst: int = 0
    delay_above: int = -1  # requests beyond this excess are delayed; -1: none is
    by_key: bool = False  # it has a bucket for each key (an account) instead of each address
    shared_bucket: bool = False  # all addresses share one bucket


class Bucket(Record):
    """The leaky bucket of one address or key."""

    updated_ms: int = -1  # -1: it has had no request
    excess: int = 0  # in thousandths of a request


class RedeliveryPolicy(Record):
    """How a queue retries the delivery of an event."""

    max_retries: int = 0  # after errors
    error_backoff: int = 0  # after the first error; n times this after the nth
    throttle_backoff: int = 0  # after the first throttled attempt; it doubles with each one
    max_throttle_backoff: int = 0
    max_age: int = 0  # an older event becomes a dead letter


class Threat(Record):
    """The counters and parameters of one ThreatKind."""

    accepted: int = 0  # attacks that succeeded
    rejected: int = 0  # attacks that were detected
    byzantine_replicas: int = 0  # the last instances of the database
    quorum: int = 0  # matching responses that a reader needs
    token_lifetime: int = 0
    stolen_at: int = 0
    revoked_at: int = 0
    key: StreamKey = 0  # draws the time at which each user's token is renewed


class Pool(Record):
    """The execution environments of a function component."""

    # Configuration
    limit: int = 0  # of busy environments
    concurrency: int = 0  # calls that one environment serves at once
    unreserved: bool = False  # it has no reserved concurrency, and so draws on `Cells.unreserved_limit`
    provisioned: int = 0  # environments that exist from the start and never expire
    keep_alive: int = 0  # an idle environment expires after this time
    reuse_order: ReuseOrder = ReuseOrder.MOST_RECENTLY_USED
    start_distribution: int = 0  # of the cold start time; the parameters are in `cold_starts`
    start_key: StreamKey = 0
    timeout: int = -1  # of a call; -1: none
    init_timeout: int = -1  # of a cold start; -1: none
    queue_timeout: int = 0  # how long a call may be queued for an environment; 0: it is refused at once
    call_interval: int = 0  # between two calls at the highest allowed rate; 0: no limit
    function_per_key: bool = False  # the component stands for a separate function for each key
    adaptive_keep_alive: bool = False  # see keep_alive_policy.py
    uses_lists: bool = False  # available environments are in a list for each function instead of one heap
    bug_mixes_tenants: bool = False  # any function gets any idle environment

    # Scaling rate: a token bucket, with one token for each start
    burst: int = 0
    refill_rate: float = 0.0  # per second
    tokens: float = 0.0
    correct_tokens: float = 0.0  # `tokens` without `bug_unbounded_burst`, to check the invariant
    refilled_at: int = 0

    # State
    environments: int = 0  # that exist
    busy: int = 0
    idle: int = 0
    calls: int = 0  # being served
    free_environment: int = 0  # head of the list of unused rows of `environments`
    heap_size: int = 0  # of its row of `available`
    next_call_at: int = 0  # the rate limit's theoretical arrival time (GCRA)
    queued_calls: int = 0  # FIFO, linked through `Task.next`
    queue_head: int = 0
    queue_tail: int = 0
    admit_timer: int = -1  # sequence number of its ADMIT_QUEUED

    # Autoscaler
    target_utilisation: float = 0.0  # 0: there is no autoscaler
    tick_scheduled: bool = False
    ticks: int = 0  # so far
    desired: int = 0  # environments, as of the last tick

    # Statistics
    cold: int = 0  # calls that started an environment
    waited: int = 0  # calls that waited for an environment without starting it
    warm: int = 0  # calls that did neither
    refused: int = 0
    timed_out: int = 0
    prewarmed: int = 0  # environments that were started ahead of a call
    busy_area: int = 0
    idle_area: int = 0
    provisioned_busy_area: int = 0  # of min(busy, provisioned)
    calls_area: int = 0
    queue_area: int = 0


class Environment(Record):
    """An execution environment of a function. It is *available* while it can accept another call."""

    created: int = 0
    ready: int = 0  # when its cold start ends
    calls: int = 0  # being served
    provisioned: bool = False  # it never expires
    function: int = 0  # which of the component's functions it belongs to
    tenant: int = 0  # the key whose call last left global state in it; -1: none
    timer: int = 0  # sequence number of its KEEP_ALIVE_EXPIRED
    stamp: int = -1  # sequence number of its valid heap entry; -1: it is not available
    priority: int = 0  # in the heap, lowest first
    newer: int = 0  # its neighbour in its function's list of available environments
    next: int = 0  # the other neighbour, or the next unused row


class Function(Record):
    """One of the functions that a component stands for, with the history that its keep-alive policy needs."""

    newest_available: int = -1  # head of its list of available environments
    calls: int = 0  # being served
    idle_since: int = -1
    prewarm_timer: int = -1  # sequence number of its PREWARM
    idle_samples: int = 0  # idle times in its histogram
    out_of_bounds: int = 0  # idle times that were too long for it
    prewarm_window: int = 0  # from `idle_since`: no call is expected for this long
    keep_alive_window: int = 0  # from `idle_since`: a call is expected within this time


class Timeout(Record):
    """An attempt's timeout in the timing wheel (timeouts.py)."""

    time: int = 0
    sequence: int = 0
    row: int = 0  # of the task that waits
    below: int = 0  # in the first row of a block: the top row of the block below it in its slot, or the next free block


class PathEntry(Record):
    """Time on the critical path of a task (paths.py)."""

    column: int = 0  # of `critical_path`
    ns: int = 0
    next: int = 0  # the next entry of its path, or the next free one


class Probe(Record):
    """The latest readiness or liveness probe of an instance (probes.py)."""

    endpoint: int = -1  # -1: the instance has no probe of this kind
    task_id: int = -1
    outcome: Outcome = Outcome.OPEN


class Violation(Record):
    """A violation of an invariant."""

    invariant: Invariant = Invariant.NO_LATE_WORK
    time: int = 0
    event: int = 0
    node: int = 0
    request: int = 0
    subject: int = 0  # see Invariant
