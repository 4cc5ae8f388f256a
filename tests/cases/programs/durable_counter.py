#!/usr/bin/env python3
"""A correct one-node counter that survives `--nemesis kill`, because it keeps its total in a file in its working directory."""

import os

from distviz_node import Node

node = Node()


def total():
    return int(open(f"{node.id}.total").read()) if os.path.exists(f"{node.id}.total") else 0


@node.on("add")
def add(m):
    with open(f"{node.id}.new", "w") as file:
        file.write(str(total() + m.body.delta))
    os.replace(f"{node.id}.new", f"{node.id}.total")
    node.reply(m)


node.on("read")(lambda m: node.reply(m, {"value": total()}))
node.run()
