"""Sends one browser the results of a study while the workers compute it.

From the browser: {"do": "watch_study", "study": id}. It replaces the study that the socket watched before.
To the browser: {"is": "study", "study": id, "changes": see changes.py}. Applied in order, they give what the study's REST route returns,
without "document". The first message has all of it, and the last one has the final state.
"""

import asyncio
import logging
import time
from collections.abc import Awaitable, Callable, Mapping
from contextlib import suppress
from functools import partial
from typing import NamedTuple
from uuid import UUID

import orjson
from django.db import OperationalError
from django.http import Http404
from django.utils import translation
from django.utils.translation import gettext_noop as N_
from pydantic import JsonValue
from rest_framework.renderers import JSONRenderer

from simulator.runs import Mistake, Phrase
from simulator.runs.access import Who
from simulator.runs.models import UNFINISHED, Experiment
from simulator.runs.reader import Queue, subscribe
from simulator.runs.scheduling.workers import unattended
from simulator.studies.fix.study import FixStudy
from simulator.studies.stress.study import StressStudy
from simulator.web import lookup
from simulator.web.errors import SENTENCES
from simulator.web.experiments.questions_api import shown_question
from simulator.web.experiments.repeats_api import shown_repeats
from simulator.web.experiments.tables_api import show_progress
from simulator.web.presentations.attendance import Send
from simulator.web.socket.changes import list_changes
from simulator.web.socket.shared_state import live

VIEWS: Mapping[str, Callable[[Experiment, Who], Mapping[str, object]]] = {
    "stress": partial(show_progress, StressStudy),
    "fix": partial(show_progress, FixStudy),
    "question": shown_question,
    "repeats": shown_repeats,
}
"""By the key of a study."""

LOOK_S = 2.0
"""A study is looked up this often without an announcement, which may have been lost."""

PAUSE_FACTOR = 15
"""After an update, the next one waits this many times as long as it took, so that watching takes little from the workers."""

LONGEST_PAUSE_S = 5.0

log = logging.getLogger(__name__)


class View(NamedTuple):
    """A study as one viewer sees it. It does not change unless its `version` does."""

    version: tuple[object, ...] = ()
    content: JsonValue = None
    is_final: bool = False


async def stream_study(key: UUID, who: Who, language: str, send: Send, refuse: Callable[[Mistake], Awaitable[None]]) -> None:
    """Send every change until the study has ended, or until `who` may not see it."""
    sent = View()
    async with subscribe([key]) as queue:  # before the first look, so that nothing falls between
        while True:
            began = time.monotonic()
            try:
                view = await _read(key, who, language, sent)
            except Mistake as mistake:
                return await refuse(mistake)
            if changes := list_changes(sent.content, view.content):
                await send({"is": "study", "study": key, "changes": changes})
            if view.is_final:
                return
            sent = view
            await _wait_for_news(queue, min(PAUSE_FACTOR * (time.monotonic() - began), LONGEST_PAUSE_S))


async def _read(key: UUID, who: Who, language: str, known: View) -> View:
    try:
        return await live().studies(_build_view, key, who, language, known)
    except OperationalError as error:
        log.warning("the database did not respond: %s", error)
        return known


def _build_view(key: UUID, who: Who, language: str, known: View) -> View:
    """`known` if nothing has changed. The viewer's permission is checked in any case."""
    with translation.override(language):
        row = _find(key, who)
        version = (row.stamp, row.state, row.visibility, unattended(row))
        if version == known.version:
            return known
        rendered = JSONRenderer().render(VIEWS[row.plan["kind"]](row, who))
    return View(version, orjson.loads(rendered), not row.unfinished)


def _find(key: UUID, who: Who) -> Experiment:
    try:
        row: Experiment = lookup.experiment(key, who)
    except Http404:
        raise Mistake("study", str(SENTENCES[404]), status=404) from None
    if row.plan["kind"] not in VIEWS:
        raise Mistake("study", Phrase(N_("Only these studies can be watched: {keys}."), keys=", ".join(VIEWS)))
    return row


async def _wait_for_news(queue: Queue, pause_s: float) -> None:
    """Return once there is progress and the pause is over. The end of the study does not wait for the pause."""
    began = time.monotonic()
    with suppress(TimeoutError):
        async with asyncio.timeout(max(LOOK_S, pause_s)) as timeout:
            while not await _hear_end(queue):
                timeout.reschedule(asyncio.get_running_loop().time() + began + pause_s - time.monotonic())


async def _hear_end(queue: Queue) -> bool:
    """Wait for an announcement. Whether it is that of a final state."""
    return any(pointer and pointer.state not in UNFINISHED for pointer in (await queue.get()).values())
