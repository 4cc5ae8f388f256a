"""The active controller: broker liveness, leader election and replica assignment. A change takes effect once it is committed."""

from collections.abc import Callable

from simulator.engine.clock import ns_from_s
from simulator.systems.replicated_log import notes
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
from simulator.systems.replicated_log.metadata import Broker, BrokerChange, Partition, PartitionChange, Rules, moved, reviewed
from simulator.systems.replicated_log.start import least


def is_active(controller_state: ControllerState) -> bool:
    """Whether it is the quorum leader and has committed an entry of its own epoch."""
    return controller_state.standing == LEADER and controller_state.committed > controller_state.began


def activate(controller_state: ControllerState) -> None:
    """Become the active controller. Every unfenced broker gets a full session timeout."""
    controller_state.contacts = {number: controller_state.cluster.now_ns for number, broker in controller_state.image.brokers.items() if broker.active}
    show(controller_state)
    watch_brokers(controller_state)
    await_balance(controller_state)


def write(controller_state: ControllerState, changes: list[object], then: Callable[[], None]) -> None:
    """Append changes to the metadata log, and call `then` once they are committed."""
    if changes:
        for change in changes:
            if isinstance(change, PartitionChange) and change.state.leader_epoch != controller_state.image.partitions[change.partition].leader_epoch:
                _tell(controller_state, change.partition, change.state)
        append(controller_state, tuple(changes))
        show(controller_state)
    _when_committed(controller_state, len(controller_state.records), then)


def _tell(controller_state: ControllerState, partition: str, state: Partition) -> None:
    """Report a leader change in the event log."""
    if state.leader is None:
        return controller_state.note(notes.NOBODY_LEADS, partition=partition, elr=state.elr)
    told = notes.LEADS_WITH_DOUBT if state.recovering else notes.LEADS
    controller_state.note(told, leader=state.leader, partition=partition, epoch=state.leader_epoch, isr=state.isr, elr=state.elr)


def _when_committed(controller_state: ControllerState, end: int, then: Callable[[], None]) -> None:
    if controller_state.committed >= end:
        return then()
    controller_state.due.append((end, then))


def show(controller_state: ControllerState) -> None:
    """Update the traced fields from the metadata image."""
    if controller_state.partitions != controller_state.image.partitions:
        controller_state.partitions = dict(controller_state.image.partitions)
    if controller_state.brokers != controller_state.image.brokers:
        controller_state.brokers = dict(controller_state.image.brokers)


def rules(controller_state: ControllerState, partition: str, unclean: bool = False) -> Rules:
    """The leader election rules for a partition."""
    unclean = unclean or (controller_state.options.topics.unclean_election and not partition.startswith("__"))
    replicas = len(controller_state.image.partitions[partition].replicas)
    return Rules(least(controller_state.options, partition, replicas), controller_state.options.brokers.eligible_leader_replicas, unclean)


# Brokers


def on_broker_registration(controller_state: ControllerState, m: BrokerRegistration, src: str) -> None:
    """Register a broker, unless a previous incarnation with the same ID still has a live session."""
    if not is_active(controller_state):
        return controller_state.send(src, BrokerRegistrationResponse(NOT_CONTROLLER, -1, controller_state.leader))
    known = controller_state.image.brokers.get(m.broker)
    if known is not None and known.incarnation == m.incarnation:
        return _when_committed(controller_state, known.epoch + 1, lambda: controller_state.send(src, BrokerRegistrationResponse("", known.epoch, controller_state.id)))
    if m.broker in controller_state.contacts:
        return controller_state.send(src, BrokerRegistrationResponse(DUPLICATE_BROKER, -1, controller_state.id))
    epoch = len(controller_state.records)
    changes = [BrokerChange(m.broker, Broker(epoch, m.incarnation, False)), *_without(controller_state, m.broker, struck=not m.clean)]
    controller_state.contacts[m.broker] = controller_state.cluster.now_ns
    watch_brokers(controller_state)
    write(controller_state, changes, lambda: controller_state.send(src, BrokerRegistrationResponse("", epoch, controller_state.id)))


def on_broker_heartbeat(controller_state: ControllerState, m: BrokerHeartbeat, src: str) -> None:
    """Renew the broker's session. Unfence it once it has caught up; allow its shutdown once it leads no partition."""
    if not is_active(controller_state):
        return controller_state.send(src, BrokerHeartbeatResponse(NOT_CONTROLLER, 0, False, controller_state.leader))
    known = controller_state.image.brokers.get(m.broker)
    if known is None or known.epoch != m.epoch:
        return controller_state.send(src, BrokerHeartbeatResponse(STALE_BROKER, 0, False, controller_state.id))
    controller_state.contacts[m.broker] = controller_state.cluster.now_ns
    watch_brokers(controller_state)
    changes: list[object] = []
    if m.leaving and known.active:
        changes = _fenced(controller_state, m.broker)
    elif not m.leaving and not known.active and m.end > known.epoch:
        changes = _let_in(controller_state, m.broker)
    if not m.leaving:
        if changes:
            write(controller_state, changes, lambda: None)
        return controller_state.send(src, BrokerHeartbeatResponse("", controller_state.committed, False, controller_state.id))

    def gone() -> None:
        controller_state.contacts.pop(m.broker, None)
        controller_state.send(src, BrokerHeartbeatResponse("", controller_state.committed, True, controller_state.id))

    return write(controller_state, changes, gone)


