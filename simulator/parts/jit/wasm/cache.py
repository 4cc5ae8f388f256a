"""Compiled modules in the user's cache folder. It only saves time, so a folder that cannot be used is not an error."""

import os
import secrets
from contextlib import suppress
from hashlib import sha256
from pathlib import Path

from platformdirs import user_cache_path

MAX_BYTES = 500_000_000
CHECKSUM_BYTES = sha256().digest_size


def folder() -> Path:
    """It may not exist yet."""
    return user_cache_path("distviz", appauthor=False) / "modules"


def has(key: str) -> bool:
    """Whether something is stored under `key`. It may still turn out to be unusable."""
    return os.path.exists(folder() / key)


def read(key: str) -> bytes | None:
    """What was stored under `key`. It is native code, so a damaged file, or another user's, counts as missing."""
    path = folder() / key
    with suppress(OSError), path.open("rb") as file:
        checksum, content = file.read(CHECKSUM_BYTES), file.read()
        if os.fstat(file.fileno()).st_uid == os.geteuid() and sha256(content).digest() == checksum:
            with suppress(OSError):
                os.utime(path)
            return content
    return None


def write(key: str, content: bytes) -> None:
    """Store `content` atomically, and remove the least recently used files beyond MAX_BYTES."""
    temporary = folder() / f"{key}.{secrets.token_hex(8)}"
    with suppress(OSError):
        folder().mkdir(mode=0o700, parents=True, exist_ok=True)
        try:
            temporary.write_bytes(sha256(content).digest() + content)
            temporary.replace(folder() / key)
        finally:
            temporary.unlink(missing_ok=True)
        _evict()


def _evict() -> None:
    files, total = [], 0
    for path in folder().iterdir():
        with suppress(FileNotFoundError):  # another command removed it
            status = path.stat()
            files.append((status.st_mtime_ns, status.st_size, path))
    for _used_ns, size, path in sorted(files, reverse=True):
        total += size
        if total > MAX_BYTES:
            path.unlink(missing_ok=True)
