"""Invariants and coverage checks of the edge system."""

from typing import cast

from simulator.engine.properties import Breach, always, list_properties, sometimes
from simulator.engine.words import N_
from simulator.engine.world import World, node_as
from simulator.systems.edge import rollout
from simulator.systems.edge.cloud import Cloud
from simulator.systems.edge.config import Config
from simulator.systems.edge.device import Device
from simulator.systems.edge.endpoint import MqttEndpoint
from simulator.systems.edge.observer import observer_of
from simulator.systems.edge.region import Region
from simulator.systems.edge.site import Site


@always(N_("Exactly-once delivery: within a session, a QoS 2 message is forwarded only once."), watch=("twice",))
def exactly_once(world: World[Config]) -> Breach | None:
    duplicate = node_as(world, MqttEndpoint).twice
    if duplicate is None:
        return None
    topic, packet = duplicate
    return Breach(N_("{node} accepts QoS 2 packet {packet} on {topic} a second time."), node=world.node.id, packet=packet, topic=topic)


@always(
    N_("No silent loss: a QoS 1 or 2 message that has not reached the peer is sent on the next connection, or counted as dropped."),
    watch=("_missing",),
)
def at_least_once(world: World[Config]) -> Breach | None:
    missing = node_as(world, MqttEndpoint)._missing
    if missing is None:
        return None
    peer, count = missing
    return Breach(
        N_("{node} has discarded messages that never reached {peer} ({count} in total)."), node=world.node.id, peer=peer, count=count
    )


@always(N_("Message conservation: for every queue, messages in = out + queued + dropped."), watch=("_audited",))
def queues_balance(world: World[Config]) -> Breach | None:
    node = node_as(world, MqttEndpoint)
    for session in (node.sessions[client] for client in node._audited[1] if client in node.sessions):
        counters, queued = session.counters, len(session.spool.normal) + len(session.spool.urgent) + len(session.in_flight)
        if counters.enqueued != counters.passed + queued + counters.dropped:
            return Breach(
                N_("The counts of a queue on {node} do not add up: {taken} in, but {passed} out, {queued} queued and {dropped} dropped."),
                node=world.node.id,
                taken=counters.enqueued,
                passed=counters.passed,
                queued=queued,
                dropped=counters.dropped,
            )
    return None


@always(N_("Edge autonomy: a site handles every alarm, even when its uplink is down."), watch=("alarms",))
def control_is_local(world: World[Config]) -> Breach | None:
    site = node_as(world, Site)
    if site.commands == site.alarms:
        return None
    return Breach(N_("{site} fails to handle an alarm."), site=site.id)


@always(
    N_("No lost updates: with version vectors, a write is superseded only by a write that has seen it."),
    watch=("_lost",),
    when=("value.winner", ("version_vector",)),
)
def no_change_is_lost(world: World[Config]) -> Breach | None:
    for lost in cast("Site | Cloud", world.node)._lost:
        return Breach(
            N_("{node} discards the value {value} written by {writer}, although no later write supersedes it."),
            node=world.node.id,
            writer=lost.writer,
            value=lost.value,
        )
    return None


@always(N_("Rollout gating: a wave starts only after enough devices in the previous wave have installed the update."), watch=("rollout",))
def waves_wait(world: World[Config]) -> Breach | None:
    state = node_as(world, Cloud).rollout
    if state is None or state.wave == 1 or world.ghost.get("wave", ()) >= (state.version, state.wave):
        return None
    world.ghost["wave"] = state.version, state.wave
    before = rollout.wave_sizes(world.options)[state.wave - 2]
    installed = len(observer_of(world).installed.get(state.version, ()))
    if installed >= round(world.options.updates.heard_share * before, 6):
        return None
    return Breach(
        N_("Wave {wave} starts although only {installed} of {count} devices have installed the update."),
        wave=state.wave,
        installed=installed,
        count=before,
    )


@sometimes(N_("All devices are connected."), watch=("connected",))
def all_are_connected(world: World[Config]) -> bool:
    node = node_as(world, Device)
    return node.connected == node.devices and all(device.connected == device.devices for device in world.of(Device))


@sometimes(N_("The region receives a duplicate reading."), watch=("again",))
def a_reading_comes_twice(world: World[Config]) -> bool:
    return node_as(world, Region).again > 0


@sometimes(N_("A queue drops a message."), watch=("dropped",))
def a_message_is_dropped(world: World[Config]) -> bool:
    return node_as(world, MqttEndpoint).dropped > 0


@sometimes(N_("A site drains its backlog after an uplink outage."), watch=("queued",))
def a_backlog_drains(world: World[Config]) -> bool:
    return "drained" in observer_of(world).times_ns


@sometimes(N_("A will message is published."), watch=("wills",))
def a_will_is_published(world: World[Config]) -> bool:
    return node_as(world, Site).wills > 0


@sometimes(N_("A will message is published for a device that is still running."), watch=("wills",))
def a_will_is_false(world: World[Config]) -> bool:
    return observer_of(world).counts["false_wills"] > 0


@sometimes(N_("A write to the shared value is lost."), watch=("_lost",))
def a_change_is_lost(world: World[Config]) -> bool:
    return bool(observer_of(world).lost_changes)


@sometimes(N_("A rollout reaches all devices."), watch=("rollout",))
def an_update_is_done(world: World[Config]) -> bool:
    state = node_as(world, Cloud).rollout
    return state is not None and state.phase == "done"


@sometimes(N_("A rollout is halted."), watch=("rollout",))
def an_update_is_halted(world: World[Config]) -> bool:
    state = node_as(world, Cloud).rollout
    return state is not None and state.phase == "halted"


PROPERTIES = list_properties(globals())
