"""The loop over all that happens: requests come, tasks go through their programs, answers come back. Compiled by Numba.

What happens at the same time happens in the order in which it was scheduled; what goes on at once does so before the next event.
"""

from typing import Any

from simulator.engine.chance import uniform
from simulator.engine.clock import NEVER
from simulator.parts.load import laws
from simulator.parts.machine_code.inner import inline, plain
from simulator.parts.machine_code.priority_queues import heap_drop
from simulator.systems.architecture.kernel.admission import grow, leave_line
from simulator.systems.architecture.kernel.calls import begin_life, call, give_up, interrupt, receive, retry
from simulator.systems.architecture.kernel.clients import change_load, end_request, gather, schedule, send
from simulator.systems.architecture.kernel.counters import count_error
from simulator.systems.architecture.kernel.deeds import do, enter, flush, leave, settle, settle_copy, undo, write
from simulator.systems.architecture.kernel.draws import derived
from simulator.systems.architecture.kernel.environments import come_back, expire, provide
from simulator.systems.architecture.kernel.events import add_path, carry_on, copy_task, free_row, number, take_row, wake
from simulator.systems.architecture.kernel.faults import fall, halt, rise, stretch
from simulator.systems.architecture.kernel.gateways import connect, screen
from simulator.systems.architecture.kernel.headroom import review, top_up
from simulator.systems.architecture.kernel.instances import (
    answer,
    arrive,
    begin,
    draw_for,
    fail,
    finish_work,
    is_orphan,
    last_until,
    refuse,
    turn_away,
    work,
)
from simulator.systems.architecture.kernel.layout import (
    ANSWERED,
    ARRIVAL,
    ARRIVED,
    ARRIVING,
    ASKING,
    AT_WORK,
    BEGIN,
    BEGINNING,
    CALL,
    CONNECT,
    COPIED,
    DEAD,
    DO,
    DONE,
    DROP,
    ENTER,
    EVENTS_AT_ONCE,
    EXPIRED,
    FAIL,
    FAILED,
    FALL,
    FINISHED,
    FLUSH,
    GOING,
    GROWN,
    HALT,
    HALTED,
    JOIN,
    JUMP,
    KEEP,
    LACKING,
    LATE,
    LEAVE,
    LIMIT,
    LOAD,
    LOOK,
    NO_EVENTS,
    NO_ROWS,
    NO_TASKS,
    NOTHING,
    OK,
    OVERDUE,
    PAUSE,
    PAUSING,
    READ,
    RECEIVING,
    REVIEWED,
    RISE,
    SETTLE,
    SHED,
    SPAWN,
    SPENT,
    SPLIT,
    STARTING,
    STOPPED,
    STRETCH,
    STUBBORN,
    TASKS_AT_ONCE,
    TOSS,
    UNDO,
    VERIFY,
    WAITED,
    WAITING,
    WANTED,
    WANTING,
    WORK,
    WRITE,
)
from simulator.systems.architecture.kernel.limits import limit
from simulator.systems.architecture.kernel.shelves import drop, keep, look
from simulator.systems.architecture.kernel.threats import threaten
from simulator.systems.architecture.kernel.time_outs import cut_off


def run(s: Any, until: int, deed: int, of: int, factor: float) -> int:
    """Do a deed, if there is one, then run every event with time <= until; FINISHED, or what is missing where it stopped before."""
    c = s.cells[0]
    if deed != NOTHING:
        act(s, c, deed, of, factor)
    while True:
        new, live = TASKS_AT_ONCE + len(s.nodes), len(s.tasks) - c.free_rows
        if c.free_rows < new:
            return NO_TASKS
        if c.on_the_way + EVENTS_AT_ONCE + new + 2 * live > len(s.heap):
            return NO_EVENTS
        if c.keep and c.rows + TASKS_AT_ONCE + live > len(s.finished):
            return NO_ROWS
        if c.first_ready >= 0:
            proceed(s, c)
            continue
        if c.on_the_way == 0 or s.heap[0].time > until:
            c.now = until
            return FINISHED
        first = s.heap[0]
        time, kind, what, sequence = first.time, first.kind, first.what, first.sequence
        heap_drop(s.heap, c.on_the_way)
        c.on_the_way -= 1
        c.events += 1
        c.now = time
        happen(s, c, kind, what, sequence)


