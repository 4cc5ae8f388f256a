#!/usr/bin/env python3
"""Echo: return each request's payload."""

from distviz_node import Message, Node

node = Node()


@node.on("echo")
def echo(request: Message) -> None:
    """Reply with the same payload."""
    node.reply(request, {"echo": request.body.echo})


node.run()
