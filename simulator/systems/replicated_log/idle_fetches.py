"""Suspends and resumes the empty fetches of followers and consumers (see elision.py)."""

from simulator.engine.clock import ns_from_ms
from simulator.systems.replicated_log.broker.state import BrokerState, Session
from simulator.systems.replicated_log.feeds import Feed
from simulator.systems.replicated_log.messages import Fetch, FetchResponse
from simulator.systems.replicated_log.quiet import in_flight


def wait_ns(broker: BrokerState, session: Session) -> int:
    """The maximum wait of this session's fetches."""
    wait: int = ns_from_ms((broker.options.brokers if session.follower else broker.options.consumers).fetch_wait_ms)
    return wait


def rest(broker: BrokerState, session: Session) -> bool:
    """Suspend a parked fetch if its reader would only repeat it; return whether it was suspended."""
    feed: Feed | None = broker.cluster.nodes[session.reader].feeds.get(broker.id)
    if feed is None or feed.number != session.number or not feed.waits or feed.timed or feed.whole or feed.changed:
        return False
    session.resting, feed.rests = feed, True
    return True


def wake(broker: BrokerState, session: Session) -> None:
    """Advance a suspended fetch to the present: it is parked at the leader, or its empty response or the next fetch is in flight."""
    feed, parked_ns, delays = session.resting, session.since_ns, broker.delays
    if feed is None or parked_ns is None or delays is None:
        return
    session.resting, feed.rests = None, False
    now, wait = broker.cluster.now_ns, wait_ns(broker, session)
    if now < parked_ns + wait:
        return
    since_ns = now - (now - parked_ns) % (wait + delays.records_ns + delays.fetch_ns)
    if since_ns > parked_ns:
        session.since_ns = session.heard_ns = since_ns
        feed.asked_ns = since_ns - delays.fetch_ns
    if now < since_ns + wait:
        return
    reader, answered_ns = broker.cluster.nodes[session.reader], since_ns + wait + delays.records_ns
    session.since_ns = None
    if now < answered_ns:
        in_flight(broker, reader, FetchResponse(session.number, True, ()), answered_ns)
    else:
        feed.number, feed.asked_ns = feed.number + 1, answered_ns
        in_flight(reader, broker, Fetch(feed.number, session.number, session.follower, False, ()), answered_ns + delays.fetch_ns)


def expire_in_time(broker: BrokerState, session: Session) -> None:
    """Resume the fetch and, if it is parked, make sure that an expiry timer is set."""
    if session.resting is not None:
        wake(broker, session)
    if not session.timed and session.since_ns is not None:
        session.timed = True
        broker.set_timer("expire", session.since_ns + wait_ns(broker, session) - broker.cluster.now_ns, session.reader)
