"""The little of HTTP/1.1 that the client and the mock servers share."""

import socket

from tests.validation.rig.loop import header

WEBSOCKET_KEY = "Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ=="
WEBSOCKET_ACCEPT = b"Sec-WebSocket-Accept: s3pPLMBiTxaQ9kYGzzhZRbK+xOo="
END_OF_STREAM = b"data: end\n\n"


def receive(sock: socket.socket) -> bytes:
    """Empty if the connection has ended."""
    try:
        return sock.recv(65536)
    except OSError:
        return b""


def split_message(data: bytes) -> tuple[bytes, bool]:
    """The head, and whether the whole body has arrived. The head is empty until it is complete."""
    head, separator, body = data.partition(b"\r\n\r\n")
    if not separator:
        return b"", False
    if header(head, b"transfer-encoding") == b"chunked":
        return head, body.endswith(b"0\r\n\r\n")
    return head, len(body) >= int(header(head, b"content-length") or 0)
