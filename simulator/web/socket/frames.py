"""Binary frames, and the cache of the segments that they carry."""

import asyncio
from collections import OrderedDict
from collections.abc import Awaitable, Callable, Mapping
from typing import NamedTuple
from uuid import UUID

VERSION = 1
BYTES_AT_MOST = 64 * 1024 * 1024

HEAD = 21
"""Bytes before the payload."""


def frame(run: UUID, number: int, payload: bytes) -> bytes:
    """Version (1 byte), the Run's uuid (16), the Segment's number (uint32 little endian), the payload."""
    return bytes([VERSION]) + run.bytes + number.to_bytes(4, "little") + payload


class Source(NamedTuple):
    """The run that stores a segment, for itself, its branches and identical runs. Another engine replaces an unfinished run's segments."""

    holder: UUID
    engine_version: str


class Payloads:
    """A cache of segments, least recently used out first, bounded in bytes. Concurrent requests for a segment share one read.

    `read` returns the payloads by number: the requested one if it is stored, and any others that it has read ahead.
    """

    def __init__(self, read: Callable[[Source, int], Awaitable[Mapping[int, bytes]]], bytes_at_most: int = BYTES_AT_MOST) -> None:
        self._read = read
        self._bytes_at_most = bytes_at_most
        self.bytes = 0
        self._kept: OrderedDict[tuple[Source, int], bytes] = OrderedDict()
        self._coming: dict[tuple[Source, int], asyncio.Future[bytes | None]] = {}

    async def get(self, source: Source, number: int) -> bytes | None:
        """The payload of a segment; None where it is not stored."""
        key = (source, number)
        if key in self._kept:
            self._kept.move_to_end(key)
            return self._kept[key]
        if key not in self._coming:
            self._coming[key] = asyncio.ensure_future(self._fetch(source, number))
        # Shielded: one socket that goes away must not take the read from the others.
        return await asyncio.shield(self._coming[key])

    async def _fetch(self, source: Source, wanted: int) -> bytes | None:
        try:
            payloads = await self._read(source, wanted)
            for number, payload in payloads.items():
                self._keep((source, number), payload)
            return payloads.get(wanted)
        finally:
            del self._coming[source, wanted]

    def _keep(self, key: tuple[Source, int], payload: bytes) -> None:
        if len(payload) > self._bytes_at_most or key in self._kept:
            return
        self._kept[key] = payload
        self.bytes += len(payload)
        while self.bytes > self._bytes_at_most:
            _, oldest = self._kept.popitem(last=False)
            self.bytes -= len(oldest)
