"""How a task calls another part: attempts, answers, retries with pauses and a budget, deadlines. Compiled by Numba.

The back-off before retry n is initial * multiplier^(n - 1), at most `most`. The pause is uniform between 0 and that (full jitter), or
between 0.8 and 1.2 times that, as in gRPC (proposal A6). The budget is gRPC's: it holds `full` tokens; a failure takes one, a success gives
`ratio` back, and while half of them or fewer are left nothing is tried again. """

from typing import Any

from simulator.engine.chance import uniform
from simulator.engine.clock import NEVER
from simulator.parts.load import laws
from simulator.parts.machine_code.inner import inline, plain
from simulator.systems.architecture.kernel.connections import chosen, pinned
from simulator.systems.architecture.kernel.counters import count_backoff, count_response, count_timeout
from simulator.systems.architecture.kernel.draws import draw_of
from simulator.systems.architecture.kernel.events import add_path, carry_on, free_row, later, number, take_row, wake, write_down
from simulator.systems.architecture.kernel.instances import bury, fail, is_orphan, spend
from simulator.systems.architecture.kernel.layout import (
    ARRIVED,
    ARRIVING,
    AS_EVENT,
    ASKING,
    CRASHED,
    EACH,
    FLYING,
    GOING,
    IN_VAIN,
    LOST,
    NO_INSTANCE,
    OK,
    PAUSING,
    RECEIVING,
    REFUSED,
    STOPPED,
    STUBBORN,
    TIMED_OUT,
    TRAVELLED,
    UNDECIDED,
)
from simulator.systems.architecture.kernel.network import way
from simulator.systems.architecture.kernel.redelivery import redeliver

LONGEST_PAUSE = 1_000_000_000
"""Between two attempts of what is tried until it succeeds."""


@plain
def call(s: Any, c: Any, r: int) -> None:
    """Task r is at a call: it makes it, unless it is skipped at random or the deadline has expired."""
    task, op = s.tasks[r], s.ops[s.tasks[r].pc]
    if op.share < 1.0 and uniform(op.key, draw_of(op.salt, task.draw, op.place, task.turn, 0)) >= op.share:
        return next_turn(s, c, r)
    if c.now >= task.deadline and not op.persistent:
        return do_without(s, c, r, TIMED_OUT)
    task.tries = 0
    return attempt(s, c, r)


@plain
def attempt(s: Any, c: Any, r: int) -> None:
    """Task r makes an attempt of the call that it is at."""
    a = take_row(s, c)
    task, one = s.tasks[r], s.tasks[a]
    op = s.ops[task.pc]
    link = s.links[op.link]
    one.request, one.ask, one.key, one.source = task.request, task.ask, task.key, task.source
    one.parent, one.parent_id, one.frame, one.frame_id, one.caller = r, task.id, a, one.id, task.node
    one.link, one.part, one.endpoint, one.attempt = op.link, link.target, op.endpoint, task.tries
    one.draw = draw_of(op.salt, task.draw, op.place, task.turn, task.tries)
    one.deadline, one.promised = (NEVER, NEVER) if op.persistent else (task.deadline, task.promised)
    if c.fresh and link.timeout >= 0:
        one.deadline = c.now + link.timeout
    one.out, one.out_cause, one.back, one.back_cause = number(c), c.event, -1, -1
    begin_life(c, one)
    limit = one.deadline if link.timeout < 0 else min(one.deadline, c.now + link.timeout)
    link.calls += 1
    link.retries += task.tries > 0
    task.tries += 1
    task.awaits, task.awaited, task.since, task.stage, task.timer = one.id, a, c.now, ASKING, -1
    if limit < NEVER:
        wake(s, c, r, limit, ASKING)
    one.node = choose(s, c, a)
    if one.node < 0:
        one.outcome = NO_INSTANCE
        return carry_on(s, c, a, RECEIVING)
    one.counted = 1
    s.in_flight[op.link, one.node] += 1
    delay = way(s, c, a, task.node, one.node, 0)
    if delay == 0:
        return carry_on(s, c, a, ARRIVING)
    if delay < 0:
        one.stage, one.arrived = LOST, delay
        return None
    one.stage = FLYING
    later(s, c, c.now + delay, ARRIVED, a)
    return None


@inline
def begin_life(c: Any, task: Any) -> None:
    """Nothing has become of a call yet."""
    task.sent, task.arrived, task.began, task.left, task.done = c.now, -1, -1, -1, -1
    task.outcome, task.pc, task.turn, task.tries, task.awaits, task.timer = UNDECIDED, -1, 0, 0, -1, -1
    task.open, task.thread, task.counted, task.flies, task.ahead, task.wrote, task.saw, task.environment = 0, 0, 0, 0, 0, -1, -1, -1
    task.expires, task.overdue, task.errors, task.stream, task.dead, task.blamed, task.origin = -1, -1, 0, 0, 0, -1, -1


@plain
def choose(s: Any, c: Any, a: int) -> int:
    """The instance that attempt a goes to; -1 where there is none."""
    one = s.tasks[a]
    part = s.parts[one.part]
    leads = s.endpoints[one.endpoint].leads
    if leads == EACH:
        return int(part.first + (one.request + s.ops[s.tasks[one.parent].pc].branch) % part.count)
    if leads:
        return int(part.leader)
    return int(pinned(s, c, a) if s.links[one.link].pins else chosen(s, a))


