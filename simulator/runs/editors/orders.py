"""What the web server passes to an editor's process."""

from typing import NamedTuple


class Ask(NamedTuple):
    """A request. body: JSON, which the web server does not parse."""

    id: int
    kind: str
    body: bytes


class Cancel(NamedTuple):
    """The page no longer wants a request."""

    id: int


Order = Ask | Cancel
