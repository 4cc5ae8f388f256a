"""A module's clocks, and the timer that ends its waits.

Programs derive seeds and ids from the time, and real processes never read the same nanosecond. So a node's readings of the wall clock
equal its index modulo TICK_NS, and the nodes start in different milliseconds before their init.
"""

from random import Random

from simulator.engine.clock import MAX_NS, MS, S
from simulator.maelstrom.entries import MIN_TIMER_NS
from simulator.maelstrom.outputs import Timer
from simulator.programs.wasi.mailbox import NEVER, TICK_NS, Mailbox

EPOCH_NS = 1_893_456_000 * S
"""The wall clock at the start of a run: 2030-01-01 00:00 UTC, which is after the custom epoch of a program's Snowflake IDs."""
UPTIME_NS = S
"""The monotonic clock at the start of a run. Go takes 0 for a broken clock."""
MAX_LEAD_NS = 5 * MS
"""How far readings can advance the clock beyond the simulation's, before the module has to wait for that."""
SLACK_NS = 50_000
"""Go computes the same deadline a little differently for each wait. Within this, the timer is left as it is."""
TIMER = "sleep"


class Clock:
    """The clocks of one instance. Clock faults move the wall clock, but not the monotonic one."""

    def __init__(self, index: int) -> None:
        self._index, self._simulated_ns, self._timer_ns = index, 0, NEVER

    def start(self, box: Mailbox, now_ns: int, clock_ns: int, random: Random, is_restart: bool) -> None:
        """Set the clocks for the code that runs before init. A restart is not backdated, since its predecessor may have run then."""
        box.now_ns = UPTIME_NS + now_ns + random.randrange(MS // 4)
        self.advance(box, now_ns, clock_ns - (0 if is_restart else (self._index + 1) * MS), False)

    def advance(self, box: Mailbox, now_ns: int, clock_ns: int, timer_fired: bool) -> None:
        """Set the clocks for an input."""
        self._simulated_ns = UPTIME_NS + now_ns
        reading_ns = max(box.now_ns, self._simulated_ns)
        if timer_fired:
            self._timer_ns = NEVER
            if reading_ns < box.deadline_ns <= self._simulated_ns + SLACK_NS:
                reading_ns = box.deadline_ns
        offset_ns = EPOCH_NS + clock_ns - self._simulated_ns
        box.now_ns = reading_ns + (self._index - reading_ns - offset_ns) % TICK_NS
        box.wall_offset_ns, box.horizon_ns = offset_ns, self._simulated_ns + MAX_LEAD_NS

    def is_ahead(self, box: Mailbox) -> bool:
        """Whether the simulation has yet to reach the deadline in `box`."""
        return bool(box.deadline_ns > self._simulated_ns + SLACK_NS)

    def timer(self, deadline_ns: int) -> Timer | None:
        """The change of the timer that a wait until `deadline_ns` needs."""
        if abs(deadline_ns - self._timer_ns) <= SLACK_NS:
            return None
        self._timer_ns = deadline_ns
        return Timer(TIMER, None if deadline_ns == NEVER else min(max(MIN_TIMER_NS, deadline_ns - self._simulated_ns), MAX_NS))
