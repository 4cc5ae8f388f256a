"""The coordinator runtime: a coordinator runs on the leader of the internal partition that stores its state, and moves with it."""

from collections.abc import Callable

from simulator.systems.replicated_log.broker.leader import advance_high_watermark, append, when_replicated
from simulator.systems.replicated_log.broker.state import BrokerState, Replica
from simulator.systems.replicated_log.messages import NOT_LEADER
from simulator.systems.replicated_log.records import NO_PRODUCER, Batch


def load(broker: BrokerState, replica: Replica) -> None:
    """Load the partition's coordinator when this broker becomes its leader."""
    for kind in broker.coordinator_types:
        if replica.partition.startswith(f"{kind.topic}-"):
            broker.coordinators[replica.partition] = kind.load(broker, replica.partition, [batch.value for batch in replica.log])


def unload(broker: BrokerState, replica: Replica) -> None:
    """Unload the partition's coordinator when this broker loses leadership."""
    if replica.partition in broker.coordinators:
        state = broker.coordinators.pop(replica.partition)
        for kind in broker.coordinator_types:
            if kind.unload is not None and replica.partition.startswith(f"{kind.topic}-"):
                kind.unload(broker, state)


def write(broker: BrokerState, partition: str, value: object, done: Callable[[str], None] = lambda _error: None) -> None:
    """Append a coordinator record. Calls done("") once the ISR has replicated it, or done(error) if it is not known to be committed."""
    replica = broker.replicas.get(partition)
    if replica is None or replica.leadership is None:
        done(NOT_LEADER)
        return
    base = append(broker, replica, Batch(-1, -1, 1, NO_PRODUCER, 0, -1, -1, replica.end, broker.cluster.now_ns, value=value))
    when_replicated(replica, base + 1, done)
    advance_high_watermark(broker, replica)
