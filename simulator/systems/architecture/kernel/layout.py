"""Where the kernel keeps what: the arrays of its state. Times are int64 ns; -1 stands for "not (yet)"."""

from typing import Any, NamedTuple

import numpy as np
from numpy.typing import NDArray

from simulator.parts.machine_code.records import record

Array = NDArray[Any]


CELLS = record("now event sequence events next_id free_row free_rows on_the_way first_ready last_ready rows troubles keep warm in_system "
               "area "
               "unaccounted altered version fresh ailing healthy hoards "
               "crowds overlooks account lent shared wanting sent delivered cut lost cancels people defers used_rows")
"""The single numbers. event: the number of what happens now, the cause of all that comes of it; on_the_way: size of the heap; first_ready,
last_ready: tasks that go on at this very time; rows, troubles: calls that are over and breaches, not yet taken away; warm: from when on
requests count; unaccounted: ns of answered requests that no part of their path explains; altered: whether some link is; version: of
whatever was written last; fresh: each hop has its own deadline, whatever the client's is; ailing: something is not as it should be;
healthy: since when all is well, or was last touched; hoards: functions save up how many environments they may start; crowds: an environment
takes one call too many; overlooks: the time-out of a function does not count what its start takes; account: environments that all functions
may have at work (0: any number), lent: those of them that nobody has reserved, shared: those at work; wanting: calls that wait for one;
sent .. lost: messages, of which the last two count as soon as they are sent; cancels: work ends at its deadline; people: of all
clients together; defers: some queue delivers events; used_rows: no task has had a row beyond these."""

TASK = record(
    "id request ask draw key source parent parent_id frame frame_id link part node endpoint attempt stage outcome deadline promised "
    "pc turn tries awaits awaited since due timer open next event counted thread flies ahead environment expires overdue errors wrote saw "
    "lies truths stream caller dead blamed origin "
    "sent out out_cause arrived began left back back_cause done", "demand")
"""A call at work at an instance, or one of its branches that run together. A request of a client is the first call of its tree.

id: told apart from all others, also from those that had its row before; -1: the row is free. ask: what the client wanted; -1: no client
waits. draw: the number by which chance is drawn for it; key: what the request is about; source: who sent it. parent, parent_id: the task
that called, or that has split. frame, frame_id: the call that a branch belongs to; a call is its own. deadline: of the caller, passed on;
promised: when the client will no longer wait. pc: the operation that it is at; turn: how often that has been done; tries: attempts of the
call under way; awaits, awaited: id and row of the attempt whose answer it waits for; since: when it began to wait or to work; due, timer:
when, and by which event, it goes on; open: branches under way; next: behind it in whatever queue it stands; event: what brought it where it
is; counted: it is among those in flight on its link; thread: it holds one of its instance; ahead: how many calls its instance had when it
came, where a strategy wants to know; flies: it fetches a key for others, too; expires, overdue: when a function's time for it is over, and
by which event; errors: how often an event has failed that a queue hands on; wrote, saw: the version that it wrote or read last; lies,
truths: answers of the instances that it has asked at the same time; stream: it counts among those of its connection. out, back: the
numbers of the messages with the call and with its answer. caller: the node of the parent, whose row may be another's by now; dead: its
message is a dead letter. blamed: where and how its last attempt failed, as an index of `origins`; origin: the same of the call that
made it fail (-1: none did)."""
KEPT = ("out", "back", "out_cause", "back_cause", "request", "ask", "parent", "node", "endpoint", "attempt", "outcome", "link",
        "sent", "arrived", "began", "left", "done", "due")
"""What is kept of a call that is over, in this order; in place of the parent its node (-1: none). due: when a message that was lost would
have come."""

