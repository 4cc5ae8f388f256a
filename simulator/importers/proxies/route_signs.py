"""What the user's words show about the requests on a route, for every proxy. The words themselves are never stored."""

import re
from collections.abc import Iterable, Sequence

_HOST = re.compile(r"[A-Za-z0-9][A-Za-z0-9._-]{0,180}(?::[0-9]{1,5})?")
_CREDENTIAL = re.compile(r"auth|token|secret|key|cookie|signature|password", re.I)
_UPGRADE = re.compile(r"upgrade(?!-insecure)|websocket", re.I)
_SIDE_PATH = re.compile(
    r"(?:/[\w.-]{1,40})?/_{0,2}(?:health(?:z|[-_]?check)?|ready|readyz|readiness|livez|liveness|ping|up|metrics|ws|websocket|socket\.io)/?\*?",
    re.I,
)


def find_host(names: Iterable[str]) -> str:
    """The first name that can be a Host header as it is, unlike a wildcard or a variable. Empty if there is none."""
    return next((re.sub(r":(?:80|443)$", "", name) for name in names if _HOST.fullmatch(name)), "")


def is_credential(header: str) -> bool:
    """Whether the servers may refuse a request without the header of this name."""
    return bool(_CREDENTIAL.search(header))


def mentions_upgrade(words: Iterable[str]) -> bool:
    """Whether a condition or a header is about WebSockets."""
    return any(map(_UPGRADE.search, words))


def are_side_paths(paths: Sequence[str]) -> bool:
    """Whether a route for these paths gets only health checks, metrics or WebSockets, and so none of the simulated requests."""
    return bool(paths) and all(map(_SIDE_PATH.fullmatch, paths))
