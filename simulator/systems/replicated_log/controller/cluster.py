"""The active controller: broker liveness, leader election and replica assignment. A change takes effect once it is committed."""

from collections.abc import Callable

from simulator.engine.clock import ns_from_s
from simulator.systems.replicated_log import notes
from simulator.systems.replicated_log.bootstrap import effective_min_isr
from simulator.systems.replicated_log.controller.quorum import append
from simulator.systems.replicated_log.controller.state import LEADER, ControllerState
from simulator.systems.replicated_log.messages import (
    DUPLICATE_BROKER,
    INVALID_UPDATE,
    NOT_CONTROLLER,
    STALE_BROKER,
    AlterPartition,
    AlterPartitionResponse,
    BrokerHeartbeat,
    BrokerHeartbeatResponse,
    BrokerRegistration,
    BrokerRegistrationResponse,
)
from simulator.systems.replicated_log.metadata import (
    Broker,
    BrokerChange,
    Change,
    Partition,
    PartitionChange,
    Rules,
    complete_reassignment,
    update_partition,
)


def is_active(controller: ControllerState) -> bool:
    """Whether it is the quorum leader and has committed an entry of its own epoch."""
    return controller.standing == LEADER and controller.committed > controller.epoch_start


def activate(controller: ControllerState) -> None:
    """Become the active controller. Every unfenced broker gets a full session timeout."""
    controller.last_contact_ns = {number: controller.cluster.now_ns for number, broker in controller.image.brokers.items() if broker.active}
    publish(controller)
    schedule_session_check(controller)
    schedule_balance(controller)


def write(controller: ControllerState, changes: list[Change], then: Callable[[], None] = lambda: None) -> None:
    """Append changes to the metadata log, and call `then` once they are committed."""
    if changes:
        before = controller.image.partitions
        for change in changes:
            if isinstance(change, PartitionChange) and change.state.leader_epoch != before[change.partition].leader_epoch:
                _note_election(controller, change.partition, change.state)
        append(controller, tuple(changes))
        publish(controller)
    _when_committed(controller, len(controller.records), then)


def _note_election(controller: ControllerState, partition: str, state: Partition) -> None:
    """Report a leader change in the event log."""
    if state.leader is None:
        controller.note(notes.NO_LEADER, partition=partition, elr=state.elr)
        return
    template = notes.LEADS_UNCLEAN if state.recovering else notes.LEADS
    controller.note(template, leader=state.leader, partition=partition, epoch=state.leader_epoch, isr=state.isr, elr=state.elr)


def _when_committed(controller: ControllerState, end: int, then: Callable[[], None]) -> None:
    if controller.committed >= end:
        then()
        return
    controller.deferred.append((end, then))


def publish(controller: ControllerState) -> None:
    """Update the traced fields from the metadata image."""
    if controller.partitions != controller.image.partitions:
        controller.partitions = dict(controller.image.partitions)
    if controller.brokers != controller.image.brokers:
        controller.brokers = dict(controller.image.brokers)


def rules(controller: ControllerState, partition: str, unclean: bool = False) -> Rules:
    """The leader election rules for a partition."""
    unclean = unclean or (controller.options.topics.unclean_election and not partition.startswith("__"))
    replicas = len(controller.image.partitions[partition].replicas)
    return Rules(effective_min_isr(controller.options, partition, replicas), controller.options.brokers.eligible_leader_replicas, unclean)


# Brokers


def on_broker_registration(controller: ControllerState, m: BrokerRegistration, src: str) -> None:
    """Register a broker, unless a previous incarnation with the same ID still has a live session."""
    if not is_active(controller):
        controller.send(src, BrokerRegistrationResponse(NOT_CONTROLLER, -1, controller.leader))
        return
    known = controller.image.brokers.get(m.broker)
    if known is not None and known.incarnation == m.incarnation:
        _when_committed(
            controller, known.epoch + 1, lambda: controller.send(src, BrokerRegistrationResponse("", known.epoch, controller.id))
        )
        return
    if m.broker in controller.last_contact_ns:
        controller.send(src, BrokerRegistrationResponse(DUPLICATE_BROKER, -1, controller.id))
        return
    epoch = len(controller.records)
    changes: list[Change] = [BrokerChange(m.broker, Broker(epoch, m.incarnation, False))]
    changes += _remove_from_partitions(controller, m.broker, unclean_restart=not m.clean)
    controller.last_contact_ns[m.broker] = controller.cluster.now_ns
    schedule_session_check(controller)
    write(controller, changes, lambda: controller.send(src, BrokerRegistrationResponse("", epoch, controller.id)))


def on_broker_heartbeat(controller: ControllerState, m: BrokerHeartbeat, src: str) -> None:
    """Renew the broker's session. Unfence it once it has caught up; allow its shutdown once it leads no partition."""
    if not is_active(controller):
        controller.send(src, BrokerHeartbeatResponse(NOT_CONTROLLER, 0, False, controller.leader))
        return
    known = controller.image.brokers.get(m.broker)
    if known is None or known.epoch != m.epoch:
        controller.send(src, BrokerHeartbeatResponse(STALE_BROKER, 0, False, controller.id))
        return
    controller.last_contact_ns[m.broker] = controller.cluster.now_ns
    schedule_session_check(controller)
    changes: list[Change] = []
    if m.leaving and known.active:
        changes = _fence(controller, m.broker)
    elif not m.leaving and not known.active and m.end > known.epoch:
        changes = _unfence(controller, m.broker)
    if not m.leaving:
        write(controller, changes)
        controller.send(src, BrokerHeartbeatResponse("", controller.committed, False, controller.id))
        return

    def allow_shutdown() -> None:
        controller.last_contact_ns.pop(m.broker, None)
        controller.send(src, BrokerHeartbeatResponse("", controller.committed, True, controller.id))

    write(controller, changes, allow_shutdown)


