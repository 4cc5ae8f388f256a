"""txn-rw-register at read committed: transactions run locally, and replicas keep the write with the highest Lamport timestamp."""

from common import chosen_bug, deliver
from distviz_node import Message, Node

BUG = chosen_bug("intermediate-write-replicated")
node = Node()
values, stamps = {}, {}


@node.on("txn")
def _txn(request: Message) -> None:
    clock = 1 + max((stamp[0] for stamp in stamps.values()), default=0)
    writes, results = [], []
    for position, (function, key, value) in enumerate(request.body.txn):
        if function == "w":
            values[key], stamps[key] = value, [clock, node.id, position]
            writes.append({"type": "replicate", "key": key, "value": value, "stamp": stamps[key]})
        results.append([function, key, values.get(key)])
    for write in writes:
        if write["stamp"] == stamps[write["key"]] or BUG == "intermediate-write-replicated":
            for peer in node.peers:
                node.spawn(deliver(node, peer, write))
    node.reply(request, {"txn": results})


@node.on("replicate")
def _replicate(request: Message) -> None:
    body = request.body
    if body.stamp > stamps.get(body.key, []):
        values[body.key], stamps[body.key] = body.value, body.stamp
    node.reply(request)


node.run()
