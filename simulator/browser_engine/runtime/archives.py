"""The archive format that static/distviz/engine/worker.js reads: a line of JSON with each file's path and size, then the contents.

An archive is compressed as a whole. That is smaller than ZIP, and the browser unpacks it without Python.
"""

import io
import json
import zlib
from collections.abc import Mapping
from posixpath import splitext

_GZIP = 31
_OS_BYTE = 9


def pack(files: Mapping[str, bytes]) -> bytes:
    """An uncompressed archive. Files of one type are adjacent, which compresses better."""
    paths = sorted(files, key=lambda path: splitext(path)[::-1])
    index = json.dumps([[path, len(files[path])] for path in paths], separators=(",", ":"))
    return b"".join([index.encode(), b"\n", *(files[path] for path in paths)])


def unpack(archive: bytes) -> dict[str, bytes]:
    """The files of an uncompressed archive."""
    stream = io.BytesIO(archive)
    return {path: stream.read(size) for path, size in json.loads(stream.readline())}


def compress(content: bytes) -> bytes:
    """The content in gzip format, with neither the time nor the operating system in its header."""
    packed = zlib.compress(content, 8, _GZIP)
    return packed[:_OS_BYTE] + b"\xff" + packed[_OS_BYTE + 1 :]
