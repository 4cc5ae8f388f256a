"""Offset commits, and fetching the committed offsets of newly assigned partitions."""

from simulator.engine.clock import ns_from_s
from simulator.systems.replicated_log.groups import messages as say
from simulator.systems.replicated_log.groups.consumer.fetches import assign
from simulator.systems.replicated_log.groups.consumer.questions import answered, ask
from simulator.systems.replicated_log.groups.consumer.state import ConsumerState

TWIN = "commits_before_the_work"


def commit(consumer: ConsumerState) -> None:
    """Commit the processed offsets. If commits precede processing, the polled records are included."""
    consumer.commit_ns = consumer.cluster.now_ns + ns_from_s(consumer.options.consumers.commit_s)
    places = _places(consumer)
    if consumer.tasks and not consumer.orphaned and (consumer.options.consumers.commit == "before" or consumer.lacks(TWIN)):
        places |= {task.partition: task.end for task in consumer.tasks}
    if places == consumer.said:
        return
    consumer.said = places
    if consumer.options.consumers.protocol == "none":
        consumer.committed = places
        consumer.persist("committed")
    else:
        ask(consumer, say.OffsetCommit(consumer.group, consumer.member, 0, consumer.generation, tuple(places.items())))


def commit_in_time(consumer: ConsumerState) -> None:
    """Auto-commit on a poll if the interval has passed. An idle consumer sets a timer instead."""
    if consumer.cluster.now_ns >= consumer.commit_ns:
        commit(consumer)
    elif not consumer.tasks and not consumer.storing and _places(consumer) != consumer.said:
        consumer.storing = True
        consumer.set_timer("commit", consumer.commit_ns - consumer.cluster.now_ns)


def on_commit_timeout(consumer: ConsumerState) -> None:
    """Auto-commit while idle. A busy consumer commits on its next poll."""
    consumer.storing = False
    if not consumer.tasks:
        commit(consumer)


def _places(consumer: ConsumerState) -> dict[str, int]:
    return {partition: offset for partition, offset in consumer.positions.items() if offset >= 0}


def locate(consumer: ConsumerState) -> None:
    """Request the committed offsets of owned partitions that have no position yet."""
    new = tuple(partition for partition in consumer.owned if partition not in consumer.positions)
    if new:
        ask(consumer, say.OffsetFetch(consumer.group, consumer.member, 0, consumer.generation, new))


def on_offset_fetch_response(consumer: ConsumerState, m: say.OffsetFetchResponse, src: str) -> None:
    """Start at the committed offsets. Partitions without one fall back to auto.offset.reset."""
    question = answered(consumer, say.OffsetFetch, m)
    if question is not None:
        known = dict(m.offsets)
        consumer.committed = {**consumer.committed, **known}
        new = {partition: known.get(partition, -1) for partition in question.partitions if partition in consumer.owned}
        assign(consumer, {**new, **consumer.positions})
