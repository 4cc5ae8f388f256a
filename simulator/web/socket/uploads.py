"""Collects the bodies that editors send in parts, within a budget for each client and one for the web server.

The budgets are compared with what the open sockets hold at that moment, so nothing has to be given back.
"""

from collections.abc import Callable

from django.utils.translation import gettext_noop as N_

from simulator.runs import Mistake, Phrase
from simulator.runs.access import MB, Budget

PART_BYTES = 512 * 1024
"""The page splits a body into frames of this size, because Daphne accepts at most 1 MiB."""

FILES_BYTES = 16 * MB
"""The allowance for a body without its log: the largest configuration, with room for JSON's escapes."""

SERVER_BYTES = 400 * MB
"""For all clients together. It has room for the largest body of any role."""

_LOG_TOO_LARGE = N_("The log must be at most {most:,} MB. Compress it, or use a part of it.")
_CLIENT_FULL = N_("Your open pages are uploading more than {most:,} MB together. Try again when they have finished.")
_SERVER_FULL = N_("The server is receiving too many large uploads. Try again in a minute.")

_by_client: dict[str, set["Uploads"]] = {}


class Uploads:
    """The bodies of one socket, until a process has them. Only the event loop may use it.

    client: an account or an address. count_queued: gives the bytes of the complete bodies that still wait for a process.
    """

    def __init__(self, client: str, budget: Budget, count_queued: Callable[[], int]) -> None:
        self._client, self._count_queued = client, count_queued
        self._log_bytes = budget.upload_bytes
        self._most_bytes = FILES_BYTES + budget.upload_bytes * 4 // 3  # a log comes in Base64
        self._parts: list[bytes] = []
        self._size = 0
        self._refusal: Mistake | None = None
        _by_client.setdefault(client, set()).add(self)

    def add(self, part: bytes) -> None:
        """Keep a part of the next body. Once one does not fit, the whole body is dropped."""
        self._size += len(part)
        self._refusal = self._refusal or self._find_refusal()
        if self._refusal:
            self._parts.clear()
        else:
            self._parts.append(part)

    def take(self) -> tuple[bytes, ...]:
        """End the body, and return its parts. Raises Mistake if it was dropped."""
        parts, size, refusal = tuple(self._parts), self._size, self._refusal
        self._parts, self._size, self._refusal = [], 0, None
        if size > self._most_bytes:  # trying again would not help
            raise Mistake("log", Phrase(_LOG_TOO_LARGE, most=self._log_bytes // MB), status=413)
        if refusal:
            raise refusal
        return parts

    def close(self) -> None:
        """Drop the unfinished body. Call this once, when the socket has ended."""
        self._parts.clear()
        _by_client[self._client].remove(self)
        if not _by_client[self._client]:
            del _by_client[self._client]

    def _find_refusal(self) -> Mistake | None:
        """A client may always hold one part, so that ordinary edits go on while the logs of others fill the server's budget."""
        own = self._count_held(self._client)
        if own > self._most_bytes:
            return Mistake("", Phrase(_CLIENT_FULL, most=self._most_bytes // MB), status=429)
        if own > PART_BYTES and sum(map(self._count_held, _by_client)) > SERVER_BYTES:
            return Mistake("", _SERVER_FULL, status=503)
        return None

    @staticmethod
    def _count_held(client: str) -> int:
        return sum(uploads._count_queued() + (0 if uploads._refusal else uploads._size) for uploads in _by_client[client])
