"""g-counter: each node buffers additions and flushes them to its own key of the lin-kv service."""

from types import SimpleNamespace

from common import NO_TIMEOUT_MS, chosen_bug, kv_read, kv_read_all
from distviz_node import Message, Node

BUG = chosen_bug("overlapping-flushes")
FLUSH_MS = 500
node = Node()
state = SimpleNamespace(buffered=0, is_flushing=False)


async def _flush() -> None:
    if not state.buffered or (state.is_flushing and BUG != "overlapping-flushes"):
        return
    amount, state.buffered, state.is_flushing = state.buffered, 0, True
    stored = await kv_read(node, node.id, 0)
    await node.rpc("lin-kv", {"type": "write", "key": node.id, "value": stored + amount}, NO_TIMEOUT_MS)
    state.is_flushing = False


@node.on("add")
def _add(request: Message) -> None:
    state.buffered += request.body.delta
    node.reply(request)


@node.on("read")
async def _read(request: Message) -> None:
    node.reply(request, {"value": sum(value or 0 for value in await kv_read_all(node, node.node_ids))})


node.every(FLUSH_MS, _flush)
node.run()
