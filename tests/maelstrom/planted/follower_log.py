"""kafka: the first node leads every log. Followers fetch from it, and serve polls from their replicas."""

from collections import defaultdict

from common import chosen_bug, forward
from distviz_node import Message, Node

BUG = chosen_bug("fetch-appended-twice")
FETCH_MS = 500
node = Node()
logs, committed = defaultdict(list), {}


def _records(starts: dict[str, int]) -> dict[str, list[tuple[int, int]]]:
    return {key: list(enumerate(logs[key][start:], start)) for key, start in starts.items() if start < len(logs[key])}


async def _follow() -> None:
    if node.id == node.node_ids[0]:
        return
    reply = await node.rpc(node.node_ids[0], {"type": "fetch", "offsets": {key: len(log) for key, log in logs.items()}})
    for key, records in reply.msgs.items():
        for offset, record in records:
            if offset == len(logs[key]) or BUG == "fetch-appended-twice":
                logs[key].append(record)


async def _on_leader(request: Message) -> None:
    body = request.body
    if node.id != node.node_ids[0]:
        await forward(node, request, node.node_ids[0])
    elif body.type == "send":
        logs[body.key].append(body.msg)
        node.reply(request, {"offset": len(logs[body.key]) - 1})
    elif body.type == "commit_offsets":
        committed.update({key: max(offset, committed.get(key, 0)) for key, offset in body.offsets.items()})
        node.reply(request)
    else:
        node.reply(request, {"offsets": {key: committed[key] for key in body.keys if key in committed}})


for kind in ("send", "commit_offsets", "list_committed_offsets"):
    node.on(kind)(_on_leader)
node.on("fetch")(lambda request: node.reply(request, {"msgs": _records(dict.fromkeys(logs, 0) | request.body.offsets)}))
node.on("poll")(lambda request: node.reply(request, {"msgs": _records(request.body.offsets)}))
node.every(FETCH_MS, _follow)
node.run()
