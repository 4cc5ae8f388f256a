#!/usr/bin/env python3
"""Your node. It passes the echo workload: distviz maelstrom test -w echo --bin ./starter.py --time-limit 5 --deterministic"""

from distviz_node import Message, Node

node = Node()


@node.on("init")
def init(request: Message) -> None:
    """The adapter has replied already. From here on `node.id`, `node.peers` and `node.random` are ready."""
    node.log("started as", node.id, "with peers", node.peers)


@node.on("echo")
def echo(request: Message) -> None:
    """Reply with `echo_ok`, and show the text on the node's card."""
    node.state(last_echo=request.body.echo)
    node.reply(request, {"echo": request.body.echo})


# Next, -w unique-ids: handle "generate", and reply with an "id" that no node has returned before.
# Then -w broadcast: handle "topology", "broadcast" and "read". You will need some of these:
#
#   node.send(peer, {"type": "gossip", "message": 7})            no reply is expected
#   body = await node.rpc(peer, {...}, timeout_ms=500)           in an `async def`; raises RpcError
#   node.spawn(coroutine)                                        continue in the background
#   node.every(200, function), node.after(200, function)         timers, in milliseconds
#   raise RpcError(11, "no leader")                              reply with an error

node.run()
