"""The transaction coordinator, which runs on the leader of a partition of the transaction log.

Empty -> Ongoing -> PrepareCommit or PrepareAbort -> CompleteCommit or CompleteAbort. The Prepare record is the decision; markers are then
written to every partition (KIP-98). Ending a transaction bumps the producer epoch, so late writes are rejected (KIP-890).
"""

from collections.abc import Callable
from dataclasses import dataclass, field
from typing import Any, NamedTuple

from simulator.engine.clock import S, ns_from_s
from simulator.systems.replicated_log import notes
from simulator.systems.replicated_log.broker.hosting import write
from simulator.systems.replicated_log.broker.leading import advance, append, when_replicated
from simulator.systems.replicated_log.broker.serving import settle
from simulator.systems.replicated_log.broker.state import BrokerState, Host, broker_id
from simulator.systems.replicated_log.messages import (
    CONCURRENT,
    FENCED,
    NOT_COORDINATOR,
    AddPartitionsToTxn,
    AddPartitionsToTxnResponse,
    EndTxn,
    EndTxnResponse,
    InitProducerId,
    InitProducerIdResponse,
    WriteTxnMarkers,
    WriteTxnMarkersResponse,
)
from simulator.systems.replicated_log.records import ABORT, COMMIT, Batch
from simulator.systems.replicated_log.start import TRANSACTIONS, home

EMPTY, ONGOING, PREPARE_COMMIT, PREPARE_ABORT = "Empty", "Ongoing", "PrepareCommit", "PrepareAbort"
COMPLETE = {PREPARE_COMMIT: "CompleteCommit", PREPARE_ABORT: "CompleteAbort"}
AGAIN_NS = S
"""The interval at which unacknowledged markers are resent."""
IDS_A_BROKER = 1_000_000


class Transaction(NamedTuple):
    """The transaction log's record for one transactional ID. numbers: the committed record count per partition."""

    id: str
    producer: int
    epoch: int
    state: str = EMPTY
    partitions: tuple[str, ...] = ()
    since_ns: int = 0
    numbers: tuple[tuple[str, int], ...] = ()


@dataclass(slots=True)
class Coordinator:
    """The state of one partition of the transaction log. All keys are transactional IDs.

    writing: IDs with a write in progress. pending_markers: the partitions that have not acknowledged their marker.
    """

    partition: str
    known: dict[str, Transaction] = field(default_factory=dict)
    busy: dict[str, None] = field(default_factory=dict)
    missing: dict[str, dict[str, None]] = field(default_factory=dict)


def _begin(broker: BrokerState, partition: str, values: list[Any]) -> Coordinator:
    """Replay the transaction log and finish the transactions that are already decided."""
    coordinator = Coordinator(partition, {value.id: value for value in values})
    for known in coordinator.known.values():
        if known.state in COMPLETE:
            _mark(broker, coordinator, known)
    broker.set_timer("transactions", ns_from_s(broker.options.producers.transaction_scan_s))
    return coordinator


HOST = Host(TRANSACTIONS, _begin)


def _coordinator(broker: BrokerState, id: str) -> Coordinator | None:
    return broker.hosted.get(home(TRANSACTIONS, id))


def _note(broker: BrokerState, coordinator: Coordinator, new: Transaction, then: Callable[[], None]) -> None:
    """Write a state transition. It takes effect, and `then` is called, once the ISR has replicated it."""

    def done(error: str) -> None:
        coordinator.busy.pop(new.id, None)
        if not error:
            coordinator.known[new.id] = new
            then()

    coordinator.busy[new.id] = None
    write(broker, coordinator.partition, new, done)


# Producer requests


def on_init_producer_id(broker: BrokerState, m: InitProducerId, src: str) -> None:
    """Issue a unique producer ID. For a known transactional ID, bump the epoch, which fences the previous producer."""
    coordinator = _coordinator(broker, m.id) if m.id is not None else None
    known = coordinator.known.get(m.id) if coordinator is not None and m.id is not None else None
    if m.id is None:
        broker.issued += 1
        return broker.send(src, InitProducerIdResponse("", broker.number * IDS_A_BROKER + broker.issued, 0, ()))
    if coordinator is None:
        return broker.send(src, InitProducerIdResponse(NOT_COORDINATOR, -1, -1, ()))
    if known is not None and known.state == ONGOING and m.id not in coordinator.busy:
        _decide(broker, coordinator, known, commit=False, then=lambda _epoch: None)
    if m.id in coordinator.busy or (known is not None and (known.state in COMPLETE or known.state == ONGOING)):
        broker.send(src, InitProducerIdResponse(CONCURRENT, -1, -1, ()))
        return settle(broker)
    if known is None:
        broker.issued += 1
        known = Transaction(m.id, broker.number * IDS_A_BROKER + broker.issued, -1)
    new = known._replace(epoch=known.epoch + 1, state=EMPTY, partitions=())
    _note(broker, coordinator, new, lambda: broker.send(src, InitProducerIdResponse("", new.producer, new.epoch, new.numbers)))
    settle(broker)


def _refused(coordinator: Coordinator | None, id: str, epoch: int) -> str:
    """The error for a producer's request, or "" if it is valid."""
    if coordinator is None:
        return NOT_COORDINATOR
    known = coordinator.known.get(id)
    if known is None or epoch != known.epoch:
        return FENCED
    return CONCURRENT if id in coordinator.busy or known.state in COMPLETE else ""


