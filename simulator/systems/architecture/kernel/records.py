"""The records that every diagram uses. Times are in nanoseconds, and -1 means "none" or "not yet". The package explains `*_area`."""

from simulator.engine.clock import NEVER
from simulator.parts.jit.tables import Record, StreamKey
from simulator.systems.architecture.kernel.enums import (
    Condition,
    EventKind,
    NodeState,
    Opcode,
    Outcome,
    Phase,
    Recovery,
    RetryMode,
    Routing,
    Stage,
    ThreadUse,
)


class Cells(Record):
    """The kernel's scalar variables: `c` in its functions."""

    now: int = 0
    event: int = -1  # sequence number of the current event, which is the cause of the messages sent now
    sequence: int = 0  # the last sequence number given to an event or a message
    events: int = 0  # events processed so far
    heap_size: int = 0
    last_timeouts: int = 0  # the last block of `timeouts` that has ever been used
    free_timeouts: int = 0  # head of the list of free blocks before it
    used_slots: int = 0  # of `wheel`: those that are not empty
    next_slot_at: int = NEVER  # when the first of them is opened
    first_ready: int = -1  # head of the ready list, which is linked through `Task.next`
    last_ready: int = -1
    next_id: int = 0  # `id` of the next task
    free_row: int = 0  # head of the list of free task rows
    free_rows: int = 0  # its length
    used_rows: int = 0  # no row from this one on has ever been used
    free_entry: int = 0  # head of the list of free rows of `path_entries`
    free_entries: int = 0  # its length
    logs_calls: bool = False  # finished calls are logged (call_log.py)
    logged_calls: int = 0  # entries of `call_checksums` that have not been collected
    logged_rows: int = 0  # the same for `call_log`,
    logged_latencies: int = 0  # for `latency_keys`,
    logged_requests: int = 0  # and for `request_latencies`
    stride: int = 1  # a power of two: only every such request of each client gets rows of `call_log`
    logged_messages: int = 0  # ExtractColumn.MESSAGES of the logged calls together, with or without a row
    last_index: int = 0  # the highest ExtractColumn.INDEX_AT_CLIENT of those that went over a link
    window_start: int = 0  # of the segment that they belong to
    violations: int = 0  # rows of `violations` that have not been collected
    collect_every: int = 0  # if set, `loop.run` pauses at the first multiple of this time after a violation
    warm_up_end: int = 0  # requests sent from then on are measured
    in_system: int = 0  # requests without a response
    in_system_area: int = 0
    unaccounted: int = 0  # latency of successful requests that their critical paths do not explain; tests require 0
    version: int = 0  # of the latest write to any database
    users: int = 0  # of all clients together
    cancels_late_work: bool = False  # running work is cancelled at its deadline
    may_defer: bool = False  # some component holds calls back: redelivery, a delaying rate limit or single-flight
    network_altered: bool = False  # `cut`, `loss` or `extra_delay` may have nonzero entries
    degraded: bool = False  # a fault is in effect
    last_action: int = 0  # time of the last action; unless `degraded`, the system has been healthy since then
    sent: int = 0  # messages: calls and responses
    delivered: int = 0
    cut: int = 0  # messages sent over a failed link, counted when they are sent
    lost: int = 0  # messages dropped by a lossy link, counted when they are sent
    lost_calls: int = 0  # tasks whose stage is LOST now
    account_limit: int = 0  # busy environments allowed for all functions together; 0: no limit
    unreserved_limit: int = 0  # the part of it that no function has reserved
    unreserved_busy: int = 0  # busy environments of functions without a reservation
    queued_calls: int = 0  # calls queued for an environment, in all pools
    bug_fresh_timeouts: bool = False  # each hop sets a new deadline instead of propagating the client's
    bug_unbounded_burst: bool = False  # unused scaling tokens accumulate beyond the burst
    bug_overcommit: bool = False  # an environment accepts one call too many
    bug_timeout_ignores_init: bool = False  # a function's timeout does not count a repeated cold start


