"""Offset commits, and fetching the committed offsets of newly assigned partitions."""

from simulator.engine.clock import ns_from_s
from simulator.systems.replicated_log.groups import messages as api
from simulator.systems.replicated_log.groups.consumer.fetches import assign
from simulator.systems.replicated_log.groups.consumer.requests import send_request, take_request
from simulator.systems.replicated_log.groups.consumer.state import ConsumerState

PLANTED_BUG = "commits_before_the_work"


def commit(consumer: ConsumerState) -> None:
    """Commit the processed offsets. If commits precede processing, the polled records are included."""
    consumer.commit_ns = consumer.cluster.now_ns + ns_from_s(consumer.options.consumers.commit_s)
    offsets = _offsets(consumer)
    if consumer.tasks and not consumer.orphaned and (consumer.options.consumers.commit == "before" or consumer.lacks(PLANTED_BUG)):
        offsets |= {task.partition: task.end for task in consumer.tasks}
    if offsets == consumer.last_commit:
        return
    consumer.last_commit = offsets
    if consumer.options.consumers.protocol == "none":
        consumer.committed = offsets
        consumer.persist("committed")
    else:
        send_request(consumer, api.OffsetCommit(consumer.group, consumer.member, 0, consumer.generation, tuple(offsets.items())))


def auto_commit(consumer: ConsumerState) -> None:
    """Auto-commit on a poll if the interval has passed. An idle consumer sets a timer instead."""
    if consumer.cluster.now_ns >= consumer.commit_ns:
        commit(consumer)
    elif not consumer.tasks and not consumer.commit_scheduled and _offsets(consumer) != consumer.last_commit:
        consumer.commit_scheduled = True
        consumer.set_timer("commit", consumer.commit_ns - consumer.cluster.now_ns)


def on_commit_timeout(consumer: ConsumerState) -> None:
    """Auto-commit while idle. A busy consumer commits on its next poll."""
    consumer.commit_scheduled = False
    if not consumer.tasks:
        commit(consumer)


def _offsets(consumer: ConsumerState) -> dict[str, int]:
    return {partition: offset for partition, offset in consumer.positions.items() if offset >= 0}


def fetch_committed(consumer: ConsumerState) -> None:
    """Request the committed offsets of owned partitions that have no position yet."""
    new = tuple(partition for partition in consumer.owned if partition not in consumer.positions)
    if new:
        send_request(consumer, api.OffsetFetch(consumer.group, consumer.member, 0, consumer.generation, new))


def on_offset_fetch_response(consumer: ConsumerState, m: api.OffsetFetchResponse, src: str) -> None:
    """Start at the committed offsets. Partitions without one fall back to auto.offset.reset."""
    request = take_request(consumer, api.OffsetFetch, m)
    if request is not None:
        known = dict(m.offsets)
        consumer.committed = {**consumer.committed, **known}
        new = {partition: known.get(partition, -1) for partition in request.partitions if partition in consumer.owned}
        assign(consumer, {**new, **consumer.positions})
