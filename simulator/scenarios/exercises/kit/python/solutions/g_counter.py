#!/usr/bin/env python3
"""A grow-only counter in one key of the sequentially consistent store seq-kv. The nodes keep no state."""

from distviz_node import KEY_DOES_NOT_EXIST, PRECONDITION_FAILED, Message, Node, RpcError

STORE = "seq-kv"

node = Node()


@node.on("add")
async def add(request: Message) -> None:
    """Compare-and-set until no other addition has come in between."""
    while True:
        old = await load()
        new = old + request.body.delta
        try:
            await node.rpc(STORE, {"type": "cas", "key": "counter", "from": old, "to": new, "create_if_not_exists": True})
            break
        except RpcError as error:
            if error.code != PRECONDITION_FAILED:
                raise  # after a timeout the addition may have happened, so a retry could count it twice
    node.state(value=new)
    node.reply(request)


@node.on("read")
async def read(request: Message) -> None:
    """Return the current value."""
    # seq-kv may serve any state since this node's last operation. Writing a new value moves it to the newest state.
    await node.rpc(STORE, {"type": "write", "key": f"barrier-{node.id}", "value": node.random.getrandbits(48)})
    value = await load()
    node.state(value=value)
    node.reply(request, {"value": value})


async def load() -> int:
    """The counter as the store shows it to this node."""
    try:
        return (await node.rpc(STORE, {"type": "read", "key": "counter"})).value
    except RpcError as error:
        if error.code != KEY_DOES_NOT_EXIST:
            raise
        return 0


node.run()