OP = record("code link endpoint law times branch place otherwise detour persistent", "share", "key salt")
"""An operation of an endpoint's program. place: its index among the endpoint's calls and splits; salt: tells the random draws of its calls
from those of all other operations; branch: what a SPLIT begins (first of `branches`), `times` of them, where a jump leads, or 1 for a FAIL
that is the endpoint's own error; otherwise: where the program goes on when a call has failed (-1: it fails as well);
detour: where it goes on when nobody was there to answer (-1: that is a failure like any other);
persistent: a call is made until it succeeds, whatever its link and the deadline say (STUBBORN), or once only (ONCE), or as one of
`redeliveries` says, the one at `branch` (AS_EVENT); a STUBBORN pause outlasts the deadline."""
STUBBORN, ONCE, AS_EVENT = 1, -1, 2
WORK, PAUSE, CALL, SPLIT, JOIN, DONE, FAIL, LOOK, KEEP, DROP, READ, WRITE, DO, UNDO, SETTLE, SPAWN, LIMIT, DEAD, JUMP, ENTER, \
    LEAVE, FLUSH, CONNECT, SHED, STREAM, VERIFY = range(26)
TOSS, NOTE, LIE, BALLOT, TALLY, TOKEN, REFRESH = range(26, 33)
"""Operations that are there because of threats (kernel/threats.py)."""

ENDPOINT = record("part first leads threaded durable accepted")
"""first: its first operation; leads: only the leader of its part serves it; threaded: it takes a thread, or goes without where none is free
(IF_FREE); durable: a crash only interrupts it: REPEATED: what it was at is done once more; MENDED: what it was at has failed; accepted: it
must be done, or put aside."""
IF_FREE, REPEATED, MENDED = 2, 1, 2
LEADER, EACH = 1, 2
"""leads: EACH: who reads asks several instances, and the `branch` of its call is the index of one."""

PART = record("first count eligible turn leader connections")
"""first, count: its nodes; eligible: how many of them may be called; leader: the node that takes writes (-1: none now);
connections: its row of them."""

CONNECTION = record("until node streams")
"""Of one address. until: when it is closed; node: where it leads; streams: calls that count against its limit."""
STRANGER = 0
"""The address of everybody who comes only once: nothing is remembered of it."""

NODE = record("part state cores free head tail queued threads idle first_outside last_outside outside backlog shelf pool "
              "busy_area queue_area done failed refused most_queued first slots flushed "
              "held_area outside_area rejected throttled unscaled streams expired refusals honest_done "
              "errors residence accepted processed lost counted_done counted_failed longest", "stretch")
"""An instance. free: idle cores; head .. queued: tasks that wait for one; threads: calls that it takes at once (-1: any), idle: those left;
first_outside .. outside: calls that wait to be taken, backlog: at most so many (-1: any); shelf: of a cache, pool: of a function (-1:
none); first, slots: of `slots`, one for each core where a strategy wants to know when they are done; stretch: ns that work of 1 ns takes;
flushed: when the last flush of its disk is over. busy_area, queue_area, held_area, outside_area: the integrals over time of busy cores,
queued tasks, threads in use and calls outside, each less its present value times now; cores of a paused instance are not busy.
done, failed: calls that it has answered; refusals: those that it refused itself. honest_done: calls of non-hostile clients; of these,
rejected: it refused them for lack of room; throttled: at a limit of their rate (unscaled: of the rate at which environments start;
streams: of a connection's streams); expired: it gave them up at their deadline; errors: they failed by the `errors` of their endpoint;
residence: ns from their arrival to their response.
Of a queue, in messages: accepted; refused: dead letters; processed; lost; counted_done, counted_failed: those of non-hostile clients after
the warm-up that were processed, or were not; longest: the longest time that one took to be processed."""
UP, DOWN, HALTED = range(3)

LINK = record("source target law timeout tries backoff most retries learns serves layer tabled pins calls grpc_jitter "
              "ended failures timeouts awaited wasted travelled",
              "a b multiplier tokens full ratio", "key backoff_key pick_key")
