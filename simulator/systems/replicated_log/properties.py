"""Invariants and coverage checks of the replicated log. Each one examines only the state that has changed."""

from typing import Any

from simulator.engine.properties import Breach, always, sometimes
from simulator.engine.words import N_
from simulator.systems.replicated_log.broker.state import Replica
from simulator.systems.replicated_log.broker.transacting import ONGOING, Coordinator
from simulator.systems.replicated_log.history import Past, end_of, has, leading, past, since
from simulator.systems.replicated_log.records import TRANSACTIONAL, Batch, name, place, stands
from simulator.systems.replicated_log.start import TRANSACTIONS, home, transactional_id

LOOKED_BACK = 64
"""The number of recent batches that an invariant searches, such as for a producer's previous batch."""


def may_lose(world: Any, partition: str) -> bool:
    """Whether a new leader is allowed to lack records: with unclean elections, or with power failures and no ELR."""
    known = past(world).states.get(partition)
    options = world.options
    return options.topics.unclean_election or (known is not None and known.recovering) or (
        options.brokers.power_cut and not options.brokers.eligible_leader_replicas)


@always(N_("Election safety: at most one leader per partition and epoch."), watch=("leads",))
def one_leader_an_epoch(world: Any) -> Breach | None:
    node, found = world.node, past(world)
    for partition, epoch in node.leads.items():
        if (partition, epoch) not in found.leaders and may_lose(world, partition):
            found.begin_anew(node.replicas[partition])
        other = found.leaders.setdefault((partition, epoch), node.id)
        if other != node.id:
            return Breach(N_("{a} and {b} both lead {partition} in epoch {epoch}."), a=other, b=node.id, partition=partition, epoch=epoch)
    return None


@always(N_("Controller election safety: at most one leader of the metadata log per epoch."), watch=("standing",))
def one_controller_an_epoch(world: Any) -> Breach | None:
    node = world.node
    if node.role != "controller" or node.standing != "leader":
        return None
    other = past(world).controllers.setdefault(node.epoch, node.id)
    if other == node.id:
        return None
    return Breach(N_("{a} and {b} both lead the controller quorum in epoch {epoch}."), a=other, b=node.id, epoch=node.epoch)


@always(N_("A partition's leader is always in the ISR, and its leader epoch never decreases."), watch=("partitions",))
def leaders_are_in_sync(world: Any) -> Breach | None:
    found = past(world)
    for partition, state in found.changed(world.node.partitions):
        if state.leader is not None and state.leader not in state.isr:
            return Breach(N_("Broker {leader} leads {partition} but is not in the ISR."), leader=state.leader, partition=partition)
    return None


@always(N_("Log matching: replicas are identical below their high watermarks, and committed records are never replaced."),
        watch=("high_watermarks",))
def replicas_agree(world: Any) -> Breach | None:
    found = past(world)
    for replica in found.risen(world.node):
        known = found.committed.setdefault(replica.partition, [])
        if replica.led is not None:
            known.extend(since(replica, end_of(known)))
        wrong = _differs(replica, known)
        if wrong is not None and not may_lose(world, replica.partition):
            return Breach(N_("{node} has records at offset {offset} of {partition} that differ from the committed ones."),
                          node=world.node.id, offset=wrong.base, partition=replica.partition)
    return None


@always(N_("Safe truncation: no replica truncates committed records."), watch=("truncated",))
def committed_records_are_kept(world: Any) -> Breach | None:
    event, severed = world.node.severed
    found = past(world)
    found.truncated_ever += max(0, world.node.truncated - found.truncated.get(world.node.id, 0))
    found.truncated[world.node.id] = world.node.truncated
    for replica, gone in severed if event == world.event else ():
        known = found.committed.get(replica.partition, [])
        last = end_of(known)
        for batch in gone:
            if batch.base < last and batch in known[-LOOKED_BACK:] and not may_lose(world, replica.partition):
                return Breach(N_("{node} truncated {batch} from {partition} after it had been committed."),
                              node=world.node.id, batch=name(batch), partition=replica.partition)
    return None


def _differs(replica: Replica, known: list[Batch]) -> Batch | None:
    """The last committed batch below the replica's high watermark, if the replica does not have it."""
    for batch in reversed(known[-LOOKED_BACK:]):
        if batch.base + batch.records <= replica.high_watermark:
            return None if has(replica, batch) else batch
    return None


@always(N_("Durability: a cleanly elected leader has every record acknowledged with acks=all."),
        watch=("leads", "operations"))
