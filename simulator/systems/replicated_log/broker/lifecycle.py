"""The broker lifecycle: registration, heartbeats, metadata updates and controlled shutdown."""

from simulator.engine.clock import ns_from_s
from simulator.systems.replicated_log import notes
from simulator.systems.replicated_log.broker import coordinator_runtime
from simulator.systems.replicated_log.broker.fetch_sessions import complete_fetches
from simulator.systems.replicated_log.broker.leader import (
    advance_high_watermark,
    apply_partition_state,
    become_leader,
    resign,
    send_alter_partition,
)
from simulator.systems.replicated_log.broker.replica_fetcher import fetch, follow
from simulator.systems.replicated_log.broker.state import BrokerState, Replica
from simulator.systems.replicated_log.fetchers import Fetcher
from simulator.systems.replicated_log.idle_controllers import resume_broker, suspend_broker
from simulator.systems.replicated_log.messages import (
    NOT_CONTROLLER,
    STALE_BROKER,
    BrokerHeartbeat,
    BrokerHeartbeatResponse,
    BrokerRegistration,
    BrokerRegistrationResponse,
    FetchMetadata,
    FetchMetadataResponse,
    Metadata,
    MetadataResponse,
)
from simulator.systems.replicated_log.resumption import resume_all


def register(broker: BrokerState) -> None:
    """Send a registration request. The heartbeat timer retries it."""
    broker.send(broker.controller, BrokerRegistration(broker.number, broker.incarnation, broker.clean))


def on_broker_registration_response(broker: BrokerState, m: BrokerRegistrationResponse, src: str) -> None:
    """Complete the registration and start fetching metadata."""
    _update_controller(broker, src, m.error, m.controller)
    if m.error or broker.standing != "starting":
        return
    broker.registration, broker.standing, broker.clean = m.epoch, "running", False
    fetch_metadata(broker)


def on_heartbeat_timeout(broker: BrokerState) -> None:
    """Send a heartbeat. If the previous one got no response, try the next controller."""
    if not broker.heartbeat_acked:
        _try_next_controller(broker)
    broker.heartbeat_acked = False
    if broker.standing == "starting":
        register(broker)
    else:
        send_heartbeat(broker)
    for replica in broker.replicas.values():
        send_alter_partition(broker, replica)
    for fetcher, partitions in _out_of_sync(broker):  # a leader adds a follower back to the ISR only on a fetch
        fetcher.changed.update(dict.fromkeys(partitions))
        fetch(broker, fetcher)
    broker.set_timer("heartbeat", ns_from_s(broker.options.brokers.heartbeat_s))


def _out_of_sync(broker: BrokerState) -> list[tuple[Fetcher, list[str]]]:
    """The partitions whose ISR lacks this broker, grouped by fetcher."""
    known = broker.image.partitions
    found = [
        (fetcher, [name for name in fetcher.partitions if broker.number not in known[name].isr]) for fetcher in broker.fetchers.values()
    ]
    return [(fetcher, partitions) for fetcher, partitions in found if partitions]


def _is_idle(broker: BrokerState) -> bool:
    """Whether the broker's heartbeats would do nothing but prove liveness."""
    if broker.standing != "running" or not broker.image.active(broker.number):
        return False
    changing_isr = any(
        [replica.leadership is not None and replica.leadership.pending_isr is not None for replica in broker.replicas.values()]
    )
    return not changing_isr and not _out_of_sync(broker)


def send_heartbeat(broker: BrokerState) -> None:
    """Send a heartbeat."""
    broker.send(broker.controller, BrokerHeartbeat(broker.number, broker.registration, broker.image.end, broker.standing == "leaving"))


def on_broker_heartbeat_response(broker: BrokerState, m: BrokerHeartbeatResponse, src: str) -> None:
    """Re-register, shut down or fetch newer metadata, as the response requires."""
    _update_controller(broker, src, m.error, m.controller)
    if m.error == STALE_BROKER:
        broker.standing = "starting"
        register(broker)
        return
    if m.error:
        return
    if m.may_stop and broker.standing == "leaving":
        _stop(broker)
    if m.end > broker.image.end:
        fetch_metadata(broker)
    elif src == broker.controller and _is_idle(broker):
        suspend_broker(broker)


