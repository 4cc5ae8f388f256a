"""The first thing a request meets: a body that is too large is refused before it is read.

Plain ASGI, so that it guards under any server that asks the application before it reads a body (backpressure.py makes Daphne one).
"""

import asyncio
import contextlib
import json

JSON_BYTES = 4 * 1024 * 1024
"""The largest body that is not an upload."""

DRAIN_S = 10
"""How long the rest of a refused body is read."""

DIGITS = 18
"""A length with more digits is not worth reading."""

IMPORT_BYTES = 1024 * 1024 * 1024
"""The largest run as one document: a recording of 20 million rows takes up to 45 bytes a row."""

JUDGED_BYTES = 16 * 1024 * 1024
"""The largest history that is judged."""

ADMIN_BYTES = 32 * 1024 * 1024
"""The largest form of the admin: a file of scenarios has half of it."""

UPLOAD_PATH = "/api/recordings/"
IMPORT_PATH = "/api/runs/import/"
JUDGE_PATH = "/api/judge/"
SENTENCE = "The request body exceeds this endpoint's limit of {limit:,} bytes."


class BodyLimit:
    """ASGI middleware: 413 for a body larger than the address accepts, by Content-Length or as it arrives. It answers every Refused."""

    def __init__(self, application, upload_bytes: int):
        self.application = application
        self.upload_bytes = upload_bytes

    def limit(self, path: str) -> int:
        """The largest body that `path` accepts, in bytes."""
        if path.startswith(UPLOAD_PATH):
            return self.upload_bytes
        if path.startswith("/admin/"):
            return ADMIN_BYTES
        return {IMPORT_PATH: IMPORT_BYTES, JUDGE_PATH: JUDGED_BYTES}.get(path, JSON_BYTES)

    async def __call__(self, scope, receive, send):
        if scope["type"] != "http":
            return await self.application(scope, receive, send)
        limit = self.limit(scope["path"])
        seen, more_body, started = 0, True, False

        async def counting():
            nonlocal seen, more_body
            message = await receive()
            seen += len(message.get("body", b""))
            more_body = message.get("more_body", False)
            check_size(seen, limit)
            return message

        async def watching(message):
            nonlocal started
            started = True
            await send(message)

        try:
            check_size(declared(scope["headers"]), limit)
            await self.application(scope, counting, watching)
        except Refused as refusal:
            if started:
                raise  # too late for an answer: the server closes the connection
            await refuse(receive, send, refusal, more_body)


class Refused(Exception):
    """Ends a request below BodyLimit with `error` as JSON, although its body may not have been read."""

    def __init__(self, error: dict, status: int):
        super().__init__(error, status)
        self.error, self.status = error, status


def declared(headers) -> int:
    """The Content-Length among ASGI `headers`; 0 where there is none, or none that is a number."""
    for name, value in headers:
        if name.lower() == b"content-length" and value.strip().isdigit():
            return int(value) if len(value) < DIGITS else 10**DIGITS
    return 0


def check_size(size: int, limit: int) -> None:
    """Refuse a body of more than `limit` bytes."""
    if size > limit:
        raise Refused({"error": SENTENCE.format(limit=limit), "field": ""}, 413)


async def refuse(receive, send, refusal: Refused, more_body: bool) -> None:
    """Answer and close; what still comes of the body is thrown away, so that its sender gets to read the answer."""
    body = json.dumps(refusal.error).encode()
    headers = [(b"content-type", b"application/json"), (b"content-length", str(len(body)).encode()),
               (b"connection", b"close")]
    await send({"type": "http.response.start", "status": refusal.status, "headers": headers})
    await send({"type": "http.response.body", "body": body, "more_body": True})
    with contextlib.suppress(TimeoutError):
        async with asyncio.timeout(DRAIN_S):
            while more_body:
                more_body = (await receive()).get("more_body", False)
    await send({"type": "http.response.body"})
