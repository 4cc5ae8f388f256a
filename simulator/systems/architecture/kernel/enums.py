"""The kernel's enumerations. Records store their members as integers, so compare with `==`.

Outside the kernel, compare an array with `member.value`: NumPy is several times slower with the member itself.
"""

from simulator.parts.jit.tables import KernelEnum


class Opcode(KernelEnum):
    """The operations of an endpoint's program, each with the fields of `Op` that it uses. The values are part of the random seeds."""

    WORK = 0  # occupy a core for a time drawn from `distribution`
    SLEEP = 1  # wait for a time drawn from `distribution`, without a core; flag: the deadline does not cancel it
    CALL = 2  # call `endpoint` over `link`, `count` times, each with `probability`; see `retry`, `otherwise`, `bypass` and `operand`;
    #           flag: the call carries the version that the task has read
    FORK = 3  # start `count` parallel branches, whose first operations are in `branches` from `operand` on, and wait for all
    JOIN = 4  # end a branch
    RETURN = 5  # respond with success
    FAIL = 6  # respond with an error, with `probability`; flag: it counts as an error of this endpoint
    CACHE_GET = 7  # look up the key; on a hit, jump to `target`; flag: the response reports a miss
    CACHE_PUT = 8  # store the key with the version that was read
    CACHE_INVALIDATE = 9  # remove the key; flag: only note that its refresh has failed
    READ = 10  # read the key's version from this replica
    WRITE = 11  # write a new version, and replicate it with a lag drawn from `distribution`
    APPLY_EFFECT = 12  # apply side effect `operand`; flag: it is idempotent, for `duration` (0: forever)
    UNDO_EFFECT = 13  # compensate side effect `operand`
    AUDIT = 14  # `duration` after the last fault, check that all or none of `count` side effects from `operand` on are applied
    SPAWN = 15  # start a background task at `endpoint` of this instance; with `flag`, it begins at `target` with the same sample;
    #             with `operand` 1, only if the task has to refresh a stale entry
    RATE_LIMIT = 16  # pass rate limiter `operand`, be delayed by it, or be refused
    DEAD_LETTER = 17  # mark the message as a dead letter
    JUMP = 18  # continue at `target`
    BEGIN_SAGA = 19  # start saga `operand`; if it has already committed for this request, jump to `otherwise`
    END_SAGA = 20  # end saga `operand`; flag: it committed, else it was compensated
    FLUSH = 21  # wait for a disk flush, which takes `duration`
    CONNECT = 22  # TLS handshake, unless the connection was used within `duration`; the next operation is the handshake's work
    SHED_LOAD = 23  # refuse a growing share of calls once the share `probability` of the connections is in use
    OPEN_STREAM = 24  # refuse the call if its connection has `count` streams; flag: cancelled streams count too
    AUTHENTICATE = 25  # fail if the client has no credentials
    # The operations of threats (threats.py).
    RANDOM_BRANCH = 26  # jump to `otherwise` with `probability`. With `flag`, a retry draws again
    RECORD_THREAT = 27  # count an attack of kind `operand`; flag: it succeeded
    CORRUPT_READ = 28  # on a Byzantine replica, return a false value; flag: the reader compares it with no other replica
    VOTE = 29  # report this branch's read to the task that forked it
    TALLY = 30  # accept the value with enough votes, or fail like a CALL; repeat from `target`, `count` times in all
    USE_STOLEN_TOKEN = 31  # jump to `otherwise` if the stolen token is accepted; flag: expiry and revocation are checked
    CHECK_TOKEN = 32  # jump to `otherwise` unless the user's token needs a refresh
    # Control flow of routes and of cache-aside (branching.py).
    ROUTE = 33  # continue at one of the next `count` JUMPs, which hold: weight (`probability`), component (`operand`), CALL (`otherwise`)
    JUMP_IF_FOUND = 34  # continue at `target` if the last CALL returned a value
    REPEAT = 35  # repeat from `target`, `count` times in all
    # Transactions (connection_pools.py).
    RELEASE = 36  # return the connection that the task has kept for `link`, if any


