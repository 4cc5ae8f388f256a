"""unique-ids: the first node allocates blocks of IDs. A node requests its next block before the current one runs out."""

from itertools import count
from types import SimpleNamespace

from common import chosen_bug, deliver
from distviz_node import TEMPORARILY_UNAVAILABLE, Message, Node, RpcError

BUG = chosen_bug("block-overrun")
BLOCK, LOW_WATERMARK = 20, 5
node = Node()
starts = count(0, BLOCK)
state = SimpleNamespace(next=0, end=0, is_fetching=False)


async def _refill() -> None:
    if state.is_fetching or state.end - state.next > LOW_WATERMARK:
        return
    state.is_fetching, allocator = True, node.node_ids[0]
    start = next(starts) if node.id == allocator else (await deliver(node, allocator, {"type": "allocate"})).start
    state.next, state.end, state.is_fetching = start, start + BLOCK, False


@node.on("generate")
def _generate(request: Message) -> None:
    has_id = state.end > 0 if BUG == "block-overrun" else state.next < state.end
    if not has_id:
        raise RpcError(TEMPORARILY_UNAVAILABLE, "no block")
    node.reply(request, {"id": state.next})
    state.next += 1
    node.spawn(_refill())


node.on("init")(lambda _: node.spawn(_refill()))
node.on("allocate")(lambda request: node.reply(request, {"start": next(starts)}))
node.run()