class Task(Record):
    """A call at an instance, or one parallel branch of a call. A client's request is the root call of its tree.

    Rows are not cleared when they are reused. A write on its way to a replica borrows a row too (databases.py).
    """

    # Identity
    row: int = 0  # its index of `tasks`
    id: int = -1  # unique, also among earlier users of the row; -1: the row is free
    request: int = 0  # number of the request: its index at its client * number of clients + the client
    client: int = 0  # that sent it
    request_type: int = 0  # index of `request_types`; -1: a background task, for which no client waits
    draw: int = 0  # index of the random draws that belong to this attempt (draws.py)
    request_draw: int = 0  # and of those that every retry repeats
    sample: int = 0  # position of its empirical times and call counts (samples.py); -1: it has none
    key: int = 0  # the data item that the request is about
    source: int = 0  # the user who sent the request, numbered within the client
    parent: int = 0  # row of the task that called or forked it; -1: it is a root
    parent_id: int = 0
    caller: int = 0  # node of the parent, whose row may have been reused
    frame: int = 0  # row of the call that a branch belongs to; a call is its own frame
    frame_id: int = 0
    link: int = 0  # over which it was called; -1: it is a root
    component: int = 0
    node: int = 0  # -1: there was no instance to call
    endpoint: int = 0
    attempt: int = 0  # 0 for the first attempt of a call, 1 for the first retry
    deadline: int = 0  # propagated from the caller
    client_deadline: int = 0  # when the client stops waiting; differs from `deadline` only with `bug_fresh_timeouts`

    # Execution
    stage: Stage = Stage.FREE
    outcome: Outcome = Outcome.OPEN
    pc: int = 0  # index of its current operation in `ops`; -1: it has not begun
    repetition: int = 0  # completed repetitions of that operation
    next: int = 0  # the next row in whichever queue or list it is in
    previous: int = 0  # the row before it in the queue of a connection pool, which it may leave early
    event: int = 0  # sequence number of the event that last advanced it
    since: int = 0  # start of its current wait or work
    due: int = 0  # end of that, or arrival of its message; while its instance is paused, the remaining work
    timer: int = 0  # sequence number of its TASK_TIMER
    demand: float = 0.0  # its current work, at normal speed
    later_demand: float = 0.0  # the part of that which is left after the current time slice
    open_branches: int = 0  # branches that have not joined
    path_length: int = 0  # entries of its critical path (paths.py)
    path_first: int = 0  # the first of them, if it has any
    path_last: int = 0

    # The call that it is making
    attempts: int = 0  # made so far
    first_sent: int = 0  # when the first of them was
    awaited_id: int = 0  # the attempt whose response it waits for; -1: none
    awaited_row: int = 0
    delivery_errors: int = 0  # attempts to deliver a queue's event that ended in an error
    last_failure: int = 0  # where and how its last attempt failed, as an index of `failure_origins`; -1: it did not
    failure_origin: int = 0  # the same for the call that made it fail; -1: none did

    # Resources that it holds
    in_flight: bool = False  # it is counted in `State.in_flight`
    holds_thread: bool = False
    holds_connection: bool = False  # of the pool of its current CALL
    kept_pool: int = -1  # whose connection it keeps between calls
    holds_permit: bool = False  # a circuit breaker let it through and has not seen its outcome
    holds_stream: bool = False  # it counts against the streams of its connection
    single_flight: bool = False  # it fetches a key for which other tasks may wait
    load_on_arrival: int = 0  # calls at its instance when it arrived, itself included; 0: no strategy tracks them
    environment: int = 0  # of its function; -1: none
    timeout_at: int = 0  # when its function's timeout expires
    timeout_timer: int = 0  # sequence number of its FUNCTION_TIMEOUT

    # Data
    version_written: int = 0  # by its last write; -1: none
    version_read: int = 0  # by its last read; -1: none
    false_votes: int = 0  # responses of Byzantine replicas in a quorum read
    true_votes: int = 0
    dead_letter: bool = False
    cache_miss: bool = False  # it is a lookup in a look-aside cache that does not have the key
    must_refresh: bool = False  # it was the first to get a stale entry, and has to start its refresh
    found: bool = False  # its last CALL succeeded, and was not such a miss

    # Trace
    sent: int = 0  # when the caller sent the call
    arrived: int = 0  # when it reached the instance, or Undelivered
    began: int = 0  # when its program began
    left: int = 0  # when the response was sent
    done: int = 0  # when the response reached the caller, or Undelivered
    call_message: int = 0  # sequence number of the message with the call
    call_cause: int = 0  # the event that caused that message
    response_message: int = 0
    response_cause: int = 0