def _fenced(controller_state: ControllerState, number: int) -> list[object]:
    """The changes that fence a broker: it leaves every ISR and loses its leaderships."""
    return [BrokerChange(number, controller_state.image.brokers[number]._replace(active=False)), *_without(controller_state, number)]


def _without(controller_state: ControllerState, number: int, struck: bool = False) -> list[object]:
    """The partition changes for an unavailable broker. unclean_restart: it has restarted and may have lost records."""

    def alive(other: int) -> bool:
        return other != number and controller_state.image.active(other)

    changes: list[object] = []
    for name, state in controller_state.image.partitions.items():
        if number in state.replicas:
            isr = tuple([other for other in state.isr if other != number])
            after = reviewed(state, rules(controller_state, name), alive, isr, (number,) if struck else ())
            if after is not state:
                changes.append(PartitionChange(name, after))
    return changes


def _let_in(controller_state: ControllerState, number: int) -> list[object]:
    """The changes that unfence a broker: it takes over the leaderless partitions for which it is eligible."""
    changes: list[object] = [BrokerChange(number, controller_state.image.brokers[number]._replace(active=True))]
    for name, state in controller_state.image.partitions.items():
        if number in state.replicas and state.leader is None:
            after = reviewed(state, rules(controller_state, name), lambda other: other == number or controller_state.image.active(other))
            if after is not state:
                changes.append(PartitionChange(name, after))
    return changes


def watch_brokers(controller_state: ControllerState) -> None:
    """Set the timer for the earliest broker session expiry."""
    heard = [at_ns for number, at_ns in controller_state.contacts.items() if number not in controller_state.resting_brokers]
    if not heard:
        return controller_state.cancel_timer("sessions")
    controller_state.set_timer("sessions", max(1, min(heard) + ns_from_s(controller_state.options.brokers.session_s) - controller_state.cluster.now_ns))


def on_sessions_timeout(controller_state: ControllerState) -> None:
    """Fence the brokers whose sessions have expired."""
    if not is_active(controller_state):
        return
    silent_ns = controller_state.cluster.now_ns - ns_from_s(controller_state.options.brokers.session_s)
    for number in [number for number, at_ns in controller_state.contacts.items() if at_ns <= silent_ns and number not in controller_state.resting_brokers]:
        del controller_state.contacts[number]
        if controller_state.image.active(number):
            write(controller_state, _fenced(controller_state, number), lambda: None)
    watch_brokers(controller_state)


# Partitions


def on_alter_partition(controller_state: ControllerState, m: AlterPartition, src: str) -> None:
    """Commit an ISR change if the sender is still the leader, its epochs are current, and all members are unfenced."""
    state = controller_state.image.partitions.get(m.partition)
    if not is_active(controller_state) or state is None:
        return
    fits = (state.leader, state.leader_epoch, state.epoch) == (m.broker, m.leader_epoch, m.partition_epoch)
    if not fits or not all([controller_state.image.active(number) for number in m.isr]):
        return controller_state.send(src, AlterPartitionResponse(m.partition, INVALID_UPDATE, state.epoch))
    after = moved(reviewed(state, rules(controller_state, m.partition), controller_state.image.active, m.isr))
    write(controller_state, [PartitionChange(m.partition, after)], lambda: controller_state.send(src, AlterPartitionResponse(m.partition, "", after.epoch)))


def on_balance_timeout(controller_state: ControllerState) -> None:
    """Run the periodic preferred leader election."""
    if is_active(controller_state):
        balance(controller_state)
        await_balance(controller_state)


def await_balance(controller_state: ControllerState) -> None:
    """Schedule the next preferred leader election."""
    if controller_state.options.brokers.balance_s is not None:
        controller_state.set_timer("balance", ns_from_s(controller_state.options.brokers.balance_s))


def balance(controller_state: ControllerState) -> int:
    """Elect the preferred replicas that are in sync; return the number of partitions changed."""
    changes: list[object] = []
    for name, state in controller_state.image.partitions.items():
        after = reviewed(state, rules(controller_state, name), controller_state.image.active, preferred=True)
        if after is not state:
            changes.append(PartitionChange(name, after))
    if changes:
        write(controller_state, changes, lambda: None)
    return len(changes)


def do_elect_preferred(controller_state: ControllerState) -> dict[str, int]:
    """The `elect_preferred` action."""
    return {"changed": balance(controller_state)}


def reassign(controller_state: ControllerState, partition: str, brokers: tuple[int, ...]) -> None:
    """Reassign a partition: add the new replicas, and remove the old ones once all new ones are in sync (KIP-455)."""
    state = controller_state.image.partitions[partition]
    old = tuple([number for number in state.replicas if number not in state.adding])
    adding = tuple([number for number in brokers if number not in old])
    removing = tuple([number for number in old if number not in brokers])
    replicas = (*brokers, *removing)
    isr, elr = [tuple([number for number in known if number in replicas]) for known in (state.isr, state.elr)]
    after = moved(state._replace(replicas=replicas, isr=isr, elr=elr, adding=adding, removing=removing, epoch=state.epoch + 1))
    write(controller_state, [PartitionChange(partition, reviewed(after, rules(controller_state, partition), controller_state.image.active))], lambda: None)


def elect_unclean(controller_state: ControllerState, partition: str) -> None:
    """Elect any live replica if the partition has no leader."""
    state = controller_state.image.partitions[partition]
    after = reviewed(state, rules(controller_state, partition, unclean=True), controller_state.image.active)
    if after is not state:
        write(controller_state, [PartitionChange(partition, after)], lambda: None)