@inline
def forget(s: Any, a: int) -> None:
    """Attempt a is no longer in flight for its caller."""
    one = s.tasks[a]
    if one.counted:
        one.counted = 0
        s.in_flight[one.link, one.node] -= 1


@plain
def receive(s: Any, c: Any, a: int) -> None:
    """The answer of attempt a reaches its caller, who may have given up."""
    one = s.tasks[a]
    r, link = one.parent, s.links[one.link]
    task = s.tasks[r]
    one.done = c.now
    forget(s, a)
    if link.learns and one.node >= 0:
        s.observe(one.node, one.link, c.now - one.sent, one.outcome)
    write_down(s, c, a)
    if task.id == one.parent_id and task.awaits == one.id:
        c.event = one.back
        task.event, task.awaits, task.timer = c.event, -1, -1
        count_response(s, a)
        if one.outcome == OK:
            if link.full > 0.0:
                link.tokens = min(link.full, link.tokens + link.ratio)
            add_path(s, r, a)
            spend(s, r, one.part, TRAVELLED, (c.now - one.sent) - (one.left - one.arrived))
            task.saw = one.saw if one.saw >= 0 else task.saw
            task.wrote = one.wrote if one.wrote >= 0 else task.wrote
            next_turn(s, c, r)
        else:
            spend(s, r, one.part, IN_VAIN, c.now - one.sent)
            try_again(s, c, r, one.outcome)
    free_row(s, c, a)


@plain
def give_up(s: Any, c: Any, r: int) -> None:
    """Task r waits for an answer no longer."""
    task = s.tasks[r]
    spend(s, r, s.tasks[task.awaited].part, IN_VAIN, c.now - task.since)
    count_timeout(s, r)
    abandon(s, c, r)
    try_again(s, c, r, TIMED_OUT)


@plain
def interrupt(s: Any, c: Any, r: int) -> None:
    """The instance of task r is halted: it will make its call anew."""
    abandon(s, c, r)
    s.tasks[r].stage = STOPPED


@plain
def abandon(s: Any, c: Any, r: int) -> None:
    """Task r waits neither for a time nor for its attempt, if it has one under way."""
    task = s.tasks[r]
    if task.awaits >= 0:
        forget(s, task.awaited)
        if s.tasks[task.awaited].stage == LOST:
            bury(s, c, task.awaited)
    task.awaits = task.timer = -1


@plain
def try_again(s: Any, c: Any, r: int, outcome: int) -> None:
    """An attempt has failed: there is another one after a pause, or the call has failed."""
    task, op = s.tasks[r], s.ops[s.tasks[r].pc]
    link = s.links[op.link]
    if op.detour >= 0 and outcome in (REFUSED, CRASHED, NO_INSTANCE):
        task.pc, task.turn = op.detour, 0
        return carry_on(s, c, r, GOING)
    if op.persistent == AS_EVENT:
        return redeliver(s, c, r, outcome)
    if link.full > 0.0:
        link.tokens = max(0.0, link.tokens - 1.0)
    allowed = task.tries < link.tries and c.now < task.deadline and (link.full == 0.0 or link.tokens > link.full / 2.0)
    if (op.persistent == STUBBORN or (allowed and op.persistent == 0)) and not is_orphan(s, r):
        longest = float(link.backoff)
        for _retry in range(min(task.tries - 1, 30)):
            longest *= link.multiplier
        drawn = uniform(link.backoff_key, draw_of(op.salt, task.draw, op.place, task.turn, task.tries))
        pause = laws.whole(min(longest, float(max(link.most, LONGEST_PAUSE) if op.persistent else link.most))
                           * (0.8 + 0.4 * drawn if link.grpc_jitter else drawn))
        task.since = c.now
        return wake(s, c, r, c.now + pause if op.persistent else min(c.now + pause, task.deadline), PAUSING)
    return do_without(s, c, r, outcome)


@plain
def do_without(s: Any, c: Any, r: int, outcome: int) -> None:
    """The call has failed for good: task r goes on where its program provides for that, as a saga does, or fails too."""
    task, op = s.tasks[r], s.ops[s.tasks[r].pc]
    if op.otherwise == task.pc + 1:  # an optional call: its other repetitions are still made
        return next_turn(s, c, r)
    if not is_orphan(s, r) and s.tasks[task.frame].origin < 0:
        s.tasks[task.frame].origin = task.blamed
    if op.otherwise >= 0:
        task.pc, task.turn = op.otherwise, 0
        return carry_on(s, c, r, GOING)
    return fail(s, c, r, outcome)


@plain
def retry(s: Any, c: Any, r: int) -> None:
    """The pause before another attempt is over."""
    task, op = s.tasks[r], s.ops[s.tasks[r].pc]
    spend(s, r, s.links[op.link].target, IN_VAIN, c.now - task.since)
    count_backoff(s, r)
    task.timer = -1
    if c.now >= task.deadline and not op.persistent:
        return do_without(s, c, r, TIMED_OUT)
    return attempt(s, c, r)


@plain
def next_turn(s: Any, c: Any, r: int) -> None:
    """The call is over: it is made once more, or the task goes on with what follows."""
    task = s.tasks[r]
    task.turn, task.blamed = task.turn + 1, -1
    if task.turn >= s.ops[task.pc].times:
        task.turn = 0
        task.pc += 1
    carry_on(s, c, r, GOING)
