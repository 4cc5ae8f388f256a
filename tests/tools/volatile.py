"""Finds volatile state that wrongly survives a crash.

The engine clears a node's fields on restart, but not the slots that its class adds: `begin` or `on_restart` has to reset those.
"""

from simulator.engine.action import Action
from simulator.engine.actor import Node


class Stale(dict):
    """Stands in for a value from before the crash. It is a dict so that `clear()` counts as a reset."""


def own_slots(role: type[Node]) -> set[str]:
    """The slots that `role` and its base classes add to the engine's."""
    return {name for base in role.__mro__ if base is not Node for name in vars(base).get("__slots__", ())}


def surviving_slots(run, node: Node, kept: set[str]) -> set[str]:
    """Crash and restart `node`, and return its slots, other than `kept`, that were not reset.

    Each is overwritten with a marker while the node is down, so the result does not depend on the node's previous state. A restart that
    computes with a marker raises, which reveals the same bug.
    """
    volatile = own_slots(type(node)) - kept
    run.apply(Action(run.now_ns, "crash", node.id))
    for name in volatile:
        setattr(node, name, Stale(stale=True))
    run.cluster.restart(node)  # not as an action: a system's `disturbed` hook would read the markers first
    run.advance(run.now_ns)
    return {name for name in volatile if isinstance(value := getattr(node, name), Stale) and value}
