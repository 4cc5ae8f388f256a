"""Selects the sample that a call uses for its empirical times and call counts (../empirical.py)."""

from simulator.engine.chance import below
from simulator.parts.jit.inner import inline, plain
from simulator.systems.architecture.kernel.layout import View
from simulator.systems.architecture.kernel.records import Op, Task


@plain
def deal_sample(s: View, type_id: int) -> int:
    """The sample of a new request, or -1. Each is used once, in random order, before any is repeated (a Fisher-Yates shuffle)."""
    request_type = s.request_types[type_id]
    if request_type.deck_size == 0:
        return -1
    dealt = request_type.dealt % request_type.deck_size
    at = request_type.deck + dealt
    chosen = at + below(request_type.deck_key, request_type.dealt, request_type.deck_size - dealt)
    sample = int(s.decks[chosen])
    s.decks[chosen] = s.decks[at]
    s.decks[at] = sample
    request_type.dealt += 1
    return sample


@inline
def sample_row(task: Task, op: Op) -> int:
    """The index of `samples` for the task's sample and its current operation, which must have samples."""
    return op.samples + task.sample % op.sample_count


@inline
def calls_in_sample(s: View, task: Task, op: Op) -> int:
    """How often the task's sample makes the current CALL; 1 if that has no counts."""
    if op.samples < 0:
        return 1
    at = sample_row(task, op)
    return int(s.samples[at + 1] - s.samples[at])


@inline
def callee_sample(s: View, task: Task, op: Op, draw: int) -> int:
    """The sample for every attempt of the current CALL. A caller without samples, such as a load balancer, passes on its own.

    A call that names none of the callee's samples gets a random one.
    """
    sample, available = -1, s.endpoints[op.endpoint].sample_count
    if op.samples >= 0:
        sample = int(s.samples[sample_row(task, op)]) + task.repetition % calls_in_sample(s, task, op)
    elif s.endpoints[task.endpoint].sample_count == 0:
        sample = task.sample
    if available > 0 and (sample < 0 or sample >= available):
        return int(below(op.salt, draw, available))
    return sample
