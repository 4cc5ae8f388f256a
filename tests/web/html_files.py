"""Reads an exported HTML file."""

import json
import re
import zlib
from base64 import b64decode

import msgpack

BLOCK = re.compile(r'<script type="application/octet-stream">([^<]*)</script>')


def content_of(page: str) -> dict:
    """The content that the file's first script decompresses."""
    return json.loads(zlib.decompress(b64decode(BLOCK.findall(page)[0])))


def segments_of(page: str, lane: int = 0) -> list[dict]:
    """The Segments in a lane's block."""
    block, found = zlib.decompress(b64decode(BLOCK.findall(page)[1 + lane])), []
    while block:
        length = int.from_bytes(block[:4], "little")
        found.append(msgpack.unpackb(block[4 : 4 + length]))
        block = block[4 + length :]
    return found
