#!/usr/bin/env python3
"""Kafka-style logs in the linearizable store lin-kv: each log is a list in one key, and a message's offset is its index."""

from collections.abc import Callable
from functools import partial
from typing import TypeVar

from distviz_node import KEY_DOES_NOT_EXIST, PRECONDITION_FAILED, Message, Node, RpcError

STORE = "lin-kv"
MAX_POLL = 32
Value = TypeVar("Value")

node = Node()
EMPTY_LOG: list[object] = []


@node.on("send")
async def send(request: Message) -> None:
    """Append a message, and return its offset."""
    key = f"log-{request.body.key}"
    log = await update(key, EMPTY_LOG, lambda old: [*old, request.body.msg])
    node.state(last_key=request.body.key, last_offset=len(log) - 1)
    node.reply(request, {"offset": len(log) - 1})


@node.on("poll")
async def poll(request: Message) -> None:
    """Return each log's messages from the requested offset on."""
    msgs = {}
    for key, offset in request.body.offsets.items():
        log = await load(f"log-{key}", EMPTY_LOG)
        msgs[key] = list(enumerate(log))[offset : offset + MAX_POLL]
    node.reply(request, {"msgs": msgs})


@node.on("commit_offsets")
async def commit_offsets(request: Message) -> None:
    """A committed offset never moves backwards."""
    for key, offset in request.body.offsets.items():
        await update(f"committed-{key}", -1, partial(max, offset))
    node.reply(request)


@node.on("list_committed_offsets")
async def list_committed_offsets(request: Message) -> None:
    """Keys without a commit are left out."""
    offsets = {key: await load(f"committed-{key}", -1) for key in request.body.keys}
    node.reply(request, {"offsets": {key: offset for key, offset in offsets.items() if offset >= 0}})


async def load(key: str, default: Value) -> Value:
    """A key's value, or the default if it has none."""
    try:
        return (await node.rpc(STORE, {"type": "read", "key": key})).value
    except RpcError as error:
        if error.code != KEY_DOES_NOT_EXIST:
            raise
        return default


async def update(key: str, default: Value, change: Callable[[Value], Value]) -> Value:
    """Change a key atomically, and return its new value."""
    while True:
        old = await load(key, default)
        new = change(old)
        try:
            await node.rpc(STORE, {"type": "cas", "key": key, "from": old, "to": new, "create_if_not_exists": True})
            return new
        except RpcError as error:
            if error.code != PRECONDITION_FAILED:
                raise


node.run()
