"""Accounts for losses that no handler sees: the memory of crashed nodes, and packets lost on links.

They are computed on demand. The result depends only on the state of the run, not on when or how often it is computed.
"""

from simulator.engine.agenda import BIRTH
from simulator.engine.cluster import Cluster
from simulator.engine.rows import IN_FLIGHT, ROW, SIZE, WAITING
from simulator.systems.edge.config import Config
from simulator.systems.edge.endpoint import MqttEndpoint, endpoints
from simulator.systems.edge.messages import Publish
from simulator.systems.edge.observer import observer_of
from simulator.systems.edge.outcomes import CRASH, Outcomes
from simulator.systems.edge.payloads import Reading
from simulator.systems.edge.site import Site


def outcomes_of(world: Cluster[Config]) -> Outcomes:
    """The outcomes of all readings so far."""
    outcomes = observer_of(world).outcomes
    if outcomes.resolved == (world.events, world.next_event):
        return outcomes
    outcomes.resolved = world.events, world.next_event
    for node in endpoints(world):
        if node.hindered and has_crashed(node) and outcomes.written_off.get(node.id) != (node.engine_state == "removed"):
            outcomes.written_off[node.id] = node.engine_state == "removed"
            _write_off(node)
    _forget_lost_packets(world, outcomes)
    for leg in (outcomes.to_region, outcomes.to_cloud):
        if leg.unheld:
            _find_new_packets(world, outcomes)
            leg.resolve(
                {
                    reading.serial
                    for node in world.ordered
                    for *_rest, m in node.disk.outbox
                    if (reading := _reading_in(m)) and outcomes.legs[node.role] is leg
                }
            )
    return outcomes


def has_crashed(node: MqttEndpoint) -> bool:
    """Whether the node is down or removed, or has restarted and not yet recovered."""
    return node.engine_state in ("down", "removed") or BIRTH in node.timers


def _write_off(node: MqttEndpoint) -> None:
    for session in node.sessions.values():
        if node.engine_state == "removed" or not node.is_persistent(session):
            for entry in (*session.spool, *session.in_flight.values()):
                node.observer.released(node.role, entry, CRASH)
    if isinstance(node, Site):
        node.observer.window_lost(node.window.values())


def _forget_lost_packets(world: Cluster[Config], outcomes: Outcomes) -> None:
    """Stop tracking the packets that the network has lost. Delivered packets are reported by their receiver."""
    undeliverable = world.counts.lost + world.counts.cut + world.counts.down + world.counts.dropped
    if undeliverable != outcomes.undeliverable:
        outcomes.undeliverable = undeliverable
        for event in [event for event in outcomes.packets if world.fate(event) not in (IN_FLIGHT, WAITING)]:
            outcomes.packet_ended(event)


def _find_new_packets(world: Cluster[Config], outcomes: Outcomes) -> None:
    """Start tracking new packets that carry readings. The engine discards only final rows, so every row needed here is available."""
    first, outcomes.scanned = max(outcomes.scanned, world.base), world.next_event
    for event, m in enumerate(world.bodies[first - world.base :], first):
        if (reading := _reading_in(m)) and world.fate(event) in (IN_FLIGHT, WAITING):
            sender = world.ordered[ROW.unpack_from(world.rows, (event - world.base) * SIZE)[3]]
            leg, serial = outcomes.packets[event] = outcomes.legs[sender.role], reading.serial
            leg.in_transit[serial] += 1


def _reading_in(m: object) -> Reading | None:
    return m.message.payload if isinstance(m, Publish) and isinstance(m.message.payload, Reading) else None
