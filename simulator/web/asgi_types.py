"""Types of the ASGI interface, with the fields that this package's middleware reads."""

import builtins
from collections.abc import Awaitable, Callable, Sequence
from typing import TypedDict


class Scope(TypedDict):
    """A connection scope. Only HTTP scopes have `method`."""

    type: str
    method: str
    path: str
    query_string: bytes
    headers: Sequence[tuple[bytes, bytes]]
    client: tuple[str, int] | None


class Message(TypedDict, total=False):
    """An HTTP or websocket event."""

    type: str
    status: int
    headers: Sequence[tuple[builtins.bytes, builtins.bytes]]
    body: builtins.bytes
    more_body: bool
    bytes: builtins.bytes | None
    text: str | None


Receive = Callable[[], Awaitable[Message]]
Send = Callable[[Message], Awaitable[None]]
Application = Callable[[Scope, Receive, Send], Awaitable[None]]
