"""The shared value: a multi-writer register and its conflict resolution.

Each site and the cloud keep a set of versions, and publish it on every write and every new connection. Merging is independent of order, so
all replicas converge. (Version vectors: Parker et al., Detection of mutual inconsistency in distributed systems, 1983.)
"""

from __future__ import annotations

from simulator.engine.clock import ns_from_s
from simulator.systems.edge.endpoint import CLOUD, MqttEndpoint
from simulator.systems.edge.payloads import Message, Version, Versions


class Replica(MqttEndpoint):
    """A site or the cloud. _lost: the writes lost in the last merge."""

    versions: Versions
    _lost: Versions

    def do_set_value(self, value: float) -> None:
        """Action: write the shared value at this node, and publish it."""
        raise NotImplementedError

    def on_change_timeout(self) -> None:
        """Write a random room temperature and schedule the next write."""
        self.do_set_value(float(16 + self.below(10)))
        schedule_write(self)


def write(node: Replica, value: float) -> None:
    """Write a version that supersedes all that `node` keeps. With last-write-wins it can lose immediately to a clock that is ahead."""
    observer, seen = node.observer, dict[str, int]()
    for writer, count in (pair for version in node.versions for pair in version.seen):
        seen[writer] = max(count, seen.get(writer, 0))
    observer.counts[node.id] += 1  # sequence numbers stay unique even if the disk is wiped
    number = seen[node.id] = observer.counts[node.id]
    merge(node, (Version(value, node.id, number, node.clock(), tuple(sorted(seen.items()))),))


def merge(node: Replica, others: Versions) -> bool:
    """Merge another replica's versions, and return whether the node's versions have changed."""
    merged = sorted({(version.writer, version.change): version for version in (*node.versions, *others)}.values(), key=_by_time)
    winner = node.options.value.winner
    if winner == "version_vector":
        winners = tuple(version for version in merged if not any(supersedes(other, version) for other in merged))
        if len(winners) > 1 and node.lacks("vectors_are_summed"):
            winners = (max(winners, key=_by_write_count),)
    else:
        winners = (max(merged, key=_by_time if winner == "later_time" else _by_cloud),)
    node._lost = tuple(version for version in merged if version not in winners and not any(supersedes(other, version) for other in merged))
    node.observer.lost_changes.update((version.writer, version.change) for version in node._lost)
    if winners == node.versions:
        return False
    node.versions = winners
    node.persist("versions")
    return True


def supersedes(version: Version, other: Version) -> bool:
    """Whether the writer of `version` had seen `other`."""
    return version != other and dict(version.seen).get(other.writer, 0) >= other.change


def as_message(node: Replica) -> Message:
    """The retained message that publishes the node's versions."""
    return Message(f"value/{node.id}", node.versions, node.options.network.message_bytes, retain=True)


def schedule_write(node: Replica) -> None:
    """Schedule the next random write, if random writes are enabled."""
    if node.options.value.change_every_s:
        node.set_timer("change", ns_from_s(node.exponential(node.options.value.change_every_s)))


def _by_time(version: Version) -> tuple[int, str, int]:
    return version.stamp_ns, version.writer, version.change


def _by_write_count(version: Version) -> tuple[int, str, int]:
    return sum(count for _writer, count in version.seen), version.writer, version.change


def _by_cloud(version: Version) -> tuple[int, ...]:
    """Sort key for "cloud wins": most cloud writes seen, then most writes seen overall, then the lowest-numbered site."""
    return dict(version.seen).get(CLOUD, 0), _by_write_count(version)[0], -int(version.writer.partition("-")[2]), version.change
