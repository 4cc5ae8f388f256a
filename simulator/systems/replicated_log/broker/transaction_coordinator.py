"""The transaction coordinator, which runs on the leader of a partition of the transaction log.

Empty -> Ongoing -> PrepareCommit or PrepareAbort -> CompleteCommit or CompleteAbort. The Prepare record is the decision; markers are then
written to every partition (KIP-98). Ending a transaction bumps the producer epoch, so late writes are rejected (KIP-890).
"""

from collections.abc import Callable

from simulator.engine.clock import S, ns_from_s
from simulator.systems.replicated_log import notes
from simulator.systems.replicated_log.bootstrap import TRANSACTIONS, partition_for
from simulator.systems.replicated_log.broker.coordinator_runtime import write
from simulator.systems.replicated_log.broker.fetch_sessions import complete_fetches
from simulator.systems.replicated_log.broker.leader import advance_high_watermark, append, when_replicated
from simulator.systems.replicated_log.broker.state import BrokerState, CoordinatorType, broker_id
from simulator.systems.replicated_log.broker.transaction_state import (
    COMPLETE,
    EMPTY,
    ONGOING,
    PREPARE_ABORT,
    PREPARE_COMMIT,
    Coordinator,
    Transaction,
)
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

MARKER_RETRY_NS = S
"""The interval at which unacknowledged markers are resent."""
IDS_PER_BROKER = 1_000_000


def _load(broker: BrokerState, partition: str, values: list[object]) -> Coordinator:
    """Replay the transaction log and finish the transactions that are already decided."""
    coordinator = Coordinator(partition, {value.id: value for value in values if isinstance(value, Transaction)})
    for txn in coordinator.transactions.values():
        if txn.state in COMPLETE:
            _send_markers(broker, coordinator, txn)
    broker.set_timer("transactions", ns_from_s(broker.options.producers.transaction_scan_s))
    return coordinator


COORDINATOR_TYPE = CoordinatorType(TRANSACTIONS, _load)


def _coordinator(broker: BrokerState, id: str) -> Coordinator | None:
    loaded = broker.coordinators.get(partition_for(TRANSACTIONS, id))
    return loaded if isinstance(loaded, Coordinator) else None


def _persist(broker: BrokerState, coordinator: Coordinator, new: Transaction, then: Callable[[], None]) -> None:
    """Write a state transition. It takes effect, and `then` is called, once the ISR has replicated it."""

    def done(error: str) -> None:
        coordinator.writing.pop(new.id, None)
        if not error:
            coordinator.transactions[new.id] = new
            then()

    coordinator.writing[new.id] = None
    write(broker, coordinator.partition, new, done)


# Producer requests


def on_init_producer_id(broker: BrokerState, m: InitProducerId, src: str) -> None:
    """Issue a unique producer ID. For a known transactional ID, bump the epoch, which fences the previous producer."""
    coordinator = _coordinator(broker, m.id) if m.id is not None else None
    txn = coordinator.transactions.get(m.id) if coordinator is not None and m.id is not None else None
    if m.id is None:
        broker.issued += 1
        broker.send(src, InitProducerIdResponse("", broker.number * IDS_PER_BROKER + broker.issued, 0, (), m.correlation))
        return
    if coordinator is None:
        broker.send(src, InitProducerIdResponse(NOT_COORDINATOR, -1, -1, (), m.correlation))
        return
    if txn is not None and txn.state == ONGOING and m.id not in coordinator.writing:
        _decide(broker, coordinator, txn, commit=False, then=lambda _epoch: None)
    if m.id in coordinator.writing or (txn is not None and (txn.state in COMPLETE or txn.state == ONGOING)):
        broker.send(src, InitProducerIdResponse(CONCURRENT, -1, -1, (), m.correlation))
        complete_fetches(broker)
        return
    if txn is None:
        broker.issued += 1
        txn = Transaction(m.id, broker.number * IDS_PER_BROKER + broker.issued, -1)
    new = txn._replace(epoch=txn.epoch + 1, state=EMPTY, partitions=())
    response = InitProducerIdResponse("", new.producer, new.epoch, new.numbers, m.correlation)
    _persist(broker, coordinator, new, lambda: broker.send(src, response))
    complete_fetches(broker)


def _validate(coordinator: Coordinator | None, id: str, epoch: int) -> str:
    """The error for a producer's request, or "" if it is valid."""
    if coordinator is None:
        return NOT_COORDINATOR
    txn = coordinator.transactions.get(id)
    if txn is None or epoch != txn.epoch:
        return FENCED
    return CONCURRENT if id in coordinator.writing or txn.state in COMPLETE else ""


def on_add_partitions_to_txn(broker: BrokerState, m: AddPartitionsToTxn, src: str) -> None:
    """Register partitions with the transaction before the producer writes to them."""
    coordinator = _coordinator(broker, m.id)
    error = _validate(coordinator, m.id, m.epoch)
    if error or coordinator is None:
        broker.send(src, AddPartitionsToTxnResponse(error, m.correlation))
        return
    txn = coordinator.transactions[m.id]
    begun = txn.state == ONGOING
    partitions = tuple(dict.fromkeys((*(txn.partitions if begun else ()), *m.partitions)))
    new = txn._replace(state=ONGOING, partitions=partitions, since_ns=txn.since_ns if begun else broker.cluster.now_ns)
    _persist(broker, coordinator, new, lambda: broker.send(src, AddPartitionsToTxnResponse("", m.correlation)))
    complete_fetches(broker)


