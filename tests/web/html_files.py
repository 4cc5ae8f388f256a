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


def unpacked(answer) -> str:
    """The full body of a response, including the compressed content of an HTML export."""
    text = b"".join(answer.streaming_content).decode() if answer.streaming else answer.content.decode()
    return text + json.dumps(content_of(text)["languages"], ensure_ascii=False) if BLOCK.search(text) else text
