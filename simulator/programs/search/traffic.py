"""Finds leaders and the steps of a protocol in the messages of a program, without knowing either."""

from collections import Counter, deque
from collections.abc import Iterable, Sequence
from typing import NamedTuple

from simulator.maelstrom.outputs import Entry, Output, Send
from simulator.maelstrom.values import Json

RECENT_PER_NODE = 8
LEADER_SHARE = 0.8


class Moment(NamedTuple):
    """A node has sent messages. `peers` are the other nodes among their receivers.

    reaction: the type of its input, and those of its messages.
    began: the type that it has sent to several nodes, if it sent them another type before, as a candidate does when it has won.
    """

    node: str
    peers: tuple[str, ...]
    reaction: tuple[str, ...]
    began: str | None


class Traffic:
    """The recent messages between `nodes`."""

    def __init__(self, nodes: Sequence[str]) -> None:
        self._nodes = frozenset(nodes)
        self.reactions: dict[tuple[str, ...], None] = {}
        """Those seen so far that leave a message to a node or service in flight."""
        self._recent: deque[tuple[str, str]] = deque(maxlen=RECENT_PER_NODE * len(nodes))
        self._multicasts: Counter[str] = Counter()
        self._last_multicast: dict[str, str] = {}

    def add(self, node: str, received: Json, outputs: Sequence[Output]) -> Moment | None:
        """Note a node's reaction to an input."""
        sent = [(output.dest, _type_of(output.body)) for output in outputs if type(output) is Send]
        if not sent:
            return None
        reaction = (_type_of(received), *sorted({kind for _dest, kind in sent}))
        if any(dest[0] != "c" for dest, _kind in sent):
            self.reactions[reaction] = None
        to_peers = {dest: kind for dest, kind in sent if dest in self._nodes and dest != node}
        self._recent.extend((node, kind) for kind in to_peers.values())
        began = None
        if len(to_peers) > 1:
            kind = self._recent[-1][1]
            began = kind if self._last_multicast.get(node) != kind else None
            self._last_multicast[node] = kind
            self._multicasts[kind] += 1
        return Moment(node, tuple(to_peers), reaction, began)

    def hub(self) -> str | None:
        """The node that has recently sent the most, which is usually the leader. None until nodes have sent each other a message."""
        return Counter(node for node, _kind in self._recent).most_common(1)[0][0] if self._recent else None

    def heartbeat(self) -> str | None:
        """The type that is most often sent to several nodes at once."""
        return self._multicasts.most_common(1)[0][0] if self._multicasts else None


def has_leader(nodes: Sequence[str], entries: Iterable[Entry]) -> bool:
    """Whether most multicasts of a run come from the same node as one of the two before, which allows for a deposed leader."""
    senders = [
        entry.node for entry in entries if len({output.dest for output in entry.outputs if type(output) is Send}.intersection(nodes)) > 1
    ]
    repeated = sum(sender in senders[max(0, index - 2) : index] for index, sender in enumerate(senders))
    return repeated > LEADER_SHARE * len(senders)


def _type_of(body: Json) -> str:
    return str(body.get("type")) if type(body) is dict else ""
