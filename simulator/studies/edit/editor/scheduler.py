"""Interleaves and cancels the requests of one editor. It has no thread and no clock: its host calls `step` while it is busy.

scheduler.ask(7, "edit", {"files": files})
while scheduler.is_busy:
    if message := scheduler.step():
        send(message)

A request gets any number of {"id", "reply"}, and then {"id", "done": true} or {"id", "error"}. A cancelled one gets nothing more.
"""

import logging
import traceback
from collections import deque
from collections.abc import Callable, Iterator
from contextlib import suppress
from typing import NamedTuple, TypedDict

from simulator.engine.words import N_
from simulator.reports.language import gettext
from simulator.scenarios.mistake import Mistake
from simulator.studies.edit.editor.bodies import read_version
from simulator.studies.edit.editor.kinds import SEARCHES, supersedes
from simulator.studies.edit.editor.marks import blame_typo, locate_error
from simulator.studies.edit.editor.session import Allowance, Body, Session

Message = dict[str, object]

INTERNAL = N_("An internal error occurred. It has been logged.")

log = logging.getLogger(__name__)


class ErrorObject(TypedDict):
    """Why a request failed. file, line: None unless the error is at a line."""

    message: str
    field: str
    status: int
    file: str | None
    line: int | None


class Cancelled(BaseException):
    """Unwinds a run that is no longer wanted. It is no Exception, so that no handler on the way takes it for a failure."""


class Request(NamedTuple):
    """steps: None where there is nothing to send."""

    id: int
    kind: str
    steps: Iterator[Message | None]


class Scheduler:
    """listen: is called often during a run. There the host may call `ask` and `cancel`, which then interrupt the run."""

    def __init__(self, listen: Callable[[], None] = lambda: None, allowance: Allowance | None = None) -> None:
        self.session = Session(self._beat, allowance)
        self._listen = listen
        self._queue: deque[Request] = deque()
        self._running: Request | None = None

    @property
    def is_busy(self) -> bool:
        """Whether a request is unfinished."""
        return bool(self._queue)

    def list_unfinished(self) -> list[int]:
        """The ids of the requests."""
        return [request.id for request in self._queue]

    def ask(self, request_id: int, kind: str, body: Body) -> None:
        """Add a request, and cancel those that it makes stale."""
        self._queue = deque(request for request in self._queue if not supersedes(kind, request.kind))
        self._queue.append(Request(request_id, kind, self._answer(request_id, kind, body)))

    def cancel(self, request_id: int) -> None:
        """Does nothing if it has finished."""
        self._queue = deque(request for request in self._queue if request.id != request_id)

    def step(self) -> Message | None:
        """Advance the request whose turn it is. All others wait for an `open`, and searches for an `edit`, because they need its result."""
        if any(request.kind == "edit" for request in self._queue):
            while self._queue[0].kind in SEARCHES:
                self._queue.rotate(-1)
        request = self._running = self._queue[0]
        try:
            message = next(request.steps)
        except Cancelled:
            return None
        finally:
            self._running = None
        if request not in self._queue:
            return None
        if message and "reply" not in message:
            self._queue.popleft()
        elif request.kind != "open":
            self._queue.rotate(-1)
        return message

    def _beat(self) -> None:
        self._listen()
        if self._running and self._running not in self._queue:
            raise Cancelled

    def _answer(self, request_id: int, kind: str, body: Body) -> Iterator[Message | None]:
        try:
            for reply in self.session.answer(kind, body):
                yield None if reply is None else {"id": request_id, "reply": reply}
        except Mistake as error:
            yield {"id": request_id, "error": describe_error(error, body)}
        except MemoryError:
            raise
        except Exception as error:
            log_failure(error)
            yield {"id": request_id, "error": describe_error(Mistake("", INTERNAL, status=500))}
        else:
            yield {"id": request_id, "done": True}


def describe_error(error: Mistake, body: Body | None = None) -> ErrorObject:
    """In the active language. body: that of the request, in whose files the error may be."""
    place = None
    with suppress(Mistake):  # the request has no valid files
        version = read_version(body or {})
        place = locate_error(error, version)
        error = blame_typo(error, version)
    file, line = place or (None, None)
    return ErrorObject(message=error.say(gettext), field=error.field, status=error.status, file=file, line=line)


def log_failure(error: Exception) -> None:
    """Without the exception's text and causes, which may quote the user's files."""
    log.error("an editor's request failed with %s\n%s", type(error).__name__, "".join(traceback.format_tb(error.__traceback__)))
