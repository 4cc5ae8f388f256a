"""What the web server passes to an editor's process."""

from typing import NamedTuple


class Ask(NamedTuple):
    """A request. parts: of its body, which is JSON that the web server neither joins nor parses.

    is_urgent: someone waits for it, so its process is not given to another page.
    """

    id: int
    kind: str
    parts: tuple[bytes, ...]
    is_urgent: bool


class Cancel(NamedTuple):
    """The page no longer wants a request."""

    id: int


Order = Ask | Cancel
