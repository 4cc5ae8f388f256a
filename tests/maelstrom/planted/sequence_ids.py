"""unique-ids: each ID is claimed with a compare-and-set on a sequence in the lin-kv service."""

from common import chosen_bug, kv_cas, kv_read
from distviz_node import TEMPORARILY_UNAVAILABLE, Message, Node, RpcError

BUG = chosen_bug("read-back-claims-id")
CAS_TIMEOUT_MS, ATTEMPTS = 1000, 10
node = Node()


async def _claim(number: int) -> bool:
    try:
        return await kv_cas(node, "sequence", number - 1, number, CAS_TIMEOUT_MS)
    except RpcError:
        return BUG == "read-back-claims-id" and await kv_read(node, "sequence", 0) >= number


@node.on("generate")
async def _generate(request: Message) -> None:
    for _ in range(ATTEMPTS):
        number = await kv_read(node, "sequence", 0) + 1
        if await _claim(number):
            node.reply(request, {"id": number})
            return
    raise RpcError(TEMPORARILY_UNAVAILABLE, "contention")


node.run()