"""How one part calls another one. law, a, b: of the delay each way; timeout: of an attempt (-1: none); tries: attempts at most; backoff,
most, multiplier: the pause before the next; tokens, full, ratio: the budget of retries (full 0: none); learns: its strategy wants to know
of answers; serves: instances note something for it; layer: of `truth`; tabled: the size of its table; pins: how long a connection
stays with its instance (0: each call is balanced); calls: attempts so far. For non-hostile clients: ended: attempts that are over for
their caller; failures: those that returned an error; timeouts: those that were too slow (kernel/counters.py); awaited: ns for which callers
waited for attempts, travelled: while these were in transit; wasted: ns spent on failures, timeouts and back-off."""

CLIENT = record("law sent first asks drawn patience arrival timer base base_nominal keys population audit waiting curved closed think_law "
                "addresses resets anonymous hostile answered failed",
                "carry factor skew base_expected repeat each think", "key ask_key key_key source_key think_key draw_key")
"""Who sends requests. first, asks: what for, of `asks`; drawn, carry: the nominal time up to which arrivals are drawn, in whole ns and the
rest; patience: -1: without end; base, base_nominal: both clocks when the load last changed; factor: how many times the load there is; keys,
skew: what requests are about; population: how many people send them (0: each its own);
audit: the endpoint that looks after what belongs together (-1: nothing does). curved: the rate follows the client's row of `curves`, which
repeats after `repeat` ns and `each` requests; base_expected: how many were to be expected until `base`. closed: so many people send
nothing before they have an answer, and then think first: think_law, think. addresses: that of the first of its people; resets: they
cancel each request at once; anonymous: they have no credentials; answered, failed: their requests, those of the warm-up too."""

ASK = record("endpoint client latency_min latency_max", "until")
"""A kind of request. until: the share of this kind and of those before it."""

SLOT = record("until")
"""When a core will have done all that was given to it (kernel/truth.py)."""

SHELF = record("ttl capacity lru newest oldest held shared hits misses", "share")
"""A cache. capacity, ttl: -1: no limit; shared: one fetches for all who want the same; share: of the requests that find their answer, drawn
by chance (-1.0: it keeps keys)."""
ENTRY = record("expires version newer older flight")
"""A key in a cache: expires -1: it is not there; flight: 1 + the first task that waits for who fetches it, 0: nobody does, -1: nobody
waits."""

DEED = record("request done undone begun")
"""What became of something that must happen once for a request. done, undone: how often; begun: of a saga: somebody is at it; else when
it was done last."""
DEEDS_AT_ONCE = 1 << 14
"""Of so many requests, the last ones, it is known what was done for them."""

BUCKET = record("at excess")
LIMITER = record("rate burst delay forgets by_thing")
"""As NGINX's limit_req, in thousandths of a request: rate a second, burst, delay (-1: none is delayed). by_thing: it counts
by what a request is about, not by its address."""

THREAT = record("believed refused liars equal life since until", "", "key")
"""Something false, and how often it was believed or refused. liars: so many instances of a store; equal: so many answers are believed;
life: of a token; since, until: when tokens were stolen, and revoked."""
FORGED, CHANGED, LYING, STOLEN, COOKIE = range(5)
KINDS = 5

POOL = record("limit keep_alive order burst provisioned law busy started resting cold warm refused free size filled busy_area rested_area "
              "ready_area concurrency patience gap due timeout init shares first last wanting growing waited overrun "
              "listed apart learns returned mixes calls calls_area wanting_area watched reviews wanted",
              "growth tokens fair aim", "key")
