"""The producer's sender: a limited number of in-flight requests per leader, retries, and per-partition ordering."""

from collections import deque

from simulator.engine.clock import MS, ns_from_s
from simulator.parts.records import replaced
from simulator.systems.replicated_log.clients.metadata_cache import (
    BACK_OFF_NS,
    MAX_BACK_OFF_NS,
    METADATA_MAX_AGE_NS,
    request_refresh,
    update_leaders,
)
from simulator.systems.replicated_log.clients.producer_state import Outcome, ProducerBatch, ProducerState, Request
from simulator.systems.replicated_log.clients.transaction_manager import add_partitions, fence
from simulator.systems.replicated_log.messages import FENCED, NOT_LEADER, OUT_OF_ORDER, PartitionBatch, Produce, Result
from simulator.systems.replicated_log.records import NO_PRODUCER, RETAINED_BATCHES, TRANSACTIONAL

ACKS = {"0": 0, "1": 1, "all": -1}
CLOSED_NS = 10 * MS
"""The time a client takes to notice a closed connection."""


def drain(producer: ProducerState) -> None:
    """Send all ready batches, at most one per partition in each request."""
    if producer.producer_id is None or producer.standing == "fenced":
        return
    if producer.cluster.now_ns - producer.refreshed_ns >= METADATA_MAX_AGE_NS:
        request_refresh(producer)
    while producer.queues and (requests := _next_requests(producer)):
        for leader, batches in requests.items():
            _send(producer, leader, batches)


def _next_requests(producer: ProducerState) -> dict[str, list[ProducerBatch]]:
    found: dict[str, list[ProducerBatch]] = {}
    new: dict[str, None] = {}
    in_flight, muted, now = producer.options.producers.in_flight, producer.muted, producer.cluster.now_ns
    for partition in [*producer.queues]:
        if muted and muted.get(partition, 0) > now:
            continue
        leader = producer.leaders[partition].broker
        if leader is None:
            request_refresh(producer)
            continue
        id, queue = f"broker-{leader}", producer.queues[partition]
        if producer.requests_in_flight.get(id, 0) >= in_flight or (muted and muted.get(id, 0) > now):
            continue
        if unacknowledged := producer.batches_in_flight.get(partition):
            repeated = queue[0].batch.sequence >= 0  # a retry is sent alone to preserve the order
            too_many = producer.producer_id != NO_PRODUCER and producer.sent[partition] - min(unacknowledged) >= RETAINED_BATCHES - 1
            if repeated or partition not in producer.established or too_many:
                continue
        if producer.transactional_id is not None and partition not in producer.txn_partitions:
            new[partition] = None
            continue
        found.setdefault(id, []).append(queue.popleft())
        if not queue:
            del producer.queues[partition]
    if new:
        add_partitions(producer, new)
    return found


def _send(producer: ProducerState, leader: str, batches: list[ProducerBatch]) -> None:
    written = []
    for pending in batches:
        if not pending.attempts:
            producer.sent[pending.partition] = pending.nth = producer.sent.get(pending.partition, 0) + 1
        pending.attempts += 1
        if pending.batch.sequence < 0 and producer.producer_id is not None and producer.producer_id != NO_PRODUCER:
            epoch, sequence = producer.sequences.get(pending.partition, (producer.epoch, 0))
            kind = TRANSACTIONAL if producer.transactional_id is not None else ""
            identity: dict[str, object] = {"producer": producer.producer_id, "producer_epoch": epoch, "sequence": sequence}
            pending.batch = replaced(pending.batch, identity | {"kind": kind})
            producer.sequences[pending.partition] = epoch, sequence + pending.batch.records
        written.append(tuple.__new__(PartitionBatch, (pending.partition, pending.batch)))
    acks, event = ACKS[producer.options.producers.acks], producer.cluster.event
    producer.request = event if event > producer.request else producer.request + 1  # responses from before a restart must not match
    producer.send(leader, tuple.__new__(Produce, (producer.request, acks, tuple(written))))
    if acks == 0:
        for pending in batches:
            producer.complete_batch(pending, "ok", None)
        if producer.cluster.nodes[leader].engine_state in ("down", "removed") and not producer.options.brokers.power_cut:
            request_refresh(producer)  # the connection is closed
        return
    request = producer.in_flight[producer.request] = Request(leader, {}, producer.cluster.now_ns)
    producer.requests_in_flight[leader] = producer.requests_in_flight.get(leader, 0) + 1
    for pending in batches:
        request.batches[pending.partition] = pending
        producer.batches_in_flight.setdefault(pending.partition, {})[pending.nth] = None
    if producer.cluster.nodes[leader].engine_state == "down":
        producer.set_timer("connection", CLOSED_NS)
    schedule_timeout_check(producer)


# Responses


