#!/usr/bin/env python3
"""Unique IDs without coordination: the node's name and a local counter. The counter does not survive a restart."""

import itertools

from distviz_node import Message, Node

node = Node()
counter = itertools.count(1)


@node.on("generate")
def generate(request: Message) -> None:
    """No message to another node is needed, so a partition does not matter."""
    number = next(counter)
    node.state(generated=number)
    node.reply(request, {"id": f"{node.id}-{number}"})


node.run()
