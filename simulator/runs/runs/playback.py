"""Runs as one file that a browser plays without a server (static/distviz/player): zlib around msgpack.

{"format", "engine_version", "scenario": key, "until_ns",
 "lanes": [{"title": {"en", "zh-hans"}, "system", "duration_ns", "window_ns", "sample_ns", "summary", "segments": [payload, ...]}]}
A payload is a Segment as codec.py packs it; those from the first on are there, up to `until_ns`.
"""

import zlib
from typing import Any

import msgpack

FORMAT = "distviz-playback/1"


def pack(playback: dict[str, Any]) -> bytes:
    """The file of a playback, as small as zlib makes it."""
    return zlib.compress(msgpack.packb({"format": FORMAT, **playback}), 9)


def unpack(content: bytes) -> dict[str, Any]:
    """What `pack` was given, with its format."""
    return msgpack.unpackb(zlib.decompress(content))
