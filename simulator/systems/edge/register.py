"""The shared value: who wins when two have changed it without knowing of each other.

Each site and the cloud keep versions, and publish them all on every change and every new connection. Merging does not depend on the
order, so all come to keep the same. (Version vectors: Parker et al., Detection of mutual inconsistency in distributed systems, 1983.)
"""

from typing import Any

from simulator.engine.clock import ns_from_s
from simulator.systems.edge.payloads import Message, Version
from simulator.systems.edge.station import CLOUD

Versions = tuple[Version, ...]


def change(node: Any, value: float) -> None:
    """`node` writes a version that follows all that it keeps. Where the later time wins, it may lose at once to a clock that is ahead."""
    books, seen = node.books, dict[str, int]()
    for writer, count in (pair for version in node.versions for pair in version.seen):
        seen[writer] = max(count, seen.get(writer, 0))
    books.counts[node.id] += 1  # not from the disk, which may be new: no two changes have the same name
    number = seen[node.id] = books.counts[node.id]
    merge(node, (Version(value, node.id, number, node.clock(), tuple(sorted(seen.items()))),))


def merge(node: Any, others: Versions) -> bool:
    """`node` hears of the versions that somebody else keeps; whether it keeps other ones now."""
    both = sorted({(one.writer, one.change): one for one in (*node.versions, *others)}.values(), key=_by_time)
    winner = node.options.value.winner
    if winner == "version_vector":
        kept = tuple(one for one in both if not any(follows(other, one) for other in both))
        if len(kept) > 1 and node.lacks("vectors_are_summed"):
            kept = (max(kept, key=_changes),)
    else:
        kept = (max(both, key=_by_time if winner == "later_time" else _by_cloud),)
    node._lost = tuple(one for one in both if one not in kept and not any(follows(other, one) for other in both))
    node.books.lost_changes.update((one.writer, one.change) for one in node._lost)
    if kept == node.versions:
        return False
    node.versions = kept
    node.persist("versions")
    return True


def follows(one: Version, other: Version) -> bool:
    """Whether the writer of `one` knew of `other`."""
    return one != other and dict(one.seen).get(other.writer, 0) >= other.change


def told(node: Any) -> Message:
    """The versions of `node` as it publishes them."""
    return Message(f"value/{node.id}", node.versions, node.options.network.message_bytes, retain=True)


def change_later(node: Any) -> None:
    """Where the value is changed by chance, the next time is drawn."""
    if node.options.value.change_every_s:
        node.set_timer("change", ns_from_s(node.exponential(node.options.value.change_every_s)))


def drawn(node: Any) -> float:
    """A temperature for a room."""
    return float(16 + node.below(10))


def _by_time(version: Version) -> tuple[int, str, int]:
    return version.stamp_ns, version.writer, version.change


def _changes(version: Version) -> tuple[int, str, int]:
    return sum(count for _writer, count in version.seen), version.writer, version.change


def _by_cloud(version: Version) -> tuple[int, ...]:
    """Who knew of more changes of the cloud wins; between sites, who knew of more changes at all, and then the first site."""
    return dict(version.seen).get(CLOUD, 0), _changes(version)[0], -int(version.writer.partition("-")[2]), version.change
