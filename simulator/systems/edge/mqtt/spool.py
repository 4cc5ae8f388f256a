"""A session's message queue and its drop policies."""

from collections import deque
from collections.abc import Iterator
from dataclasses import dataclass, field
from typing import NamedTuple

from simulator.systems.edge.payloads import Message


class QueueEntry(NamedTuple):
    """A queue entry. packet: its packet ID; IDs increase and are never reused in a run. qos: the QoS on this hop."""

    packet: int
    qos: int
    message: Message


@dataclass(slots=True)
class Spool:
    """One FIFO queue per priority, so the oldest non-urgent message is found in constant time. qos_0: the number of QoS 0 entries."""

    normal: deque[QueueEntry] = field(default_factory=deque)
    urgent: deque[QueueEntry] = field(default_factory=deque)
    count: int = 0
    qos_0: int = 0

    def __iter__(self) -> Iterator[QueueEntry]:
        yield from self.normal
        yield from self.urgent

    def put(self, entry: QueueEntry) -> None:
        """Append an entry."""
        self.count += 1
        self.qos_0 += not entry.qos
        (self.urgent if entry.message.urgent else self.normal).append(entry)

    def oldest(self) -> QueueEntry:
        """Remove and return the oldest entry."""
        normal, urgent = self.normal, self.urgent
        return self._removed((normal if not urgent or (normal and normal[0].packet < urgent[0].packet) else urgent).popleft())

    def newest(self) -> QueueEntry:
        """Remove and return the newest entry."""
        normal, urgent = self.normal, self.urgent
        return self._removed((normal if not urgent or (normal and normal[-1].packet > urgent[-1].packet) else urgent).pop())

    def next(self, newest_first: bool) -> QueueEntry:
        """Remove and return the entry to send next. Urgent entries keep their order, so a device's latest status arrives last."""
        if not newest_first:
            return self.oldest()
        return self._removed(self.urgent.popleft() if self.urgent else self.normal.pop())

    def next_qos_0(self, newest_first: bool) -> QueueEntry:
        """Like `next`, among the QoS 0 entries. There must be at least one."""
        queues = (self.urgent, reversed(self.normal) if newest_first else self.normal)
        heads = [entry for queue in queues if (entry := next((entry for entry in queue if not entry.qos), None))]
        entry = heads[0] if newest_first else min(heads)
        queue = self.urgent if entry.message.urgent else self.normal
        if queue[-1] is entry:
            queue.pop()
        else:
            queue.remove(entry)
        return self._removed(entry)

    def evict(self, drop: str) -> QueueEntry:
        """Remove and return the entry that the policy drops from a full queue."""
        if drop == "lowest_priority" and self.normal:
            return self._removed(self.normal.popleft())
        if drop == "qos_0_then_newest" and self.qos_0:
            return self.next_qos_0(False)
        return self.newest() if drop in ("newest", "qos_0_then_newest") else self.oldest()

    def _removed(self, entry: QueueEntry) -> QueueEntry:
        self.count -= 1
        self.qos_0 -= not entry.qos
        return entry
