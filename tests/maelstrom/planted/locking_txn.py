"""txn-list-append: two-phase locking. The first node has the data, and grants expiring locks with fencing tokens."""

from itertools import count

from common import Fields, chosen_bug
from distviz_node import ABORT, TIMEOUT, TXN_CONFLICT, Body, Message, Node, RpcError

BUG = chosen_bug("commit-without-fencing", "commit-timeout-as-abort")
LOCK_MS = 2000
node = Node()
data, holders, expiries_ms, tokens = {}, {}, {}, count(1)


def _lock(body: Body) -> Fields:
    if any(expiries_ms.get(key, 0) > node.now_ms for key in body.keys):
        raise RpcError(TXN_CONFLICT, "locked")
    token = next(tokens)
    for key in body.keys:
        holders[key], expiries_ms[key] = token, node.now_ms + LOCK_MS
    return {"token": token, "values": {key: data.get(key) for key in body.keys}}


def _commit(body: Body) -> Fields:
    held = [key for key in body.keys if holders[key] == body.token]
    expiries_ms.update(dict.fromkeys(held, 0))
    if held != body.keys and BUG != "commit-without-fencing":
        raise RpcError(TXN_CONFLICT, "lock lost")
    data.update(body.writes)
    return {}


def _serve(body: Body) -> Fields:
    return _lock(body) if body.type == "lock" else _commit(body)


async def _call(body: Fields, timeout_code: int) -> Body:
    if node.id == node.node_ids[0]:
        return Body(**_serve(Body(**body)))
    try:
        return await node.rpc(node.node_ids[0], body)
    except RpcError as error:
        raise RpcError(timeout_code if error.code == TIMEOUT else error.code, error.text) from error


@node.on("txn")
async def _txn(request: Message) -> None:
    keys = sorted({str(key) for _, key, _ in request.body.txn})
    grant = await _call({"type": "lock", "keys": keys}, ABORT)
    writes, results = {}, []
    for function, key, value in request.body.txn:
        current = writes.get(str(key), grant.values[str(key)])
        if function == "append":
            writes[str(key)] = [*(current or []), value]
        results.append([function, key, current if function == "r" else value])
    commit = {"type": "commit", "keys": keys, "token": grant.token, "writes": writes}
    await _call(commit, ABORT if BUG == "commit-timeout-as-abort" else TIMEOUT)
    node.reply(request, {"txn": results})


for kind in ("lock", "commit"):
    node.on(kind)(lambda request: node.reply(request, _serve(request.body)))
node.run()
