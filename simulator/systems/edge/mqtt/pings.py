"""The keep-alive of one healthy connection, computed instead of sent. elision.py decides when."""

from dataclasses import dataclass, field
from typing import Protocol

GRACE = 1.5
"""The broker disconnects a client after this many keep-alive intervals without a packet."""
PERIODIC_AFTER = 3
"""After this many pings without other traffic, the timers of both sides are periodic with the keep-alive interval."""


class Side(Protocol):
    """The times at which one side of a connection last sent and received a packet."""

    sent_ns: int
    received_ns: int


@dataclass(slots=True, eq=False)
class Pings:
    """Replaces the timers of `client.keep_alive` and `broker.check_keep_alive`, and the packets between them.

    request_ns, response_ns: the delays of PINGREQ and PINGRESP. client_due_ns, broker_due_ns: when each side's timer fires next.
    skews_ns: the clock skews of client and broker at suspension. last_ns: when the last PINGREQ was sent.
    grace_ns: the broker's timeout. quiet_until_ns: `advance` has nothing to do before this time.
    """

    client: Side
    broker: Side
    interval_ns: int
    request_ns: int
    response_ns: int
    client_due_ns: int
    broker_due_ns: int
    skews_ns: tuple[int, int]
    last_ns: int | None = None
    quiet_until_ns: int = 0
    grace_ns: int = field(init=False)

    def __post_init__(self) -> None:
        self.grace_ns = round(GRACE * self.interval_ns)

    def advance(self, now_ns: int) -> None:
        """Advance the timestamps of both sides to `now_ns`. Call this before a real packet changes them."""
        if now_ns < self.quiet_until_ns:
            return
        client, broker, interval_ns = self.client, self.broker, self.interval_ns
        pings = 0
        while True:  # hot path: avoids calls of min and max
            due_ns = self.client_due_ns if self.client_due_ns <= self.broker_due_ns else self.broker_due_ns
            at_ns = due_ns if due_ns < now_ns else now_ns
            if self.last_ns is not None:
                arrives_ns = self.last_ns + self.request_ns
                if broker.received_ns < arrives_ns <= at_ns:
                    broker.received_ns = arrives_ns
                if client.received_ns < arrives_ns + self.response_ns <= at_ns:
                    client.received_ns = arrives_ns + self.response_ns
            if due_ns > now_ns:
                in_flight = self.last_ns is not None and self.last_ns + self.request_ns + self.response_ns > now_ns
                self.quiet_until_ns = 0 if in_flight else due_ns
                return
            if at_ns < self.client_due_ns:
                deadline_ns = broker.received_ns + self.grace_ns
                self.broker_due_ns = deadline_ns if deadline_ns > at_ns else at_ns + interval_ns
                continue
            self.client_due_ns = (client.sent_ns if client.sent_ns < client.received_ns else client.received_ns) + interval_ns
            if self.client_due_ns <= at_ns:
                pings += 1
                if pings == PERIODIC_AFTER:
                    at_ns += self._skip((now_ns - at_ns) // interval_ns * interval_ns)
                self.last_ns = client.sent_ns = at_ns
                self.client_due_ns = at_ns + interval_ns

    def _skip(self, skipped_ns: int) -> int:
        self.broker_due_ns += skipped_ns
        self.client.received_ns += skipped_ns
        self.broker.received_ns += skipped_ns
        return skipped_ns