class Op(Record):
    """An operation of an endpoint's program. Opcode says which fields each operation uses."""

    code: Opcode = Opcode.WORK
    link: int = -1
    endpoint: int = -1
    distribution: int = 0  # its kind (parts/load/laws.py); the parameters are in `demands`
    duration: int = 0
    count: int = 1
    probability: float = 1.0
    operand: int = 0  # an index, whose meaning depends on `code`
    flag: bool = False
    target: int = 0  # the `pc` to jump to
    otherwise: int = -1  # the `pc` of the alternative; for a CALL, where to continue if it fails (-1: the task fails)
    bypass: int = -1  # where to continue if a CALL finds no running instance; -1: that is a failure like any other
    route: int = -1  # the ROUTE that chose this CALL, and chooses again for a retry; -1: none
    retry: RetryMode = RetryMode.LINK_POLICY
    keeps_connection: bool = False  # after a successful CALL, until a RELEASE
    position: int = 0  # index among the endpoint's calls and forks
    samples: int = -1  # its first entry of `samples`; -1: it has none
    sample_count: int = 0
    key: StreamKey = 0  # of its own random draws
    salt: StreamKey = 0  # separates the draws of the tasks that it starts from those of all other operations


class Endpoint(Record):
    """An entry point of a component."""

    component: int = 0
    first_op: int = 0
    sample_count: int = 0  # the largest of its operations
    routing: Routing = Routing.BALANCED
    thread_use: ThreadUse = ThreadUse.REQUIRED
    recovery: Recovery = Recovery.NONE
    delivers_message: bool = False  # it delivers a message that a queue accepted, which must end processed or as a dead letter
    has_deadline: bool = True  # no call to it leaves its request's deadline behind, as the delivery of a message does
    probe: int = -1  # the ProbeKind that it serves; -1: it is no probe
    cpu_ns: float = 0.0  # the configured mean CPU time of a call; 0: not known


class Component(Record):
    """A component of the diagram. Its nodes are adjacent."""

    first_node: int = 0
    node_count: int = 0
    eligible_count: int = 0  # instances that may be called: the used length of its row of `eligible`
    leader: int = 0  # the node that takes writes; -1: none at present
    connection_row: int = 0  # its row of `connections`, if it tracks them
    pooled: int = 0  # connections to it that its callers' pools have open
    first_layer: int = 0  # the layers of `truth` of the links to it
    end_layer: int = 0

    # Logged calls (call_log.py), of non-hostile clients only unless the name says "all"
    begun: int = 0  # their program began
    served: int = 0  # successfully
    timed: int = 0  # admitted, and so included in the two sums
    inside_ns: int = 0  # from arrival to response
    entry_ns: int = 0  # of that: before the program began
    all_admitted: int = 0
    all_late: int = 0  # of those: cancelled at their deadline
    all_cpu_ns: float = 0.0  # `Endpoint.cpu_ns` of those admitted


