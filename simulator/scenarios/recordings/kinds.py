"""The kinds of a recording's requests: each is one route of the pool and one HTTP method."""

from typing import NamedTuple


class RequestKind(NamedTuple):
    """position: the route's, among those of its pool; None if the log shows only the pool. method: empty if it is not known."""

    position: int | None
    method: str