@plain
def act(s: Any, c: Any, deed: int, of: int, factor: float) -> None:
    """Something is done from outside."""
    if deed == BEGIN:
        provide(s, c)
        for i in range(len(s.clients)):
            schedule(s, c, i)
            gather(s, c, i)
    elif deed == FALL:
        fall(s, c, of)
    elif deed == RISE:
        rise(s, c, of)
    elif deed == HALT:
        halt(s, c, of)
    elif deed == STRETCH:
        stretch(s, c, of, factor)
    elif deed == LOAD:
        change_load(s, c, of, factor)


@plain
def happen(s: Any, c: Any, kind: int, what: int, sequence: int) -> None:
    """An event of the heap; those of a task that has got on in the meantime are void."""
    if kind == ARRIVAL:
        if s.clients[what].closed or s.clients[what].timer == sequence:
            send(s, c, what)
        return None
    if kind in (ARRIVED, ANSWERED):
        c.delivered += 1
        return carry_on(s, c, what, ARRIVING if kind == ARRIVED else RECEIVING)
    if kind == EXPIRED:
        return expire(s, c, what, sequence)
    if kind == COPIED:
        return settle_copy(s, c, what)
    if kind == WANTED:
        return come_back(s, c, what, sequence)
    if kind == GROWN:
        return grow(s, c, what)
    if kind == REVIEWED:
        return review(s, c, what)
    if kind == LACKING:
        return top_up(s, c, what)
    if kind == OVERDUE:
        return cut_off(s, c, what, sequence)
    task = s.tasks[what]
    if task.timer != sequence:
        return None
    c.event = task.event
    if task.stage == AT_WORK:
        return finish_work(s, c, what)
    if task.stage == STARTING:
        task.timer = -1
        return carry_on(s, c, what, BEGINNING)
    if task.stage == WANTING:
        leave_line(s, c, s.nodes[task.node].pool)
        return turn_away(s, c, what)
    if s.nodes[task.node].state == HALTED:
        return interrupt(s, c, what)
    if task.stage == ASKING:
        return give_up(s, c, what)
    if s.ops[task.pc].code == SETTLE or s.ops[task.pc].code == ENTER:
        task.timer = -1
        s.path[what, task.part * SPENT + WAITED] += c.now - task.since
        return carry_on(s, c, what, GOING)
    if c.now < task.due:
        return refuse(s, c, what, LATE)
    if s.ops[task.pc].code in (PAUSE, LIMIT, FLUSH, CONNECT):
        task.timer = -1
        s.path[what, task.part * SPENT + WAITED] += c.now - task.since
        task.pc += 1
        return carry_on(s, c, what, GOING)
    return retry(s, c, what)


@inline
def proceed(s: Any, c: Any) -> None:
    """The first of the tasks that go on now does its next step."""
    r = c.first_ready
    task = s.tasks[r]
    c.first_ready = task.next
    if c.first_ready < 0:
        c.last_ready = -1
    stage, task.stage = task.stage, WAITING
    if stage == GOING:
        operate(s, c, r)
    elif stage == ARRIVING:
        arrive(s, c, r)
    elif stage == BEGINNING:
        c.event = task.event
        begin(s, c, r)
    elif task.parent < 0:
        end_request(s, c, r)
    else:
        receive(s, c, r)


@plain
def operate(s: Any, c: Any, r: int) -> None:
    """Task r does the next operation of its program."""
    task = s.tasks[r]
    c.event = task.event
    if task.frame != r and is_orphan(s, r):
        return free_row(s, c, r)
    if s.nodes[task.node].state == HALTED:
        task.stage = STOPPED
        return None
    code = s.ops[task.pc].code
    if code == WORK:
        return work(s, c, r)
    if code == CALL:
        return call(s, c, r)
    if code == SPLIT:
        return split(s, c, r)
    if code == JOIN:
        return join(s, c, r)
    if code == DONE:
        return answer(s, c, r, OK)
    if code == FAIL and (s.ops[task.pc].share >= 1.0 or uniform(s.ops[task.pc].key, task.draw) < s.ops[task.pc].share):
        count_error(s, r)
        return fail(s, c, r, FAILED)
    if code == LOOK:
        return look(s, c, r)
    if code == LIMIT:
        return limit(s, c, r)
    if code == SETTLE:
        return settle(s, c, r)
    if code == ENTER:
        return enter(s, c, r)
    if code == JUMP:
        task.pc = s.ops[task.pc].branch
        return carry_on(s, c, r, GOING)
    if code == PAUSE:
        return pause(s, c, r)
    if code == FLUSH:
        return flush(s, c, r)
    if code == CONNECT:
        return connect(s, c, r)
    if SHED <= code <= VERIFY:
        return screen(s, c, r, code)
    if code >= TOSS:
        return threaten(s, c, r, code)
    at_once(s, c, r, code)
    task.pc += 1
    return carry_on(s, c, r, GOING)


