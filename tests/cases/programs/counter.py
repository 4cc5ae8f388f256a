#!/usr/bin/env python3
"""A counter that sends each addition to every peer until it is acknowledged. Bug `retry`: each attempt has a new ID."""

import itertools
import sys

from distviz_node import Node, RpcError

BUG = sys.argv[1] if len(sys.argv) > 1 else ""
node, deltas, ids = Node(), {}, itertools.count()


async def push(peer, name, delta):
    for attempt in itertools.count():
        try:
            return await node.rpc(peer, {"type": "delta", "name": f"{name}/{attempt}" if BUG == "retry" else name, "delta": delta}, 500)
        except RpcError:
            pass


@node.on("add")
def add(m):
    name = f"{node.id}-{next(ids)}"
    deltas[name] = m.body.delta
    node.reply(m)
    for peer in node.peers:
        node.spawn(push(peer, name, m.body.delta))


@node.on("delta")
def delta(m):
    deltas[m.body.name] = m.body.delta
    node.reply(m)


node.on("read")(lambda m: node.reply(m, {"value": sum(deltas.values())}))
node.run()
