"""The producer node: it accumulates records into batches, sends them to the leaders, and retries unacknowledged ones.

producer_state  all fields              sender               requests, responses, retries
metadata_cache  partition leaders       transaction_manager  beginning and ending transactions
"""

from typing import Any

from simulator.engine.action import ActionRefused
from simulator.engine.clock import MS, NEVER, ns_from_ms
from simulator.engine.words import N_
from simulator.systems.replicated_log import notes
from simulator.systems.replicated_log.clients import directory, sending, transactions
from simulator.systems.replicated_log.clients.directory import ask
from simulator.systems.replicated_log.clients.outgoing import ProducerState, line_up, opened
from simulator.systems.replicated_log.messages import InitProducerId, ProduceResponse


class Producer(ProducerState):
    """Writes records on its own schedule, or when an action tells it to."""

    def on_start(self) -> None:
        """Request a producer ID and schedule the first record."""
        own = self.options.producers
        if own.idempotence_overridden:
            self.note(notes.IDEMPOTENCE_OFF, node=self.id, acks=own.acks, in_flight=own.in_flight)
        if self.transactional_id is not None:
            transactions.demand(self, InitProducerId(self.transactional_id))
        elif self.producer_id is None:
            ask(self, InitProducerId(None))
        sending.watch(self)
        if self.transactional_id is None:
            self.next_record()

    on_refresh_timeout = directory.on_refresh_timeout
    on_metadata_response = directory.on_metadata_response
    on_init_producer_id_response = transactions.on_init_producer_id_response
    on_add_partitions_to_txn_response = transactions.on_add_partitions_to_txn_response
    on_end_txn_response = transactions.on_end_txn_response
    on_transaction_timeout = transactions.on_transaction_timeout

    def on_record_timeout(self) -> None:
        """Produce a record, batched with all those that arrive within the linger time."""
        now = self.next_ns = self.cluster.now_ns
        ready_ns = gather(self, now + ns_from_ms(self.options.producers.linger_ms))
        if self.gathered:
            transactions.begin(self)
            self.set_timer("linger", ready_ns - now)

    def on_linger_timeout(self) -> None:
        """Send the lingering batches and schedule the next record."""
        gathered, self.gathered = self.gathered, []
        for pending in gathered:
            line_up(self, pending)
        if self.next_ns < NEVER:
            self.set_timer("record", max(0, self.next_ns - self.cluster.now_ns))
        self.go_on()

    def go_on(self) -> None:
        """Send all batches that are ready, and end the transaction if it is due."""
        sending.drain(self)
        transactions.end(self)

    found = go_on

    def on_produce_response(self, m: ProduceResponse, src: str) -> None:
        """Complete or retry each batch of the request."""
        request = sending.landed(self, m.number)
        if request is None:
            return
        if m.throttle_ms:
            sending.mute(self, request.leader, round(m.throttle_ms * MS))
        for result in m.results:
            if self.standing != "fenced":
                sending.judge(self, request.batches[result.partition], result)
        self.go_on()

    def on_again_timeout(self) -> None:
        """Retry after a backoff."""
        transactions.repeat(self)
        self.go_on()

    def on_patience_timeout(self) -> None:
        """Retry timed-out requests and expire batches that have exceeded the delivery timeout."""
        self.watched = False
        if self.producer_id is None and self.transactional_id is None:
            ask(self, InitProducerId(None))
        transactions.repeat(self)
        sending.repeat(self)
        sending.give_up(self)
        self.go_on()
        sending.watch(self)

    def stir(self) -> None:
        """Check the connections shortly after an action, which may crash a broker."""
        if self.flying:
            self.set_timer("connection", sending.CLOSED_NS)

    def on_connection_timeout(self) -> None:
        """Detect closed connections. A process crash closes them; a power failure or a network partition does not."""
        sending.disconnect(self)
        self.go_on()

    def do_send(self, records: int, partition: str) -> dict[str, Any]:
        """The `send` action: write `records` records to one partition at once."""
        if self.standing == "fenced" or self.phase == transactions.ENDING:
            raise ActionRefused("target", N_("{target} cannot send records right now."), target=self.id)
        to = partition if partition in self.leaders else self.partitioner.choose(self, records)
        most = self.partitioner.capacity
        transactions.begin(self)
        for first in range(0, records, most):
            line_up(self, opened(self, to, min(records - first, most)))
        self.go_on()
        return {"partition": to}


def gather(producer: Producer, until_ns: int) -> int:
    """Batch the records that arrive up to `until_ns`. Return when they are ready: at `until_ns`, or as soon as a batch is full."""
    records: dict[str, int] = {}
    choose, most, pace, dice = producer.partitioner.choose, producer.partitioner.capacity, producer.pace, producer.dice
    assert pace is not None, "a record has come by itself"
    limit = producer.options.producers.records
    left = NEVER if limit is None else limit - sum(producer.numbers.values())
    at_ns, ready_ns = producer.next_ns, until_ns
    while at_ns <= until_ns and left > 0:
        partition = choose(producer, 1)
        records[partition] = held = records.get(partition, 0) + 1
        left -= 1
        if held >= most:
            ready_ns = at_ns
            at_ns += pace(dice)
            break
        at_ns += pace(dice)
    producer.next_ns = at_ns if left > 0 else NEVER
    producer.gathered = [opened(producer, partition, count) for partition, count in records.items()]
    return ready_ns
