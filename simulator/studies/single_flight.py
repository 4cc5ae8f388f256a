"""Single-flight cache: the first caller for a key computes the result, and concurrent callers wait for it."""

from collections.abc import Callable, Hashable, Iterator
from concurrent.futures import Future
from threading import Lock
from typing import Generic, TypeVar

K = TypeVar("K", bound=Hashable)
T = TypeVar("T")


class SingleFlight(Generic[K, T]):
    """A per-process cache of the `most` latest results. Failures are not cached."""

    def __init__(self, most: int):
        self._most = most
        self._results: dict[K, Future[T]] = {}
        self._lock = Lock()

    def __iter__(self) -> Iterator[K]:
        """The keys that are cached or in flight."""
        return iter(list(self._results))

    def is_done(self, key: K) -> bool:
        """Whether the result for `key` is cached, and no longer in flight."""
        future = self._results.get(key)
        return future is not None and future.done()

    def cache_clear(self) -> None:
        """Forget all results. Those in flight still reach the callers that wait for them."""
        with self._lock:
            self._results.clear()

    def do(self, key: K, make: Callable[[], T]) -> T:
        """The result for `key`: cached, in flight in another thread, or computed by `make`."""
        with self._lock:
            future = self._results.get(key)
            first = future is None
            if future is None:
                future = self._results[key] = Future()
                if len(self._results) > self._most:
                    del self._results[next(iter(self._results))]
        if first:
            self._make(key, future, make)
        return future.result()

    def _make(self, key: K, future: "Future[T]", make: Callable[[], T]) -> None:
        try:
            future.set_result(make())
        except BaseException as error:  # re-raised in every waiting thread
            self._results.pop(key, None)
            future.set_exception(error)
