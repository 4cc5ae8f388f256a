"""A file format for playback without a server (static/distviz/player): zlib-compressed msgpack.

    {"format", "engine_version", "scenario": key, "until_ns",
     "lanes": [{"title": {"en", "zh-hans"}, "system", "duration_ns", "window_ns", "sample_ns", "summary", "segments": [payload, ...]}]}

A payload is a segment in the format of codec.py. The file holds all segments up to `until_ns`.
"""

import zlib
from typing import Any

import msgpack

FORMAT = "distviz-playback/1"


def pack(playback: dict[str, Any]) -> bytes:
    """Serialise a playback at maximum compression."""
    return zlib.compress(msgpack.packb({"format": FORMAT, **playback}), 9)


def unpack(content: bytes) -> dict[str, Any]:
    """The inverse of `pack`. The result includes "format"."""
    return msgpack.unpackb(zlib.decompress(content))
