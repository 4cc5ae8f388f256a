"""Divides the proofs into shares, of which each commit runs one. Any 40 consecutive commits run every case."""

from pathlib import Path
from zlib import crc32

from tests.suite.changes import git

SHARES = 40


def share_of_commit(root: Path) -> int:
    """The number of commits up to HEAD, modulo SHARES. A shallow clone cannot count them and uses the hash; without git it is 0."""
    if git(root, "rev-parse", "--is-shallow-repository") == "true":
        return int(git(root, "rev-parse", "HEAD") or "0", 16) % SHARES
    return int(git(root, "rev-list", "--count", "HEAD") or "0") % SHARES


def share_of_case(function: str, position: int) -> int:
    """The share of a function's case. It depends on no other function, so adding a test moves nothing."""
    return (crc32(function.encode()) + position) % SHARES