"""The environments of a function. limit: at work at once, each with up to `concurrency` calls; law: of the time that a start takes; busy,
resting, started: how many there are; free: the next place for a new one; size: of the heap of idle ones; growth, tokens, burst: how many
may be started; ready_area: for how long those that are kept ready were busy; first .. last: `wanting` calls that wait, each for at most
`patience`; growing: the event at which more may be started; gap: between two calls at the highest rate (0: any), due: when the next one is;
timeout, init: of a call and of a start (-1: none); shares: it has reserved nothing. cold: calls that started one, waited: that waited
without, warm: that did neither, overrun: that were cut off. listed: its environments stand in lists, not in a heap; apart: each thing has a
function of its own; learns: how long an environment is kept; returned: how many were started before they were wanted; mixes: any
function gets any environment. calls: served now; aim: the share of all room that they should fill (0: any); watched: a review is to come,
after `reviews` others; wanted: environments, by the last one."""
REVIEW_EVERY, REVIEWS = 5_000_000_000, 12
"""A provider with an aim looks at a function so often, and back over so many reviews."""
ENVIRONMENT = record("born stamp timer stays next serving ready function newer rank tenant")
"""stamp: by which the heap of idle ones knows it, -1 while it has no room; timer: the event at which it goes; stays: it never does;
serving: calls; ready: when its start is over; newer, next: beside it among those of its function with room; rank: by which the heap
is ordered; tenant: whose function has left its globals there (-1: nobody's)."""
HABIT = record("latest serving since due seen beyond away stays")
"""One of the functions that a part stands for. latest: its environment that is used next (-1: none has room); serving: calls; since: when
it became idle; due: the event at which an environment comes back; seen, beyond: idle times that were counted, and those too long for that;
away, stays: for how long it will not be wanted, and until when it may be, from when it became idle."""
REDELIVERY = record("retries pause busy_pause busy_most age")
"""How a queue hands on events: after an error up to `retries` times more, after `pause`, twice that and so on; where too much was asked,
after `busy_pause`, then ever later up to `busy_most`; none after `age`."""
LATEST_USED, YOUNGEST = range(2)

EVENT = record("time sequence what kind")
"""A node of the heap of what is to happen."""
ARRIVAL, ARRIVED, ANSWERED, COPIED, DUE, EXPIRED, GROWN, OVERDUE, WANTED, REVIEWED, LACKING = range(11)

GOING, ARRIVING, BEGINNING, RECEIVING, WAITING, OUTSIDE, QUEUED, AT_WORK, ASKING, PAUSING, STARTING, FLYING, LOST, STOPPED, \
    NOWHERE, WANTING = range(16)
"""stage of a task. Up to RECEIVING something is to be done with it at once. WAITING: for its branches, or for others; ASKING: for an
answer; PAUSING: for a time; STARTING: for its environment to start; WANTING: for one with room; OUTSIDE: for a thread; QUEUED: for a core;
FLYING: it is on its way; LOST: it was lost there; STOPPED: its instance is halted or down."""

UNDECIDED, OK, TIMED_OUT, CRASHED, REFUSED, REJECTED, NO_INSTANCE, LATE, LIMITED, FAILED = range(10)
OUTCOMES = ("open", "ok", "timeout", "crashed", "refused", "rejected", "no_instance", "late", "limited", "failed")
OUTCOME_SLOTS = 16

CUT, DROPPED = -2, -3
"""In place of the time at which a message came: it met a cut, or was lost."""

WAITED, WORKED, TRAVELLED, IN_VAIN = range(4)
"""Columns of a path: what time was spent on at a part. IN_VAIN: attempts that brought no answer, and pauses between them."""
SPENT = 4

LATE_WORK, TWICE, HALF_DONE, OLD_READ, TOO_MANY, CROWDED, OVERDRAWN, TOO_LONG, FORGOTTEN = range(9)
"""Promises that can be broken, as `troubles` have them."""
FALSE_WORD, UNFAIR, COSTLY, LEAKED = range(9, 13)
TROUBLE = record("promise at event node request about")

TASKS_AT_ONCE, EVENTS_AT_ONCE = 20, 40
"""One step takes fewer rows and puts fewer events into the heap, but for two cases: a write sends a copy to each instance of its store,
and a core or a crash may end every task there is."""
BRANCHES_AT_MOST = 16

NOTHING, BEGIN, FALL, RISE, HALT, STRETCH, LOAD = range(7)
"""What is asked of the kernel beside the events."""

