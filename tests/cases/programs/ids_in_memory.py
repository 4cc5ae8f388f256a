#!/usr/bin/env python3
"""IDs from a counter in memory, so a restarted node repeats them."""

import itertools

from distviz_node import Node

node, numbers = Node(), itertools.count()
node.on("generate")(lambda m: node.reply(m, {"id": f"{node.id}-{next(numbers)}"}))
node.run()