def on_add_partitions_to_txn(broker: BrokerState, m: AddPartitionsToTxn, src: str) -> None:
    """Register partitions with the transaction before the producer writes to them."""
    coordinator = _coordinator(broker, m.id)
    error = _refused(coordinator, m.id, m.epoch)
    if error or coordinator is None:
        return broker.send(src, AddPartitionsToTxnResponse(error))
    known = coordinator.known[m.id]
    begun = known.state == ONGOING
    partitions = tuple(dict.fromkeys((*(known.partitions if begun else ()), *m.partitions)))
    new = known._replace(state=ONGOING, partitions=partitions, since_ns=known.since_ns if begun else broker.cluster.now_ns)
    _note(broker, coordinator, new, lambda: broker.send(src, AddPartitionsToTxnResponse("")))
    settle(broker)


def on_end_txn(broker: BrokerState, m: EndTxn, src: str) -> None:
    """Commit or abort the transaction. A retried request gets the same response."""
    coordinator = _coordinator(broker, m.id)
    error = _refused(coordinator, m.id, m.epoch)
    if coordinator is None or error == CONCURRENT:
        return broker.send(src, EndTxnResponse(error, -1))
    known = coordinator.known.get(m.id)
    decided = (PREPARE_COMMIT, COMPLETE[PREPARE_COMMIT]) if m.commit else (PREPARE_ABORT, COMPLETE[PREPARE_ABORT])
    if known is not None and known.epoch in (m.epoch, m.epoch + 1) and known.state in decided:
        return broker.send(src, EndTxnResponse("", known.epoch))
    if error or known is None or known.state != ONGOING:
        return broker.send(src, EndTxnResponse(error or FENCED, -1))
    told = known._replace(numbers=m.numbers) if m.commit else known
    _decide(broker, coordinator, told, m.commit, lambda epoch: broker.send(src, EndTxnResponse("", epoch)))
    settle(broker)


# Completing a transaction


def _decide(broker: BrokerState, coordinator: Coordinator, known: Transaction, commit: bool, then: Callable[[int], None]) -> None:
    """Write the Prepare record, which is the decision."""
    epoch = known.epoch if broker.lacks("late_writes_taken") else known.epoch + 1
    new = known._replace(state=PREPARE_COMMIT if commit else PREPARE_ABORT, epoch=epoch)

    def decided() -> None:
        then(epoch)
        _mark(broker, coordinator, new)

    _note(broker, coordinator, new, decided)


def _mark(broker: BrokerState, coordinator: Coordinator, known: Transaction) -> None:
    """Send markers to the partitions that have not acknowledged theirs."""
    missing = coordinator.missing.setdefault(known.id, dict.fromkeys(known.partitions))
    leaders: dict[int, list[str]] = {}
    for partition in missing:
        leader = broker.image.partitions[partition].leader
        if leader is not None:
            leaders.setdefault(leader, []).append(partition)
    for leader, partitions in leaders.items():
        marker = WriteTxnMarkers(known.id, known.producer, known.epoch, known.state == PREPARE_COMMIT, tuple(partitions))
        broker.send(broker_id(leader), marker)
    broker.set_timer("markers", AGAIN_NS)


def on_markers_timeout(broker: BrokerState) -> None:
    """Resend unacknowledged markers."""
    for coordinator in broker.hosted.values():
        if isinstance(coordinator, Coordinator):
            for id in [*coordinator.missing]:
                _mark(broker, coordinator, coordinator.known[id])


def on_write_txn_markers(broker: BrokerState, m: WriteTxnMarkers, src: str) -> None:
    """On a partition leader: append the marker unless it is already in the log."""
    for partition in m.partitions:
        replica = broker.replicas.get(partition)
        if replica is None or replica.led is None:
            continue
        known = replica.remembered.get(m.producer)
        if m.producer in replica.open or known is None or known.epoch < m.epoch:
            kind = COMMIT if m.commit else ABORT
            append(broker, replica, Batch(-1, -1, 1, m.producer, m.epoch, -1, -1, replica.end, broker.cluster.now_ns, kind))

        def written(error: str, partition: str = partition) -> None:
            if not error:
                broker.send(src, WriteTxnMarkersResponse(m.id, m.epoch, partition))

        when_replicated(replica, replica.end, written)
        advance(broker, replica)
    settle(broker)


def on_write_txn_markers_response(broker: BrokerState, m: WriteTxnMarkersResponse, src: str) -> None:
    """Complete the transaction once every partition has its marker."""
    coordinator = _coordinator(broker, m.id)
    if coordinator is None or m.id not in coordinator.missing or coordinator.known[m.id].epoch != m.epoch:
        return
    coordinator.missing[m.id].pop(m.partition, None)
    if not coordinator.missing[m.id]:
        del coordinator.missing[m.id]
        known = coordinator.known[m.id]
        _note(broker, coordinator, known._replace(state=COMPLETE[known.state], partitions=()), lambda: None)
        settle(broker)


def on_transactions_timeout(broker: BrokerState) -> None:
    """Abort timed-out transactions and fence their producers."""
    late_ns = broker.cluster.now_ns - ns_from_s(broker.options.producers.transaction_timeout_s)
    for coordinator in broker.hosted.values():
        for known in list(coordinator.known.values()) if isinstance(coordinator, Coordinator) else ():
            if known.state == ONGOING and known.since_ns <= late_ns and known.id not in coordinator.busy:
                broker.note(notes.ABORTED, id=known.id)
                _decide(broker, coordinator, known, commit=False, then=lambda _epoch: None)
    if broker.hosted:
        broker.set_timer("transactions", ns_from_s(broker.options.producers.transaction_scan_s))
    settle(broker)
