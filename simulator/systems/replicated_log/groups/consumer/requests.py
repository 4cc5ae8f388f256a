"""The consumer's requests to its group coordinator, and their retries."""

from typing import TypeVar

from simulator.parts.records import replaced
from simulator.systems.replicated_log.clients.metadata_cache import request_refresh
from simulator.systems.replicated_log.elision import is_reachable
from simulator.systems.replicated_log.groups import messages as api
from simulator.systems.replicated_log.groups.consumer.state import ConsumerState

R = TypeVar("R", bound=api.Request)


def send_request(consumer: ConsumerState, m: api.Request) -> None:
    """Send a request and track it. Only the response to the latest request of each type is accepted."""
    consumer.counter = max(consumer.counter + 1, consumer.cluster.event)  # unique, even across crashes
    request = consumer.pending[type(m)] = replaced(m, {"number": consumer.counter})
    send(consumer, request)


def send(consumer: ConsumerState, m: api.Request | api.LeaveGroup) -> None:
    """Send a message to the coordinator, or refresh the metadata if there is none."""
    coordinator = consumer.leaders[consumer.offsets_partition].broker
    if coordinator is None:
        request_refresh(consumer)
        return
    consumer.send(f"broker-{coordinator}", m)


def take_request(consumer: ConsumerState, kind: type[R], m: api.Response) -> R | None:
    """Remove and return the request that `m` responds to; None if `m` is stale or the coordinator must be rediscovered."""
    request = consumer.pending.get(kind)
    if not isinstance(request, kind) or request.number != m.number:
        return None
    if m.error == api.NOT_COORDINATOR:
        request_refresh(consumer)
        return None
    del consumer.pending[kind]
    return request


def resend(consumer: ConsumerState) -> None:
    """Resend all pending requests."""
    consumer.maybe_lost = False
    for request in [*consumer.pending.values()]:
        send_request(consumer, request)


def check_coordinator(consumer: ConsumerState) -> None:
    """Rediscover the coordinator if it or a response may be lost. A request that only waits for other members is not retried."""
    if consumer.pending and (consumer.maybe_lost or not _is_reachable(consumer) or api.Heartbeat in consumer.pending):
        request_refresh(consumer)


def _is_reachable(consumer: ConsumerState) -> bool:
    coordinator = consumer.leaders[consumer.offsets_partition].broker
    return coordinator is not None and is_reachable(consumer, f"broker-{coordinator}")
