"""An application for testing web servers: each path exercises one case that a server must handle."""

import asyncio
import sys

from simulator.web.bodies import BodyLimit

if "daphne.cli" in sys.modules:  # as in distviz/asgi.py
    from simulator.web import backpressure

    backpressure.install()

PIECE, PIECES = 64 * 1024, 1600
LIMIT = 1_000_000

sent = [0]


async def answer(send, body: bytes = b"", status: int = 200) -> None:
    await send({"type": "http.response.start", "status": status, "headers": [(b"content-length", str(len(body)).encode())]})
    await send({"type": "http.response.body", "body": body})


async def count(receive, send) -> None:
    """Respond with the size of the request body in bytes."""
    size, more = 0, True
    while more:
        message = await receive()
        size, more = size + len(message.get("body", b"")), message.get("more_body", False)
    await answer(send, str(size).encode())


async def first(receive, send) -> None:
    """Echo the first chunk of the body without waiting for the rest."""
    await answer(send, (await receive())["body"])


async def fail(receive, send) -> None:
    raise ValueError("before the answer")


async def fail_half_way(receive, send) -> None:
    await send({"type": "http.response.start", "status": 200, "headers": []})
    await send({"type": "http.response.body", "body": b"half", "more_body": True})
    raise ValueError("within the answer")


async def flood(receive, send) -> None:
    """Send 100 MB as fast as the server accepts it."""
    sent[0] = 0
    await send({"type": "http.response.start", "status": 200, "headers": []})
    for _ in range(PIECES):
        await send({"type": "http.response.body", "body": bytes(PIECE), "more_body": True})
        sent[0] += 1
        await asyncio.sleep(0)
    await send({"type": "http.response.body", "body": b""})


async def large(receive, send) -> None:
    """Send a response in one message that overfills the write buffer, and count it once `send` has returned."""
    sent[0] = 0
    await answer(send, bytes(4 * PIECE))
    sent[0] = 4


async def sent_so_far(receive, send) -> None:
    await answer(send, str(sent[0]).encode())


ADDRESSES = {
    "/api/recordings/": count,
    "/first": first,
    "/fail": fail,
    "/half": fail_half_way,
    "/flood": flood,
    "/large": large,
    "/sent": sent_so_far,
}


async def whole(scope, receive, send) -> None:
    if scope["type"] == "http":
        await ADDRESSES[scope["path"]](receive, send)


application = BodyLimit(whole, LIMIT)
