"""The producer's side of transactions: it adds partitions before writing to them, then requests a commit or an abort."""

from simulator.engine.clock import NEVER, ns_from_ms
from simulator.systems.replicated_log import notes
from simulator.systems.replicated_log.bootstrap import TRANSACTIONS, partition_for
from simulator.systems.replicated_log.clients.metadata_cache import BACK_OFF_NS, request_refresh
from simulator.systems.replicated_log.clients.producer_state import CoordinatorRequest, Outcome, ProducerState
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
)

OPEN, ENDING = "open", "ending"
"""The phases of a transaction; the phase is "" between transactions."""


def request_coordinator(producer: ProducerState, m: CoordinatorRequest) -> None:
    """Send a request to the coordinator. Only one is pending at a time, and it is retried until it succeeds."""
    producer.pending_request = m._replace(correlation=producer.cluster.event)
    resend(producer)


def resend(producer: ProducerState) -> None:
    """Send the pending request, if there is one."""
    if producer.pending_request is None or producer.transactional_id is None:
        return
    leader = producer.leaders[partition_for(TRANSACTIONS, producer.transactional_id)].broker
    if leader is None:
        request_refresh(producer)
        return
    producer.send(f"broker-{leader}", producer.pending_request)


def _succeeded(producer: ProducerState, m: InitProducerIdResponse | AddPartitionsToTxnResponse | EndTxnResponse) -> bool:
    """Handle a response; return whether the pending request has succeeded. A late response to an earlier request is ignored."""
    request, error = producer.pending_request, m.error
    if producer.standing == "fenced" or request is None or m.correlation != request.correlation:
        return False
    if error == FENCED:
        fence(producer)
    elif error in (CONCURRENT, NOT_COORDINATOR):
        if error == NOT_COORDINATOR:
            request_refresh(producer)
        producer.set_timer("again", BACK_OFF_NS)
    else:
        producer.pending_request = None
        return True
    return False


def on_init_producer_id_response(producer: ProducerState, m: InitProducerIdResponse, src: str) -> None:
    """Store the producer ID. A transactional producer continues after the last committed transaction of its ID."""
    if producer.transactional_id is None:
        if producer.producer_id is None:
            producer.producer_id = m.producer
    elif isinstance(producer.pending_request, InitProducerId) and _succeeded(producer, m):
        producer.producer_id, producer.epoch = m.producer, m.epoch
        producer.numbers, producer.committed = dict(m.numbers), dict(m.numbers)
        producer.standing = "writing"
        producer.next_record()
    producer.send_ready()


def add_partitions(producer: ProducerState, partitions: dict[str, None]) -> None:
    """Add partitions to the transaction before writing to them."""
    if partitions and producer.pending_request is None and producer.transactional_id is not None:
        request_coordinator(producer, AddPartitionsToTxn(producer.transactional_id, producer.epoch, tuple(partitions)))


def on_add_partitions_to_txn_response(producer: ProducerState, m: AddPartitionsToTxnResponse, src: str) -> None:
    """Release the batches that were waiting for these partitions."""
    request = producer.pending_request
    if isinstance(request, AddPartitionsToTxn) and _succeeded(producer, m):
        producer.txn_partitions |= dict.fromkeys(request.partitions)
    producer.send_ready()


def begin(producer: ProducerState) -> None:
    """Begin a transaction at its first record."""
    duration_ms = producer.options.producers.transaction_ms
    if duration_ms is not None and not producer.phase:
        producer.phase = OPEN
        producer.set_timer("transaction", ns_from_ms(duration_ms))


def on_transaction_timeout(producer: ProducerState) -> None:
    """Stop adding records to the transaction."""
    producer.phase, producer.next_ns = ENDING, NEVER
    producer.cancel_timer("record")
    end(producer)


def end(producer: ProducerState) -> None:
    """Request the commit or abort once all of the transaction's batches have completed."""
    busy = producer.lingering or producer.queues or producer.in_flight or producer.pending_request
    if producer.phase != ENDING or busy or producer.transactional_id is None:
        return
    commit = not producer.failed and producer.uniform() >= producer.options.producers.aborts
    request_coordinator(producer, EndTxn(producer.transactional_id, producer.epoch, commit, tuple(producer.numbers.items())))


def on_end_txn_response(producer: ProducerState, m: EndTxnResponse, src: str) -> None:
    """Complete the transaction's batches. Aborted records are written again in the next transaction."""
    request = producer.pending_request
    if not isinstance(request, EndTxn) or not _succeeded(producer, m):
        return
    if m.epoch != producer.epoch:
        producer.epoch, producer.sequences = m.epoch, {}
    producer.txn_partitions, producer.phase, producer.failed = {}, "", False
    if request.commit:
        producer.committed = dict(producer.numbers)
    else:
        producer.numbers = dict(producer.committed)
    completed, producer.awaiting_commit = producer.awaiting_commit, []
    for pending, base in completed:
        producer.complete_batch(pending, "ok" if request.commit else "fail", base)
    producer.next_record()


def fence(producer: ProducerState) -> None:
    """Stop permanently, because another producer has taken over the transactional ID."""
    request = producer.pending_request
    outcome: Outcome = "info" if isinstance(request, EndTxn) and request.commit else "fail"
    left = [pending for pending, _base in producer.awaiting_commit] + producer.lingering
    left += [pending for request in producer.in_flight.values() for pending in request.batches.values()]
    left += [pending for queue in producer.queues.values() for pending in queue]
    producer.awaiting_commit = []
    producer.lingering = []
    producer.in_flight = {}
    producer.queues = {}
    producer.pending_request, producer.standing, producer.next_ns = None, "fenced", NEVER
    for pending in left:
        producer.complete_batch(pending, outcome, None)
    for timer in ("record", "linger", "transaction", "again", "patience"):
        producer.cancel_timer(timer)
    producer.note(notes.FENCED, node=producer.id)
