#!/usr/bin/env python3
"""Plain flooding: pass each new message to every neighbour but its sender. Without acknowledgements, a partition loses messages."""

from distviz_node import Message, Node

node = Node()
neighbours: list[str] = []
seen: set[int] = set()


@node.on("topology")
def topology(request: Message) -> None:
    """Keep this node's neighbours."""
    neighbours[:] = request.body.topology[node.id]
    node.reply(request)


@node.on("broadcast")
def broadcast(request: Message) -> None:
    """Only clients get a reply, because messages between nodes have no `msg_id`."""
    message = request.body.message
    if message not in seen:
        seen.add(message)
        node.state(messages=len(seen))
        for neighbour in neighbours:
            if neighbour != request.src:
                node.send(neighbour, {"type": "broadcast", "message": message})
    node.reply(request)


@node.on("read")
def read(request: Message) -> None:
    """Return every message seen so far."""
    node.reply(request, {"messages": sorted(seen)})


node.run()