@plain
def pause(s: Any, c: Any, r: int) -> None:
    """Time passes for task r, without a core."""
    task, op = s.tasks[r], s.ops[s.tasks[r].pc]
    end = c.now + laws.whole(laws.demand(op.law, s.demands[task.pc], s.recorded, op.key, draw_for(s, r, op.law)))
    task.since = c.now
    if op.persistent == STUBBORN:
        return wake(s, c, r, end, PAUSING)
    return last_until(s, c, r, end, PAUSING)


@plain
def at_once(s: Any, c: Any, r: int, code: int) -> None:
    """Operations that take no time and change nothing in the order of the program."""
    task = s.tasks[r]
    if code == KEEP:
        keep(s, c, s.nodes[task.node].shelf, task.key, task.saw)
    elif code == DROP:
        drop(s, s.nodes[task.node].shelf, task.key)
    elif code == READ:
        task.saw = s.versions[task.node, task.key]
    elif code == WRITE:
        write(s, c, r)
    elif code == DO:
        do(s, c, r)
    elif code == UNDO:
        undo(s, c, r)
    elif code == SPAWN:
        spawn(s, c, r)
    elif code == LEAVE:
        leave(s, r)
    elif code == DEAD:
        task.dead = 1


@plain
def split(s: Any, c: Any, r: int) -> None:
    """Task r begins with branches that run together, and waits for all."""
    op = s.ops[s.tasks[r].pc]
    s.tasks[r].open = op.times
    s.tasks[r].lies = s.tasks[r].truths = 0
    for branch in range(op.times):
        b = take_row(s, c)
        id = s.tasks[b].id
        copy_task(s, r, b)
        task, one = s.tasks[r], s.tasks[b]
        one.id, one.parent, one.parent_id = id, r, task.id
        one.turn, one.tries, one.open, one.thread, one.counted, one.awaits, one.timer, one.flies = 0, 0, 0, 0, 0, -1, -1, 0
        one.environment = -1
        if task.turn > 0:
            one.draw = derived(op.salt, task.draw, task.turn)
        one.pc = s.branches[op.branch + branch]
        carry_on(s, c, b, GOING)


@plain
def join(s: Any, c: Any, r: int) -> None:
    """Branch r is over. Once all are, who has split goes on; its time went on what that of the last branch went on."""
    whole = s.tasks[r].parent
    task, one = s.tasks[whole], s.tasks[r]
    task.open -= 1
    task.saw = one.saw if one.saw >= 0 else task.saw
    task.wrote = one.wrote if one.wrote >= 0 else task.wrote
    if task.open == 0:
        add_path(s, whole, r)
        task.pc += 1
        task.event = one.event
        carry_on(s, c, whole, GOING)
    free_row(s, c, r)


@plain
def spawn(s: Any, c: Any, r: int) -> None:
    """An instance has taken on something that it will see to by itself, whatever becomes of task r."""
    b = take_row(s, c)
    task, one = s.tasks[r], s.tasks[b]
    op = s.ops[task.pc]
    begin_life(c, one)
    one.request, one.ask, one.key, one.source = task.request, -1, task.key, task.source
    one.draw = derived(op.salt, task.draw, task.turn)  # a message that comes round again meets another chance
    one.parent, one.parent_id, one.frame, one.frame_id, one.link, one.attempt = -1, -1, b, one.id, -1, 0
    one.part, one.node, one.endpoint, one.deadline, one.promised = task.part, task.node, op.endpoint, NEVER, NEVER
    one.out, one.out_cause, one.back, one.back_cause, one.wrote, one.saw = number(c), c.event, -1, -1, task.wrote, task.saw
    s.nodes[task.node].accepted += s.endpoints[op.endpoint].accepted
    carry_on(s, c, b, ARRIVING)
