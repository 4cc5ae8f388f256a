"""A session's message queue and its drop policies."""

from collections import deque
from collections.abc import Iterator
from dataclasses import dataclass, field
from typing import NamedTuple

from simulator.systems.edge.payloads import Message


class Copy(NamedTuple):
    """A queue entry. packet: its packet ID; IDs increase and are never reused in a run. qos: the QoS on this hop."""

    packet: int
    qos: int
    message: Message


@dataclass(slots=True)
class Spool:
    """One FIFO queue per priority, so the oldest non-urgent message is found in constant time. qos_0: the number of QoS 0 entries."""

    usual: deque[Copy] = field(default_factory=deque)
    urgent: deque[Copy] = field(default_factory=deque)
    count: int = 0
    qos_0: int = 0

    def __iter__(self) -> Iterator[Copy]:
        yield from self.usual
        yield from self.urgent

    def put(self, copy: Copy) -> None:
        """Append an entry."""
        self.count += 1
        self.qos_0 += not copy.qos
        (self.urgent if copy.message.urgent else self.usual).append(copy)

    def oldest(self) -> Copy:
        """Remove and return the oldest entry."""
        usual, urgent = self.usual, self.urgent
        return self._taken((usual if not urgent or (usual and usual[0].packet < urgent[0].packet) else urgent).popleft())

    def newest(self) -> Copy:
        """Remove and return the newest entry."""
        usual, urgent = self.usual, self.urgent
        return self._taken((usual if not urgent or (usual and usual[-1].packet > urgent[-1].packet) else urgent).pop())

    def next(self, newest_first: bool) -> Copy:
        """Remove and return the entry to send next. Urgent entries keep their order, so a device's latest status arrives last."""
        if not newest_first:
            return self.oldest()
        return self._taken(self.urgent.popleft() if self.urgent else self.usual.pop())

    def next_qos_0(self, newest_first: bool) -> Copy:
        """Like `next`, among the QoS 0 entries. There must be at least one."""
        lines = (self.urgent, reversed(self.usual) if newest_first else self.usual)
        firsts = [copy for line in lines if (copy := next((copy for copy in line if not copy.qos), None))]
        copy = firsts[0] if newest_first else min(firsts)
        line = self.urgent if copy.message.urgent else self.usual
        if line[-1] is copy:
            line.pop()
        else:
            line.remove(copy)
        return self._taken(copy)

    def victim(self, drop: str) -> Copy:
        """Remove and return the entry that the policy drops from a full queue."""
        if drop == "lowest_priority" and self.usual:
            return self._taken(self.usual.popleft())
        if drop == "qos_0_then_newest" and self.qos_0:
            return self.next_qos_0(False)
        return self.newest() if drop in ("newest", "qos_0_then_newest") else self.oldest()

    def _taken(self, copy: Copy) -> Copy:
        self.count -= 1
        self.qos_0 -= not copy.qos
        return copy
