"""g-set: additions are pushed once, and anti-entropy sends the whole set to a peer whose digest differs."""

from hashlib import sha256

from common import Fields, chosen_bug
from distviz_node import Message, Node

BUG = chosen_bug("size-as-digest")
ANTI_ENTROPY_MS = 1000
node = Node()
elements = set()


def _digest() -> int | str:
    return len(elements) if BUG == "size-as-digest" else sha256(repr(sorted(elements)).encode()).hexdigest()


def _send_to_peers(body: Fields) -> None:
    for peer in node.peers:
        node.send(peer, body)


@node.on("add")
def _add(request: Message) -> None:
    elements.add(request.body.element)
    _send_to_peers({"type": "merge", "elements": [request.body.element]})
    node.reply(request)


@node.on("compare")
def _compare(message: Message) -> None:
    if message.body.digest != _digest():
        node.send(message.src, {"type": "merge", "elements": sorted(elements)})


node.on("merge")(lambda message: elements.update(message.body.elements))
node.on("read")(lambda request: node.reply(request, {"value": sorted(elements)}))
node.every(ANTI_ENTROPY_MS, lambda: _send_to_peers({"type": "compare", "digest": _digest()}))
node.run()
