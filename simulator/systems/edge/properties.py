"""Invariants and coverage checks of the edge system."""

from typing import Any

from simulator.engine.properties import Breach, always, sometimes
from simulator.engine.words import N_
from simulator.systems.edge import rollout
from simulator.systems.edge.observer import books_of


@always(N_("Exactly-once delivery: within a session, a QoS 2 message is forwarded only once."), watch=("twice",))
def exactly_once(world: Any) -> Breach | None:
    if world.node.twice is None:
        return None
    topic, packet = world.node.twice
    return Breach(N_("{node} accepts QoS 2 packet {packet} on {topic} a second time."), node=world.node.id, packet=packet,
                  topic=topic)


@always(N_("No silent loss: a QoS 1 or 2 message stays queued until the peer has received it or it is counted as dropped."),
        watch=("_missing",))
def at_least_once(world: Any) -> Breach | None:
    if world.node._missing is None:
        return None
    peer, count = world.node._missing
    return Breach(N_("{node} has discarded messages that never reached {peer} ({count} in total)."), node=world.node.id, peer=peer,
                  count=count)


@always(N_("Message conservation: for every queue, messages in = out + queued + dropped."), watch=("_audited",))
def queues_balance(world: Any) -> Breach | None:
    sessions = world.node.sessions
    for session in (sessions[client] for client in world.node._audited[1] if client in sessions):
        account, queued = session.account, len(session.spool.usual) + len(session.spool.urgent) + len(session.flying)
        if account.taken != account.passed + queued + account.dropped:
            return Breach(N_("The counts of a queue on {node} do not add up: {taken} in, but {passed} out, {queued} queued and "
                             "{dropped} dropped."),
                          node=world.node.id, taken=account.taken, passed=account.passed, queued=queued, dropped=account.dropped)
    return None


@always(N_("Edge autonomy: a site handles every alarm, even when its uplink is down."), watch=("alarms",))
def control_is_local(world: Any) -> Breach | None:
    site = world.node
    if site.commands == site.alarms:
        return None
    return Breach(N_("{site} fails to handle an alarm."), site=site.id)


@always(N_("No lost updates: with version vectors, a write is superseded only by a write that has seen it."), watch=("_lost",),
        when=("value.winner", ("version_vector",)))
def no_change_is_lost(world: Any) -> Breach | None:
    for lost in world.node._lost:
        return Breach(N_("{node} discards the value {value} written by {writer}, although no later write supersedes it."),
                      node=world.node.id, writer=lost.writer, value=lost.value)
    return None


@always(N_("Rollout gating: a wave starts only after enough devices in the previous wave have installed the update."), watch=("rollout",))
def waves_wait(world: Any) -> Breach | None:
    now = world.node.rollout
    if now is None or now.wave == 1 or world.ghost.get("wave", ()) >= (now.version, now.wave):
        return None
    world.ghost["wave"] = now.version, now.wave
    before = rollout.reaches(world.options)[now.wave - 2]
    installed = len(books_of(world).installed.get(now.version, ()))
    if installed >= round(world.options.updates.heard_share * before, 6):
        return None
    return Breach(N_("Wave {wave} starts although only {installed} of {count} devices have installed the update."), wave=now.wave,
                  installed=installed, count=before)


@sometimes(N_("The region receives a duplicate reading."), watch=("again",))
def a_reading_comes_twice(world: Any) -> bool:
    return world.node.again > 0


@sometimes(N_("A queue drops a message."), watch=("dropped",))
def a_message_is_dropped(world: Any) -> bool:
    return world.node.dropped > 0


@sometimes(N_("A site drains its backlog after an uplink outage."), watch=("queued",))
def a_backlog_drains(world: Any) -> bool:
    return "drained" in books_of(world).times_ns


@sometimes(N_("All devices are connected."), watch=("connected",))
def all_are_connected(world: Any) -> bool:
    return world.node.connected == world.node.devices and all(device.connected == device.devices for device in world.of("device"))


@sometimes(N_("A will message is published."), watch=("wills",))
def a_will_is_published(world: Any) -> bool:
    return world.node.wills > 0


@sometimes(N_("A will message is published for a live device."), watch=("wills",))
def a_will_is_false(world: Any) -> bool:
    return books_of(world).counts["false_wills"] > 0


@sometimes(N_("A write to the shared value is lost."), watch=("_lost",))
def a_change_is_lost(world: Any) -> bool:
    return bool(books_of(world).lost_changes)


@sometimes(N_("A rollout reaches all devices."), watch=("rollout",))
def an_update_is_done(world: Any) -> bool:
    return world.node.rollout is not None and world.node.rollout.phase == "done"


@sometimes(N_("A rollout is halted."), watch=("rollout",))
def an_update_is_halted(world: Any) -> bool:
    return world.node.rollout is not None and world.node.rollout.phase == "halted"


PROPERTIES = (exactly_once, at_least_once, queues_balance, control_is_local, no_change_is_lost, waves_wait, all_are_connected,
              a_reading_comes_twice, a_message_is_dropped, a_backlog_drains, a_will_is_published, a_will_is_false, a_change_is_lost,
              an_update_is_done, an_update_is_halted)
