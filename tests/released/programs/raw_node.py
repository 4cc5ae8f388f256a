#!/usr/bin/env python3
"""A broadcast node that speaks the program protocol without an adapter. In virtual time it resends until a peer acknowledges."""

import json
import sys


class Node:
    def __init__(self):
        self.id, self.seen, self.unacknowledged = None, set(), {}

    def send(self, dest, **body):
        print(json.dumps({"src": self.id, "dest": dest, "body": body}))

    def handle(self, src, body, virtual):
        kind, reply = body["type"], {}
        if kind == "init":
            self.id = body["node_id"]
            self.unacknowledged = {peer: set() for peer in body["node_ids"] if peer != self.id}
        elif kind == "broadcast":
            self.seen.add(body["message"])
            for values in self.unacknowledged.values():
                values.add(body["message"])
            print("@state " + json.dumps({"seen": len(self.seen)}), file=sys.stderr, flush=True)
        elif kind == "read":
            reply = {"messages": sorted(self.seen)}
        elif kind == "push":
            self.seen.update(body["values"])
            self.send(src, type="ack", values=body["values"])
        elif kind == "ack":
            self.unacknowledged[src].difference_update(body["values"])
        if "msg_id" in body:
            self.send(src, type=f"{kind}_ok", in_reply_to=body["msg_id"], **reply)
        if kind in ("broadcast", "timer", "ack"):
            self.push(kind != "ack", virtual)

    def push(self, resend, virtual):
        pending = {peer: sorted(values) for peer, values in self.unacknowledged.items() if values}
        for peer, values in pending.items() if resend else ():
            self.send(peer, type="push", values=values)
        if virtual and not pending:
            self.send("distviz", type="cancel_timer", timer=1)
        elif virtual and resend:
            self.send("distviz", type="set_timer", timer=1, after_ms=200)


def main():
    node = Node()
    for message in map(json.loads, sys.stdin):
        node.handle(message["src"], message["body"], "time" in message)
        if "time" in message:
            node.send("distviz", type="done")
        sys.stdout.flush()


if __name__ == "__main__":
    main()
