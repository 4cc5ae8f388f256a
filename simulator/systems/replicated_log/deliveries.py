"""Delivery accounting: the responses that producers received, compared with the contents of the logs."""

from collections import Counter
from collections.abc import Iterator

from simulator.engine.cluster import Cluster
from simulator.engine.rows import IN_FLIGHT, WAITING
from simulator.systems.replicated_log.broker.state import BrokerState, Replica
from simulator.systems.replicated_log.clients.producer_state import ProducerState
from simulator.systems.replicated_log.config import Config
from simulator.systems.replicated_log.groups.lag import lag_tracker
from simulator.systems.replicated_log.history import history_of
from simulator.systems.replicated_log.messages import Produce
from simulator.systems.replicated_log.records import ABORT, COMMIT, Batch, is_aborted, original_batches

RESPONSES: dict[str | None, str] = {"ok": "acknowledged", "fail": "refused"}


def responses(world: Cluster[Config]) -> Counter[str]:
    """Record counts for "acknowledged", "refused" and "unanswered". A pending record is refused if no attempt can have been stored."""
    found: Counter[str] = Counter()
    for operation in world.operations:
        if operation.f == "send":
            found[RESPONSES.get(operation.outcome, "unanswered")] += _size(operation.value)
    for producer in [node for node in world.of(ProducerState) if node.engine_state in ("up", "paused")]:
        waiting = [outgoing for queue in producer.queues.values() for outgoing in queue]
        waiting += [outgoing for request in producer.in_flight.values() for outgoing in request.batches.values()]
        refused = sum([outgoing.batch.records for outgoing in waiting if outgoing.error and not outgoing.maybe_stored])
        found["refused"] += refused
        found["unanswered"] -= refused
    return found


def lost(world: Cluster[Config]) -> int:
    """Acknowledged records that the leader lacks; in a partition without a leader, those that no replica has."""
    held: dict[tuple[str, int | None, str], None] = {}
    for partition, log in lag_tracker(world).spans.items():
        brokers = [log.broker] if log.has_leader else [broker for broker in world.of(BrokerState) if broker.engine_state != "removed"]
        for replica in [broker.replicas[partition] for broker in brokers if partition in broker.replicas]:
            for batch in _ever_held(world, replica):
                for offset, name in original_batches(batch):
                    held[partition, offset, name] = held[partition, None, name] = None  # with acks=0 the producer learns no offset
    held |= {(partition, None, name): None for partition, name in _in_flight(world)}
    return sum(
        [
            _size(operation.value)
            for operation in world.operations
            if operation.f == "send" and operation.outcome == "ok" and (operation.key, operation.result, operation.value) not in held
        ]
    )


def stored_twice(world: Cluster[Config]) -> int:
    """The number of duplicate records in the partitions, excluding aborted ones."""
    found = 0
    for replica in _replicas(world):
        copies = Counter(
            [
                name
                for batch in _ever_held(world, replica)
                if not (replica.ended and is_aborted(replica.ended, batch))
                for _offset, name in original_batches(batch)
            ]
        )
        found += sum([(count - 1) * _size(name) for name, count in copies.items() if count > 1])
    return found


def stored(world: Cluster[Config]) -> tuple[int, int]:
    """(the number of offsets assigned in all partitions, the number of those at or above the high watermark)."""
    replicas = _replicas(world)
    return sum([replica.end for replica in replicas]), sum([replica.end - replica.high_watermark for replica in replicas])


def _replicas(world: Cluster[Config]) -> list[Replica]:
    return [log.broker.replicas[partition] for partition, log in lag_tracker(world).spans.items() if partition in log.broker.replicas]


def _ever_held(world: Cluster[Config], replica: Replica) -> list[Batch]:
    """The replica's data batches, including those that retention and compaction have removed."""
    intact = max(replica.start, replica.cleaned)
    batches = [batch for batch in history_of(world).committed.get(replica.partition, []) if batch.base < intact]
    return [batch for batch in (*batches, *[batch for batch in replica.log if batch.base >= intact]) if batch.kind not in (COMMIT, ABORT)]


def _in_flight(world: Cluster[Config]) -> Iterator[tuple[str, str]]:
    """(partition, batch name) for the produce requests that are in flight or queued at a broker."""
    messages = [(event, m) for _at_ns, event, _what, m, _handler in world.heap]
    messages += [(event, m) for broker in world.of(BrokerState) for event, _what, m, _handler in broker.inbox]
    for event, m in messages:
        if isinstance(m, Produce) and world.fate(event) in (IN_FLIGHT, WAITING):
            yield from [(written.partition, name) for written in m.batches for _offset, name in original_batches(written.batch)]


def _size(name: str) -> int:
    """The number of records in the batch with this name."""
    first, _dash, last = name.partition(".")[2].partition("-")
    return int(last) - int(first) + 1 if last else 1
