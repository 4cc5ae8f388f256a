#!/usr/bin/env python3
"""A one-node kafka log. `phantom`: a poll past the end returns 0 as a record. `junk_commits`: it lists offsets that nobody committed."""

import sys

from distviz_node import Node

BUG, node, logs = sys.argv[1], Node(), {}


@node.on("send")
def send(m):
    logs.setdefault(m.body.key, []).append(m.body.msg)
    node.reply(m, {"offset": len(logs[m.body.key]) - 1})


@node.on("poll")
def poll(m):
    beyond = [0] if BUG == "phantom" else []
    node.reply(m, {"msgs": {k: [[at, v] for v in (logs.get(k, [])[at:] + beyond)[:1]] for k, at in m.body.offsets.items()}})


node.on("commit_offsets")(node.reply)
node.on("list_committed_offsets")(lambda m: node.reply(m, {"offsets": dict.fromkeys(m.body.keys, 999999) if BUG == "junk_commits" else {}}))
node.run()
