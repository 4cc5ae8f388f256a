#!/usr/bin/env python3
"""Strictly serializable transactions on lin-kv, with optimistic concurrency control.

Every version of a list is immutable and stored under an address of its own. The key "root" maps each list to its current address.
A transaction runs on the last root that the node saw, and commits with a compare-and-set of the root.
"""

from distviz_node import PRECONDITION_FAILED, TXN_CONFLICT, Message, Node, RpcError

STORE = "lin-kv"
MAX_ATTEMPTS = 10

node = Node()
last_root: dict[str, str] = {}
versions: dict[str, list[int]] = {}


@node.on("txn")
async def txn(request: Message) -> None:
    """Run the transaction again after each conflict."""
    for attempt in range(1, MAX_ATTEMPTS + 1):
        root = dict(last_root)
        results, written = await execute(request, root)
        if await commit(root, written):
            node.state(lists=len(last_root), attempts=attempt)
            node.reply(request, {"txn": results})
            return
        last_root.update((await node.rpc(STORE, {"type": "read", "key": "root"})).value)
    raise RpcError(TXN_CONFLICT, f"gave up after {MAX_ATTEMPTS} conflicts")


async def execute(request: Message, root: dict[str, str]) -> tuple[list[object], dict[str, list[int]]]:
    """The completed micro-operations and the changed lists, on the snapshot that `root` describes."""
    results: list[object] = []
    written: dict[str, list[int]] = {}
    for function, key, value in request.body.txn:
        name = str(key)  # the keys of a JSON object are strings
        current = written.get(name) or (await load(root[name]) if name in root else None)
        if function == "append":
            written[name] = [*(current or []), value]
        results.append([function, key, current if function == "r" else value])
    return results, written


async def commit(root: dict[str, str], written: dict[str, list[int]]) -> bool:
    """Store the changed lists and publish them. Returns False if the root has changed since the snapshot."""
    new_root = dict(root)
    for name, items in written.items():
        address = new_root[name] = f"{node.random.getrandbits(64):x}"
        versions[address] = items
        await node.rpc(STORE, {"type": "write", "key": address, "value": items})
    try:
        await node.rpc(STORE, {"type": "cas", "key": "root", "from": root, "to": new_root, "create_if_not_exists": True})
    except RpcError as error:
        if error.code != PRECONDITION_FAILED:
            raise
        return False
    last_root.update(new_root)
    return True


async def load(address: str) -> list[int]:
    """A version of a list. It never changes, so it can be cached for ever."""
    if address not in versions:
        versions[address] = (await node.rpc(STORE, {"type": "read", "key": address})).value
    return versions[address]


node.run()
