"""kafka: a send allocates an offset in the lin-kv service, and then writes its record there."""

from common import NO_TIMEOUT_MS, chosen_bug, kv_cas, kv_read, kv_read_all
from distviz_node import Message, Node

BUG = chosen_bug("poll-skips-unwritten-offset")
node = Node()


@node.on("send")
async def _send(request: Message) -> None:
    key = request.body.key
    while True:
        offset = await kv_read(node, f"next/{key}", 0)
        if await kv_cas(node, f"next/{key}", offset, offset + 1):
            break
    await node.rpc("lin-kv", {"type": "write", "key": f"record/{key}/{offset}", "value": request.body.msg}, NO_TIMEOUT_MS)
    node.reply(request, {"offset": offset})


@node.on("poll")
async def _poll(request: Message) -> None:
    starts = request.body.offsets
    ends = await kv_read_all(node, [f"next/{key}" for key in starts])
    slots = [(key, offset) for key, end in zip(starts, ends, strict=True) for offset in range(starts[key], end or 0)]
    records = await kv_read_all(node, [f"record/{key}/{offset}" for key, offset in slots])
    found = {key: [] for key in starts}
    for (key, offset), record in zip(slots, records, strict=True):
        if record is not None and (offset == starts[key] + len(found[key]) or BUG == "poll-skips-unwritten-offset"):
            found[key].append([offset, record])
    node.reply(request, {"msgs": found})


@node.on("commit_offsets")
async def _commit(request: Message) -> None:
    while True:
        old = await kv_read(node, "committed", {})
        new = old | {key: max(offset, old.get(key, 0)) for key, offset in request.body.offsets.items()}
        if new == old or await kv_cas(node, "committed", old, new):
            break
    node.reply(request)


@node.on("list_committed_offsets")
async def _list(request: Message) -> None:
    committed = await kv_read(node, "committed", {})
    node.reply(request, {"offsets": {key: committed[key] for key in request.body.keys if key in committed}})


node.run()