class RetryMode(KernelEnum):
    """How a CALL handles a failed attempt. All modes but LINK_POLICY ignore the deadline."""

    LINK_POLICY = 0  # attempts, backoff and retry budget of the link
    RETRY_FOREVER = 1  # until it succeeds
    NO_RETRY = 2
    REDELIVER = 3  # by the queue's redelivery policy, number `operand`


class ThreadUse(KernelEnum):
    """Whether a call of an endpoint holds one of its instance's threads."""

    NONE = 0
    REQUIRED = 1
    OPTIONAL = 2  # it runs without a thread instead of being rejected


class Recovery(KernelEnum):
    """What happens to a call of an endpoint when its instance crashes."""

    NONE = 0  # it fails
    REPEAT = 1  # it is durable: after the restart it repeats the interrupted operation
    COMPENSATE = 2  # it is durable: after the restart an interrupted CALL counts as failed, so a saga compensates


class Routing(KernelEnum):
    """Which instance serves a call of an endpoint."""

    BALANCED = 0  # the one that the link's strategy picks
    LEADER = 1
    REPLICA = 2  # for quorum reads: the CALL's `operand` selects the replica
    KEY = 3  # sharding: the key selects the instance


class NodeState(KernelEnum):
    """The health of an instance."""

    UP = 0
    DOWN = 1
    PAUSED = 2


class Phase(KernelEnum):
    """Where an instance is in its life (../pods.py). Its NodeState is DOWN while it is STARTING or OFF. Traces hold the values."""

    READY = 0
    STARTING = 1
    DRAINING = 2
    OFF = 3  # it does not exist at present


class Condition(KernelEnum):
    """What probes and the warm-up have made of an instance. The last one that applies counts. Traces hold the values."""

    NORMAL = 0
    COLD = 1
    UNREADY = 2  # its readiness probe keeps it out of rotation
    RESTARTING = 3  # it has failed its liveness probe, and is not running again yet


class ProbeKind(KernelEnum):
    """The probes of an instance."""

    READINESS = 0
    LIVENESS = 1


PROBE_KINDS = len(ProbeKind)


class BreakerState(KernelEnum):
    """The state of a link's circuit breaker. Traces hold the values."""

    NONE = 0  # the link has no breaker
    CLOSED = 1
    OPEN = 2
    HALF_OPEN = 3


class Stage(KernelEnum):
    """The state of a task. The first four are those of tasks in the ready list, and say what the next step is."""

    RUNNABLE = 0  # execute the operation at `pc`
    ARRIVING = 1  # arrive at the instance
    BEGINNING = 2  # begin the program, now that it has a thread or an environment
    RETURNING = 3  # hand the response to the caller
    BLOCKED = 4  # waits for its branches, or for another task's single-flight fetch
    QUEUED_FOR_THREAD = 5
    QUEUED_FOR_CORE = 6
    WORKING = 7  # occupies a core
    AWAITING_RESPONSE = 8
    SLEEPING = 9  # waits for a time: a pause, a backoff, a flush
    COLD_START = 10  # waits for its environment to start
    IN_TRANSIT = 11  # the call or its response is on the network
    LOST = 12  # the network lost the call or its response
    SUSPENDED = 13  # its instance is paused or down
    FREE = 14  # the row is unused
    QUEUED_FOR_ENVIRONMENT = 15
    QUEUED_FOR_CONNECTION = 16  # of the pool of its current CALL


class Outcome(KernelEnum):
    """The result of a call. Traces hold the values, and summaries hold the names in lower case. Everything after OK is a failure."""

    OPEN = 0  # not finished
    OK = 1
    TIMEOUT = 2  # the caller stopped waiting, or a function reached its timeout
    CRASHED = 3  # the instance crashed during the call
    REFUSED = 4  # the instance was down
    REJECTED = 5  # no capacity: a full backlog, or load shedding
    NO_INSTANCE = 6  # there was no instance to call
    LATE = 7  # the deadline had expired
    LIMITED = 8  # throttled by a rate or concurrency limit
    FAILED = 9  # an application error
    CIRCUIT_OPEN = 10  # a circuit breaker did not let the call through
    POOL_TIMEOUT = 11  # the caller got no connection from its pool in time, so the call was never sent


