"""The folder that keeps the downloaded packages and what was built from them. Any number of processes may share it."""

import os
import time
from collections.abc import Callable
from contextlib import suppress
from hashlib import sha256
from pathlib import Path
from uuid import uuid4

from platformdirs import user_cache_path

VARIABLE = "DISTVIZ_BROWSER_RUNTIME"
UNUSED_S = 30 * 86_400
_CHECKSUM_BYTES = 32


def folder() -> Path:
    """The folder that `VARIABLE` names, or else one in the user's cache."""
    named = os.environ.get(VARIABLE)
    return Path(named).expanduser().absolute() if named else user_cache_path("distviz", appauthor=False) / "browser-runtime"


def key_of(*inputs: str | bytes) -> str:
    """The key of a result that depends only on `inputs`."""
    return sha256(b"".join(sha256(part.encode() if isinstance(part, str) else part).digest() for part in inputs)).hexdigest()


def cached(key: str, build: Callable[[], bytes]) -> bytes:
    """The stored result, or else that of `build`, which is then stored."""
    content = load(key)
    if content is None:
        content = build()
        store(key, content)
    return content


def load(key: str) -> bytes | None:
    """A stored result; None if it is absent or damaged."""
    path = folder() / "built" / key
    try:
        stored = path.read_bytes()
    except OSError:
        return None
    with suppress(OSError):
        os.utime(path)
    checksum, content = stored[:_CHECKSUM_BYTES], stored[_CHECKSUM_BYTES:]
    return content if sha256(content).digest() == checksum else None


def store(key: str, content: bytes) -> None:
    """Keep a result if the folder is writable."""
    with suppress(OSError):
        write_atomically(folder() / "built" / key, sha256(content).digest() + content)


def remove_unused() -> None:
    """Delete the results that no build has read for `UNUSED_S`. The downloads stay."""
    oldest = time.time() - UNUSED_S
    for path in (folder() / "built").glob("[0-9a-f]" * 64):
        with suppress(OSError):
            if path.stat().st_mtime < oldest:
                path.unlink()


def write_atomically(path: Path, content: bytes) -> None:
    """Other processes see the whole file or none."""
    path.parent.mkdir(parents=True, exist_ok=True)
    partial = path.with_name(f".{uuid4().hex}.partial")
    try:
        partial.write_bytes(content)
        partial.replace(path)
    finally:
        partial.unlink(missing_ok=True)
