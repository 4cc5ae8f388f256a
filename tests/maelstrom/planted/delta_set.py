"""g-set: each node pushes its numbered additions once, and peers pull whatever follows their cursor."""

from common import chosen_bug
from distviz_node import Message, Node

BUG = chosen_bug("cursor-jumps-gap")
PULL_MS = 1000
node = Node()
elements, additions, cursors = set(), [], {}


def _push(peer: str, start: int) -> None:
    if start < len(additions):
        node.send(peer, {"type": "delta", "start": start, "elements": additions[start:]})


def _pull() -> None:
    for peer in node.peers:
        node.send(peer, {"type": "pull", "start": cursors.get(peer, 0)})


@node.on("add")
def _add(request: Message) -> None:
    elements.add(request.body.element)
    additions.append(request.body.element)
    for peer in node.peers:
        _push(peer, len(additions) - 1)
    node.reply(request)


@node.on("delta")
def _delta(message: Message) -> None:
    body, cursor = message.body, cursors.get(message.src, 0)
    elements.update(body.elements)
    if body.start <= cursor or BUG == "cursor-jumps-gap":
        cursors[message.src] = max(cursor, body.start + len(body.elements))


node.on("pull")(lambda message: _push(message.src, message.body.start))
node.on("read")(lambda request: node.reply(request, {"value": sorted(elements)}))
node.every(PULL_MS, _pull)
node.run()