OUTCOME_NAMES = tuple(outcome.name.lower() for outcome in Outcome)
FAILURES = tuple(outcome for outcome in Outcome if outcome > Outcome.OK)
OUTCOME_SLOTS = 16
"""The number of columns in arrays that are indexed by Outcome."""


class Undelivered(KernelEnum):
    """Stored in place of the arrival time of a message that does not arrive."""

    LINK_DOWN = -2
    DROPPED = -3


class TimeUse(KernelEnum):
    """What a request spent time on at a component: the columns of a critical path."""

    WAITING = 0
    WORK = 1
    NETWORK = 2
    WASTED = 3  # failed attempts and the backoff between them


TIME_USES = len(TimeUse)


class EventKind(KernelEnum):
    """The events in the heap, each with the meaning of its `what`."""

    NEXT_REQUEST = 0  # client: it sends a request
    CALL_DELIVERED = 1  # task: the call reaches its instance
    RESPONSE_DELIVERED = 2  # task: the response reaches the caller
    WRITE_REPLICATED = 3  # task: a write reaches a replica
    TASK_TIMER = 4  # task: its work, sleep or timeout ends
    KEEP_ALIVE_EXPIRED = 5  # pool and environment: it has been idle for too long
    ADMIT_QUEUED = 6  # pool: queued calls may now get an environment
    FUNCTION_TIMEOUT = 7  # task: it has reached its function's timeout
    PREWARM = 8  # pool and function: the keep-alive policy expects a call soon
    AUTOSCALER_TICK = 9  # pool
    SCALE_UP = 10  # pool: the autoscaler starts another environment


class Invariant(KernelEnum):
    """The invariants that the kernel checks, each with the meaning of a violation's `subject`. ../invariants.py describes them."""

    NO_LATE_WORK = 0  # endpoint
    AT_MOST_ONCE = 1  # side effect
    ATOMICITY = 2  # the first side effect of the group
    READ_YOUR_WRITES = 3  # key
    SCALING_RATE = 4  # pool
    ENVIRONMENT_CONCURRENCY = 5  # pool
    ACCOUNT_LIMIT = 6  # pool
    FUNCTION_TIMEOUT = 7  # pool
    NO_LOST_MESSAGES = 8  # component
    INTEGRITY = 9  # ThreatKind
    FAIR_RATE_LIMIT = 10  # rate limiter
    CHEAP_REFUSALS = 11  # rate limiter
    TENANT_ISOLATION = 12  # pool
    PUBLISHED = 13  # the kernel reports it as ATOMICITY of a row and its message


class ThreatKind(KernelEnum):
    """The attacks that are counted: indexes of `State.threats`."""

    FORGED_RESPONSE = 0
    TAMPERED_CALL = 1
    BYZANTINE_REPLICA = 2
    STOLEN_TOKEN = 3
    FORGED_COOKIE = 4


class ReuseOrder(KernelEnum):
    """Which idle environment of a function is used first."""

    MOST_RECENTLY_USED = 0
    YOUNGEST = 1


class Command(KernelEnum):
    """What `loop.run` does before it processes events, with the meaning of its `target`."""

    NONE = 0
    START = 1  # schedule the first events
    CRASH = 2  # node
    RECOVER = 3  # node: restart it after a crash, or resume it after a pause
    PAUSE = 4  # node
    SLOW = 5  # node: its work takes `factor` times as long
    SET_LOAD = 6  # client: it sends `factor` times its initial rate
    ADOPT = 7  # node: it continues the durable calls of its component's removed instances
    PROBE = 8  # row of `probes`: send that probe


class Status(KernelEnum):
    """Why `loop.run` returned. After any but FINISHED, the caller makes room and calls it again."""

    FINISHED = 0
    TASKS_FULL = 1
    HEAP_FULL = 2
    CALL_LOG_FULL = 3
    TIMEOUTS_FULL = 4
    PATHS_FULL = 5
