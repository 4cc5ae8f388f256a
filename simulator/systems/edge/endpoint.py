"""The base class of devices, sites, the region and the cloud: sessions, and a handler for each MQTT packet."""

from typing import cast

from simulator.engine.cluster import Cluster
from simulator.systems.edge import messages as packets
from simulator.systems.edge.config import Config
from simulator.systems.edge.messages import Reset
from simulator.systems.edge.mqtt import broker, client, delivery
from simulator.systems.edge.mqtt.session import Session, transmit
from simulator.systems.edge.mqtt.state import EndpointState
from simulator.systems.edge.outcomes import CRASH

REGION, CLOUD = "region-0", "cloud-0"


class MqttEndpoint(EndpointState):
    """A node that is an MQTT client, a broker, or both."""

    def recover(self) -> None:
        """Recover at every start: all connections are gone, and sessions and retained messages survive only on an intact disk."""
        intact, self.starts = self.starts > 0, self.starts + 1
        self.persist("starts")
        self.queued = sum(session.spool.count for session in self.sessions.values())
        self.broker.backlog.clear()
        self.observer.outcomes.written_off.pop(self.id, None)
        if not (intact and self.options.mqtt.persistence):
            self.broker.retained.clear()
        for session in list(self.sessions.values()):
            session.connection, session.open = 0, False
            session.will, session.subscribed = None, False
            if not (intact and self.is_persistent(session)):
                broker.end(self, session, CRASH)
            elif not session.is_client:
                broker.schedule_expiry(self, session)
            elif not self.options.mqtt.kept_sessions:
                delivery.abandon(self, session)

    def receive(self, m: packets.Sequenced, src: str) -> Session | None:
        """Return the session if `m` is the next packet on its connection, or None if `m` must be ignored."""
        session, number = self.sessions.get(m.client), m.number
        if session is None or session.connection != m.connection:
            self.send(src, Reset(m.client, m.connection))
            return None
        if not session.open or number <= session.last_received:
            return None
        if number > session.last_received + 1 and not session.policy.resend_ns:
            (client if session.is_client else broker).abort(self, session)
            return None
        if session.pings is not None:
            session.pings.advance(self.cluster.now_ns)
        session.last_received, session.received_ns, session.pinged = number, self.cluster.now_ns, False
        return session

    def _current_session(self, m: packets.Connack | packets.Disconnect | Reset) -> Session | None:
        session = self.sessions.get(m.client)
        return session if session is not None and session.connection == m.connection else None

    # Messages

    def on_publish(self, m: packets.Publish, src: str) -> None:
        """Receive an application message."""
        if self.observer.outcomes.packets:
            self.observer.outcomes.packet_ended(self.cluster.event)
        if session := self.receive(m, src):
            delivery.on_publish(self, session, m)

    def on_puback(self, m: packets.Puback | packets.Pubcomp, src: str) -> None:
        """Complete a QoS 1 or QoS 2 exchange."""
        if session := self.receive(m, src):
            delivery.on_final_ack(self, session, m.packet)

    on_pubcomp = on_puback

    def on_pubrec(self, m: packets.Pubrec, src: str) -> None:
        """Complete the first half of a QoS 2 exchange."""
        if session := self.receive(m, src):
            delivery.on_pubrec(self, session, m.packet)

    def on_pubrel(self, m: packets.Pubrel, src: str) -> None:
        """Start the second half of a QoS 2 exchange."""
        if session := self.receive(m, src):
            delivery.on_pubrel(self, session, m.packet)

    def on_resend_timeout(self, about: tuple[str, int]) -> None:
        """Retransmit a packet that is still unacknowledged."""
        session = self.sessions.get(about[0])
        if session is not None and session.open and about[1] in session.in_flight:
            delivery.retransmit(self, session, about[1])

    def on_reset(self, m: Reset, src: str) -> None:
        """Close a connection that the peer has reset."""
        if session := self._current_session(m):
            (client if session.is_client else broker).abort(self, session, send_reset=False)

    # Client

    def on_connect_timeout(self, name: str) -> None:
        """Start a connection attempt."""
        client.connect(self, self.sessions[name])

    def on_connack_timeout(self, name: str) -> None:
        """Abandon a connection attempt that has timed out."""
        client.abandon_attempt(self, self.sessions[name])

    def on_connack(self, m: packets.Connack, src: str) -> None:
        """Open the connection, or reset it if the attempt has been abandoned."""
        session = self._current_session(m)
        if session is None:
            self.send(src, Reset(m.client, m.connection))
        elif not session.open:
            client.on_connack(self, session, m)

    def on_suback(self, m: packets.Suback, src: str) -> None:
        """Mark the subscriptions as acknowledged."""
        if session := self.receive(m, src):
            session.subscribed = True
            self.cancel_timer("subscribe", m.client)

    def on_subscribe_timeout(self, name: str) -> None:
        """Resend an unacknowledged SUBSCRIBE."""
        client.subscribe(self, self.sessions[name])

    def on_keep_alive_timeout(self, name: str) -> None:
        """Send a ping if one is due."""
        client.keep_alive(self, self.sessions[name])

    def on_pingresp(self, m: packets.Pingresp, src: str) -> None:
        """Record the activity on the connection."""
        self.receive(m, src)

    # Broker

    def on_connect(self, m: packets.Connect, src: str) -> None:
        """Queue a connection request."""
        broker.on_connect(self, m, src)

    def on_accept_timeout(self) -> None:
        """Accept the next queued connection request."""
        broker.accept_next(self)

    def on_subscribe(self, m: packets.Subscribe, src: str) -> None:
        """Add a client's subscriptions."""
        if session := self.receive(m, src):
            broker.on_subscribe(self, session, m)

    def on_pingreq(self, m: packets.Pingreq, src: str) -> None:
        """Respond to a ping immediately."""
        if session := self.receive(m, src):
            transmit(self, session, packets.Pingresp)

    def on_disconnect(self, m: packets.Disconnect, src: str) -> None:
        """Close the connection and discard the client's will."""
        if session := self._current_session(m):
            session.will = None
            broker.close(self, session)

    def on_silence_timeout(self, name: str) -> None:
        """Check whether a client's keep-alive has expired."""
        broker.check_keep_alive(self, self.sessions[name])

    def on_will_timeout(self, name: str) -> None:
        """Publish the will of a client that has not reconnected within the will delay."""
        broker.publish_will(self, self.sessions[name])

    def on_expiry_timeout(self, name: str) -> None:
        """End a session that has expired."""
        broker.end(self, self.sessions[name])

    def do_reset(self) -> dict[str, int]:
        """Action: reset all client connections."""
        return {"count": broker.close_all(self)}


def endpoints(cluster: Cluster[Config]) -> list[MqttEndpoint]:
    """All nodes of a run: every role is an MQTT endpoint."""
    return cast("list[MqttEndpoint]", cluster.ordered)
