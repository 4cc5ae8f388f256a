"""The timestamp oracle: strictly increasing timestamps order snapshots and commits.

D. Peng, F. Dabek, Large-scale Incremental Processing Using Distributed Transactions and Notifications, OSDI 2010, section 2.3.
"""

from simulator.engine.actor import Node
from simulator.systems.replicated_store.transactions.messages import AskTime, Time

RESERVED = 1000
"""The number of timestamps reserved by each disk write."""


class Oracle(Node):
    """Issues timestamps. latest: the last one issued. reserved: the end of the reserved range, where it continues after a crash."""

    role = "oracle"
    durable = ("reserved",)

    def begin(self) -> None:
        """Start with no timestamps issued."""
        self.latest, self.reserved = 0, 0

    def on_restart(self) -> None:
        """Skip the reserved range, since any timestamp in it may have been issued."""
        self.latest = self.reserved

    def on_ask_time(self, m: AskTime, src: str) -> None:
        """Issue the next timestamp."""
        self.latest += 1
        if self.latest > self.reserved:
            self.reserved = self.latest + RESERVED
            self.persist("reserved")
        self.send(src, Time(m.number, self.latest))
