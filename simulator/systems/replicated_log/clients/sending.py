"""The producer's sender: a limited number of in-flight requests per leader, retries, and per-partition ordering."""

from collections import deque

from simulator.engine.clock import MS, ns_from_s
from simulator.systems.replicated_log.clients.directory import BACK_OFF_NS, LONGEST_NS, METADATA_MAX_AGE_NS, learn, seek
from simulator.systems.replicated_log.clients.outgoing import Outgoing, ProducerState, Request
from simulator.systems.replicated_log.clients.transactions import fence, join
from simulator.systems.replicated_log.messages import FENCED, NOT_LEADER, OUT_OF_ORDER, Produce, Result, Written
from simulator.systems.replicated_log.records import NO_PRODUCER, REMEMBERED, TRANSACTIONAL

ACKS = {"0": 0, "1": 1, "all": -1}
CLOSED_NS = 10 * MS
"""The time a client takes to notice a closed connection."""


def drain(producer: ProducerState) -> None:
    """Send all ready batches, at most one per partition in each request."""
    if producer.producer_id is None or producer.standing == "fenced":
        return
    if producer.cluster.now_ns - producer.refreshed_ns >= METADATA_MAX_AGE_NS:
        seek(producer)
    while requests := _next_requests(producer):
        for leader, batches in requests.items():
            _send(producer, leader, batches)


def _next_requests(producer: ProducerState) -> dict[str, list[Outgoing]]:
    found: dict[str, list[Outgoing]] = {}
    new: dict[str, None] = {}
    in_flight, muted, now = producer.options.producers.in_flight, producer.muted, producer.cluster.now_ns
    for partition in [*producer.queues]:
        if muted and muted.get(partition, 0) > now:
            continue
        leader = producer.leaders[partition].broker
        if leader is None:
            seek(producer)
            continue
        id, queue = f"broker-{leader}", producer.queues[partition]
        if producer.busy.get(id, 0) >= in_flight or (muted and muted.get(id, 0) > now):
            continue
        if under_way := producer.under_way.get(partition):
            repeated = queue[0].batch.sequence >= 0  # a retry is sent alone to preserve the order
            too_many = producer.producer_id != NO_PRODUCER and producer.sent[partition] - min(under_way) >= REMEMBERED - 1
            if repeated or partition not in producer.met or too_many:
                continue
        if producer.transactional_id is not None and partition not in producer.joined:
            new[partition] = None
            continue
        found.setdefault(id, []).append(queue.popleft())
        if not queue:
            del producer.queues[partition]
    join(producer, new)
    return found


def _send(producer: ProducerState, leader: str, batches: list[Outgoing]) -> None:
    for pending in batches:
        if not pending.attempts:
            producer.sent[pending.partition] = pending.nth = producer.sent.get(pending.partition, 0) + 1
        pending.attempts += 1
        if pending.batch.sequence < 0 and producer.producer_id not in (None, NO_PRODUCER):
            epoch, sequence = producer.sequences.get(pending.partition, (producer.epoch, 0))
            kind = TRANSACTIONAL if producer.transactional_id is not None else ""
            pending.batch = pending.batch._replace(producer=producer.producer_id or 0, producer_epoch=epoch, sequence=sequence, kind=kind)
            producer.sequences[pending.partition] = epoch, sequence + pending.batch.records
    acks = ACKS[producer.options.producers.acks]
    producer.request = max(producer.request + 1, producer.cluster.event)  # responses to requests from before a restart must not match
    producer.send(leader, Produce(producer.request, acks, tuple([Written(pending.partition, pending.batch) for pending in batches])))
    if acks == 0:
        for pending in batches:
            producer.conclude(pending, "ok", None)
        if producer.cluster.nodes[leader].state in ("down", "removed") and not producer.options.brokers.power_cut:
            seek(producer)  # the connection is closed
        return
    producer.flying[producer.request] = Request(leader, {pending.partition: pending for pending in batches}, producer.cluster.now_ns)
    producer.busy[leader] = producer.busy.get(leader, 0) + 1
    for pending in batches:
        producer.under_way.setdefault(pending.partition, {})[pending.nth] = None
    if producer.cluster.nodes[leader].state == "down":
        producer.set_timer("connection", CLOSED_NS)
    watch(producer)


# Responses


