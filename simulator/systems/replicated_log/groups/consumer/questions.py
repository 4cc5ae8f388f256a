"""The consumer's requests to its group coordinator, and their retries."""

from typing import Any

from simulator.systems.replicated_log.clients.directory import seek
from simulator.systems.replicated_log.groups import messages as say
from simulator.systems.replicated_log.groups.consumer.state import ConsumerState
from simulator.systems.replicated_log.quiet import reachable


def ask(consumer: ConsumerState, m: Any) -> None:
    """Send a request and track it. Only the response to the latest request of each type is accepted."""
    consumer.counter = max(consumer.counter + 1, consumer.cluster.event)  # unique, even across crashes
    question = consumer.asked[type(m)] = m._replace(number=consumer.counter)
    tell(consumer, question)


def tell(consumer: ConsumerState, m: Any) -> None:
    """Send a message to the coordinator, or refresh the metadata if there is none."""
    coordinator = consumer.leaders[consumer.home].broker
    if coordinator is None:
        return seek(consumer)
    consumer.send(f"broker-{coordinator}", m)


def answered(consumer: ConsumerState, kind: type, m: Any) -> Any:
    """Remove and return the request that `m` responds to; None if `m` is stale or the coordinator must be rediscovered."""
    question = consumer.asked.get(kind)
    if question is None or question.number != m.number:
        return None
    if m.error == say.NOT_COORDINATOR:
        return seek(consumer)
    return consumer.asked.pop(kind)


def repeat(consumer: ConsumerState) -> None:
    """Resend all pending requests."""
    consumer.doubt = False
    for question in [*consumer.asked.values()]:
        ask(consumer, question)


def watch(consumer: ConsumerState) -> None:
    """Rediscover the coordinator if it or a response may be lost. A request that only waits for other members is not retried."""
    if consumer.asked and (consumer.doubt or not _is_sound(consumer) or say.Heartbeat in consumer.asked):
        seek(consumer)


def _is_sound(consumer: ConsumerState) -> bool:
    coordinator = consumer.leaders[consumer.home].broker
    return coordinator is not None and reachable(consumer, f"broker-{coordinator}")
