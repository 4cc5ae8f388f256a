"""Resumes every suspended exchange before an action or a shutdown (see elision.py)."""

from typing import cast

from simulator.engine.actor import Node
from simulator.engine.cluster import Cluster
from simulator.systems.replicated_log.broker.fetch_sessions import set_exact_timer
from simulator.systems.replicated_log.broker.state import BrokerState
from simulator.systems.replicated_log.config import Config
from simulator.systems.replicated_log.elision import ElidingNode

SKIPPED_TIMERS = ("election", "expire", "heartbeat", "patience", "resign", "sessions", "waited")
"""Timers that are not set while their exchange is suspended."""


def resume_all(cluster: Cluster[Config]) -> None:
    """Resume all exchanges. Fetches come first, in arrival order, so that timers due at the same instant keep that order."""
    nodes = cast("list[ElidingNode]", cluster.ordered)
    running = [node for node in nodes if node.engine_state in ("up", "paused")]
    fetches = [(node, session) for node in running if isinstance(node, BrokerState) for session in node.sessions.values()]
    for broker, session in sorted(fetches, key=lambda pair: pair[1].event):
        set_exact_timer(broker, session)
    for node in running:
        node.resume_exchanges()
    for node in running:
        if node.engine_state == "up" and node.role != "producer":
            _reorder_timers(node)


def _reorder_timers(node: Node) -> None:
    """Set the timers again in a fixed order. After a pause they fire in that order, which must not depend on elision."""
    now_ns = node.clock()
    for timer, key in sorted([(timer, key) for key, timer in node.timers.items() if key[0] in SKIPPED_TIMERS and timer.due_ns > now_ns]):
        node.set_timer(key[0], timer.due_ns - now_ns, key[1])
