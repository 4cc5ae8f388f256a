"""Invariants and coverage checks of the replicated log. Each one examines only the state that has changed."""

from itertools import islice

from simulator.engine.properties import Breach, always, list_properties, sometimes
from simulator.engine.words import N_
from simulator.engine.world import World, node_as
from simulator.systems.replicated_log.bootstrap import TRANSACTIONS, partition_for, transactional_id
from simulator.systems.replicated_log.broker.state import BrokerState, Replica
from simulator.systems.replicated_log.broker.transaction_state import ONGOING, Coordinator
from simulator.systems.replicated_log.clients.producer_state import ProducerState
from simulator.systems.replicated_log.config import Config
from simulator.systems.replicated_log.controller.state import ControllerState
from simulator.systems.replicated_log.groups.consumer.state import ConsumerState
from simulator.systems.replicated_log.history import end_of, has, history_of, leader_replica, since
from simulator.systems.replicated_log.records import ABORT, TRANSACTIONAL, Batch, batch_name, contains, index_of

LOOKBACK = 64
"""The number of recent batches that an invariant searches, such as for a producer's previous batch."""


def may_lose(world: World[Config], partition: str) -> bool:
    """Whether a new leader is allowed to lack records: with unclean elections, or with power failures and no ELR."""
    known = history_of(world).states.get(partition)
    options = world.options
    return (
        options.topics.unclean_election
        or (known is not None and known.recovering)
        or (options.brokers.power_cut and not options.brokers.eligible_leader_replicas)
    )


@always(N_("Election safety: at most one leader per partition and epoch."), watch=("leads",))
def one_leader_an_epoch(world: World[Config]) -> Breach | None:
    node, history = node_as(world, BrokerState), history_of(world)
    for partition, epoch in node.leads.items():
        if (partition, epoch) not in history.leaders:
            history.newest_epochs[partition] = max(epoch, history.newest_epochs.get(partition, epoch))
            if may_lose(world, partition):
                history.forget_lost(node.replicas[partition])
        other = history.leaders.setdefault((partition, epoch), node.id)
        if other != node.id:
            return Breach(N_("{a} and {b} both lead {partition} in epoch {epoch}."), a=other, b=node.id, partition=partition, epoch=epoch)
    return None


@always(N_("Controller election safety: at most one leader of the metadata log per epoch."), watch=("standing",))
def one_controller_an_epoch(world: World[Config]) -> Breach | None:
    node = world.node
    if not isinstance(node, ControllerState) or node.standing != "leader":
        return None
    other = history_of(world).controllers.setdefault(node.epoch, node.id)
    if other == node.id:
        return None
    return Breach(N_("{a} and {b} both lead the controller quorum in epoch {epoch}."), a=other, b=node.id, epoch=node.epoch)


@always(N_("Leader validity: a partition's leader is always in the ISR, and its leader epoch never decreases."), watch=("partitions",))
def leaders_are_in_sync(world: World[Config]) -> Breach | None:
    history = history_of(world)
    known = dict(history.states)
    for partition, state in history.changed(node_as(world, ControllerState).partitions):
        before = known.get(partition, state)
        if state.epoch > before.epoch and state.leader_epoch < before.leader_epoch:
            template = N_("The leader epoch of {partition} falls from {before} to {epoch}.")
            return Breach(template, partition=partition, before=before.leader_epoch, epoch=state.leader_epoch)
        if state.leader is not None and state.leader not in state.isr:
            return Breach(N_("Broker {leader} leads {partition} but is not in the ISR."), leader=state.leader, partition=partition)
    return None


@always(
    N_("Log matching: replicas are identical below their high watermarks, and committed records are never replaced."),
    watch=("high_watermarks",),
)
def replicas_agree(world: World[Config]) -> Breach | None:
    history = history_of(world)
    for replica in history.advanced(node_as(world, BrokerState)):
        known = history.committed.setdefault(replica.partition, [])
        if replica.leadership is not None:
            known.extend(since(replica, end_of(known)))
        missing = _differs(replica, known)
        if missing is not None and not may_lose(world, replica.partition):
            return Breach(
                N_("{node} has records at offset {offset} of {partition} that differ from the committed ones."),
                node=world.node.id,
                offset=missing.base,
                partition=replica.partition,
            )
    return None


@always(N_("Safe truncation: no replica truncates committed records."), watch=("truncated",))
def committed_records_are_kept(world: World[Config]) -> Breach | None:
    node = node_as(world, BrokerState)
    event, truncations = node.last_truncation
    history = history_of(world)
    history.truncated_ever += max(0, node.truncated - history.truncated.get(node.id, 0))
    history.truncated[node.id] = node.truncated
    for replica, removed in truncations if event == node.cluster.event else ():
        known = history.committed.get(replica.partition, [])
        last = end_of(known)
        for batch in removed:
            if batch.base < last and batch in known[-LOOKBACK:] and not may_lose(world, replica.partition):
                return Breach(
                    N_("{node} truncated {batch} from {partition}, although that batch was already committed."),
                    node=world.node.id,
                    batch=batch_name(batch),
                    partition=replica.partition,
                )
    return None


def _differs(replica: Replica, known: list[Batch]) -> Batch | None:
    """The last committed batch below the replica's high watermark, if the replica does not have it."""
    for batch in islice(reversed(known), LOOKBACK):
        if batch.base + batch.records <= replica.high_watermark:
            return None if has(replica, batch) else batch
    return None


