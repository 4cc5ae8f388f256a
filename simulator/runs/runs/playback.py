"""A file format for playback without a server (static/distviz/player): zlib-compressed msgpack."""

import zlib
from typing import NotRequired, TypedDict

import msgpack

FORMAT = "distviz-playback/1"


class PlaybackLane(TypedDict):
    """One run. `title` has a text for each language, and each segment is a payload in the format of codec.py."""

    title: dict[str, str]
    system: str
    duration_ns: int
    window_ns: int
    sample_ns: int
    summary: dict[str, object]
    segments: list[bytes]


class Playback(TypedDict):
    """The content of a file. `scenario` is a key. The lanes hold all segments up to `until_ns`."""

    format: NotRequired[str]
    engine_version: str
    scenario: str
    until_ns: int
    lanes: list[PlaybackLane]


def pack(playback: Playback) -> bytes:
    """Serialise a playback at maximum compression."""
    return zlib.compress(msgpack.packb({"format": FORMAT, **playback}), 9)


def unpack(content: bytes) -> Playback:
    """The inverse of `pack`. The result includes "format"."""
    return msgpack.unpackb(zlib.decompress(content))
