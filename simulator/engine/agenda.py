"""What lies in the heap beside messages: the starts of nodes, and what the engine itself does later."""

from heapq import heappush

from simulator.engine.actor import snake

BIRTH = ("", None)
"""The key of the timer that starts a node."""


class Interrupted(Exception):
    """Cluster.run has stopped between two events because `interrupt` was called. It can be called again to continue."""


def interrupt(cluster) -> None:
    """Have `cluster.run` raise Interrupted before the next event."""
    heappush(cluster.heap, (cluster.now_ns, -1, LATER, None, None))


def starting(world) -> list[str]:
    """The nodes that have yet to start, or to start again: their fields are as `begin` and the disk left them."""
    return [node.id for node in world.ordered if BIRTH in node.timers]


class Kinds(dict):
    """Message class -> (its number, the handler of one role). timers: the same by the name of a timer, once it was set."""

    __slots__ = ("timers",)

    def __init__(self, handlers: dict):
        super().__init__(handlers)
        self.timers: dict[str, tuple] = {}

    def __missing__(self, message):
        raise AssertionError(f"no node of this class has a handler on_{snake(message.__name__)}")


class Later:
    """Something that the engine itself does at a time."""

    __slots__ = ("run",)
    hindered = True

    def __init__(self, run):
        self.run = run


LATER = Later(None)
"""Marks an entry of the heap whose handler the engine calls without a node or a message."""