class Node(Record):
    """An instance of a component. Its two queues are FIFO and linked through `Task.next`."""

    component: int = 0
    state: NodeState = NodeState.UP
    slowdown: float = 1.0  # work takes this many times as long
    cache: int = -1  # index of `caches`, if it is a cache
    pool: int = -1  # index of `pools`, if it is a function
    flush_end: int = 0  # when its last scheduled disk flush ends

    phase: Phase = Phase.READY
    closed: bool = False  # it is shutting down, and refuses new calls
    unready_area: int = 0  # of being in another phase than READY
    off_area: int = 0  # of being OFF
    condition: Condition = Condition.NORMAL  # only for display
    joined_at: int = -1  # when it last started or returned to its callers' rotation; -1: it has always been there
    error_share: float = 0.0  # of its calls that the action `errors` makes fail
    errors_after_work: bool = False  # otherwise they fail on arrival

    cores: int = 1
    time_slice: int = 0  # 0: work runs to its end
    free_cores: int = 0
    core_queue: int = 0  # tasks queued for a core
    core_queue_head: int = 0
    core_queue_tail: int = 0
    busy_area: int = 0  # of busy cores; those of a paused instance are not busy
    core_queue_area: int = 0
    first: int = 0  # its first row of `slots`; this field and the next are named by parts/balancing/slots.py
    slots: int = 0  # one for each core if a strategy needs to know when they become free, else 0

    threads: int = -1  # calls that it serves at once; -1: no limit
    counts_pooled: bool = False  # its threads are a database's connections, of which `Component.pooled` are taken too
    free_threads: int = 0
    thread_queue: int = 0  # calls queued for a thread
    thread_queue_head: int = 0
    thread_queue_tail: int = 0
    backlog: int = -1  # limit of `thread_queue`; -1: none
    thread_area: int = 0  # of threads in use
    thread_queue_area: int = 0

    longest_queue: int = 0  # maximum of both queues together
    responses: int = 0
    failed: int = 0  # responses that were failures
    refusals: int = 0  # calls that it rejected or throttled itself

    # Calls of non-hostile clients only
    honest_responses: int = 0
    rejected: int = 0  # for lack of capacity
    throttled: int = 0  # by a rate limit
    throttled_by_scaling: int = 0  # of those: by the rate at which environments may start
    throttled_by_streams: int = 0  # of those: by the stream limit of a connection
    expired: int = 0  # abandoned at their deadline
    errors: int = 0  # failed by their endpoint's error rate
    residence: int = 0  # sum of the times from arrival to response

    # Messages of a queue
    accepted: int = 0
    processed: int = 0
    dead_letters: int = 0
    lost: int = 0
    measured_processed: int = 0  # of non-hostile clients after the warm-up; also counts the messages of an outbox relay
    measured_failed: int = 0  # of the same, those that were not processed
    longest_processing: int = 0  # the longest time from accepting a message to having processed it


class Link(Record):
    """How one component calls another: delay, timeout, retry policy and load balancing."""

    source: int = 0
    target: int = 0
    delay_distribution: int = 0  # each way; its kind (parts/load/laws.py)
    delay_a: float = 0.0  # its first parameter
    delay_b: float = 0.0  # its second parameter
    timeout: int = -1  # of an attempt; -1: none
    total_timeout: int = -1  # of all attempts and backoffs of a call; -1: none
    max_attempts: int = 0
    backoff: int = 0  # before the first retry
    max_backoff: int = 0
    backoff_multiplier: float = 0.0
    grpc_jitter: bool = False  # jitter of 20 % instead of full jitter
    retry_tokens: float = 0.0  # the current retry budget
    max_retry_tokens: float = 0.0  # 0: there is no budget
    token_ratio: float = 0.0  # tokens that a success returns
    has_breaker: bool = False
    first_pool: int = -1  # the row of `connection_pools` of its source's first instance; -1: it has no pool
    drops_deadline: bool = False  # its source is a client that does not propagate its deadline
    connection_lifetime: int = 0  # layer 4: how long a connection stays with its instance; 0: every call is balanced
    slow_start: int = 0  # how long an instance that has joined takes to get its full share of calls; 0: no time
    calls_observe: bool = False  # its strategy has an `observe`, to learn from responses
    calls_served: bool = False  # its strategy has a `served`, which runs at the instances
    truth_layer: int = 0  # its layer of `truth`
    table_size: int = 0  # the used length of its row of `table`
    delay_key: StreamKey = 0
    backoff_key: StreamKey = 0  # also for packet loss
    pick_key: StreamKey = 0
    health_key: StreamKey = 0  # for injected errors and slow start: see draws.health_draw
    attempts: int = 0  # made so far
    retries: int = 0

    # Attempts of non-hostile clients only (counters.py)
    ended: int = 0  # finished for their caller
    failures: int = 0  # returned an error
    timeouts: int = 0  # were too slow
    wait_time: int = 0  # that callers waited for attempts
    network_time: int = 0  # of that: in transit
    wasted_time: int = 0  # spent on failures, timeouts and backoff

    # Logged attempts (call_log.py)
    logged: int = 0  # of non-hostile clients
    rejected: int = 0  # of those: rejected or throttled on arrival
    in_time: int = 0  # of those: successful before the timeout and the deadline
    attack: int = 0  # of hostile clients
    attack_retries: int = 0


class Event(Record):
    """A node of a heap. The fields are named by parts/jit/priority_queues.py."""

    time: int = 0
    sequence: int = 0  # orders events of equal time
    what: int = 0  # its subject: see EventKind
    kind: EventKind = EventKind.NEXT_REQUEST
