"""The two indexes at which a call reads its random streams.

`Task.request_draw` decides what is asked for: which calls are made, their work, and whether a cache has the key. It depends only on the
request and on the path of calls and repetitions that leads to the call, so a retry asks for the same again.
`Task.draw` decides what happens to one attempt: its route, instance, delays, losses and errors. It also depends on the attempts.

So the lanes of a comparison get the same work and the same errors (common random numbers).
No two paths share an index, except that a call which bypasses a cache has that of the call to the cache.
"""

import numpy as np

from simulator.engine.chance import bits, uniform
from simulator.parts.jit.inner import inline
from simulator.systems.architecture.kernel.layout import View
from simulator.systems.architecture.kernel.records import Op, Task

DRAW_SHIFT = np.uint64(21)
"""An index has 43 bits, which leaves room for the 64 numbers that a distribution may draw for it."""


@inline
def derive_draw(salt: int, draw: int, repetition: int) -> int:
    """An index that is independent of `draw`, and of the index for any other salt or repetition."""
    return int(np.int64(bits(bits(salt, draw), repetition) >> DRAW_SHIFT))


@inline
def call_draw(salt: int, draw: int, position: int, repetition: int, attempt: int) -> int:
    """The index of an attempt. An endpoint's very first call keeps its caller's, so a chain draws as the load balancer system does."""
    if position == 0 and repetition == 0 and attempt == 0:
        return draw
    return derive_draw(salt, draw, (attempt << 16) + repetition)


@inline
def callee_request_draw(task: Task, op: Op) -> int:
    """The `request_draw` of every attempt of the task's current operation."""
    return call_draw(op.salt, task.request_draw, op.position, task.repetition, 0)


@inline
def health_draw(s: View, call: Task, purpose: int) -> float:
    """A uniform number for a call over a link. purpose: 0 for an injected error, 1 and 2 for slow start."""
    return uniform(s.links[call.link].health_key, 3 * call.draw + purpose)