def acknowledged_records_stay(world: Any) -> Breach | None:
    found, operation = past(world), world.operation
    if operation is not None:
        if operation.f == "send" and operation.outcome == "ok" and operation.result is not None:
            found.acknowledged.setdefault(operation.key, []).append((operation.result, operation.value))
        return None
    for partition, epoch in world.node.leads.items():
        replica = world.node.replicas[partition]
        if replica.led is None or (partition, epoch, "looked") in world.ghost:
            continue
        world.ghost[partition, epoch, "looked"] = True
        lost = _lacks(replica, found, partition)
        found.lost = found.lost or bool(lost)
        if lost and world.options.producers.acks == "all" and not may_lose(world, partition):
            return Breach(N_("{node} leads {partition} in epoch {epoch} but is missing {lost}, which had been acknowledged."),
                          node=world.node.id, partition=partition, epoch=epoch, lost=lost)
    return None


def _lacks(replica: Replica, found: Past, partition: str) -> str:
    """The name of the last acknowledged batch if the replica lacks it, else ""."""
    known = found.acknowledged.get(partition)
    if not known:
        return ""
    base, called = max(known[-LOOKED_BACK:])
    return "" if base < replica.start or stands(replica.log, base, called) else called


@always(N_("Idempotence: an idempotent producer's batches are stored once and in order."), watch=("logs",))
def stored_once(world: Any) -> Breach | None:
    own = world.options.producers
    if not own.sequenced or own.transaction_ms is not None or world.node.appended[0] != world.event:
        return None
    for replica, batch in world.node.appended[1]:
        nth = place(replica.log, batch.base)
        before = next((earlier for earlier in reversed(replica.log[max(0, nth - LOOKED_BACK):nth]) if earlier.writer == batch.writer), None)
        if before is not None and before.first + before.records > batch.first:
            return Breach(N_("{node} appended {batch} to {partition} after {before}."), node=world.node.id, batch=name(batch),
                          partition=replica.partition, before=name(before))
    return None


@always(N_("No hanging transactions: no record is appended after its transaction has ended."), watch=("logs",))
def transactions_end(world: Any) -> Breach | None:
    node = world.node
    if world.options.producers.transaction_ms is None or node.appended[0] != world.event:
        return None
    for replica, batch in node.appended[1]:
        if batch.kind != TRANSACTIONAL:
            continue
        id = transactional_id(batch.writer)
        found = leading(world, home(TRANSACTIONS, id))
        if found is None:
            continue
        hosts = [broker.hosted.get(found.partition) for broker in world.of("broker") if broker.replicas.get(found.partition) is found]
        host = hosts[0] if hosts and isinstance(hosts[0], Coordinator) else None
        known = host.known.get(id) if host is not None else None
        if host is None or known is None or id in host.busy:
            continue
        open_there = known.partitions if known.state == ONGOING else host.missing.get(id, ())  # no marker has been written there yet
        if replica.partition not in open_there:
            return Breach(N_("{node} appended {batch} to {partition} after its transaction had ended, leaving a hanging transaction."),
                          node=node.id, batch=name(batch), partition=replica.partition)
    return None


# Coverage checks


@sometimes(N_("A consumer reads a record."), watch=("read",))
def record_read(world: Any) -> bool:
    return world.node.read > 0


@sometimes(N_("An ISR shrinks."), watch=("partitions",))
def isr_shrinks(world: Any) -> bool:
    return past(world).shrinks > 0


@sometimes(N_("A partition's leader changes."), watch=("leads",))
def led_by_another(world: Any) -> bool:
    return any([epoch > 0 for epoch in world.node.leads.values()])


@sometimes(N_("An acknowledged record is lost."), watch=("leads",))
def record_lost(world: Any) -> bool:
    return past(world).lost


@sometimes(N_("A follower truncates its log."), watch=("truncated",))
def log_cut(world: Any) -> bool:
    return world.node.truncated > 0


@sometimes(N_("A record is rejected, or its outcome is unknown."), watch=("refused", "unknown"))
def not_acknowledged(world: Any) -> bool:
    return world.node.refused + world.node.unknown > 0


@sometimes(N_("A producer is fenced."), watch=("standing",))
def fenced(world: Any) -> bool:
    return world.node.standing == "fenced"


PROPERTIES = (
    one_leader_an_epoch, one_controller_an_epoch, leaders_are_in_sync, replicas_agree, committed_records_are_kept,
    acknowledged_records_stay, stored_once, transactions_end, record_read, isr_shrinks, led_by_another,
    record_lost, log_cut, not_acknowledged, fenced)