def _fence(controller: ControllerState, number: int) -> list[Change]:
    """The changes that fence a broker: it leaves every ISR and loses its leaderships."""
    return [BrokerChange(number, controller.image.brokers[number]._replace(active=False)), *_remove_from_partitions(controller, number)]


def _remove_from_partitions(controller: ControllerState, number: int, unclean_restart: bool = False) -> list[Change]:
    """The partition changes for an unavailable broker. unclean_restart: it has restarted and may have lost records."""

    def alive(other: int) -> bool:
        return other != number and controller.image.active(other)

    changes: list[Change] = []
    for name, state in controller.image.partitions.items():
        if number in state.replicas:
            isr = tuple([other for other in state.isr if other != number])
            after = update_partition(state, rules(controller, name), alive, isr, (number,) if unclean_restart else ())
            if after is not state:
                changes.append(PartitionChange(name, after))
    return changes


def _unfence(controller: ControllerState, number: int) -> list[Change]:
    """The changes that unfence a broker: it takes over the leaderless partitions for which it is eligible."""
    changes: list[Change] = [BrokerChange(number, controller.image.brokers[number]._replace(active=True))]
    for name, state in controller.image.partitions.items():
        if number in state.replicas and state.leader is None:
            after = update_partition(state, rules(controller, name), lambda other: other == number or controller.image.active(other))
            if after is not state:
                changes.append(PartitionChange(name, after))
    return changes


def schedule_session_check(controller: ControllerState) -> None:
    """Set the timer for the earliest broker session expiry."""
    contacts = [at_ns for number, at_ns in controller.last_contact_ns.items() if number not in controller.suspended_brokers]
    if not contacts:
        controller.cancel_timer("sessions")
        return
    controller.set_timer("sessions", max(1, min(contacts) + ns_from_s(controller.options.brokers.session_s) - controller.cluster.now_ns))


def on_sessions_timeout(controller: ControllerState) -> None:
    """Fence the brokers whose sessions have expired."""
    if not is_active(controller):
        return
    silent_ns = controller.cluster.now_ns - ns_from_s(controller.options.brokers.session_s)
    expired = [
        number for number, at_ns in controller.last_contact_ns.items() if at_ns <= silent_ns and number not in controller.suspended_brokers
    ]
    for number in expired:
        del controller.last_contact_ns[number]
        if controller.image.active(number):
            write(controller, _fence(controller, number))
    schedule_session_check(controller)


# Partitions


def on_alter_partition(controller: ControllerState, m: AlterPartition, src: str) -> None:
    """Commit an ISR change if the sender is still the leader, its epochs are current, and all members are unfenced."""
    state = controller.image.partitions.get(m.partition)
    if not is_active(controller) or state is None:
        return
    current = (state.leader, state.leader_epoch, state.epoch) == (m.broker, m.leader_epoch, m.partition_epoch)
    if not current or not all([controller.image.active(number) for number in m.isr]):
        controller.send(src, AlterPartitionResponse(m.partition, INVALID_UPDATE, state.epoch))
        return
    after = complete_reassignment(update_partition(state, rules(controller, m.partition), controller.image.active, m.isr))
    write(
        controller,
        [PartitionChange(m.partition, after)],
        lambda: controller.send(src, AlterPartitionResponse(m.partition, "", after.epoch)),
    )


def on_balance_timeout(controller: ControllerState) -> None:
    """Run the periodic preferred leader election."""
    if is_active(controller):
        balance(controller)
        schedule_balance(controller)


def schedule_balance(controller: ControllerState) -> None:
    """Schedule the next preferred leader election."""
    if controller.options.brokers.balance_s is not None:
        controller.set_timer("balance", ns_from_s(controller.options.brokers.balance_s))


def balance(controller: ControllerState) -> int:
    """Elect the preferred replicas that are in sync; return the number of partitions changed."""
    changes: list[Change] = []
    for name, state in controller.image.partitions.items():
        after = update_partition(state, rules(controller, name), controller.image.active, preferred=True)
        if after is not state:
            changes.append(PartitionChange(name, after))
    write(controller, changes)
    return len(changes)


def do_elect_preferred(controller: ControllerState) -> dict[str, int]:
    """The `elect_preferred` action."""
    return {"changed": balance(controller)}


def reassign(controller: ControllerState, partition: str, brokers: tuple[int, ...]) -> None:
    """Reassign a partition: add the new replicas, and remove the old ones once all new ones are in sync (KIP-455)."""
    state = controller.image.partitions[partition]
    old = tuple([number for number in state.replicas if number not in state.adding])
    adding = tuple([number for number in brokers if number not in old])
    removing = tuple([number for number in old if number not in brokers])
    replicas = (*brokers, *removing)
    isr, elr = [tuple([number for number in known if number in replicas]) for known in (state.isr, state.elr)]
    after = complete_reassignment(
        state._replace(replicas=replicas, isr=isr, elr=elr, adding=adding, removing=removing, epoch=state.epoch + 1)
    )
    write(controller, [PartitionChange(partition, update_partition(after, rules(controller, partition), controller.image.active))])


def elect_unclean(controller: ControllerState, partition: str) -> None:
    """Elect any live replica if the partition has no leader."""
    state = controller.image.partitions[partition]
    after = update_partition(state, rules(controller, partition, unclean=True), controller.image.active)
    if after is not state:
        write(controller, [PartitionChange(partition, after)])
