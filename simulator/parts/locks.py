"""Strict two-phase locking with shared and exclusive locks and a FIFO wait queue.

Gray, "Notes on data base operating systems", 1978. Pure functions over two dicts: key -> Lock, and transaction -> Waiting in queue order.
The only reader of a key may upgrade its lock.
"""

from collections.abc import Hashable, Mapping
from typing import NamedTuple, TypeVar

Transaction = TypeVar("Transaction", bound=Hashable)


class Lock(NamedTuple):
    """The mode of a key's lock (exclusive if `write`) and its holders."""

    write: bool
    holders: tuple[Hashable, ...]


class Waiting(NamedTuple):
    """A queued lock request: its key, its mode and when it was queued."""

    key: str
    write: bool
    since_ns: int


def free(locks: Mapping[str, Lock], waiting: Mapping[Transaction, Waiting], key: str, write: bool) -> bool:
    """Whether a lock can be granted immediately: it is compatible with the current holders, and no request for the key is queued."""
    return is_compatible(locks.get(key), write) and not (waiting and key in [request.key for request in waiting.values()])


def is_compatible(lock: Lock | None, write: bool, txn: Hashable = None) -> bool:
    """Whether a request is compatible with `lock`: the key is unlocked, both are shared, or `txn` is the only holder."""
    return lock is None or lock.holders == (txn,) or not (write or lock.write)


def granted(locks: Mapping[str, Lock], txn: Hashable, key: str, write: bool) -> dict[str, Lock]:
    """A copy of `locks` in which `txn` holds `key`."""
    holders = locks[key].holders if key in locks else ()
    return {**locks, key: Lock(write, holders if txn in holders else (*holders, txn))}


def released(locks: Mapping[str, Lock], txn: Hashable) -> dict[str, Lock]:
    """A copy of `locks` with all locks of `txn` released."""
    remaining = {}
    for key, lock in locks.items():
        holders = lock.holders
        if txn not in holders:
            remaining[key] = lock
        elif len(holders) > 1:
            remaining[key] = Lock(lock.write, tuple([holder for holder in holders if holder != txn]))
    return remaining


def next_grantable(locks: Mapping[str, Lock], waiting: Mapping[Transaction, Waiting]) -> Transaction | None:
    """The first queued transaction whose lock can be granted now and that is first in line for its key."""
    seen: dict[str, bool] = {}
    for txn, request in waiting.items():
        if request.key not in seen and is_compatible(locks.get(request.key), request.write, txn):
            return txn
        seen[request.key] = True
    return None
