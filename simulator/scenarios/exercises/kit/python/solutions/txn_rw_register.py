#!/usr/bin/env python3
"""Totally available transactions with read committed isolation.

A transaction runs on the local replica without waiting for anyone. Its writes reach the other replicas together, in the background.
Lamport timestamps order the transactions, and the last writer wins.
"""

from distviz_node import Message, Node, RpcError

Timestamp = tuple[int, str]

node = Node()
values: dict[int, int] = {}
timestamps: dict[int, Timestamp] = {}
clock = {"time": 0}


@node.on("txn")
def txn(request: Message) -> None:
    """Run the transaction on a private view, then commit its writes."""
    results = []
    writes: list[tuple[int, int]] = []
    for function, key, value in request.body.txn:
        if function == "w":
            writes.append((key, value))
        results.append([function, key, dict(writes).get(key, values.get(key))])
    if writes:
        time = clock["time"] + 1
        apply(writes, (time, node.id))
        for peer in node.peers:
            node.spawn(deliver(peer, {"type": "replicate", "writes": writes, "time": time}))
    node.reply(request, {"txn": results})


@node.on("replicate")
def replicate(request: Message) -> None:
    """Apply a transaction that another node committed."""
    apply(request.body.writes, (request.body.time, request.src))
    node.reply(request)


def apply(writes: list[tuple[int, int]], timestamp: Timestamp) -> None:
    """Apply a transaction's writes, except to keys that a later transaction has written."""
    clock["time"] = max(clock["time"], timestamp[0])
    for key, value in writes:
        if timestamp >= timestamps.get(key, (0, "")):
            values[key], timestamps[key] = value, timestamp
    node.state(clock=clock["time"], keys=len(values))


async def deliver(peer: str, body: dict[str, object]) -> None:
    """Send a request until the peer acknowledges it."""
    while True:
        try:
            await node.rpc(peer, body)
            return
        except RpcError:
            continue


node.run()
