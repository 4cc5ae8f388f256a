"""Resumes every suspended exchange before an action or a shutdown (see elision.py)."""

from simulator.engine.actor import Node
from simulator.engine.cluster import Cluster
from simulator.systems.replicated_log.broker.serving import watch

SKIPPED_TIMERS = ("election", "expire", "heartbeat", "patience", "resign", "sessions", "waited")
"""Timers that are not set while their exchange is suspended."""


def disturb(cluster: Cluster) -> None:
    """Resume all exchanges. Fetches come first, in arrival order, so that timers due at the same instant keep that order."""
    running = [node for node in cluster.ordered if node.state in ("up", "paused")]
    fetches = [(node, session) for node in running if node.role == "broker" for session in node.sessions.values()]
    for broker, session in sorted(fetches, key=lambda pair: pair[1].event):
        watch(broker, session)
    for node in running:
        node.stir()
    for node in running:
        if node.state == "up" and node.role != "producer":
            _set_again(node)


def _set_again(node: Node) -> None:
    """Set the timers again in a fixed order. After a pause they fire in that order, which must not depend on elision."""
    now_ns = node.clock()
    for timer, key in sorted([(timer, key) for key, timer in node.timers.items() if key[0] in SKIPPED_TIMERS and timer.due_ns > now_ns]):
        node.set_timer(key[0], timer.due_ns - now_ns, key[1])
