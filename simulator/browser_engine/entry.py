"""What the worker calls. Every message from the page is JSON with a "language", and every reply is JSON with optional bytes.

{"id", "method", "path", "body"}    {"is": "response", "id", "status", "type"} and the body
{"do": "watch", "run", "have"}      {"is": "segment", "run", "number", "progress_ns"} and the payload, for each after number `have`;
                                    then {"is": "run", "run": RUN}, or instead of all that {"is": "error", "run", "error"}
                                    With "need", the segment of that number may also come early.
{"do": "unwatch", "run"}            nothing
"""

import json
from collections.abc import Callable, Generator
from time import monotonic

from simulator.browser_engine import routes
from simulator.browser_engine.calls import Download
from simulator.browser_engine.computation import STEP_S, LinkedRun
from simulator.browser_engine.failures import as_mistake
from simulator.browser_engine.laboratory import Laboratory
from simulator.browser_engine.stage_page import HOLDER
from simulator.engine.runtime.garbage import rare_collections
from simulator.reports.language import ENGLISH, gettext, override
from simulator.stage.data import JsonObject

PRELOAD = ("simulator.browser_engine.run_routes",)
"""Imported when the worker starts, because the first click needs it."""

Post = Callable[[str, bytes | None], object]


class Connection:
    """The conversation with one page."""

    def __init__(self, post: Post) -> None:
        self._post = post
        self._language = ENGLISH
        self._slow: dict[int, tuple[int, Generator[None, None, object]]] = {}
        """The status and the steps of the responses that are computed in steps, by the id of their request."""
        self.laboratory = Laboratory(self._send_segment, self._send_run)

    def receive(self, text: str) -> None:
        """Handle one message."""
        message = json.loads(text)
        self._language = message.get("language", self._language)
        with override(self._language):
            if "id" in message:
                self._respond(message["id"], message["method"], message["path"], message.get("body", {}))
            elif message["do"] == "watch":
                self._watch(message["run"], message["have"] + 1, message.get("need") or 0)
            else:
                self.laboratory.unwatch(message["run"])

    def step(self) -> bool:
        """Compute a little, and return whether there is more to do."""
        with override(self._language):
            if self.laboratory.step():
                return True
            if self._slow:
                self._advance(next(iter(self._slow)))
            return bool(self._slow)

    def _respond(self, number: int, method: str, path: str, body: JsonObject) -> None:
        try:
            with rare_collections():
                status, answer = routes.answer(self.laboratory, method, path, body)
            if isinstance(answer, Generator):
                self._slow[number] = status, answer
                return
            download = _as_download(answer)
        except Exception as error:
            self._send_error(number, error)
        else:
            self._send_response(number, status, download)

    def _advance(self, number: int) -> None:
        status, steps = self._slow[number]
        deadline = monotonic() + STEP_S
        try:
            with rare_collections():
                while monotonic() < deadline:
                    next(steps)
            return
        except StopIteration as finished:
            self._send_response(number, status, _as_download(finished.value))
        except Exception as error:
            self._send_error(number, error)
        del self._slow[number]

    def _send_error(self, number: int, error: Exception) -> None:
        mistake = as_mistake(error)
        self._send_response(number, mistake.status, _as_download({"error": mistake.say(gettext), "field": mistake.field}))

    def _send_response(self, number: int, status: int, download: Download) -> None:
        self._send({"is": "response", "id": number, "status": status, "type": download.media_type}, download.content)

    def _watch(self, run_id: str, first: int, need: int) -> None:
        try:
            self.laboratory.watch(run_id, first, need)
        except Exception as error:
            self._send({"is": "error", "run": run_id, "error": as_mistake(error).say(gettext)})

    def _send_segment(self, run: LinkedRun, number: int, payload: bytes) -> None:
        self._send({"is": "segment", "run": run.data.id, "number": number, "progress_ns": run.data.progress_ns}, payload)

    def _send_run(self, run: LinkedRun) -> None:
        self._send({"is": "run", "run": HOLDER.run(run.data)})

    def _send(self, message: JsonObject, content: bytes | None = None) -> None:
        self._post(json.dumps(message), content)


def _as_download(answer: object) -> Download:
    return answer if isinstance(answer, Download) else Download("application/json", json.dumps(answer, allow_nan=False).encode())


_connections: list[Connection] = []


def connect(post: Post) -> None:
    """Begin a conversation, in which `post` sends a reply."""
    _connections[:] = [Connection(post)]


def receive(text: str) -> None:
    """See Connection."""
    _connections[0].receive(text)


def step() -> bool:
    """See Connection."""
    return _connections[0].step()
