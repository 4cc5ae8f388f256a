"""Suspends and resumes the empty fetches of followers and consumers (see elision.py)."""

from typing import cast

from simulator.engine.clock import ns_from_ms
from simulator.systems.replicated_log.broker.state import BrokerState, FetchSession
from simulator.systems.replicated_log.elision import restore_in_flight
from simulator.systems.replicated_log.groups.consumer.state import ConsumerState
from simulator.systems.replicated_log.messages import Fetch, FetchResponse


def wait_ns(broker: BrokerState, session: FetchSession) -> int:
    """The maximum wait of this session's fetches."""
    return ns_from_ms((broker.options.brokers if session.follower else broker.options.consumers).fetch_wait_ms)


def suspend(broker: BrokerState, session: FetchSession) -> bool:
    """Suspend a parked fetch if its reader would only repeat it; return whether it was suspended."""
    fetcher = cast("BrokerState | ConsumerState", broker.cluster.nodes[session.reader]).fetchers.get(broker.id)
    if fetcher is None or fetcher.number != session.number or not fetcher.in_flight or fetcher.timer_set or fetcher.full or fetcher.changed:
        return False
    session.suspended, fetcher.suspended = fetcher, True
    return True


def resume(broker: BrokerState, session: FetchSession) -> None:
    """Advance a suspended fetch to the present: it is parked at the leader, or its empty response or the next fetch is in flight."""
    fetcher, parked_ns, delays = session.suspended, session.since_ns, broker.delays
    if fetcher is None or parked_ns is None or delays is None:
        return
    session.suspended, fetcher.suspended = None, False
    now, wait = broker.cluster.now_ns, wait_ns(broker, session)
    if now < parked_ns + wait:
        return
    since_ns = now - (now - parked_ns) % (wait + delays.records_ns + delays.fetch_ns)
    if since_ns > parked_ns:
        session.since_ns = session.last_fetch_ns = since_ns
        fetcher.sent_ns = since_ns - delays.fetch_ns
    if now < since_ns + wait:
        return
    reader, answered_ns = broker.cluster.nodes[session.reader], since_ns + wait + delays.records_ns
    session.since_ns = None
    if now < answered_ns:
        restore_in_flight(broker, reader, FetchResponse(session.number, True, ()), answered_ns)
    else:
        fetcher.number, fetcher.sent_ns = fetcher.number + 1, answered_ns
        restore_in_flight(reader, broker, Fetch(fetcher.number, session.number, session.follower, False, ()), answered_ns + delays.fetch_ns)


def ensure_expiry_timer(broker: BrokerState, session: FetchSession) -> None:
    """Resume the fetch and, if it is parked, make sure that an expiry timer is set."""
    if session.suspended is not None:
        resume(broker, session)
    if not session.timer_set and session.since_ns is not None:
        session.timer_set = True
        broker.set_timer("expire", session.since_ns + wait_ns(broker, session) - broker.cluster.now_ns, session.reader)
