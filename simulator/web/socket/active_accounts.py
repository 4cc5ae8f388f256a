"""Finds the open sockets whose account was deactivated or deleted, with one query for all sockets of a process."""

import asyncio
import logging
from collections.abc import Awaitable, Callable

from django.contrib.auth.models import User
from django.db import OperationalError

INTERVAL_S = 1.0

log = logging.getLogger(__name__)


def active_among(ids: set[int]) -> set[int]:
    """The ids of the accounts that exist and are active."""
    return set(User.objects.filter(pk__in=ids, is_active=True).values_list("pk", flat=True))


class ActiveAccounts:
    """`read` runs a function in a thread that may use the database."""

    def __init__(self, read: Callable[[Callable[[set[int]], set[int]], set[int]], Awaitable[set[int]]]) -> None:
        self._read = read
        self._waiting: set[int] = set()
        self._query: asyncio.Future[set[int]] | None = None
        self._checking: set[int] = set()
        self._check: asyncio.Future[set[int]] | None = None
        self._one_check = asyncio.Lock()

    async def is_active(self, account: int) -> bool:
        """Query the database at once, or as soon as the query that is under way has returned."""
        self._checking.add(account)
        self._check = self._check or asyncio.ensure_future(self._next_check())
        return account in await asyncio.shield(self._check)

    async def _next_check(self) -> set[int]:
        async with self._one_check:
            ids, self._checking, self._check = self._checking, set(), None
            return await self._read(active_among, ids)

    async def deactivation(self, account: int) -> None:
        """Returns once the account is no longer active."""
        while True:
            self._waiting.add(account)
            self._query = self._query or asyncio.ensure_future(self._next_query())
            if account not in await asyncio.shield(self._query):
                return

    async def _next_query(self) -> set[int]:
        await asyncio.sleep(INTERVAL_S)
        ids, self._waiting, self._query = self._waiting, set(), None
        try:
            return await self._read(active_among, ids)
        except OperationalError as error:
            log.warning("the database did not respond: %s", error)
            return ids
