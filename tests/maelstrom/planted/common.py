"""Helpers that the programs share."""

import sys

from distviz_node import KEY_DOES_NOT_EXIST, PRECONDITION_FAILED, TEMPORARILY_UNAVAILABLE, Body, Message, Node, RpcError

Fields = dict[str, object]
NO_TIMEOUT_MS = 3_600_000
"""For calls to services, which always reply."""


def chosen_bug(*names: str) -> str | None:
    """The planted bug that the first argument names, or None for the correct version."""
    if len(sys.argv) == 1:
        return None
    if sys.argv[1] not in names:
        sys.exit(f"Unknown bug {sys.argv[1]}. Choose from: {', '.join(names)}.")
    return sys.argv[1]


def execute(value: int | None, operation: Fields) -> tuple[int | None, Fields]:
    """A register's value after a lin-kv operation, and the reply."""
    if operation["type"] == "write":
        return operation["value"], {}
    if value is None:
        return None, {"type": "error", "code": KEY_DOES_NOT_EXIST}
    if operation["type"] == "read":
        return value, {"value": value}
    if value != operation["from"]:
        return value, {"type": "error", "code": PRECONDITION_FAILED}
    return operation["to"], {}


async def forward(node: Node, request: Message, leader: str | None) -> None:
    """Relay a client's request and its reply, without a retry. A timeout is an indefinite error."""
    if leader in (None, node.id) or request.src in node.node_ids:
        raise RpcError(TEMPORARILY_UNAVAILABLE, "no leader")
    node.reply(request, vars(await node.rpc(leader, vars(request.body))))


async def deliver(node: Node, dest: str, body: Fields) -> Body:
    """Repeat a request every second until it is acknowledged."""
    while True:
        try:
            return await node.rpc(dest, body)
        except RpcError as error:
            node.log("retrying after", error)


async def kv_read(node: Node, key: str, default: object) -> object:
    """A value from the lin-kv service."""
    return (await kv_read_all(node, [key], default))[0]


async def kv_read_all(node: Node, keys: list[str], default: object = None) -> list[object]:
    """Values from the lin-kv service, read in parallel."""
    values = []
    for call in [node.rpc("lin-kv", {"type": "read", "key": key}, NO_TIMEOUT_MS) for key in keys]:
        try:
            values.append((await call).value)
        except RpcError as error:
            if error.code != KEY_DOES_NOT_EXIST:
                raise
            values.append(default)
    return values


async def kv_cas(node: Node, key: str, old: object, new: object, timeout_ms: float = NO_TIMEOUT_MS) -> bool:
    """Whether the lin-kv service replaced the value or created the key."""
    try:
        await node.rpc("lin-kv", {"type": "cas", "key": key, "from": old, "to": new, "create_if_not_exists": True}, timeout_ms)
    except RpcError as error:
        if error.code != PRECONDITION_FAILED:
            raise
        return False
    return True
