"""The producer node: it accumulates records into batches, sends them to the leaders, and retries unacknowledged ones.

producer_state  all fields              sender               requests, responses, retries
metadata_cache  partition leaders       transaction_manager  beginning and ending transactions
"""

from simulator.engine.action import ActionRefused
from simulator.engine.clock import MS, NEVER, ns_from_ms
from simulator.engine.words import N_
from simulator.systems.replicated_log import notes
from simulator.systems.replicated_log.clients import metadata_cache, sender, transaction_manager
from simulator.systems.replicated_log.clients.metadata_cache import send_to_any_broker
from simulator.systems.replicated_log.clients.producer_state import ProducerState, enqueue, new_batch
from simulator.systems.replicated_log.messages import InitProducerId, ProduceResponse


class Producer(ProducerState):
    """Writes records on its own schedule, or when an action tells it to."""

    def on_start(self) -> None:
        """Request a producer ID and schedule the first record."""
        options = self.options.producers
        if options.idempotence_overridden:
            self.note(notes.IDEMPOTENCE_OFF, node=self.id, acks=options.acks, in_flight=options.in_flight)
        if self.transactional_id is not None:
            transaction_manager.request_coordinator(self, InitProducerId(self.transactional_id))
        elif self.producer_id is None:
            send_to_any_broker(self, InitProducerId(None))
        sender.schedule_timeout_check(self)
        if self.transactional_id is None:
            self.next_record()

    on_refresh_timeout = metadata_cache.on_refresh_timeout
    on_metadata_response = metadata_cache.on_metadata_response
    on_init_producer_id_response = transaction_manager.on_init_producer_id_response
    on_add_partitions_to_txn_response = transaction_manager.on_add_partitions_to_txn_response
    on_end_txn_response = transaction_manager.on_end_txn_response
    on_transaction_timeout = transaction_manager.on_transaction_timeout

    def on_record_timeout(self) -> None:
        """Produce a record, batched with all those that arrive within the linger time."""
        now = self.next_ns = self.cluster.now_ns
        ready_ns = accumulate(self, now + ns_from_ms(self.options.producers.linger_ms))
        if self.lingering:
            transaction_manager.begin(self)
            self.set_timer("linger", ready_ns - now)

    def on_linger_timeout(self) -> None:
        """Send the lingering batches and schedule the next record."""
        lingering, self.lingering = self.lingering, []
        for pending in lingering:
            enqueue(self, pending)
        if self.next_ns < NEVER:
            left_ns = self.next_ns - self.cluster.now_ns
            self.set_timer("record", left_ns if left_ns > 0 else 0)
        self.send_ready()

    def send_ready(self) -> None:
        """Send all batches that are ready, and end the transaction if it is due."""
        sender.drain(self)
        if self.phase == transaction_manager.ENDING:
            transaction_manager.end(self)

    leaders_updated = send_ready

    def on_produce_response(self, m: ProduceResponse, src: str) -> None:
        """Complete or retry each batch of the request."""
        request = sender.pop_request(self, m.number)
        if request is None:
            return
        if m.throttle_ms:
            sender.mute(self, request.leader, round(m.throttle_ms * MS))
        for result in m.results:
            if self.standing != "fenced":
                sender.handle_result(self, request.batches[result.partition], result)
        self.send_ready()

    def on_again_timeout(self) -> None:
        """Retry after a backoff."""
        transaction_manager.resend(self)
        self.send_ready()

    def on_patience_timeout(self) -> None:
        """Retry timed-out requests and expire batches that have exceeded the delivery timeout."""
        self.timer_set = False
        if self.producer_id is None and self.transactional_id is None:
            send_to_any_broker(self, InitProducerId(None))
        transaction_manager.resend(self)
        sender.expire_requests(self)
        sender.expire_batches(self)
        self.send_ready()
        sender.schedule_timeout_check(self)

    def resume_exchanges(self) -> None:
        """Check the connections shortly after an action, which may crash a broker."""
        if self.in_flight:
            self.set_timer("connection", sender.CLOSED_NS)

    def on_connection_timeout(self) -> None:
        """Detect closed connections. A process crash closes them; a power failure or a network partition does not."""
        sender.disconnect(self)
        self.send_ready()

    def do_send(self, records: int, partition: str) -> dict[str, str]:
        """The `send` action: write `records` records to one partition at once."""
        if self.standing == "fenced" or self.phase == transaction_manager.ENDING:
            raise ActionRefused("target", N_("{target} cannot send records right now."), target=self.id)
        to = partition if partition in self.leaders else self.partitioner.choose(self, records)
        most = self.partitioner.capacity
        transaction_manager.begin(self)
        for first in range(0, records, most):
            enqueue(self, new_batch(self, to, min(records - first, most)))
        self.send_ready()
        return {"partition": to}


def accumulate(producer: Producer, until_ns: int) -> int:
    """Batch the records that arrive up to `until_ns`. Return when they are ready: at `until_ns`, or as soon as a batch is full."""
    records: dict[str, int] = {}
    choose = producer.partitioner.choose
    most = producer.partitioner.capacity
    interarrival = producer.interarrival
    rng = producer.dice
    assert interarrival is not None, "only a producer with a workload has a record timer"
    limit = producer.options.producers.records
    left = NEVER if limit is None else limit - sum(producer.numbers.values())
    at_ns, ready_ns = producer.next_ns, until_ns
    while at_ns <= until_ns and left > 0:
        partition = choose(producer, 1)
        records[partition] = held = records.get(partition, 0) + 1
        left -= 1
        if held >= most:
            ready_ns = at_ns
            at_ns += interarrival(rng)
            break
        at_ns += interarrival(rng)
    producer.next_ns = at_ns if left > 0 else NEVER
    producer.lingering = [new_batch(producer, partition, count) for partition, count in records.items()]
    return ready_ns