def landed(producer: ProducerState, number: int) -> Request | None:
    """Remove and return an in-flight request; None if it is no longer in flight."""
    request = producer.flying.pop(number, None)
    if request is not None:
        producer.busy[request.leader] -= 1
        for pending in request.batches.values():
            producer.under_way[pending.partition].pop(pending.nth, None)
    return request


def judge(producer: ProducerState, pending: Outgoing, result: Result) -> None:
    """Complete the batch or schedule a retry."""
    if not result.error:
        producer.met[pending.partition] = None
        return finish(producer, pending, "ok", result.base)
    pending.error = result.error
    if result.error == FENCED:
        return fence(producer) if producer.transactional_id is not None else finish(producer, pending, "info" if pending.doubt else "fail")
    if result.error == NOT_LEADER:
        pending.doubt = pending.doubt or result.base >= 0
        if result.leader is not None:
            learn(producer, (result.leader,))
        seek(producer)
    if result.error == OUT_OF_ORDER and not producer.under_way.get(pending.partition):
        if producer.transactional_id is not None:
            return finish(producer, pending, "fail")
        _begin_anew(producer, pending)
    retry(producer, pending)


def _begin_anew(producer: ProducerState, pending: Outgoing) -> None:
    """Restart the sequence under a new epoch, because the leader has lost earlier records (KIP-360)."""
    epoch, _next = producer.sequences[pending.partition]
    producer.sequences[pending.partition] = epoch + 1, 0
    for waiting in (pending, *producer.queues.get(pending.partition, ())):
        waiting.batch = waiting.batch._replace(sequence=-1)


def retry(producer: ProducerState, pending: Outgoing) -> None:
    """Requeue a batch in order, and back off from its partition."""
    queue = producer.queues.setdefault(pending.partition, deque())
    place = next((nth for nth, other in enumerate(queue) if other.batch.first > pending.batch.first), len(queue))
    queue.insert(place, pending)
    mute(producer, pending.partition, min(LONGEST_NS, BACK_OFF_NS << min(pending.attempts - 1, 5)))


def mute(producer: ProducerState, whom: str, pause_ns: int) -> None:
    """Stop sending to a partition or a leader for `pause_ns`."""
    now = producer.cluster.now_ns
    producer.muted = {other: until_ns for other, until_ns in producer.muted.items() if until_ns > now} | {whom: now + pause_ns}
    producer.set_timer("again", min(producer.muted.values()) - now)


def finish(producer: ProducerState, pending: Outgoing, outcome: str, base: int | None = None) -> None:
    """Complete an acknowledged or failed batch. In a transaction, the outcome is deferred until the transaction ends."""
    if producer.transactional_id is None:
        return producer.conclude(pending, outcome, base)
    producer.failed = producer.failed or outcome != "ok"
    producer.uncertain.append((pending, base))


# Timeouts


def watch(producer: ProducerState) -> None:
    """Set the timer that checks for timeouts, if anything is pending."""
    if not producer.watched and (producer.flying or producer.queues or producer.producer_id is None or producer.demanded):
        own = producer.options.producers
        producer.watched = True
        producer.set_timer("patience", ns_from_s(min(own.request_timeout_s, own.delivery_timeout_s)) // 2)


def repeat(producer: ProducerState) -> None:
    """Retry requests that have exceeded the request timeout: the request or its response may have been lost."""
    late_ns = producer.cluster.now_ns - ns_from_s(producer.options.producers.request_timeout_s)
    _lose(producer, [number for number, request in producer.flying.items() if request.sent_ns <= late_ns])


def disconnect(producer: ProducerState) -> None:
    """Retry the requests that were sent to crashed brokers."""
    if not producer.options.brokers.power_cut:
        nodes = producer.cluster.nodes
        _lose(producer, [number for number, request in producer.flying.items() if nodes[request.leader].state in ("down", "removed")])


def _lose(producer: ProducerState, numbers: list[int]) -> None:
    for number in numbers:
        request = landed(producer, number)
        seek(producer)
        for pending in request.batches.values() if request else ():
            pending.doubt = True
            retry(producer, pending)


def give_up(producer: ProducerState) -> None:
    """Fail batches that have exceeded the delivery timeout. The outcome is unknown if an attempt may have been stored."""
    late_ns = producer.cluster.now_ns - ns_from_s(producer.options.producers.delivery_timeout_s)
    for partition, queue in [*producer.queues.items()]:
        while queue and queue[0].batch.time_ns <= late_ns:
            pending = queue.popleft()
            finish(producer, pending, "info" if pending.doubt else "fail")
        if not queue:
            del producer.queues[partition]
