"""Suspends and resumes broker heartbeats and the controllers' empty fetches (see elision.py)."""

from simulator.engine.clock import MS, ns_from_s
from simulator.engine.world import node_as
from simulator.systems.replicated_log.broker.state import BrokerState, broker_id
from simulator.systems.replicated_log.controller.state import FOLLOWER, LEADER, ControllerState
from simulator.systems.replicated_log.elision import can_suspend, restore_in_flight
from simulator.systems.replicated_log.messages import BrokerHeartbeat, BrokerHeartbeatResponse, FetchMetadata, FetchMetadataResponse

MAX_FETCH_WAIT_NS = 500 * MS
"""The constant MAX_FETCH_WAIT_TIME_MS of KafkaRaftClient."""


def wait_ns(controller: ControllerState) -> int:
    """The maximum wait of a fetch at the quorum leader: at most half of the timeout after which its sender starts an election."""
    return min(MAX_FETCH_WAIT_NS, ns_from_s(controller.options.controllers.fetch_timeout_s) // 2)


def resume_controller(leader: ControllerState) -> None:
    """Resume every exchange with this controller."""
    for voter in [*leader.suspended_voters]:
        resume_voter(leader, voter)
    for number in [*leader.suspended_brokers]:
        resume_broker(node_as(leader.cluster, BrokerState, broker_id(number)))


# Voter fetches


def suspend_voter(leader: ControllerState, name: str) -> bool:
    """Suspend a voter's parked fetch if its response would change nothing; return whether it was suspended."""
    voter = node_as(leader.cluster, ControllerState, name)
    election, delays = voter.timers.get(("election", None)), leader.delays
    if delays is None or election is None or not can_suspend(leader, name):
        return False
    same = (voter.standing, voter.leader, voter.epoch, voter.committed, len(voter.records)) == (
        FOLLOWER,
        leader.id,
        leader.epoch,
        leader.committed,
        len(leader.records),
    )
    left_ns, cycle_ns = election.due_ns - voter.clock(), wait_ns(leader) + delays.round_trip_ns
    if not same or not voter.voter or min(left_ns, ns_from_s(leader.options.controllers.fetch_timeout_s)) <= cycle_ns:
        return False
    leader.suspended_voters[name] = leader.cluster.now_ns + left_ns
    voter.cancel_timer("election")
    return True


def resume_own_fetch(voter: ControllerState) -> None:
    """Resume this voter's fetch if it is suspended."""
    if voter.leader is not None:
        resume_voter(node_as(voter.cluster, ControllerState, voter.leader), voter.id)


def resume_voter(leader: ControllerState, name: str) -> None:
    """Advance a suspended fetch to the present, and restore the timers of both sides."""
    election_ns = leader.suspended_voters.pop(name, None)
    if election_ns is None or leader.delays is None:
        return
    voter = node_as(leader.cluster, ControllerState, name)
    now, wait, delay = leader.cluster.now_ns, wait_ns(leader), leader.delays.any_ns
    timeout_ns = ns_from_s(leader.options.controllers.fetch_timeout_s)
    since_ns = now - (now - leader.last_fetch_ns[name]) % (wait + 2 * delay)
    if since_ns > leader.last_fetch_ns[name]:
        leader.last_fetch_ns[name], election_ns = since_ns, since_ns - delay + timeout_ns
    answered_ns = since_ns + wait + delay
    if now < since_ns + wait:
        leader.set_timer("waited", since_ns + wait - now, name)
    elif now < answered_ns:
        end, _votes = leader.parked.pop(name)
        restore_in_flight(leader, voter, FetchMetadataResponse(leader.epoch, leader.id, end, (), voter.committed, None), answered_ns)
    else:
        end, _votes = leader.parked.pop(name)
        election_ns = answered_ns + timeout_ns
        restore_in_flight(voter, leader, FetchMetadata(voter.epoch, end, voter.last()[0], True), answered_ns + delay)
    voter.set_timer("election", election_ns - now)
    leader.schedule_quorum_check()


# Broker heartbeats


def suspend_broker(broker: BrokerState) -> None:
    """Suspend an idle broker's heartbeats if their responses would change nothing."""
    leader = node_as(broker.cluster, ControllerState, broker.controller)
    timer, heard_ns, delays = broker.timers.get(("heartbeat", None)), leader.last_contact_ns.get(broker.number), broker.delays
    if delays is None or timer is None or heard_ns is None or leader.standing != LEADER or not can_suspend(broker, leader.id):
        return
    if not leader.epoch_start < leader.committed == len(leader.records) == broker.image.end:
        return
    period_ns, session_ns = ns_from_s(broker.options.brokers.heartbeat_s), ns_from_s(broker.options.brokers.session_s)
    next_ns = broker.cluster.now_ns + timer.due_ns - broker.clock()
    if delays.round_trip_ns < period_ns and max(period_ns, next_ns - heard_ns) + delays.round_trip_ns < session_ns:
        leader.suspended_brokers[broker.number] = next_ns
        broker.cancel_timer("heartbeat")
        leader.schedule_session_check()


def resume_broker(broker: BrokerState) -> None:
    """Advance suspended heartbeats to the present: schedule the next one, and restore the last one or its response if in flight."""
    leader = node_as(broker.cluster, ControllerState, broker.controller)
    next_ns = leader.suspended_brokers.pop(broker.number, None)
    if next_ns is None or broker.delays is None:
        return
    now, period_ns, delay = broker.cluster.now_ns, ns_from_s(broker.options.brokers.heartbeat_s), broker.delays.any_ns
    if now >= next_ns:
        sent_ns = now - (now - next_ns) % period_ns
        arrived = now >= sent_ns + delay
        if arrived or sent_ns > next_ns:
            heard_ns = sent_ns + delay - (0 if arrived else period_ns)
            leader.last_contact_ns[broker.number] = max(leader.last_contact_ns[broker.number], heard_ns)
        broker.heartbeat_acked, next_ns = now >= sent_ns + 2 * delay, sent_ns + period_ns
        if not arrived:
            restore_in_flight(broker, leader, BrokerHeartbeat(broker.number, broker.registration, broker.image.end, False), sent_ns + delay)
        elif not broker.heartbeat_acked:
            restore_in_flight(leader, broker, BrokerHeartbeatResponse("", broker.image.end, False, leader.id), sent_ns + 2 * delay)
    broker.set_timer("heartbeat", next_ns - now)
    leader.schedule_session_check()
