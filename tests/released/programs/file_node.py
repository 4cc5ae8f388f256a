#!/usr/bin/env python3
"""A unique-ids node that relies on an empty directory: each ID is a file, and the next one is their number."""

import json
import os
import sys
from pathlib import Path

for line in sys.stdin:
    request = json.loads(line)
    node, kind = request["dest"], request["body"]["type"]
    response = {"type": f"{kind}_ok", "in_reply_to": request["body"]["msg_id"]}
    if kind == "generate":
        number = len(os.listdir())
        Path(os.environ["DISTVIZ_NODE_DIR"], str(number)).touch()
        response["id"] = [node, number]
    for destination, body in ((request["src"], response), ("distviz", {"type": "done"})):
        print(json.dumps({"src": node, "dest": destination, "body": body}), flush=True)
