"""The shared value: a multi-writer register and its conflict resolution.

Each site and the cloud keep a set of versions, and publish it on every write and every new connection. Merging is independent of order, so
all replicas converge. (Version vectors: Parker et al., Detection of mutual inconsistency in distributed systems, 1983.)
"""

from typing import Any

from simulator.engine.clock import ns_from_s
from simulator.systems.edge.endpoint import CLOUD
from simulator.systems.edge.payloads import Message, Version

Versions = tuple[Version, ...]


def change(node: Any, value: float) -> None:
    """Write a version that supersedes all that `node` keeps. With last-write-wins it can lose immediately to a clock that is ahead."""
    books, seen = node.books, dict[str, int]()
    for writer, count in (pair for version in node.versions for pair in version.seen):
        seen[writer] = max(count, seen.get(writer, 0))
    books.counts[node.id] += 1  # sequence numbers stay unique even if the disk is wiped
    number = seen[node.id] = books.counts[node.id]
    merge(node, (Version(value, node.id, number, node.clock(), tuple(sorted(seen.items()))),))


def merge(node: Any, others: Versions) -> bool:
    """Merge another replica's versions, and return whether the node's versions have changed."""
    both = sorted({(version.writer, version.change): version for version in (*node.versions, *others)}.values(), key=_by_time)
    winner = node.options.value.winner
    if winner == "version_vector":
        kept = tuple(version for version in both if not any(follows(other, version) for other in both))
        if len(kept) > 1 and node.lacks("vectors_are_summed"):
            kept = (max(kept, key=_changes),)
    else:
        kept = (max(both, key=_by_time if winner == "later_time" else _by_cloud),)
    node._lost = tuple(version for version in both if version not in kept and not any(follows(other, version) for other in both))
    node.books.lost_changes.update((version.writer, version.change) for version in node._lost)
    if kept == node.versions:
        return False
    node.versions = kept
    node.persist("versions")
    return True


def follows(version: Version, other: Version) -> bool:
    """Whether the writer of `version` had seen `other`."""
    return version != other and dict(version.seen).get(other.writer, 0) >= other.change


def told(node: Any) -> Message:
    """The retained message that publishes the node's versions."""
    return Message(f"value/{node.id}", node.versions, node.options.network.message_bytes, retain=True)


def change_later(node: Any) -> None:
    """Schedule the next random write, if random writes are enabled."""
    if node.options.value.change_every_s:
        node.set_timer("change", ns_from_s(node.exponential(node.options.value.change_every_s)))


def drawn(node: Any) -> float:
    """A random room temperature."""
    return float(16 + node.below(10))


def _by_time(version: Version) -> tuple[int, str, int]:
    return version.stamp_ns, version.writer, version.change


def _changes(version: Version) -> tuple[int, str, int]:
    return sum(count for _writer, count in version.seen), version.writer, version.change


def _by_cloud(version: Version) -> tuple[int, ...]:
    """Sort key for "cloud wins": most cloud writes seen, then most writes seen overall, then the lowest-numbered site."""
    return dict(version.seen).get(CLOUD, 0), _changes(version)[0], -int(version.writer.partition("-")[2]), version.change
