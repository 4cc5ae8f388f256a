"""Accounts for losses that no handler sees: the memory of crashed nodes, and packets lost on links.

They are computed on demand. The result depends only on the state of the run, not on when or how often it is computed.
"""

from simulator.engine.agenda import BIRTH
from simulator.engine.cluster import Cluster
from simulator.engine.rows import IN_FLIGHT, ROW, SIZE, WAITING
from simulator.systems.edge.endpoint import Station
from simulator.systems.edge.messages import Publish
from simulator.systems.edge.observer import books_of
from simulator.systems.edge.outcomes import CRASH, Outcomes
from simulator.systems.edge.payloads import Reading
from simulator.systems.edge.site import Site


def outcomes_of(world: Cluster) -> Outcomes:
    """The outcomes of all readings so far."""
    outcomes = books_of(world).outcomes
    if outcomes.resolved == (world.events, world.next_event):
        return outcomes
    outcomes.resolved = world.events, world.next_event
    for node in world.ordered:
        if node.hindered and has_crashed(node) and outcomes.written_off.get(node.id) != (node.state == "removed"):
            outcomes.written_off[node.id] = node.state == "removed"
            _write_off(node)
    _forget_lost_packets(world, outcomes)
    for leg in (outcomes.to_region, outcomes.to_cloud):
        if leg.unheld:
            _find_new_packets(world, outcomes)
            leg.resolve({m.message.payload.serial for node in world.ordered for *_rest, m in node.disk.outbox
                         if _carries_reading(m) and outcomes.legs[node.role] is leg})
    return outcomes


def has_crashed(node: Station) -> bool:
    """Whether the node is down or removed, or has restarted and not yet recovered."""
    return node.state in ("down", "removed") or BIRTH in node.timers


def _write_off(node: Station) -> None:
    for session in node.sessions.values():
        if node.state == "removed" or not node.keeps(session):
            for copy in (*session.spool, *session.flying.values()):
                node.books.released(node.role, copy, CRASH)
    if isinstance(node, Site):
        node.books.window_lost(node.window.values())


def _forget_lost_packets(world: Cluster, outcomes: Outcomes) -> None:
    """Stop tracking the packets that the network has lost. Delivered packets are reported by their receiver."""
    undeliverable = world.counts.lost + world.counts.cut + world.counts.down + world.counts.dropped
    if undeliverable != outcomes.undeliverable:
        outcomes.undeliverable = undeliverable
        for event in [event for event in outcomes.packets if world.fate(event) not in (IN_FLIGHT, WAITING)]:
            outcomes.packet_ended(event)


def _find_new_packets(world: Cluster, outcomes: Outcomes) -> None:
    """Start tracking new packets that carry readings. The engine discards only final rows, so every row needed here is available."""
    first, outcomes.scanned = max(outcomes.scanned, world.base), world.next_event
    for event, m in enumerate(world.bodies[first - world.base:], first):
        if _carries_reading(m) and world.fate(event) in (IN_FLIGHT, WAITING):
            sender = world.ordered[ROW.unpack_from(world.rows, (event - world.base) * SIZE)[3]]
            leg, serial = outcomes.packets[event] = outcomes.legs[sender.role], m.message.payload.serial
            leg.in_transit[serial] += 1


def _carries_reading(m: object) -> bool:
    return isinstance(m, Publish) and isinstance(m.message.payload, Reading)