def _update_controller(broker: BrokerState, src: str, error: str, controller: str | None) -> None:
    """Record a response from the controller, and follow its hint if it is not the active one."""
    resume_broker(broker)
    if src != broker.controller:
        return
    broker.heartbeat_acked = True
    if error == NOT_CONTROLLER:
        broker.heartbeat_acked = controller is not None
        if controller is not None:
            broker.controller = controller


def _try_next_controller(broker: BrokerState) -> None:
    controllers = broker.roster["controller"]
    broker.controller = controllers[(controllers.index(broker.controller) + 1) % len(controllers)]


# Controlled shutdown


def do_shut_down(broker: BrokerState) -> None:
    """Start a controlled shutdown: the controller first moves this broker's leaderships elsewhere."""
    if broker.standing == "running":
        broker.standing = "leaving"
        send_heartbeat(broker)


def _stop(broker: BrokerState) -> None:
    broker.clean = True
    resume_all(broker.cluster)
    broker.note(notes.SHUT_DOWN, node=broker.id)
    broker.reach("stopped", chance=1.0)


# Metadata


def fetch_metadata(broker: BrokerState) -> None:
    """Fetch the next entries of the metadata log."""
    broker.send(broker.controller, FetchMetadata(-1, broker.image.end, -1, False))


def on_fetch_metadata_response(broker: BrokerState, m: FetchMetadataResponse, src: str) -> None:
    """Apply committed metadata entries and fetch again."""
    if m.leader != src or broker.standing == "starting":
        return
    resume_broker(broker)
    apply_metadata(broker, broker.image.apply(m.entries))
    fetch_metadata(broker)
    if not broker.image.active(broker.number) and broker.image.end > broker.registration:
        send_heartbeat(broker)  # it has caught up and can be unfenced
    complete_fetches(broker)


def apply_metadata(broker: BrokerState, changed: dict[str, None]) -> None:
    """Become leader or follower of the changed partitions, according to the metadata image."""
    for partition in changed:
        state = broker.image.partitions[partition]
        replica = broker.replicas.get(partition)
        if broker.number not in state.replicas:
            if replica is not None:
                _drop(broker, replica)
            continue
        if replica is None:
            replica = broker.replicas[partition] = Replica(partition)
            broker.changed[partition] = None
        if replica.leadership is not None and state.leader_epoch == replica.leadership.epoch:
            if state.epoch > replica.leadership.state.epoch:
                apply_partition_state(broker, replica, state)
                advance_high_watermark(broker, replica)
            continue
        if state.leader_epoch == replica.epoch:
            continue
        coordinator_runtime.unload(broker, replica)
        resign(broker, replica)
        replica.leader, replica.epoch = state.leader, state.leader_epoch
        if state.leader == broker.number:
            follow(broker, replica, state._replace(leader=None))
            become_leader(broker, replica, state)
            coordinator_runtime.load(broker, replica)
        else:
            follow(broker, replica, state)
    for fetcher in broker.fetchers.values():
        if fetcher.full:
            fetch(broker, fetcher)


def _drop(broker: BrokerState, replica: Replica) -> None:
    """Delete a replica that has been reassigned to another broker."""
    coordinator_runtime.unload(broker, replica)
    resign(broker, replica)
    state = broker.image.partitions[replica.partition]
    follow(broker, replica, state._replace(leader=None))
    del broker.replicas[replica.partition]
    broker.changed.pop(replica.partition, None)
    broker.logs = {name: log for name, log in broker.logs.items() if name != replica.partition}
    broker.high_watermarks = {name: mark for name, mark in broker.high_watermarks.items() if name != replica.partition}
    broker.log_starts = {name: start for name, start in broker.log_starts.items() if name != replica.partition}


def on_metadata(broker: BrokerState, m: Metadata, src: str) -> None:
    """Return the partition leaders to a client, unless the broker is still starting."""
    if broker.standing != "starting":
        broker.send(src, MetadataResponse(tuple([broker.image.leader(partition) for partition in broker.image.partitions])))