def pop_request(producer: ProducerState, number: int) -> Request | None:
    """Remove and return an in-flight request; None if it is no longer in flight."""
    request = producer.in_flight.pop(number, None)
    if request is not None:
        producer.requests_in_flight[request.leader] -= 1
        for pending in request.batches.values():
            producer.batches_in_flight[pending.partition].pop(pending.nth, None)
    return request


def handle_result(producer: ProducerState, pending: ProducerBatch, result: Result) -> None:
    """Complete the batch or schedule a retry."""
    if not result.error:
        producer.established[pending.partition] = None
        finish(producer, pending, "ok", result.base)
        return
    pending.error = result.error
    if result.error == FENCED:
        if producer.transactional_id is not None:
            fence(producer)
        else:
            finish(producer, pending, "info" if pending.maybe_stored else "fail")
        return
    if result.error == NOT_LEADER:
        pending.maybe_stored = pending.maybe_stored or result.base >= 0
        if result.leader is not None:
            update_leaders(producer, (result.leader,))
        request_refresh(producer)
    if result.error == OUT_OF_ORDER and not producer.batches_in_flight.get(pending.partition):
        if producer.transactional_id is not None:
            finish(producer, pending, "fail")
            return
        _bump_epoch(producer, pending)
    retry(producer, pending)


def _bump_epoch(producer: ProducerState, pending: ProducerBatch) -> None:
    """Restart the sequence under a new epoch, because the leader has lost earlier records (KIP-360)."""
    epoch, _next = producer.sequences[pending.partition]
    producer.sequences[pending.partition] = epoch + 1, 0
    for waiting in (pending, *producer.queues.get(pending.partition, ())):
        waiting.batch = waiting.batch._replace(sequence=-1)


def retry(producer: ProducerState, pending: ProducerBatch) -> None:
    """Requeue a batch in order, and back off from its partition."""
    queue = producer.queues.setdefault(pending.partition, deque())
    index = next((nth for nth, other in enumerate(queue) if other.batch.first > pending.batch.first), len(queue))
    queue.insert(index, pending)
    mute(producer, pending.partition, min(MAX_BACK_OFF_NS, BACK_OFF_NS << min(pending.attempts - 1, 5)))


def mute(producer: ProducerState, target: str, pause_ns: int) -> None:
    """Stop sending to a partition or a leader for `pause_ns`."""
    now = producer.cluster.now_ns
    producer.muted = {other: until_ns for other, until_ns in producer.muted.items() if until_ns > now} | {target: now + pause_ns}
    producer.set_timer("again", min(producer.muted.values()) - now)


def finish(producer: ProducerState, pending: ProducerBatch, outcome: Outcome, base: int | None = None) -> None:
    """Complete an acknowledged or failed batch. In a transaction, the outcome is deferred until the transaction ends."""
    if producer.transactional_id is None:
        producer.complete_batch(pending, outcome, base)
        return
    producer.failed = producer.failed or outcome != "ok"
    producer.awaiting_commit.append((pending, base))


# Timeouts


def schedule_timeout_check(producer: ProducerState) -> None:
    """Set the timer that checks for timeouts, if anything is pending."""
    if not producer.timer_set and (producer.in_flight or producer.queues or producer.producer_id is None or producer.pending_request):
        options = producer.options.producers
        producer.timer_set = True
        producer.set_timer("patience", ns_from_s(min(options.request_timeout_s, options.delivery_timeout_s)) // 2)


def expire_requests(producer: ProducerState) -> None:
    """Retry requests that have exceeded the request timeout: the request or its response may have been lost."""
    late_ns = producer.cluster.now_ns - ns_from_s(producer.options.producers.request_timeout_s)
    _retry_requests(producer, [number for number, request in producer.in_flight.items() if request.sent_ns <= late_ns])


def disconnect(producer: ProducerState) -> None:
    """Retry the requests that were sent to crashed brokers."""
    if not producer.options.brokers.power_cut:
        nodes = producer.cluster.nodes
        closed = [number for number, request in producer.in_flight.items() if nodes[request.leader].engine_state in ("down", "removed")]
        _retry_requests(producer, closed)


def _retry_requests(producer: ProducerState, numbers: list[int]) -> None:
    for number in numbers:
        request = pop_request(producer, number)
        request_refresh(producer)
        for pending in request.batches.values() if request else ():
            pending.maybe_stored = True
            retry(producer, pending)


def expire_batches(producer: ProducerState) -> None:
    """Fail batches that have exceeded the delivery timeout. The outcome is unknown if an attempt may have been stored."""
    late_ns = producer.cluster.now_ns - ns_from_s(producer.options.producers.delivery_timeout_s)
    for partition, queue in [*producer.queues.items()]:
        while queue and queue[0].batch.time_ns <= late_ns:
            pending = queue.popleft()
            finish(producer, pending, "info" if pending.maybe_stored else "fail")
        if not queue:
            del producer.queues[partition]