def on_end_txn(broker: BrokerState, m: EndTxn, src: str) -> None:
    """Commit or abort the transaction. A retried request gets the same response."""
    coordinator = _coordinator(broker, m.id)
    error = _validate(coordinator, m.id, m.epoch)
    if coordinator is None or error == CONCURRENT:
        broker.send(src, EndTxnResponse(error, -1, m.correlation))
        return
    txn = coordinator.transactions.get(m.id)
    decided = (PREPARE_COMMIT, COMPLETE[PREPARE_COMMIT]) if m.commit else (PREPARE_ABORT, COMPLETE[PREPARE_ABORT])
    if txn is not None and txn.epoch in (m.epoch, m.epoch + 1) and txn.state in decided:
        broker.send(src, EndTxnResponse("", txn.epoch, m.correlation))
        return
    if error or txn is None or txn.state != ONGOING:
        broker.send(src, EndTxnResponse(error or FENCED, -1, m.correlation))
        return
    final = txn._replace(numbers=m.numbers) if m.commit else txn
    _decide(broker, coordinator, final, m.commit, lambda epoch: broker.send(src, EndTxnResponse("", epoch, m.correlation)))
    complete_fetches(broker)


# Completing a transaction


def _decide(broker: BrokerState, coordinator: Coordinator, txn: Transaction, commit: bool, then: Callable[[int], None]) -> None:
    """Write the Prepare record, which is the decision."""
    epoch = txn.epoch if broker.lacks("late_writes_taken") else txn.epoch + 1
    new = txn._replace(state=PREPARE_COMMIT if commit else PREPARE_ABORT, epoch=epoch)

    def decided() -> None:
        then(epoch)
        _send_markers(broker, coordinator, new)

    _persist(broker, coordinator, new, decided)


def _send_markers(broker: BrokerState, coordinator: Coordinator, txn: Transaction) -> None:
    """Send markers to the partitions that have not acknowledged theirs."""
    missing = coordinator.pending_markers.setdefault(txn.id, dict.fromkeys(txn.partitions))
    leaders: dict[int, list[str]] = {}
    for partition in missing:
        leader = broker.image.partitions[partition].leader
        if leader is not None:
            leaders.setdefault(leader, []).append(partition)
    for leader, partitions in leaders.items():
        marker = WriteTxnMarkers(txn.id, txn.producer, txn.epoch, txn.state == PREPARE_COMMIT, tuple(partitions))
        broker.send(broker_id(leader), marker)
    broker.set_timer("markers", MARKER_RETRY_NS)


def on_markers_timeout(broker: BrokerState) -> None:
    """Resend unacknowledged markers."""
    for coordinator in broker.coordinators.values():
        if isinstance(coordinator, Coordinator):
            for id in [*coordinator.pending_markers]:
                _send_markers(broker, coordinator, coordinator.transactions[id])


def on_write_txn_markers(broker: BrokerState, m: WriteTxnMarkers, src: str) -> None:
    """On a partition leader: append the marker unless it is already in the log."""
    for partition in m.partitions:
        replica = broker.replicas.get(partition)
        if replica is None or replica.leadership is None:
            continue
        entry = replica.producer_states.get(m.producer)
        if m.producer in replica.open or entry is None or entry.epoch < m.epoch:
            kind = COMMIT if m.commit else ABORT
            append(broker, replica, Batch(-1, -1, 1, m.producer, m.epoch, -1, -1, replica.end, broker.cluster.now_ns, kind))

        def written(error: str, partition: str = partition) -> None:
            if not error:
                broker.send(src, WriteTxnMarkersResponse(m.id, m.epoch, partition))

        when_replicated(replica, replica.end, written)
        advance_high_watermark(broker, replica)
    complete_fetches(broker)


def on_write_txn_markers_response(broker: BrokerState, m: WriteTxnMarkersResponse, src: str) -> None:
    """Complete the transaction once every partition has its marker."""
    coordinator = _coordinator(broker, m.id)
    if coordinator is None or m.id not in coordinator.pending_markers or coordinator.transactions[m.id].epoch != m.epoch:
        return
    coordinator.pending_markers[m.id].pop(m.partition, None)
    if not coordinator.pending_markers[m.id]:
        del coordinator.pending_markers[m.id]
        txn = coordinator.transactions[m.id]
        _persist(broker, coordinator, txn._replace(state=COMPLETE[txn.state], partitions=()), lambda: None)
        complete_fetches(broker)


def on_transactions_timeout(broker: BrokerState) -> None:
    """Abort timed-out transactions and fence their producers."""
    late_ns = broker.cluster.now_ns - ns_from_s(broker.options.producers.transaction_timeout_s)
    for coordinator in broker.coordinators.values():
        if not isinstance(coordinator, Coordinator):
            continue
        for txn in list(coordinator.transactions.values()):
            if txn.state == ONGOING and txn.since_ns <= late_ns and txn.id not in coordinator.writing:
                broker.note(notes.ABORTED, id=txn.id)
                _decide(broker, coordinator, txn, commit=False, then=lambda _epoch: None)
    if broker.coordinators:
        broker.set_timer("transactions", ns_from_s(broker.options.producers.transaction_scan_s))
    complete_fetches(broker)
