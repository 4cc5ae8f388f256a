#!/usr/bin/env python3
"""A lin-kv node that passes each request to the lin-kv service, which is correct.

With `cached_cas`, it rejects a cas with error 22 if the value that it last saw differs, although another node may have changed it.
"""

import sys

from distviz_node import Node, RpcError

node, cache = Node(), {}


async def forward(m):
    op = {k: v for k, v in vars(m.body).items() if k != "msg_id"}
    if sys.argv[1:] == ["cached_cas"] and op["type"] == "cas" and cache.get(op["key"], op["from"]) != op["from"]:
        raise RpcError(22, "the cached value differs")
    reply = await node.rpc("lin-kv", op, 900)
    cache[op["key"]] = reply.value if op["type"] == "read" else op.get("value", op.get("to"))
    node.reply(m, {"value": reply.value} if op["type"] == "read" else {})


for kind in ("read", "write", "cas"):
    node.on(kind)(forward)
node.run()
