#!/usr/bin/env python3
"""A txn-rw-register node that stores nothing: every read returns null, even after a write in the same transaction."""

from distviz_node import Node

node = Node()
node.on("txn")(lambda m: node.reply(m, {"txn": m.body.txn}))
node.run()
