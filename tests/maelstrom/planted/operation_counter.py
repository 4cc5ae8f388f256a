"""g-counter: each increment goes to every peer with an idempotency key, until it is acknowledged."""

from common import chosen_bug, deliver
from distviz_node import Message, Node

BUG = chosen_bug("retry-counts-twice")
node = Node()
increments = {}


@node.on("add")
def _add(request: Message) -> None:
    number = len(increments)
    increments[node.id, number] = request.body.delta
    for peer in node.peers:
        node.spawn(deliver(node, peer, {"type": "increment", "number": number, "delta": request.body.delta}))
    node.reply(request)


@node.on("increment")
def _increment(request: Message) -> None:
    body = request.body
    increments[request.src, body.msg_id if BUG == "retry-counts-twice" else body.number] = body.delta
    node.reply(request)


node.on("read")(lambda request: node.reply(request, {"value": sum(increments.values())}))
node.run()
