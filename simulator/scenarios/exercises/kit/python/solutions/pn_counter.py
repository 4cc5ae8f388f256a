#!/usr/bin/env python3
"""A PN-counter as a state-based CRDT: two grow-only totals for each node, one of increments and one of decrements."""

from collections import Counter

from distviz_node import Message, Node

GOSSIP_MS = 500

node = Node()
totals: dict[str, Counter[str]] = {"increments": Counter(), "decrements": Counter()}


@node.on("add")
def add(request: Message) -> None:
    """A node adds only to its own totals."""
    delta = request.body.delta
    totals["increments" if delta >= 0 else "decrements"][node.id] += abs(delta)
    node.state(value=value())
    node.reply(request)


@node.on("read")
def read(request: Message) -> None:
    """Return the value of the local replica."""
    node.reply(request, {"value": value()})


@node.on("merge")
def merge(request: Message) -> None:
    """Merge another replica into this one."""
    for sign, theirs in request.body.totals.items():
        for name, total in theirs.items():
            totals[sign][name] = max(totals[sign][name], total)
    node.state(value=value())


def value() -> int:
    """All increments minus all decrements."""
    return sum(totals["increments"].values()) - sum(totals["decrements"].values())


def gossip() -> None:
    """A lost message needs no retry, because the next one contains everything."""
    for peer in node.peers:
        node.send(peer, {"type": "merge", "totals": totals})


node.every(GOSSIP_MS, gossip)
node.run()
