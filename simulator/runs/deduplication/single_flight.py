"""Answers that many ask for at the same moment: the first one makes it, all others wait for it."""

from collections.abc import Callable, Hashable, Iterator
from concurrent.futures import Future
from threading import Lock
from typing import Generic, TypeVar

K = TypeVar("K", bound=Hashable)
T = TypeVar("T")


class Together(Generic[K, T]):
    """The last answers of this process, at most `most`. What cannot be answered is asked anew the next time."""

    def __init__(self, most: int):
        self._most = most
        self._answers: dict[K, Future[T]] = {}
        self._lock = Lock()

    def __iter__(self) -> Iterator[K]:
        """What has been asked for, answered or not yet."""
        return iter(list(self._answers))

    def answer(self, key: K, make: Callable[[], T]) -> T:
        """What `make` gives, or gave to somebody else who asked for `key`."""
        with self._lock:
            answer = self._answers.get(key)
            first = answer is None
            if answer is None:
                answer = self._answers[key] = Future()
                if len(self._answers) > self._most:
                    del self._answers[next(iter(self._answers))]
        if first:
            self._make(key, answer, make)
        return answer.result()

    def _make(self, key: K, answer: "Future[T]", make: Callable[[], T]) -> None:
        try:
            answer.set_result(make())
        except BaseException as trouble:  # it is raised to everybody who waits
            self._answers.pop(key, None)
            answer.set_exception(trouble)
