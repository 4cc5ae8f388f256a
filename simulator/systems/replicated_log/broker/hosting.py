"""The coordinator runtime: a coordinator runs on the leader of the internal partition that stores its state, and moves with it."""

from collections.abc import Callable
from typing import Any

from simulator.systems.replicated_log.broker.leading import advance, append, when_replicated
from simulator.systems.replicated_log.broker.state import BrokerState, Replica
from simulator.systems.replicated_log.messages import NOT_LEADER
from simulator.systems.replicated_log.records import NO_PRODUCER, Batch


def begin(broker: BrokerState, replica: Replica) -> None:
    """Load the partition's coordinator when this broker becomes its leader."""
    for host in broker.hosts:
        if replica.partition.startswith(f"{host.topic}-"):
            broker.hosted[replica.partition] = host.begin(broker, replica.partition, [batch.value for batch in replica.log])


def end(broker: BrokerState, replica: Replica) -> None:
    """Unload the partition's coordinator when this broker loses leadership."""
    if replica.partition in broker.hosted:
        state = broker.hosted.pop(replica.partition)
        for host in broker.hosts:
            if host.end is not None and replica.partition.startswith(f"{host.topic}-"):
                host.end(broker, replica.partition, state)


def write(broker: BrokerState, partition: str, value: Any, done: Callable[[str], None]) -> None:
    """Append a coordinator record. Calls done("") once the ISR has replicated it, or done(error) if it is not known to be committed."""
    replica = broker.replicas.get(partition)
    if replica is None or replica.led is None:
        return done(NOT_LEADER)
    base = append(broker, replica, Batch(-1, -1, 1, NO_PRODUCER, 0, -1, -1, replica.end, broker.cluster.now_ns, value=value))
    when_replicated(replica, base + 1, done)
    advance(broker, replica)
