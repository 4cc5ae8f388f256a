"""Two shortcuts in Daphne's WebSocket protocol. They reduce the cost of a segment and its acknowledgement.

Everything unusual is left to Daphne. tests/web/test_daphne_protocol.py pins the internals that this relies on.
"""

import asyncio

from daphne.ws_protocol import WebSocketProtocol
from twisted.internet import tcp

FINAL_TEXT, MASKED = 0x81, 0x80
MAX_SHORT = 125
"""The longest payload whose length fits in a frame's second byte."""

HEADER = 6
"""The bytes before a short payload, of which the last four are the mask."""


def short_texts(data: bytes) -> tuple[list[bytes], bytes]:
    """The payloads of the complete, short ASCII messages with which `data` begins, and the rest of `data`."""
    texts, start = [], 0
    while (text := _read_short_text(data, start)) is not None:
        texts.append(text)
        start += HEADER + len(text)
    return texts, data[start:]


def _read_short_text(data: bytes, start: int) -> bytes | None:
    """A client's short frame has a byte of flags, a byte with the length, four bytes of mask, and the payload (RFC 6455, 5.2)."""
    if len(data) - start < HEADER or data[start] != FINAL_TEXT:
        return None
    size = data[start + 1] - MASKED
    if not 0 <= size <= MAX_SHORT:
        return None
    payload_start = start + HEADER
    masked = data[payload_start : payload_start + size]
    if len(masked) < size:
        return None
    mask = data[start + 2 : payload_start] * (size // 4 + 1)
    # One XOR of two long integers is much faster than one for each byte.
    text = (int.from_bytes(masked) ^ int.from_bytes(mask[:size])).to_bytes(size)
    return text if text.isascii() else None


class QuickProtocol(WebSocketProtocol):
    """Parses short messages itself, and writes without first asking the selector whether it can."""

    maxMessagePayloadSize: int
    _is_write_due = False

    def onOpen(self) -> None:
        """The handshake is complete."""
        super().onOpen()
        if isinstance(self.transport, tcp.Server):  # not with TLS
            vars(self.transport)["startWriting"] = self._write_soon

    def dataReceived(self, data: bytes) -> None:
        """Bytes have arrived. Autobahn must see them if it is in the middle of a message, or waits for a sign of life."""
        if self.state == self.STATE_OPEN and not (self.data or self.current_frame or self.inside_message or self.autoPingTimeoutCall):
            texts, data = short_texts(data)
            for text in texts:
                self.onMessage(text, False)
        if data:
            super().dataReceived(data)

    def serverSend(self, content: bytes | str, binary: bool = False) -> None:
        """Send a message of any size. Daphne's limit of 1 MiB protects against clients, but Autobahn applies it to segments too."""
        limit, self.maxMessagePayloadSize = self.maxMessagePayloadSize, 0
        try:
            super().serverSend(content, binary)
        finally:
            self.maxMessagePayloadSize = limit

    def _write_soon(self) -> None:
        """The frames of one turn of the event loop share a system call."""
        if not self._is_write_due:
            self._is_write_due = True
            asyncio.get_running_loop().call_soon(self._write, self.transport)

    def _write(self, transport: tcp.Server) -> None:
        self._is_write_due = False
        if not transport.disconnected:
            transport.reactor._readOrWrite(transport, False)
        if not transport.disconnected and (transport.dataBuffer or transport._tempDataLen):
            tcp.Server.startWriting(transport)
