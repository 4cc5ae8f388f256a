"""pn-counter: after each addition, a node sends its versioned subtotal to every peer until it is acknowledged."""

from collections import Counter

from common import chosen_bug, deliver
from distviz_node import Message, Node

BUG = chosen_bug("stale-subtotal-wins")
node = Node()
subtotals, versions = Counter(), Counter()


@node.on("add")
def _add(request: Message) -> None:
    subtotals[node.id] += request.body.delta
    versions[node.id] += 1
    for peer in node.peers:
        node.spawn(deliver(node, peer, {"type": "subtotal", "version": versions[node.id], "value": subtotals[node.id]}))
    node.reply(request)


@node.on("subtotal")
def _subtotal(request: Message) -> None:
    if request.body.version > versions[request.src] or BUG == "stale-subtotal-wins":
        subtotals[request.src], versions[request.src] = request.body.value, request.body.version
    node.reply(request)


node.on("read")(lambda request: node.reply(request, {"value": sum(subtotals.values())}))
node.run()
