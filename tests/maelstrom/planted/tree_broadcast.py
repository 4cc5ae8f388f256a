"""broadcast: numbered, acknowledged batches along a binary tree."""

from common import chosen_bug
from distviz_node import Message, Node, RpcError

BUG = chosen_bug("retry-grows-batch", "retries-run-out")
BATCH_MS, ATTEMPTS = 200, 10
node = Node()
seen, outboxes, last_batch = set(), {}, {}


@node.on("init")
def _init(_request: Message) -> None:
    own = node.node_ids.index(node.id)
    for index, name in enumerate(node.node_ids):
        if index in ((own - 1) // 2, 2 * own + 1, 2 * own + 2):
            outboxes[name] = []
            node.spawn(_drain(name))


async def _drain(peer: str) -> None:
    outbox, number, size, failures = outboxes[peer], 1, 0, 0
    while True:
        await node.sleep(BATCH_MS)
        if not outbox:
            continue
        if not failures or BUG == "retry-grows-batch":
            size = len(outbox)
        try:
            await node.rpc(peer, {"type": "batch", "number": number, "messages": outbox[:size]})
        except RpcError:
            failures += 1
            if BUG != "retries-run-out" or failures < ATTEMPTS:
                continue
        number, failures = number + 1, 0
        del outbox[:size]


@node.on("batch")
def _batch(request: Message) -> None:
    if request.body.number <= last_batch.get(request.src, 0):
        node.reply(request)
        return
    last_batch[request.src] = request.body.number
    _learn(request, request.body.messages)


def _learn(request: Message, messages: list[int]) -> None:
    seen.update(messages)
    for peer, outbox in outboxes.items():
        if peer != request.src:
            outbox.extend(messages)
    node.reply(request)


node.on("topology")(node.reply)
node.on("broadcast")(lambda request: _learn(request, [request.body.message]))
node.on("read")(lambda request: node.reply(request, {"messages": sorted(seen)}))
node.run()
