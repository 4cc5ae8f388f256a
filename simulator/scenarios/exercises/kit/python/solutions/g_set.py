#!/usr/bin/env python3
"""A grow-only set as a state-based CRDT: every node periodically sends its whole state to the others."""

from distviz_node import Message, Node

GOSSIP_MS = 1000

node = Node()
elements: set[int] = set()


@node.on("add")
def add(request: Message) -> None:
    """Add locally. Gossip spreads the element later."""
    elements.add(request.body.element)
    node.state(elements=len(elements))
    node.reply(request)


@node.on("read")
def read(request: Message) -> None:
    """Return the local replica."""
    node.reply(request, {"value": sorted(elements)})


@node.on("merge")
def merge(request: Message) -> None:
    """Merge another replica into this one."""
    elements.update(request.body.elements)
    node.state(elements=len(elements))


def gossip() -> None:
    """A lost message needs no retry, because the next one contains everything."""
    for peer in node.peers:
        node.send(peer, {"type": "merge", "elements": sorted(elements)})


node.every(GOSSIP_MS, gossip)
node.run()
