"""The viewer's state: the tests so far, and the requests that wait for the command. All its methods may be called from any thread."""

import os
from concurrent.futures import Future
from itertools import count
from threading import Condition, Lock, Thread

from simulator.engine.action import Action
from simulator.engine.words import N_
from simulator.programs.live.follower import Follower
from simulator.programs.live.messages import (
    KEPT_TESTS,
    Began,
    Channel,
    Finished,
    Progressed,
    Request,
    Response,
    Stored,
    ToCommand,
    ToViewer,
    Verb,
    Watched,
)
from simulator.programs.live.shown_test import ShownTest
from simulator.python_api.stage import MAX_TRACE_BYTES
from simulator.scenarios.mistake import Mistake
from simulator.stage import codec

NICENESS = 5
"""Of the thread that follows a test, or where priorities are not per thread, of the process."""


class Session:
    """A version counts the changes that the page should hear of."""

    def __init__(self, channel: Channel[ToCommand, ToViewer]) -> None:
        self._channel, self._sending, self._changed = channel, Lock(), Condition()
        self._tests: dict[int, ShownTest] = {}
        self._waiting: dict[int, Future[Response]] = {}
        self._tickets = count()
        self._follower: Follower | None = None
        self._pages = self._version = 0
        self._reports_pages = False

    def handle(self, message: ToViewer) -> None:
        """Take in a message from the command."""
        with self._changed:
            match message:
                case Began():
                    self._begin(message)
                case Progressed():
                    assert self._follower
                    self._follower.add(message)
                    is_news = message.phase != self._latest.progress.phase
                    self._latest.progress = message
                    if not is_news and not self._follower.has_segment:
                        return
                case Finished():
                    self._latest.finish(message)
                    self._follower = None
                case Stored(number, folder):
                    self._tests[number].folder = folder
                case Response(ticket):
                    self._waiting.pop(ticket).set_result(message)
            self._announce()

    def test(self, number: int) -> ShownTest:
        """Raises Mistake for an unknown test."""
        if test := self._tests.get(number):
            return test
        raise Mistake("test", N_("This test is no longer available in this page."), status=404)

    def statuses(self, after: int, timeout_s: float) -> tuple[int, list[dict[str, object]] | None]:
        """The version and the status of each test, once the version is no longer `after`. The statuses are None after a timeout."""
        with self._changed:
            if not self._changed.wait_for(lambda: self._version != after, timeout_s):
                return after, None
            return self._version, [test.status() for test in self._tests.values()]

    def request(self, verb: Verb, test: int, action: Action | None) -> Response:
        """Pass a request to the command, and wait for its response."""
        with self._sending:
            ticket = next(self._tickets)
            response = self._waiting[ticket] = Future[Response]()
            self._channel.send(Request(ticket, verb, test, action))
        return response.result()

    def count_pages(self, change: int) -> None:
        """A page has connected (1) or disconnected (-1)."""
        with self._sending:
            self._pages += change
            if self._reports_pages:
                self._channel.send(Watched(self._pages > 0))

    def report_pages(self) -> None:
        """From now on, tell the command whether a page is open. Its first real-time test waits for that."""
        if not self._reports_pages:
            self._reports_pages = True
            self.count_pages(0)

    @property
    def _latest(self) -> ShownTest:
        return next(reversed(self._tests.values()))

    def _announce(self) -> None:
        self._version += 1
        self._changed.notify_all()

    def _begin(self, began: Began) -> None:
        self._follower = None if began.config.deterministic else Follower(began.config, began.seed)
        test = self._tests[began.number] = ShownTest(began, self._follower.plan if self._follower else None)
        if began.number > KEPT_TESTS + 1:
            self._tests.pop(began.number - KEPT_TESTS, None)
        if self._follower:
            Thread(target=self._follow, args=(test, self._follower), daemon=True).start()

    def _follow(self, test: ShownTest, follower: Follower) -> None:
        os.nice(max(0, NICENESS - os.nice(0)))
        size = 0
        while size < MAX_TRACE_BYTES:
            with self._changed:
                self._changed.wait_for(lambda: follower.has_segment or self._follower is not follower)
                if self._follower is not follower:
                    return
            payload = codec.pack(follower.next_segment())
            size += len(payload)
            with self._changed:
                test.live_payloads.append(payload)
                self._announce()
