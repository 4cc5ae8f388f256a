"""The producer's side of transactions: it adds partitions before writing to them, then requests a commit or an abort."""

from typing import Any

from simulator.engine.clock import NEVER, ns_from_ms
from simulator.systems.replicated_log import notes
from simulator.systems.replicated_log.clients.directory import BACK_OFF_NS, seek
from simulator.systems.replicated_log.clients.outgoing import ProducerState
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
from simulator.systems.replicated_log.start import TRANSACTIONS, home

OPEN, ENDING = "open", "ending"
"""The phases of a transaction; the phase is "" between transactions."""


def demand(producer: ProducerState, m: Any) -> None:
    """Send a request to the coordinator. Only one is pending at a time, and it is retried until it succeeds."""
    producer.demanded = m
    repeat(producer)


def repeat(producer: ProducerState) -> None:
    """Send the pending request, if there is one."""
    if producer.demanded is None:
        return
    leader = producer.leaders[home(TRANSACTIONS, producer.demanded.id)].broker
    if leader is None:
        return seek(producer)
    producer.send(f"broker-{leader}", producer.demanded)


def _settled(producer: ProducerState, error: str, kind: type) -> bool:
    """Handle a coordinator response; return whether it completes the pending request."""
    if not isinstance(producer.demanded, kind) or producer.standing == "fenced":
        return False
    if error == FENCED:
        fence(producer)
    elif error in (CONCURRENT, NOT_COORDINATOR):
        if error == NOT_COORDINATOR:
            seek(producer)
        producer.set_timer("again", BACK_OFF_NS)
    else:
        producer.demanded = None
        return True
    return False


def on_init_producer_id_response(producer: ProducerState, m: InitProducerIdResponse, src: str) -> None:
    """Store the producer ID. A transactional producer continues after the last committed transaction of its ID."""
    if producer.transactional_id is None:
        if producer.producer_id is None:
            producer.producer_id = m.producer
    elif _settled(producer, m.error, InitProducerId):
        producer.producer_id, producer.epoch = m.producer, m.epoch
        producer.numbers, producer.committed = dict(m.numbers), dict(m.numbers)
        producer.standing = "writing"
        producer.next_record()
    producer.go_on()


def join(producer: ProducerState, partitions: dict[str, None]) -> None:
    """Add partitions to the transaction before writing to them."""
    if partitions and producer.demanded is None and producer.transactional_id is not None:
        demand(producer, AddPartitionsToTxn(producer.transactional_id, producer.epoch, tuple(partitions)))


def on_add_partitions_to_txn_response(producer: ProducerState, m: AddPartitionsToTxnResponse, src: str) -> None:
    """Release the batches that were waiting for these partitions."""
    asked = producer.demanded
    if _settled(producer, m.error, AddPartitionsToTxn):
        producer.joined |= dict.fromkeys(asked.partitions)
    producer.go_on()


def begin(producer: ProducerState) -> None:
    """Begin a transaction at its first record."""
    if producer.transactional_id is not None and not producer.phase:
        producer.phase = OPEN
        producer.set_timer("transaction", ns_from_ms(producer.options.producers.transaction_ms))


def on_transaction_timeout(producer: ProducerState) -> None:
    """Stop adding records to the transaction."""
    producer.phase, producer.next_ns = ENDING, NEVER
    producer.cancel_timer("record")
    end(producer)


def end(producer: ProducerState) -> None:
    """Request the commit or abort once all of the transaction's batches have completed."""
    waits = producer.gathered or producer.queues or producer.flying or producer.demanded
    if producer.phase != ENDING or waits or producer.transactional_id is None:
        return
    commit = not producer.failed and producer.uniform() >= producer.options.producers.aborts
    demand(producer, EndTxn(producer.transactional_id, producer.epoch, commit, tuple(producer.numbers.items())))


def on_end_txn_response(producer: ProducerState, m: EndTxnResponse, src: str) -> None:
    """Complete the transaction's batches. Aborted records are written again in the next transaction."""
    asked = producer.demanded
    if not _settled(producer, m.error, EndTxn):
        return
    if m.epoch != producer.epoch:
        producer.epoch, producer.sequences = m.epoch, {}
    producer.joined, producer.phase, producer.failed = {}, "", False
    if asked.commit:
        producer.committed = dict(producer.numbers)
    else:
        producer.numbers = dict(producer.committed)
    uncertain, producer.uncertain = producer.uncertain, []
    for pending, base in uncertain:
        producer.conclude(pending, "ok" if asked.commit else "fail", base)
    producer.next_record()


def fence(producer: ProducerState) -> None:
    """Stop permanently, because another producer has taken over the transactional ID."""
    asked = producer.demanded
    outcome = "info" if isinstance(asked, EndTxn) and asked.commit else "fail"
    left = [pending for pending, _base in producer.uncertain] + producer.gathered
    left += [pending for request in producer.flying.values() for pending in request.batches.values()]
    left += [pending for queue in producer.queues.values() for pending in queue]
    producer.uncertain, producer.gathered, producer.flying, producer.queues = [], [], {}, {}
    producer.demanded, producer.standing, producer.next_ns = None, "fenced", NEVER
    for pending in left:
        producer.conclude(pending, outcome, None)
    for timer in ("record", "linger", "transaction", "again", "patience"):
        producer.cancel_timer(timer)
    producer.note(notes.FENCED, node=producer.id)
