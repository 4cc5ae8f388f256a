#!/usr/bin/env python3
"""Efficient broadcast: batches travel through the first node, so every message needs at most two hops.

The optional argument is how long a batch collects messages, in milliseconds. A longer time trades latency for fewer messages.
"""

import sys

from distviz_node import Message, Node, RpcError

BATCH_MS = float(sys.argv[1]) if len(sys.argv) > 1 else 50

node = Node()
seen: set[int] = set()
outbox: dict[str, list[int]] = {}


@node.on("topology")
def topology(request: Message) -> None:
    """Ignore the suggested topology: a star has a smaller diameter."""
    node.state(hub=node.node_ids[0])
    node.reply(request)


@node.on("broadcast")
def broadcast(request: Message) -> None:
    """Accept a client's message."""
    learn([request.body.message], request.src)
    node.reply(request)


@node.on("gossip")
def gossip(request: Message) -> None:
    """Accept another node's batch."""
    learn(request.body.messages, request.src)
    node.reply(request)


@node.on("read")
def read(request: Message) -> None:
    """Return every message seen so far."""
    node.reply(request, {"messages": sorted(seen)})


def learn(messages: list[int], sender: str) -> None:
    """Store the messages, and queue the new ones for every neighbour but their sender."""
    new = [message for message in messages if message not in seen]
    seen.update(new)
    node.state(messages=len(seen))
    hub = node.node_ids[0]
    for neighbour in node.peers if node.id == hub else [hub]:
        if new and neighbour != sender:
            next_batch(neighbour).extend(new)


def next_batch(neighbour: str) -> list[int]:
    """The batch that is collecting messages for a neighbour. All batches leave BATCH_MS after the first was opened."""
    if not outbox:
        node.after(BATCH_MS, flush)
    return outbox.setdefault(neighbour, [])


def flush() -> None:
    """Send all open batches."""
    for neighbour in list(outbox):
        node.spawn(deliver(neighbour, outbox.pop(neighbour)))


async def deliver(neighbour: str, batch: list[int]) -> None:
    """Send a batch. If it is not acknowledged, its messages go with the next one."""
    try:
        await node.rpc(neighbour, {"type": "gossip", "messages": batch})
    except RpcError:
        next_batch(neighbour).extend(batch)


node.run()