@always(
    N_("Durability: a new leader has every record that was acknowledged with acks=all, unless the election was unclean."),
    watch=("leads", "operations"),
    ended=True,
)
def acknowledged_records_stay(world: World[Config]) -> Breach | None:
    """Either may come first: a deposed leader's acknowledgement can arrive after the election of its successor."""
    history, operation = history_of(world), world.operation
    if operation is not None:
        if operation.f != "send" or operation.outcome != "ok" or operation.result is None:
            return None
        record = operation.result, operation.value
        history.acknowledged.setdefault(operation.key, []).append(record)
        leader = leader_replica(world, operation.key) if history.newest_epochs.get(operation.key) else None
        return None if leader is None or history.is_deposed(leader) else _check_leader(world, leader, *record)
    node = node_as(world, BrokerState)
    for partition, epoch in node.leads.items():
        replica = node.replicas[partition]
        if replica.leadership is None or (partition, epoch, "looked") in world.ghost:
            continue
        world.ghost[partition, epoch, "looked"] = True
        known = history.acknowledged.get(partition)
        # A deposed one has learned of its election too late, and need not have its successor's records.
        if known and not history.is_deposed(replica) and (breach := _check_leader(world, replica, *max(known[-LOOKBACK:]))):
            return breach
    return None


def _check_leader(world: World[Config], leader: Replica, offset: int, name: str) -> Breach | None:
    """Note whether the leader lacks an acknowledged batch. That is a violation unless the options allow the loss."""
    if offset < max(leader.start, leader.cleaned) or contains(leader.log, offset, name):
        return None
    history = history_of(world)
    history.lost = True
    if world.options.producers.acks != "all" or may_lose(world, leader.partition):
        return None
    return Breach(
        N_("{node} leads {partition} in epoch {epoch} but is missing {lost}, which had been acknowledged."),
        node=history.leaders[leader.partition, leader.epoch],
        partition=leader.partition,
        epoch=leader.epoch,
        lost=name,
    )


@always(N_("Idempotence: an idempotent producer's batches are stored once and in order."), watch=("logs",))
def stored_once(world: World[Config]) -> Breach | None:
    node, producers = node_as(world, BrokerState), world.options.producers
    if node.last_append[0] != node.cluster.event or not producers.sequenced:
        return None
    for replica, batch in node.last_append[1]:
        nth = index_of(replica.log, batch.base)
        log, before = replica.log, None
        for place in range(nth - 1, nth - 1 - LOOKBACK if nth > LOOKBACK else -1, -1):
            earlier = log.items[log.start + place]
            if earlier.kind == ABORT and earlier.producer == batch.producer:
                break  # the producer writes the records of an aborted transaction again
            if earlier.writer == batch.writer:
                before = earlier
                break
        if before is not None and before.first + before.records > batch.first:
            return Breach(
                N_("{node} appended {batch} to {partition} after {before}."),
                node=world.node.id,
                batch=batch_name(batch),
                partition=replica.partition,
                before=batch_name(before),
            )
    return None


@always(N_("No hanging transactions: no record is appended after its transaction has ended."), watch=("logs",))
def transactions_end(world: World[Config]) -> Breach | None:
    node = node_as(world, BrokerState)
    if node.last_append[0] != node.cluster.event or world.options.producers.transaction_ms is None:
        return None
    for replica, batch in node.last_append[1]:
        if batch.kind != TRANSACTIONAL:
            continue
        id = transactional_id(batch.writer)
        found = leader_replica(world, partition_for(TRANSACTIONS, id))
        # A deposed leader that does not know it yet may append, but that record is never committed. A deposed coordinator is out of date.
        if found is None or history_of(world).is_deposed(found) or history_of(world).is_deposed(replica):
            continue
        partition = found.partition
        loaded = [broker.coordinators.get(partition) for broker in world.of(BrokerState) if broker.replicas.get(partition) is found]
        coordinator = loaded[0] if loaded and isinstance(loaded[0], Coordinator) else None
        known = coordinator.transactions.get(id) if coordinator is not None else None
        if coordinator is None or known is None or id in coordinator.writing:
            continue
        unmarked = known.partitions if known.state == ONGOING else coordinator.pending_markers.get(id, ())
        if replica.partition not in unmarked:
            return Breach(
                N_("{node} appended {batch} to {partition} after its transaction had ended, leaving a hanging transaction."),
                node=node.id,
                batch=batch_name(batch),
                partition=replica.partition,
            )
    return None


# Coverage checks


@sometimes(N_("A consumer reads a record."), watch=("read",))
def record_read(world: World[Config]) -> bool:
    return node_as(world, ConsumerState).read > 0


@sometimes(N_("An ISR shrinks."), watch=("partitions",))
def isr_shrinks(world: World[Config]) -> bool:
    return history_of(world).shrinks > 0


@sometimes(N_("A partition's leader changes."), watch=("leads",))
def led_by_another(world: World[Config]) -> bool:
    return any([epoch > 0 for epoch in node_as(world, BrokerState).leads.values()])


@sometimes(N_("An acknowledged record is lost."), watch=("leads", "operations"), ended=True)
def record_lost(world: World[Config]) -> bool:
    return history_of(world).lost


@sometimes(N_("A follower truncates its log."), watch=("truncated",))
def log_cut(world: World[Config]) -> bool:
    return node_as(world, BrokerState).truncated > 0


@sometimes(N_("A record is rejected, or its outcome is unknown."), watch=("refused", "unknown"))
def not_acknowledged(world: World[Config]) -> bool:
    node = node_as(world, ProducerState)
    return node.refused + node.unknown > 0


@sometimes(N_("A producer is fenced."), watch=("standing",))
def fenced(world: World[Config]) -> bool:
    return isinstance(world.node, ProducerState) and world.node.standing == "fenced"


PROPERTIES = list_properties(globals())
