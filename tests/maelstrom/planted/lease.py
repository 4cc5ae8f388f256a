"""lin-kv: a leaseholder reads from its cache. Lease and data share one record of the lin-kv service, so writes are fenced."""

from types import SimpleNamespace

from common import chosen_bug, execute, forward, kv_cas, kv_read
from distviz_node import TEMPORARILY_UNAVAILABLE, Message, Node

BUG = chosen_bug("lease-counted-from-reply")
LEASE_MS, RENEW_MS = 2000, 500
node = Node()
state = SimpleNamespace(record={"holder": None, "version": 0, "data": {}}, takeover_ms=0, expiry_ms=0, is_busy=False, writes=[])


async def _request(request: Message) -> None:
    if node.now_ms >= state.expiry_ms:
        await forward(node, request, state.record["holder"])
    elif request.body.type == "read":
        node.reply(request, execute(state.record["data"].get(str(request.body.key)), vars(request.body))[1])
    else:
        state.writes.append(request)
        await _synchronize()


async def _synchronize() -> None:
    if state.is_busy:
        return
    state.is_busy = True
    if state.record["holder"] == node.id or node.now_ms >= state.takeover_ms:
        await _renew()
    else:
        await _watch()
    while state.writes:
        await _renew()
    state.is_busy = False


async def _watch() -> None:
    record = await kv_read(node, "lease", state.record)
    if record != state.record:
        state.record, state.takeover_ms = record, node.now_ms + LEASE_MS


async def _renew() -> None:
    data, replies, sent_ms = dict(state.record["data"]), [], node.now_ms
    for request in state.writes:
        key = str(request.body.key)
        data[key], reply = execute(data.get(key), vars(request.body))
        replies.append(reply)
    record = {"holder": node.id, "version": state.record["version"] + 1, "data": data}
    if await kv_cas(node, "lease", state.record, record):
        state.record = record
        state.expiry_ms = (node.now_ms if BUG == "lease-counted-from-reply" else sent_ms) + LEASE_MS
        for reply in replies:
            node.reply(state.writes.pop(0), reply)
        return
    for request in state.writes:
        node.fail(request, TEMPORARILY_UNAVAILABLE, "lease lost")
    state.expiry_ms, state.writes = 0, []
    await _watch()


for kind in ("read", "write", "cas"):
    node.on(kind)(_request)
node.every(RENEW_MS, _synchronize)
node.run()
