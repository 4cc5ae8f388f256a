#!/usr/bin/env python3
"""Broadcast that survives partitions: pass each new message to the neighbours, and retry with exponential backoff."""

from distviz_node import Message, Node, RpcError

FIRST_TIMEOUT_MS, MAX_TIMEOUT_MS = 250, 2000

node = Node()
neighbours: list[str] = []
seen: set[int] = set()


@node.on("topology")
def topology(request: Message) -> None:
    """Keep this node's neighbours."""
    neighbours[:] = request.body.topology[node.id]
    node.state(neighbours=neighbours)
    node.reply(request)


@node.on("broadcast")
def broadcast(request: Message) -> None:
    """Clients and neighbours send the same request. A duplicate is only acknowledged."""
    message = request.body.message
    node.reply(request)
    if message in seen:
        return
    seen.add(message)
    node.state(messages=len(seen))
    for neighbour in neighbours:
        if neighbour != request.src:
            node.spawn(deliver(neighbour, message))


@node.on("read")
def read(request: Message) -> None:
    """Return every message seen so far."""
    node.reply(request, {"messages": sorted(seen)})


async def deliver(neighbour: str, message: int) -> None:
    """Send a message until the neighbour acknowledges it."""
    timeout_ms = FIRST_TIMEOUT_MS
    while True:
        try:
            await node.rpc(neighbour, {"type": "broadcast", "message": message}, timeout_ms)
            return
        except RpcError:
            node.log(f"{neighbour} did not acknowledge {message} within {timeout_ms} ms")
            timeout_ms = min(2 * timeout_ms, MAX_TIMEOUT_MS)


node.run()
