"""A client's cache of partition leaders. It is refreshed from the brokers in round-robin order."""

from collections.abc import Iterable

from simulator.engine.clock import MS, S
from simulator.systems.replicated_log.bootstrap import initial_leaders
from simulator.systems.replicated_log.elision import ElidingNode, delays
from simulator.systems.replicated_log.messages import InitProducerId, Leader, Metadata, MetadataResponse

BACK_OFF_NS, MAX_BACK_OFF_NS = 100 * MS, 1000 * MS
"""Kafka's retry.backoff.ms and retry.backoff.max.ms: the backoff doubles from the first up to the second."""
METADATA_MAX_AGE_NS = 300 * S
"""Kafka's metadata.max.age.ms: a producer refreshes metadata of this age even if nothing has failed."""

UNTRACED = ("delays", "leaderless", "leaders", "next_broker", "number", "refresh_attempt", "refreshed_ns")
"""Working state: kept in slots, so it is not traced."""


class Client(ElidingNode):
    """The base class of producers and consumers."""

    __slots__ = UNTRACED

    number: int
    leaders: dict[str, Leader]
    leaderless: dict[str, None]
    """The partitions of `leaders` that have no leader."""
    refreshed_ns: int
    """When it last received metadata."""
    refresh_attempt: int
    """The number of the current refresh attempt; 0 if no refresh is in progress."""
    next_broker: int

    def begin(self) -> None:
        """Start with the initial metadata, in which the preferred replicas lead."""
        self.number = int(self.id.rpartition("-")[2])
        self.leaders, self.delays = initial_leaders(self.options), delays(self.options)
        self.leaderless, self.refreshed_ns = {}, self.cluster.now_ns
        self.refresh_attempt, self.next_broker = 0, self.number

    def leaders_updated(self) -> None:
        """Continue after a metadata response."""
        raise NotImplementedError


def update_leaders(client: Client, leaders: Iterable[Leader]) -> None:
    """Update the cache, ignoring entries with a stale leader epoch."""
    for leader in leaders:
        known = client.leaders.get(leader.partition)
        if known is None or leader.epoch >= known.epoch:
            client.leaders[leader.partition] = leader
            if leader.broker is None:
                client.leaderless[leader.partition] = None
            else:
                client.leaderless.pop(leader.partition, None)


def request_refresh(client: Client) -> None:
    """Schedule a metadata refresh unless one is in progress."""
    if not client.refresh_attempt:
        client.refresh_attempt = 1
        client.set_timer("refresh", BACK_OFF_NS)


def send_to_any_broker(client: Client, m: Metadata | InitProducerId) -> None:
    """Send a request to the next broker in round-robin order."""
    brokers = client.roster["broker"]
    client.next_broker += 1
    client.send(brokers[client.next_broker % len(brokers)], m)


def on_refresh_timeout(client: Client) -> None:
    """Request metadata from the next broker, with exponential backoff until one responds."""
    send_to_any_broker(client, Metadata())
    client.refresh_attempt += 1
    client.set_timer("refresh", min(MAX_BACK_OFF_NS, BACK_OFF_NS << client.refresh_attempt))


def on_metadata_response(client: Client, m: MetadataResponse, src: str) -> None:
    """Update the cache and end the refresh."""
    update_leaders(client, m.leaders)
    client.refresh_attempt, client.refreshed_ns = 0, client.cluster.now_ns
    client.cancel_timer("refresh")
    client.leaders_updated()
