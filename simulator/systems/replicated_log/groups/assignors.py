"""Partition assignors, each a pure function (members, topics) -> assignment.

In the classic protocol the group leader runs range_, round_robin, sticky or cooperative_sticky (KIP-54, KIP-429). In the new protocol the
coordinator runs uniform or sticky_range (KIP-848). Members are processed in name order. Partitions are named "<topic>-<number>".
"""

from collections import Counter, deque
from collections.abc import Callable, Mapping, Sequence
from itertools import cycle
from typing import NamedTuple


class Subscription(NamedTuple):
    """A member's subscribed topics, and the partitions that it owned in `generation`."""

    topics: tuple[str, ...]
    owned: tuple[str, ...] = ()
    generation: int = -1


Members = Mapping[str, Subscription]
Topics = Mapping[str, int]
"""Topic -> partition count."""
Assignment = dict[str, tuple[str, ...]]
Assignor = Callable[[Members, Topics], Assignment]
Shares = dict[str, list[str]]


def range_(members: Members, topics: Topics) -> Assignment:
    """Split each topic into contiguous ranges. If the split is uneven, the first members get one extra partition."""
    shares = _empty(members)
    for topic in sorted(topics):
        _fill(shares, _readers(members, topic), partitions_of(topic, topics[topic]), {})
    return _frozen(shares)


def round_robin(members: Members, topics: Topics) -> Assignment:
    """Assign the partitions of all topics in turn, skipping members that do not subscribe to the topic."""
    shares = _empty(members)
    turns = cycle(shares)
    for topic in sorted(topics):
        if _readers(members, topic):
            for partition in partitions_of(topic, topics[topic]):
                shares[next(member for member in turns if topic in members[member].topics)].append(partition)
    return _frozen(shares)


def sticky(members: Members, topics: Topics) -> Assignment:
    """Keep current assignments, give free partitions to the least loaded members, then move only as many as balance requires."""
    shares = kept(members, topics)
    held = {partition for share in shares.values() for partition in share}
    for topic in sorted(topics):
        readers = _readers(members, topic)
        for partition in partitions_of(topic, topics[topic]) if readers else ():
            if partition not in held:
                shares[min(readers, key=lambda reader: len(shares[reader]))].append(partition)
    readers_of = {partition: _readers(members, topic) for topic, count in topics.items() for partition in partitions_of(topic, count)}
    while _move_one(shares, readers_of):
        pass
    return _frozen(shares)


def cooperative_sticky(members: Members, topics: Topics) -> Assignment:
    """Like sticky, but a partition that another member still owns stays unassigned until a second rebalance."""
    held = Counter(partition for member in members.values() for partition in dict.fromkeys(member.owned))
    return {
        member: tuple(partition for partition in share if held[partition] == (partition in members[member].owned))
        for member, share in sticky(members, topics).items()
    }


def uniform(members: Members, topics: Topics) -> Assignment:
    """Balance over all topics together: members keep their partitions up to an even share, and the rest fill the gaps in order."""
    if len({frozenset(member.topics) for member in members.values()}) > 1:
        return sticky(members, topics)
    shares = _empty(members)
    pool = [partition for topic in sorted(topics) if _readers(members, topic) for partition in partitions_of(topic, topics[topic])]
    _fill(shares, sorted(members), pool, kept(members, topics))
    return _frozen(shares)


def sticky_range(members: Members, topics: Topics) -> Assignment:
    """Balance each topic separately, like range_, but members keep their partitions up to an even share."""
    shares, held = _empty(members), kept(members, topics)
    for topic in sorted(topics):
        _fill(shares, _readers(members, topic), partitions_of(topic, topics[topic]), held)
    return _frozen(shares)


CLASSIC: dict[str, Assignor] = {"range": range_, "round_robin": round_robin, "sticky": sticky, "cooperative_sticky": cooperative_sticky}
NEW: dict[str, Assignor] = {"uniform": uniform, "range": sticky_range}


def partitions_of(topic: str, count: int) -> list[str]:
    """The names of a topic's partitions, in order."""
    return [f"{topic}-{number}" for number in range(count)]


def kept(members: Members, topics: Topics) -> Shares:
    """The partitions that each member may keep: still subscribed, claimed by no other member, and from the newest generation (KIP-792)."""
    newest = max((member.generation for member in members.values()), default=-1)
    current = {name: member for name, member in sorted(members.items()) if member.generation == newest}
    claims = Counter(partition for member in current.values() for partition in dict.fromkeys(member.owned))
    shares = _empty(members)
    for name, member in current.items():
        wanted = (partition for topic in sorted(set(member.topics) & set(topics)) for partition in partitions_of(topic, topics[topic]))
        shares[name] = [partition for partition in wanted if claims[partition] == 1 and partition in member.owned]
    return shares


def _empty(members: Members) -> Shares:
    return {member: [] for member in sorted(members)}


def _frozen(shares: Shares) -> Assignment:
    return {member: tuple(share) for member, share in shares.items()}


def _readers(members: Members, topic: str) -> list[str]:
    return [member for member in sorted(members) if topic in members[member].topics]


def _fill(shares: Shares, readers: Sequence[str], partitions: Sequence[str], held: Mapping[str, Sequence[str]]) -> None:
    """Give `readers` even, contiguous shares of `partitions`. Members keep the partitions in `held`, including an extra one."""
    if not readers:
        return
    pool = set(partitions)
    own = {reader: [partition for partition in held.get(reader, ()) if partition in pool] for reader in readers}
    least, over = divmod(len(partitions), len(readers))
    larger = set(sorted(readers, key=lambda reader: len(own[reader]) <= least)[:over])
    for reader in readers:
        own[reader] = own[reader][: least + (reader in larger)]
    claimed = {partition for share in own.values() for partition in share}
    free = iter([partition for partition in partitions if partition not in claimed])
    for reader in readers:
        missing = least + (reader in larger) - len(own[reader])
        shares[reader] += own[reader] + [next(free) for _ in range(missing)]


def _move_one(shares: Shares, readers_of: Mapping[str, Sequence[str]]) -> bool:
    """Move one partition towards a member that has at least two fewer; return whether a move was possible.

    If the two members share no topic, the move is a chain in which each intermediate member passes on one of its partitions.
    """
    for donor in sorted(shares, key=lambda member: -len(shares[member])):
        paths = _transfer_paths(donor, shares, readers_of)
        receiver = min(paths, key=lambda member: len(shares[member]))
        if len(shares[receiver]) <= len(shares[donor]) - 2:
            while receiver != donor:
                before, partition = paths[receiver]
                shares[before].remove(partition)
                shares[receiver].append(partition)
                receiver = before
            return True
    return False


def _transfer_paths(donor: str, shares: Shares, readers_of: Mapping[str, Sequence[str]]) -> dict[str, tuple[str, str]]:
    """Breadth-first search from `giver`: reachable member -> (previous member, the partition it could pass on)."""
    paths = {donor: ("", "")}
    waiting = deque([donor])
    while waiting and len(paths) < len(shares):
        member = waiting.popleft()
        for partition in reversed(shares[member]):
            new = [reader for reader in readers_of[partition] if reader not in paths]
            paths |= dict.fromkeys(new, (member, partition))
            waiting.extend(new)
    return paths