FINISHED, NO_TASKS, NO_EVENTS, NO_ROWS = range(4)
"""What the kernel says when it stops."""


class State(NamedTuple):
    """All arrays of the kernel."""

    cells: Array  # CELLS[1]
    tasks: Array  # TASK[t]
    path: Array  # int64[t, parts * SPENT]: what the time of each task went on
    heap: Array  # EVENT[e]
    ops: Array  # OP[o]
    demands: Array  # float64[o, 4]: parameters of the laws of work
    branches: Array  # int64[b]: first operation of each branch
    endpoints: Array  # ENDPOINT[e]
    parts: Array  # PART[p]
    nodes: Array  # NODE[n]
    links: Array  # LINK[l]
    clients: Array  # CLIENT[c]
    gaps: Array  # float64[c, 8]: parameters and memory of the laws of arrival
    curves: Array  # float64[c, 4, p]: the pieces of their curves of the rate (parts/load/rate_curve.py)
    asks: Array  # ASK[a]
    recorded: Array  # int64[3, m]: when each recorded request came, its work, and what it was about
    eligible: Array  # int64[p, n]: the instances of each part that may be called, from 0 on
    in_flight: Array  # int64[l, n]
    cut: Array  # int64[n, n]: 1 where nothing gets from one to the other
    extra: Array  # int64[n, n]: ns that it takes longer
    loss: Array  # float64[n, n]: share that is lost
    shelves: Array  # SHELF[s]
    entries: Array  # ENTRY[s, keys]
    versions: Array  # int64[n, keys]: what each instance of a store has, [0, 0] without one
    owned: Array  # int64[addresses, 3]: key and version of what each person has written last, and when they knew
    deeds: Array  # DEED[d, DEEDS_AT_ONCE]
    limiters: Array  # LIMITER[i]
    buckets: Array  # BUCKET[i, addresses or things]
    connections: Array  # CONNECTION[k, addresses]
    weight: Array  # float64[n]: what strategies take for the capacity of a node
    informed: Array  # int64[y]: the links whose strategies look at what only the instances know
    truth: Array  # float64[y, n, 64]: that, for each of these links (at least one layer)
    slots: Array  # SLOT[u]: the cores of instances that they look at
    table: Array  # int64[l, t]: what a strategy has built of those that it may choose
    memory: Array  # float64[l, n, 4], shared: float64[l, 512]: what it remembers, params: float64[l, 16]: its options
    shared: Array
    params: Array
    pools: Array  # POOL[f]
    starts: Array  # float64[f, 4]: parameters of the laws of their starts
    environments: Array  # ENVIRONMENT[f, most]
    reviewed: Array  # int64[f, REVIEWS]: the area under the number of calls, at each of the last reviews
    redeliveries: Array  # REDELIVERY[r]
    habits: Array  # HABIT[f, things], or [1, 1]
    idled: Array  # int64[f, things, minutes]: how often each function was idle for so long, or [1, 1, 1]
    idle: Array  # EVENT[f, 2 * most]: heaps of idle ones
    blame: Array  # int64[parts * SPENT]: the paths of all answered requests that count
    origins: Array  # int64[parts * OUTCOME_SLOTS]: failed requests and dead letters that count, by where and how the failure arose
    outcomes: Array  # int64[a, 16]
    histogram: Array  # int64[a, b, 2]
    finished: Array  # int64[q, len(KEPT)]
    troubles: Array  # TROUBLE[r]
    threats: Array  # THREAT[KINDS]
    tokens: Array  # int64[addresses]: the number of the token that each person has used last, -1: none yet


def empty_tasks(rows: int, first: int = 0) -> Array:
    """Free rows, numbered from `first`, each linked to the next, the last to none."""
    tasks = np.zeros(rows, TASK)
    tasks["id"], tasks["stage"] = -1, NOWHERE
    tasks["next"] = np.arange(first + 1, first + rows + 1)
    tasks["next"][-1] = -1
    return tasks
