"""What the worker of the editor's page calls. It passes on all other messages to ../entry.py, because the page can open a stage in place.

{"editor": {"do": "ask", "id", "kind", "body"}}    {"is": "editor", "message"} for each message of the scheduler
{"editor": {"do": "cancel", "id"}}                 nothing
{"editor": {"do": "warm"}}                         nothing that a page needs
{"editor": {"do": "share"}}                        {"is": "cells", "cells"} with the outcomes so far, and then with each new one
{"editor": {"do": "assist"}}                       the same, and this is the second worker of assistant.py
{"editor": {"do": "take", "cells"}}                nothing; they come from the other worker

The message {"is": "ended", "error"} says that the session is lost. Without an error, the page sends its requests again.
"""

import json
from collections.abc import Mapping
from typing import TypedDict

from simulator.browser_engine import entry
from simulator.browser_engine.editor.assistant import Assistant, pack_outcomes, unpack_outcomes
from simulator.browser_engine.failures import as_mistake
from simulator.engine.runtime.garbage import rare_collections
from simulator.reports.language import ENGLISH, override
from simulator.studies.edit.editor.scheduler import Scheduler, describe_error
from simulator.studies.edit.editor.session import Body

PRELOAD = (
    "chardet",
    "numpy.ma",
    "simulator.importers.proxies.nginx.product",
    "simulator.studies.edit.editor.comparing",
    "simulator.studies.edit.editor.notes",
    "simulator.studies.edit.editor.playback_lanes",
)
"""Imported before the snapshot is taken, so that a later visit need not."""

WARM_UP_ID = 0
"""A page counts from 1."""


class Command(TypedDict, total=False):
    """What the page sends under "editor"."""

    do: str
    id: int
    kind: str
    body: Body
    cells: str


class Editor:
    """The conversation with one page. A worker gets messages only between steps, so stale work ends with its current cell."""

    def __init__(self, post: entry.Post) -> None:
        self._post = post
        self._language = ENGLISH
        self._scheduler = Scheduler()
        self._is_sharing = False

    def receive(self, message: Command, language: str) -> None:
        """Handle one message."""
        self._language = language
        match message["do"]:
            case "ask":
                self._scheduler.ask(message["id"], message["kind"], message["body"])
            case "cancel":
                self._scheduler.cancel(message["id"])
            case "warm" if not self._scheduler.is_busy:
                self._scheduler.ask(WARM_UP_ID, "warm", {})
            case "share":
                self._is_sharing = True
                self._share(0)
            case "assist":
                self._is_sharing = True
                self._scheduler.session = Assistant()
            case "take":
                self._scheduler.session.outcomes.update(unpack_outcomes(message["cells"]))

    def step(self) -> bool:
        """Compute a little, and return whether there is more to do."""
        if self._scheduler.is_busy:
            known = len(self._scheduler.session.outcomes)
            with override(self._language), rare_collections():
                self._advance()
            self._share(known)
        return self._scheduler.is_busy

    def _advance(self) -> None:
        try:
            if message := self._scheduler.step():
                self._send(message)
        except MemoryError as error:
            self._scheduler = Scheduler()
            self._send({"is": "ended", "error": describe_error(as_mistake(error))})
        except BaseException:  # PackageMissing has ended a generator, so the worker's second call could not continue it
            self._scheduler = Scheduler()
            self._send({"is": "ended", "error": None})
            raise

    def _share(self, known: int) -> None:
        outcomes = self._scheduler.session.outcomes
        if self._is_sharing and len(outcomes) > known:
            self._post(json.dumps({"is": "cells", "cells": pack_outcomes(list(outcomes.items())[known:])}), None)

    def _send(self, message: Mapping[str, object]) -> None:
        self._post(json.dumps({"is": "editor", "message": message}), None)


_editors: list[Editor] = []


def connect(post: entry.Post) -> None:
    """Begin a conversation, in which `post` sends a reply."""
    entry.connect(post)
    _editors[:] = [Editor(post)]


def receive(text: str) -> None:
    """See Editor."""
    message = json.loads(text)
    if "editor" in message:
        _editors[0].receive(message["editor"], message.get("language", ENGLISH))
    else:
        entry.receive(text)


def step() -> bool:
    """See Editor."""
    has_more = entry.step()
    return _editors[0].step() or has_more
